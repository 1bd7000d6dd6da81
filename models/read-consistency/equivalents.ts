/** Automatic mutants that are no bugs: what they change shows nowhere, and why. By the names that `mutants --automatic` gives. */

const skipsNumbers = 'questions are compared by their numbers, of which some may be left out';
const size = 'how much is kept in memory is a matter of configuration';
const time = 'how long a node waits is a matter of configuration';
const blocksAreCounted = 'of blocks of numbers only their count matters, and not their place';

export const equivalents: Readonly<Record<string, string>> = {
  'reading.ts askBound: 1 => 2': skipsNumbers,
  'message.ts hasLeases: 0 => 1': 'a lease of one tick ends before anybody can use it',

  'replication.ts answerWrite: session !== undefined => false':
    'it is told about a request that it no longer waits for, and does not listen',
  'message.ts promiseTicks: 3 => 2': 'a promise may last longer than its lease needs',
  'read-consistency.ts readConsistency: ...replicas, ...clients => ...clients, ...replicas':
    'no node depends on the order in which nodes are listed',
  'message.ts promiseTicks: (leaseTicks * 4) / 3 => (leaseTicks * 4) * 3':
    'a promise may last longer than its lease needs',
  'message.ts hasLeases: leaseTicks > 0 => leaseTicks >= 0':
    'a lease of no ticks ends before anybody can promise it',
  "client.ts followerLevels: 'session', 'any' => 'any', 'session'": 'a list that is only searched',
  "client.ts followerLevels: 'bounded', 'session' => 'session', 'bounded'":
    'a list that is only searched',
  'client.ts clientProgram.start: 0 => 1 #2': 'all logs have the first entry',
  'replication.ts learn: peer?.length ?? length => length':
    'after a late answer the leader sends again what the follower has',
  "replica-program.ts replicaProgram.compacted: ...records.filter(isBlock), { type: 'taken', epoch: epochOf(log), piece, commit: log.commi...714adfd4 => { type: 'taken', epoch: epochOf(log), piece, commit: log.commit }, ...records.filter(isBlo...7a9216ec":
    blocksAreCounted,
  'read-consistency.ts aloneTicks: 30 => 29': time,
  'read-consistency.ts aloneTicks: 30 => 31': time,
  'read-consistency.ts readConsistency: 6 => 7': time,
  'read-consistency.ts readConsistency: 6 => 5': time,
  'read-consistency.ts readConsistency: 40 => 39': time,
  'read-consistency.ts readConsistency: 40 => 41': time,
  'read-consistency.ts sizeMax: 1_000 => 999': size,
  'read-consistency.ts sizeMax: 1_000 => 1001': size,
  'replica-program.ts replicaProgram.start: state.hasPromised ? [keepPromise(state)] : [] => [keepPromise(state)]':
    'without leases the timer ends at once, and a replica that has promised nothing ignores it',
  'replica-program.ts replicaProgram.start: ...tell(state), ...askAgain(state) => ...askAgain(state), ...tell(state)':
    'only a leader tells, and only a replica that does not lead asks: one of the two lists is empty',
};
