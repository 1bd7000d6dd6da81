/** Automatic mutants that do not change the behaviour, each with the reason. */
export const equivalents: Readonly<Record<string, string>> = {
  'routing.ts rangesIn: end < to => (end <= to)': 'both bounds are then the same key',
  'participant.ts abandonBelow: number <= (leader.current.get(client) ?? 0) => number < (leader.current.get(client) ?? 0)':
    'the attempts below that number have already lost their locks, or are prepared',
  "shard-state.ts tables: 'prepared', 'committed' => 'committed', 'prepared'":
    'a snapshot is sorted by name',
  'participant.ts admit: leader.admitted + 1 => leader.admitted - 1':
    'grants only need to be distinct',
  "shard-server.ts shardHost.onEvent: event.type === 'applied' ? { ...replica, ...event } : replica => { ...replica, ...event }":
    'no other event has a state or a time',
  'options.ts settingsOf: ...servers, ...clients => ...clients, ...servers':
    'the names are only counted',
  'options.ts settingsOf: ...clients, ...clock.timeServers => ...clock.timeServers, ...clients':
    'the names are only counted',
  'coordinator.ts countAck: ...known, shard => shard, ...known': 'only membership is tested',
  "shard-state.ts tables: 'committed', 'ended' => 'ended', 'committed'":
    'a snapshot is sorted by name',
  'participant.ts isOver: 0 => 1': 'numbers begin at 1',
  'participant.ts admit: 1 => 2': 'grants only need to be distinct',
  'participant.ts recover: 0 => 1': 'a prepared transaction has no deadline',
  'routing.ts rangesIn: from, start => start, from': 'the two are sorted',
  'coordinator.ts announce: ...shards, ...voters => ...voters, ...shards':
    'the same shards get the outcome',
  'client.ts idle: 0 => 1 #2': 'every call sets the priority',
};
