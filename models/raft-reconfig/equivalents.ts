/** Equivalent automatic mutants, by the keys that `mutants --automatic` prints, each with the reason. */
const asSet = 'the list is used as a set';
const label =
  "the argument only labels the step, and the mapping takes the server from the step's state";

export const equivalents: Readonly<Record<string, string>> = {
  "change.ts changeTypes: 'add', 'promote' => 'promote', 'add'": asSet,
  "change.ts changeTypes: 'promote', 'remove' => 'remove', 'promote'": asSet,
  "change.ts changeTypes: 'remove', 'voters' => 'voters', 'remove'": asSet,
  'change.ts membersOf: ...learners, ...without(voters, ...outgoing) => ...without(voters, ...outgoing), ...learners':
    'the list is sorted afterwards',
  'configure.ts mayChange: isSettled(server) && !isJoint(configuration) && configuration.voters.includes(self) => isSettled(server) && !isJoint(configuration)':
    'a settled leader that is no voter has chosen a successor, and decides nothing during a transfer',
  'configure.ts mayChange: isSettled(server) && !isJoint(configuration) => (isSettled(server))':
    'a settled leader leaves joint consensus before it decides a request',
  'configure.ts appendConfiguration: ...server.leaving, ...removed => ...removed, ...server.leaving':
    asSet,
  'pending.ts obstacleTo: server.self, ...server.recentActive => ...server.recentActive, server.self':
    asSet,
  'pending.ts isCaughtUp: 0 => 1':
    "the entry that adds a learner follows a leader's first entry, so the goal is at least 2",
  'pending.ts refuse: server.self => nothing': label,
  'raft-reconfig.ts withReconfiguration.endRound: server.self => nothing': label,
  'raft-reconfig.ts withReconfiguration.followUp: server.self => nothing': label,
  'raft-reconfig.ts withReconfiguration.followUp: ...named(null, chooseSuccessor(server)), ...decideNext(server) => ...decideNext(server), ...named(null, chooseSuccessor(server))':
    'only a voter decides a request, and only a leader that is none chooses a successor',
  'removal.ts chooseSuccessor.matched: 0 => 1':
    'the removal is committed, so some voter has matched an index of at least 2',
  'removal.ts notifyRemoved: ...leaving, candidate => candidate, ...leaving': asSet,
};
