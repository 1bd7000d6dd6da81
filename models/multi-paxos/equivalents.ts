/** Automatic mutants that do not change the behaviour, each with the reason. */
export const equivalents: Readonly<Record<string, string>> = {
  'election.ts staggerTicks: indexOf => lastIndexOf': 'the names of the servers are distinct',
  'election.ts campaign: indexOf => lastIndexOf': 'the names of the servers are distinct',
  'election.ts promise: role.ballot > ballot => (role.ballot >= ballot)':
    'no two servers own the same ballot',
  'election.ts lead: ...votes.values(), ...promises.flatMap((one) => one.votes) => ...promises.flatMap((one) => one.votes), ...votes.values()':
    'votes with the same slot and ballot have the same command',
  'election.ts latestVotes: vote.ballot > (latest.get(vote.slot)?.ballot ?? 0) => vote.ballot >= (latest.get(vote.slot)?.ballot ?? 0)':
    'votes with the same slot and ballot have the same command',
  'leader.ts heartbeatTimeout: ...repeated, ...heartbeats(server) => ...heartbeats(server), ...repeated':
    'the messages are independent, and the network may reorder them',
  "server.ts recordsOf: { type: 'log', commands: [...log] }, { type: 'promise', ballot: promised, votes: [...votes...f44286a6 => { type: 'promise', ballot: promised, votes: [...votes.values()] }, { type: 'log', commands...ce17874c":
    'the two records restore different fields',
};
