/** Known bugs of sharded stores, in the code and in the specifications. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const moves = 'impl/range-partitioning/move.ts';
const backlog = 'impl/range-partitioning/backlog.ts';
const shards = 'impl/range-partitioning/shards.ts';
const service = 'impl/range-partitioning/map-service.ts';
const scan = 'impl/range-partitioning/scan.ts';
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
    spec: brokenSpec('MCRangeMoveBrokenAnywhere.cfg', 'RefinesOneCopy'),
    demonstration: 'A shard moves, and Alice finds it with her old map',
  },
  {
    name: 'the fence is kept in memory',
    source: `${migration}: a restart in the critical section`,
    harm: 'After a restart the old owner acknowledges writes that the new owner never sees.',
    code: [patch(moves, 'fence', 'persist(record), ', '')],
    spec: brokenSpec('MCRangeMoveBrokenRestart.cfg', 'OneOwnerInv'),
    demonstration: 'The old owner restarts, and does not reopen a fenced shard',
  },
  {
    name: 'the catch-up is skipped',
    source: `${migration}: no catch-up`,
    harm: 'A write that was acknowledged during the move is lost at the commit.',
    code: [patch(shards, 'withBacklogged', 'if (backlog === undefined)', 'if (backlog !== null)')],
    spec: brokenSpec('MCRangeMoveBrokenFirstCopy.cfg', 'AckedAtOwnerProp'),
    demonstration: 'A write arrives between the copy and the commit, and moves too',
  },
  {
    name: 'the client table does not move with the range',
    source: 'Liskov and Cowling, Viewstamped Replication Revisited, 2012: the client table',
    harm: "A retried put is executed twice, and overwrites another client's later write.",
    code: [patch(moves, 'firstBacklog', 'key === undefined || ', 'key !== undefined && ')],
  },
  {
    name: 'neighbours on two servers merge',
    source: `${bigtable}; TiKV merges only regions with the same peers`,
    harm: 'The keys of one of the two ranges disappear.',
    code: [patch(service, 'merge', 'if (one.owner !== other.owner) return undefined;', '')],
    spec: brokenSpec('MCSplitMergeBrokenMerge.cfg', 'NoKeyLostInv'),
    demonstration: 'Two neighbours on two servers do not merge',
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
  },
  {
    name: 'a range that is written faster than it is copied is never fenced',
    source: 'a catch-up that does not converge: the busiest range is the one that cannot move',
    harm: 'The busiest range cannot be moved off its overloaded server.',
    code: [patch(backlog, 'acknowledged', 'isStalled || 2 * written.size > pass.length', 'false')],
    spec: brokenSpec('MCCatchUpBrokenNeverStalled.cfg', 'BusyRangeMovesProp'),
  },
  {
    name: 'the former owner serves a page after it has deleted the range',
    source: 'MongoDB, RangeDeletionsSecondaryNodes: a range is deleted under an open cursor',
    harm: 'A scan silently skips the keys that moved while it ran.',
    code: [patch(scan, 'readPage', '!serves(state, range, epoch)', 'epoch < 0')],
  },
];
