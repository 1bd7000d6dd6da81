/** Known bugs of sharded stores, in the code and in the specifications. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const moves = 'impl/range-partitioning/move.ts';
const backlog = 'impl/range-partitioning/backlog.ts';
const shards = 'impl/range-partitioning/shards.ts';
const service = 'impl/range-partitioning/map-service.ts';
const scan = 'impl/range-partitioning/scan.ts';
const client = 'impl/range-partitioning/client.ts';
const migration = 'MongoDB, chunk migration: clone, catch up, critical section, commit';
const epochs = 'TiKV, region epochs';
const bigtable = 'Chang et al., Bigtable, OSDI 2006, section 5';

export const mutants: readonly Mutant[] = [
  {
    name: 'the owner does not check the epoch',
    source: `${epochs}: the client with an old map`,
    harm: 'A client with an old map reads from a server that no longer has the data, and finds its key missing.',
    code: [
      patch(
        shards,
        'serves',
        'range.owner === self && range.epoch === epoch && !fenced.has(epoch)',
        'true',
      ),
    ],
    shownBy: 'Carol has the first map, and the old owner refuses her read',
    spec: brokenSpec('MCRangeMoveBrokenAnywhere.cfg', 'RefinesOneCopy'),
  },
  {
    name: 'a failed compare-and-set is not recorded in the client table',
    source:
      'Ongaro, Consensus: Bridging Theory and Practice, 2014, section 6.3: every request has one answer',
    harm: 'A compare-and-set that was reported as failed takes effect later.',
    code: [
      patch(
        shards,
        'write',
        '[clientName(source), { version: number, value: result }],',
        '...(result === false ? [] : [[clientName(source), { version: number, value: result }] as const]),',
      ),
    ],
    shownBy: 'A compare-and-set has failed, and a late copy of it changes nothing',
  },
  {
    name: 'a move commits without a fence',
    source: `${migration}: no critical section`,
    harm: 'Two servers own one range, and writes to the old owner are lost.',
    code: [
      patch(
        moves,
        'acknowledgeCopy',
        'fence(next, epoch) ?? { state: next, effects: [] }',
        '{ state: next, effects: [] as ShardEffect[] }',
      ),
    ],
    shownBy: 'The old owner restarts, and does not reopen a fenced shard',
    spec: brokenSpec('MCRangeMoveBrokenOpen.cfg', 'OneOwnerInv'),
  },
  {
    name: 'the fence is kept in memory',
    source: `${migration}: a restart in the critical section`,
    harm: 'After a restart the old owner acknowledges writes that the new owner never sees.',
    code: [patch(moves, 'fence', 'persist(record), ', '')],
    shownBy: 'The old owner restarts, and does not reopen a fenced shard',
    spec: brokenSpec('MCRangeMoveBrokenRestart.cfg', 'OneOwnerInv'),
  },
  {
    name: 'the catch-up is skipped',
    source: `${migration}: no catch-up`,
    harm: 'A write that was acknowledged during the move is lost at the commit.',
    code: [patch(shards, 'withBacklogged', 'if (backlog === undefined)', 'if (backlog !== null)')],
    shownBy: 'A write arrives between the copy and the commit, and moves too',
    spec: brokenSpec('MCRangeMoveBrokenFirstCopy.cfg', 'AckedAtOwnerProp'),
  },
  {
    name: 'a delayed copy overwrites a newer one',
    source: 'a missing version check on reordered messages',
    harm: 'A key returns to an older value after the move.',
    code: [patch(moves, 'takeCopy', 'version > versionOf(state, name)', 'version > 0')],
    shownBy: 'A late copy comes after a newer one, and changes nothing',
    spec: brokenSpec('MCRangeMoveBrokenLateCopy.cfg', 'AckedAtOwnerProp'),
  },
  {
    name: 'a copy of an aborted move counts for the next one',
    source: 'a missing epoch check',
    harm: 'The new owner deletes the data when it learns of the abort, and the range commits empty.',
    code: [
      patch(
        moves,
        'takeCopy',
        'rangeOf(state.map, epoch)?.to !== state.self',
        '!state.map.ranges.some(({ to }) => to === state.self)',
      ),
    ],
    shownBy: 'A copy of a move that was aborted does not count for the next one',
    spec: brokenSpec('MCRangeMoveBrokenOldCopy.cfg', 'AckedAtOwnerProp'),
  },
  {
    name: 'a server accepts an older map',
    source: epochs,
    harm: 'A former owner serves its range again, and clients read stale or missing values.',
    code: [patch(moves, 'hear', 'map.version <= state.map.version', 'map === state.map')],
    shownBy: 'A late map says that the shard is still on s1, and s1 ignores it',
    spec: brokenSpec('MCRangeMoveBrokenLateMap.cfg', 'OneOwnerInv'),
  },
  {
    name: 'the client table does not move with the range',
    source: 'Liskov and Cowling, Viewstamped Replication Revisited, 2012: the client table',
    harm: "A retried put is executed twice, and overwrites another client's later write.",
    code: [patch(moves, 'firstBacklog', 'key === undefined || ', 'key !== undefined && ')],
    shownBy: "Alice's answer is lost, the shard moves, and her second request changes nothing",
  },
  {
    name: 'a move waits for client table entries of other shards',
    source: 'one client table for all shards of a server',
    harm: 'A fenced range stays unavailable while clients write to its neighbours.',
    code: [
      patch(
        moves,
        'acknowledgeCopy',
        'acknowledged(backlog, versions,',
        'acknowledged(backlog, versions.filter(([name, version]) => version === versionOf(state, name)),',
      ),
    ],
    shownBy: 'A shard does not wait for a client that writes to another one',
  },
  {
    name: 'neighbours on two servers merge',
    source: `${bigtable}; TiKV merges only regions with the same peers`,
    harm: 'The keys of one of the two ranges disappear.',
    code: [patch(service, 'merge', 'if (one.owner !== other.owner) return undefined;', '')],
    shownBy: 'Two neighbours on two servers do not merge',
    spec: brokenSpec('MCSplitMergeBrokenMerge.cfg', 'NoKeyLostInv'),
  },
  {
    name: 'half of a shard leaves a server that has missed the split',
    source: epochs,
    harm: 'The old owner still serves the whole range, so one half has two owners.',
    spec: brokenSpec('MCSplitMergeBrokenUnheard.cfg', 'OneOwnerInv'),
  },
  {
    name: 'a move has no deadline',
    source: `${migration}: the new owner has died`,
    harm: 'A fenced range stays unavailable for as long as its destination is down.',
    code: [patch(service, 'startTimers', 'setting.giveUpAfter', 'Number.POSITIVE_INFINITY')],
    shownBy: 'soak',
    spec: brokenSpec('MCRangeMoveBrokenForever.cfg', 'MoveCompletesProp'),
  },
  {
    name: 'a duplicate acknowledgement sends another copy',
    source: "RFC 1123, 4.2.3.1, the Sorcerer's Apprentice bug: the cost of a move is quadratic",
    harm: 'The traffic of a move grows quadratically with the size of the range.',
    code: [
      patch(
        moves,
        'acknowledgeCopy',
        'if (left === undefined) return undefined;',
        'if (left === undefined) return sendCopy(state, epoch);',
      ),
    ],
    shownBy: 6,
  },
  {
    name: 'a range that is written faster than it is copied is never fenced',
    source: 'a catch-up that does not converge: the busiest range is the one that cannot move',
    harm: 'The busiest range cannot be moved off its overloaded server.',
    code: [patch(backlog, 'acknowledged', 'isStalled || 2 * written.size > pass.length', 'false')],
    shownBy: 'soak',
    spec: brokenSpec('MCCatchUpBrokenNeverStalled.cfg', 'BusyRangeMovesProp'),
  },
  {
    name: 'the former owner serves a page after it has deleted the range',
    source: 'MongoDB, RangeDeletionsSecondaryNodes: a range is deleted under an open cursor',
    harm: 'A scan silently skips the keys that moved while it ran.',
    code: [patch(scan, 'readPage', '!serves(state, range, epoch)', 'epoch < 0')],
    shownBy: 'A range splits and half of it moves during a scan, which returns each key once',
  },
  {
    name: 'a scan takes a duplicate page',
    source: 'a reply that is matched by its request number alone',
    harm: 'A scan returns the same rows twice.',
    code: [patch(client, 'takePage', 'page.from !== open.from', 'false')],
    shownBy: 'A page arrives twice, and the scan takes it once',
    spec: brokenSpec('MCRangeScanBrokenDuplicate.cfg', 'KeysOnceInOrderInv'),
  },
  {
    name: 'a scan ends with its first range',
    source: 'the end of a shard is taken for the end of the table',
    harm: 'A scan misses every key beyond the first split point.',
    code: [
      patch(
        scan,
        'readPage',
        'let end = endOf(state.map, range);',
        'let end: string | null = null;',
      ),
    ],
    shownBy: 1,
  },
];
