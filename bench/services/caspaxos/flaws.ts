/** Flaws of replica.ts. Each replaces a text that occurs once. */
export const flaws = {
  // A late answer to an earlier ballot completes a quorum, so a proposal misses a chosen append, or
  // is answered unchosen.
  'stale-answer': { from: ' || answer.ballot !== question.ballot', to: '' },
  // After a power loss an acceptor forgets its promise and accepts a lower ballot, whose append the
  // higher one overwrites.
  'promise-not-synced': {
    from: '{ flush: true }',
    to: '{ flush: change.promised === change.accepted }',
  },
  // An acceptor that missed the Prepare later takes a delayed Accept of a lower ballot, and so
  // drops a chosen value.
  'accept-keeps-promise': {
    from: '{ promised: ballot, accepted: ballot,',
    to: '{ accepted: ballot,',
  },
};
