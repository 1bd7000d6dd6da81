/** Equivalent automatic mutants, by the names that `mutants --automatic` gives, each with the reason why it has no observable effect. */

/** The guard is that of the specification; the code never calls the function where it is false. */
const neverFalse = {
  "client.ts requestCommit: state.phase !== 'waiting' => false":
    'called by retry alone, which asks whether an operation is open; learnOutcome, which ends the waiting, closes it',
  "client.ts queryOutcome: state.phase !== 'waiting' => false": 'the same, by retry alone',
  "client.ts confirmOutcome: state.phase !== 'committed' => false":
    'called for a Commit, after learnOutcome has refused it as known, and by a timer that only a commit sets',
  'client.ts retry: state.open === undefined => false':
    'its timer is cancelled wherever the operation ends; begin calls it with an operation',
  "coordinator.ts requestVote: state.phase !== 'collecting' => false":
    'its timers are set by beginCommit and all cancelled by both decisions (NoIdleTimer)',
  'coordinator.ts requestVote: state.votes.has(rm) => false':
    'the step that counts the vote cancels the timer, so it never fires for a participant that has voted',
  'coordinator.ts sendDecision: votes.has(party) => false':
    'a reader that has voted has no timer, and sends no inquiry',
  'coordinator.ts decideCommit: votes.size < state.transaction.participants.length => false':
    'called after countVote, which takes every vote but the last',
  "coordinator.ts forget: phase !== 'aborted' && phase !== 'committed' => false":
    'its timer is set where the phase is one of the two, and the phase is left by forgetting alone',
  "coordinator.ts forget: phase === 'committed' && acks.size < addressees(state).length => false":
    'in a commit its timer is set by the last acknowledgement',
  "participant.ts voteNo: state.phase !== 'aborted' && state.phase !== 'forgotten' => false":
    'it runs after all other handlers have refused, so the participant has decided, and the next guard checks that a commit was prepared',
  "participant.ts inquire: state.phase !== 'prepared' => false":
    'its timers are set for the prepared alone, and all cancelled by both decisions (NoIdleTimer)',
  'participant.ts inquire: !targets.includes(node) => false':
    'the timers of inquiries are set for advisers alone',
  "participant.ts acknowledge: state.phase !== 'committed' => false":
    'called for a Commit, after commit has refused: no participant that has aborted receives Commit (ConsistentInv); and by a timer that only a commit sets',
} as const;

export const equivalents: Readonly<Record<string, string>> = {
  ...neverFalse,
  'coordinator.ts countAck: state.acks.has(party) => false':
    'a second Ack is added to a set that has it, and cancels what is cancelled; if it comes after the last one, the timer to forget is set where it is set',
  'client.ts learnOutcome: persist(decision), ...(state.open === undefined ? [] : completion(decision)) => ...(state.open === undefined ? [] : completion(decision)), persist(decision)':
    'a client that crashes before it has logged the outcome gets the same one again: a commit is kept until the Ack, which needs the record, and an abort is presumed',
  'client.ts recover: -1 => 1':
    "its log has at most two records, 'waiting' and the decision: the second is the last, or there is no decision",
  'participant.ts inquire: indexOf => lastIndexOf': 'no adviser is there twice',
  'two-phase-commit.ts twoPhaseCommit: client, ...participants => ...participants, client':
    'the order in which clients are listed is nothing that the protocol knows',
};
