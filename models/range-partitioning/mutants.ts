/** Bugs with a history: the ways in which shards that move get two owners or lose data, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const moves = 'impl/range-partitioning/move.ts';
const backlog = 'impl/range-partitioning/backlog.ts';
const shards = 'impl/range-partitioning/shards.ts';
const service = 'impl/range-partitioning/map-service.ts';
const migration = 'MongoDB, chunk migration: clone, catch up, critical section, commit';
const epochs = 'TiKV, region epochs';
const bigtable = 'Chang et al., Bigtable, OSDI 2006, section 5';

export const mutants: readonly Mutant[] = [
  {
    name: 'a server answers for a shard that has left it',
    source: `${epochs}: the client with an old map`,
    code: [
      patch(
        shards,
        'serves',
        'range.owner === self && range.epoch === epoch && !fenced.has(epoch)',
        'true',
      ),
    ],
    shownBy: "Carol has the first map, and the old owner does not tell her yesterday's value",
    spec: brokenSpec('MCRangeMoveBrokenAnywhere.cfg', 'RefinesOneCopy'),
  },
  {
    name: 'a compare-and-set that failed is forgotten, and its copy succeeds',
    source:
      'Ongaro, Consensus: Bridging Theory and Practice, 2014, section 6.3: every request has one answer',
    code: [
      patch(
        shards,
        'write',
        '[clientName(source), { version: number, value: told }],',
        '...(told === false ? [] : [[clientName(source), { version: number, value: told }] as const]),',
      ),
    ],
    shownBy: 'A compare-and-set has failed, and a late copy of it changes nothing',
  },
  {
    name: 'the old owner goes on answering while the map changes',
    source: `${migration}: no critical section`,
    code: [
      patch(
        moves,
        'crossOff',
        'fence(next, epoch) ?? { state: next, effects: [] }',
        '{ state: next, effects: [] as ShardEffect[] }',
      ),
    ],
    shownBy: 'The old owner restarts, and does not open a shard that it has closed',
    spec: brokenSpec('MCRangeMoveBrokenOpen.cfg', 'OneOwnerInv'),
  },
  {
    name: 'the fence is kept in memory',
    source: `${migration}: a restart in the critical section`,
    code: [patch(moves, 'fence', 'persist(record), ', '')],
    shownBy: 'The old owner restarts, and does not open a shard that it has closed',
    spec: brokenSpec('MCRangeMoveBrokenRestart.cfg', 'OneOwnerInv'),
  },
  {
    name: 'what is written after the copy stays behind',
    source: `${migration}: no catch-up`,
    code: [patch(shards, 'withUnsent', 'if (others === undefined)', 'if (others !== null)')],
    shownBy: 'A write arrives between the copy and the commit, and moves too',
    spec: brokenSpec('MCRangeMoveBrokenFirstCopy.cfg', 'AckedAtOwnerProp'),
  },
  {
    name: 'the last copy to arrive counts, and not the newest',
    source: 'copies overtake each other',
    code: [patch(moves, 'takeCopy', 'version > versionOf(state, name)', 'version > 0')],
    shownBy: 'A late copy comes after a newer one, and changes nothing',
    spec: brokenSpec('MCRangeMoveBrokenLateCopy.cfg', 'AckedAtOwnerProp'),
  },
  {
    name: 'a copy of a move that was given up counts for the next one',
    source: 'a server hears late that the first attempt was given up, and deletes what it has',
    code: [
      patch(
        moves,
        'takeCopy',
        'rangeOf(state.map, epoch)?.to !== state.self',
        '!state.map.ranges.some(({ to }) => to === state.self)',
      ),
    ],
    shownBy: 'A copy of a move that was given up does not count for the next one',
    spec: brokenSpec('MCRangeMoveBrokenOldCopy.cfg', 'AckedAtOwnerProp'),
  },
  {
    name: 'a server believes any map, however late it comes',
    source: epochs,
    code: [patch(moves, 'hear', 'map.version <= state.map.version', 'map === state.map')],
    shownBy: 'A late map says that the shard is still on s1, and s1 does not believe it',
    spec: brokenSpec('MCRangeMoveBrokenLateMap.cfg', 'OneOwnerInv'),
  },
  {
    name: 'the new owner does not know what clients have done',
    source: 'Liskov and Cowling, Viewstamped Replication Revisited, 2012: the client table',
    code: [patch(moves, 'versionsFor', 'key === undefined || ', 'key !== undefined && ')],
    shownBy: "Alice's answer is lost, the shard moves, and her second request changes nothing",
  },
  {
    name: 'a shard waits for clients that write to other shards',
    source:
      'the client table is one for all shards of a server: on a busy one, a closed shard never goes',
    code: [
      patch(
        moves,
        'crossOff',
        'acknowledged(list, versions,',
        'acknowledged(list, versions.filter(([name, version]) => version === versionOf(state, name)),',
      ),
    ],
    shownBy: 'A shard does not wait for a client that writes to another one',
  },
  {
    name: 'neighbours on two servers merge',
    source: `${bigtable}; TiKV merges only regions with the same peers`,
    code: [patch(service, 'merge', 'if (one.owner !== other.owner) return undefined;', '')],
    shownBy: 'Two neighbours on two servers do not merge',
    spec: brokenSpec('MCSplitMergeBrokenMerge.cfg', 'NoKeyLostInv'),
  },
  {
    name: 'half of a shard moves away from a server that has not heard of the split',
    source: epochs,
    spec: brokenSpec('MCSplitMergeBrokenUnheard.cfg', 'OneOwnerInv'),
  },
  {
    name: 'a move that nobody finishes lasts for ever',
    source: `${migration}: the new owner has died`,
    code: [patch(service, 'watch', 'setting.giveUpAfter', 'Number.POSITIVE_INFINITY')],
    shownBy: 'The new owner dies during the copy, and the shard stays where it was',
    spec: brokenSpec('MCRangeMoveBrokenForever.cfg', 'MoveCompletesProp'),
  },
  {
    name: 'a duplicate acknowledgement sends another copy',
    source: "RFC 1123, 4.2.3.1, the Sorcerer's Apprentice bug: the cost of a move is quadratic",
    code: [
      patch(
        moves,
        'crossOff',
        'if (left === undefined) return undefined;',
        'if (left === undefined) return sendCopy(state, epoch);',
      ),
    ],
    shownBy: 12,
  },
  {
    name: 'a range that is written faster than it is copied is never fenced',
    source: 'a catch-up that does not converge: the busiest range is the one that cannot move',
    code: [patch(backlog, 'acknowledged', 'isStalled || 2 * written.size > pass.length', 'false')],
    shownBy: 'soak',
  },
];
