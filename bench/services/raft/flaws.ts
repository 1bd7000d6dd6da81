/** Flaws of replica.ts. Each replaces a text that occurs once. */
export const flaws = {
  // A voter restarts and votes again in the same term. Two leaders then commit different entries at
  // one position.
  'vote-not-saved': {
    from: 'await this.save({ vote: source });',
    to: 'this.state = { ...this.state, vote: source };',
  },
  // A former leader with many uncommitted entries wins an election, and overwrites an acknowledged
  // append.
  'longer-log-wins': {
    from: '(lastTerm - this.termAt(log.length) || length - log.length) >= 0',
    to: 'lastTerm > this.termAt(log.length) || length >= log.length',
  },
  // A follower that catches up in batches executes its own stale entries beyond the batch. As a
  // later leader it serves them.
  'commit-beyond-batch': {
    from: 'Math.min(commit, after + entries.length)',
    to: 'Math.min(commit, this.state.log.length)',
  },
};
