/** Automatic mutants that are equivalent to the code, by the keys that `mutants --automatic` prints, each with the reason. */

const anyOrder = 'messages may be reordered, so the order of sending does not matter';
const once = 'a range is in the map once';
const same = 'an entry that is written again with the same version is the same entry';

export const equivalents: Readonly<Record<string, string>> = {
  'server.ts retransmit: ...copy, requestMap(state) => requestMap(state), ...copy': anyOrder,
  'map-service.ts decide: ...old, ...changed => ...changed, ...old': anyOrder,
  'shard-map.ts firstMap: 0 => 1 #2': 'the map has no range yet that could be replaced',
  'map-service.ts announce: owner, to => to, owner': anyOrder,
  'map-service.ts decide: ...old.flatMap(cancelTimers), ...startTimers(next, changed) => ...startTimers(next, changed), ...old.flatMap(cancelTimers)':
    'the cancelled and the started timers have different names',
  'shards.ts write: number <= versionOf(state, clientName(source)) => number < versionOf(state, clientName(source))':
    '`read` has answered a retry',
  'map-service.ts split: indexOf => lastIndexOf': once,
  'map-service.ts successor: indexOf => lastIndexOf': once,
  'server.ts refuse: refused, requestMap(state) => requestMap(state), refused': anyOrder,
  'range-partitioning.ts rangePartitioning: ...servers, ...clients => ...clients, ...servers':
    'the order of the nodes has no meaning',
  'move.ts takeCopy: version > versionOf(state, name) => version >= versionOf(state, name)': same,
  'move.ts takeCopy: entries.length === 0 => false': same,
  'backlog.ts fitsBatch: 1 => 2':
    'any larger batch shows whether more than `size` entries are left',
  'shards.ts withRecord: ...state.fenced, record.epoch => record.epoch, ...state.fenced':
    'the order of the fenced epochs has no meaning',
  'shards.ts withoutOrphans: ...state.map.ranges, ...map.ranges => ...map.ranges, ...state.map.ranges':
    'the order does not matter to `some`',
};
