/** Known bugs of schema changes, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/schema-evolution/${name}.ts`;
const change = file('change');
const store = file('store');
const broken = (why: string, killedBy: string) =>
  brokenSpec(`MCOnlineSchemaChangeBroken${why}.cfg`, killedBy);
const paper = 'Rae et al., Online, Asynchronous Schema Change in F1, 2013';
const direction = "goal === 'public' ? 1 : -1";

export const mutants: readonly Mutant[] = [
  {
    name: 'the delete-only stage is skipped',
    source: paper,
    harm: 'A query returns a row that was deleted.',
    code: [
      patch(change, 'publish', direction, "goal === 'absent' ? -1 : older === 'absent' ? 2 : 1"),
    ],
    spec: broken('NoDeleteOnly', 'NoOrphanIndexInv'),
    demonstration: 'an old server deletes a row that a new one has inserted',
  },
  {
    name: 'a dropped index skips the write-only stage',
    source: paper,
    harm: 'A server that still reads the index misses new rows.',
    code: [
      patch(change, 'publish', direction, "goal === 'public' ? 1 : older === 'public' ? -2 : -1"),
    ],
    spec: broken('NoWriteOnly', 'NoMissingIndexInv'),
  },
  {
    name: 'the index is public without a backfill',
    source: paper,
    harm: 'Queries miss every row that is older than the index.',
    code: [patch(change, 'advance', '!isCopyComplete(filled)', 'filled < 0')],
    spec: broken('Unfilled', 'NoMissingIndexInv'),
  },
  {
    name: 'a dropped index keeps its entries',
    source: 'a rollback without a cleanup',
    harm: 'When the index is added again, queries return rows that were deleted meanwhile.',
    code: [patch(change, 'advance', 'left.length > 0', 'false')],
    spec: broken('Unswept', 'RollbackSafeInv'),
  },
  {
    name: 'the store accepts a version whose lease has expired',
    source: paper,
    harm: 'A paused server writes a row without its index entry, and queries miss it.',
    code: [patch(store, 'answer', 'request.version < oldest(table.schema)', 'request.version < 1')],
    spec: broken('EveryVersion', 'NoOrphanIndexInv'),
    demonstration: 'a paused server is refused, and retries with the new schema',
  },
  {
    name: 'the backfill does not check whether a row has changed',
    source: paper,
    harm: 'A query returns a row that was deleted during the backfill.',
    code: [
      patch(change, 'fill', 'rows.filter(([key, value]) => rowOf(table, key) === value)', 'rows'),
    ],
    spec: broken('OldRead', 'NoOrphanIndexInv'),
    demonstration: 'a row that is deleted during the backfill gets no entry',
  },
  {
    name: 'a duplicate change is executed again',
    source: 'at-least-once delivery without deduplication',
    harm: 'A deleted row comes back.',
    code: [patch(store, 'answer', '!isNewRequest(table.done, dest, number)', 'false')],
  },
  {
    name: 'unknown fields are dropped when a message is written back',
    source: 'proto3 before version 3.5',
    harm: 'An old service erases a field that a newer one has written.',
    spec: brokenSpec('MCMessageEvolutionBrokenLosesUnknown.cfg', 'NoUnknownFieldLossInv'),
  },
];
