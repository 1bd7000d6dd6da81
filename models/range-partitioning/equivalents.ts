/** Automatic mutants that are no bugs: what they change shows nowhere, and why. By the names that `mutants --automatic` gives. */

const anyOrder = 'messages may overtake each other, so their order says nothing';
const anyTime = 'a timer may fire at any time, and nothing counts on when it does';
const once = 'a range is in the map once';
const newest = 'only the last record is ever read';
const anySize = 'the size of a batch changes the number of messages, and no answer';
const again = 'a node that has the newest map gets it once more, and ignores it';
const same = 'an entry that is written once more with the same version is the same entry';

export const equivalents: Readonly<Record<string, string>> = {
  'server.ts goOn: ...copy, look(state) => look(state), ...copy': anyOrder,
  'message.ts ticks: 5 => 4 #2': anyTime,
  'range-partitioning.ts rangePartitioning: 20 => 19': anyTime,
  'range-partitioning.ts rangePartitioning: 20 => 21': anyTime,
  'range-partitioning.ts rangePartitioning: 1000 => 999': anyTime,
  'range-partitioning.ts rangePartitioning: 1000 => 1001': anyTime,
  'server.ts refuse: epoch > state.map.version => (epoch >= state.map.version)':
    'a range with the number of the newest map belongs to the same server in both maps',
  'map-service.ts decide: ...old, ...changed => ...changed, ...old': anyOrder,
  'shard-map.ts firstMap: 0 => 1 #2':
    'there is no range yet, in front of which the first ones could come',
  'map-service.ts mapServiceProgram.receive: message.version >= state.map.version => (message.version > state.map.version)':
    again,
  "map-service.ts mapServiceProgram.receive: message.type !== 'Look' || message.version >= state.map.version => message.type !== 'Look'":
    again,
  "map-service.ts mapServiceProgram.receive: message.type !== 'Look' || message.version >= state.map.version => false":
    again,
  'map-service.ts tell: owner, to => to, owner': anyOrder,
  'map-service.ts decide: ...old.flatMap(forget), ...watch(next, changed) => ...watch(next, changed), ...old.flatMap(forget)':
    'what ends and what begins have timers with different names',
  'map-service.ts mapServiceProgram.compacted: 1 => 2': newest,
  'shards.ts write: number <= versionOf(state, clientName(source)) => number < versionOf(state, clientName(source))':
    'a retry was answered by `read`',
  'map-service.ts split: indexOf => lastIndexOf': once,
  'map-service.ts successor: indexOf => lastIndexOf': once,
  'server.ts refuse: refused, look(state) => look(state), refused': anyOrder,
  'range-partitioning.ts rangePartitioning: ...servers, ...clients => ...clients, ...servers':
    'in which order nodes are listed is nothing that the protocol knows',
  'move.ts takeCopy: version > versionOf(state, name) => version >= versionOf(state, name)': same,
  'move.ts takeCopy: entries.length === 0 => false': same,
  'range-partitioning.ts rangePartitioning: 100 => 101': anySize,
  'range-partitioning.ts rangePartitioning: 100 => 99': anySize,
};
