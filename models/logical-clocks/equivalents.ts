/** Equivalent automatic mutants, by the names that `mutants --automatic` gives, each with the reason why it has no observable effect. */

const different = 'two requests of one process are never compared';

export const equivalents: Readonly<Record<string, string>> = {
  'lamport-clock.ts isBefore: one.process < other.process => (one.process <= other.process)':
    different,
  'hybrid-clock.ts isEarlier: one.count < other.count => (one.count <= other.count)':
    'either of two equal times gives the same result',
  'stamp.ts stampAfter: last.time, heard.time => heard.time, last.time':
    'the larger of the two is taken',
  'process.ts holdsLock: ...(state.queue.get(lock) ?? []), ...state.heard => ...state.heard, ...(state.queue.get(lock) ?? [])':
    'the order in which the other processes are checked does not affect the result',
  'lock-program.ts lockProgram.applyEvent: indexOf => lastIndexOf': 'names are different',
  'lock-program.ts timeout: letters.length === 0 => false':
    'the timer is cancelled when nothing waits, and this line only detects a missing cancellation',
  "lock-program.ts ending: ...step.effects, { kind: 'complete', outcome } => { kind: 'complete', outcome }, ...step.effects":
    'a client that was granted the lock too soon crashes with its process, which then releases its locks',
};
