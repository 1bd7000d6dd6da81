/** Automatic mutants that are no bugs: what they change shows nowhere, and why. By the names that `mutants --automatic` gives. */

const different = 'two requests of one process are never compared';

export const equivalents: Readonly<Record<string, string>> = {
  'lamport-clock.ts isBefore: one.process < other.process => (one.process <= other.process)':
    different,
  'hybrid-clock.ts isEarlier: one.count < other.count => (one.count <= other.count)':
    'of two equal times it is all the same which one is taken',
  'stamp.ts stampAfter: last.time, heard.time => heard.time, last.time':
    'the larger of the two is taken',
  'process.ts isInside: ...(state.queue.get(lock) ?? []), ...state.heard => ...state.heard, ...(state.queue.get(lock) ?? [])':
    'in which order others are looked at is nothing to the answer',
  'lock-program.ts lockProgram.happen: indexOf => lastIndexOf': 'names are different',
  'lock-program.ts timeout: letters.length === 0 => false':
    'the timer is cancelled when nothing waits: what forgets that is noticed by this line',
  'lock-program.ts withRetry: was === is => false':
    'the timer is set anew with every step: that is later, and in the simulator any time will do',
  "lock-program.ts ending: ...step.effects, { kind: 'complete', outcome } => { kind: 'complete', outcome }, ...step.effects":
    'a client that was told too soon dies with its process, which then gives back whatever it had',
};
