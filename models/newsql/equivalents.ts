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
};
