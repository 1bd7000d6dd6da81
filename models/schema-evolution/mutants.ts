/** Known bugs of schema changes, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/schema-evolution/${name}.ts`;
const [change, store] = [file('change'), file('store')];
const broken = (why: string, killedBy: string) =>
  brokenSpec(`MCOnlineSchemaChangeBroken${why}.cfg`, killedBy);
const paper = 'Rae et al., Online, Asynchronous Schema Change in F1, 2013';
const book = 'Ambler and Sadalage, Refactoring Databases, 2006';
const direction = "goal === 'public' ? 1 : -1";

export const mutants: readonly Mutant[] = [
  {
    name: 'the delete-only stage is skipped',
    source: paper,
    harm: 'A query returns a row that was deleted.',
    code: [
      patch(change, 'publish', direction, "goal === 'absent' ? -1 : older === 'absent' ? 2 : 1"),
    ],
    shownBy: 'an old server deletes a row that a new one has inserted',
    spec: broken('NoDeleteOnly', 'NoOrphanIndexInv'),
  },
  {
    name: 'a dropped index skips the write-only stage',
    source: paper,
    harm: 'A server that still reads the index misses new rows.',
    code: [
      patch(change, 'publish', direction, "goal === 'public' ? 1 : older === 'public' ? -2 : -1"),
    ],
    shownBy: 'a server that still reads a dropped index misses no row',
    spec: broken('NoWriteOnly', 'NoMissingIndexInv'),
  },
  {
    name: 'the index is public without a backfill',
    source: paper,
    harm: 'Queries miss every row that is older than the index.',
    code: [patch(change, 'advance', '!isCopyComplete(filled)', 'filled < 0')],
    shownBy: 'a scan from before a rollback is ignored',
    spec: broken('Unfilled', 'NoMissingIndexInv'),
  },
  {
    name: 'a dropped index keeps its entries',
    source: 'a rollback without a cleanup',
    harm: 'When the index is added again, queries return rows that were deleted meanwhile.',
    code: [patch(change, 'advance', 'left.length > 0', 'false')],
    shownBy: 'a rollback leaves no entries',
    spec: broken('Unswept', 'RollbackSafeInv'),
  },
  {
    name: 'the store accepts a version whose lease has expired',
    source: paper,
    harm: 'A paused server writes a row without its index entry, and queries miss it.',
    code: [patch(store, 'answer', 'request.version < oldest(table.schema)', 'request.version < 1')],
    shownBy: 'a paused server is refused, and retries with the new schema',
    spec: broken('EveryVersion', 'NoOrphanIndexInv'),
  },
  {
    name: 'the backfill starts while some servers add no entries',
    source: paper,
    harm: 'Queries miss a row that was inserted behind the backfill.',
    code: [
      patch(change, 'advance', 'older !== newest', "older !== newest && newest !== 'write-only'"),
    ],
    shownBy: 'the backfill waits until every server adds entries',
    spec: broken('TooSoon', 'NoMissingIndexInv'),
  },
  {
    name: 'the backfill does not check whether a row has changed',
    source: paper,
    harm: 'A query returns a row that was deleted during the backfill.',
    code: [
      patch(change, 'fill', 'rows.filter(([key, value]) => rowOf(table, key) === value)', 'rows'),
    ],
    shownBy: 'a row that is deleted during the backfill gets no entry',
    spec: broken('OldRead', 'NoOrphanIndexInv'),
  },
  {
    name: 'the older version is never retired',
    source: 'a change that waits for every server instead of a lease',
    harm: 'The schema change never completes.',
    code: [patch(change, 'publish', ', leaseTimer', '')],
    shownBy: 'soak',
    spec: broken('DeadServer', 'ChangeCompletesProp'),
  },
  {
    name: 'the older version is refused as soon as a newer one exists',
    source: 'a schema change without a lease',
    harm: 'Every step of a change makes the requests of all servers fail once and retry.',
    code: [patch(store, 'oldest', 'older === newest ? version : version - 1', 'version')],
    shownBy: 'an old server deletes a row that a new one has inserted',
  },
  {
    name: 'a duplicate change is executed again',
    source: 'at-least-once delivery without deduplication',
    harm: 'A deleted row comes back.',
    code: [patch(store, 'answer', '!isNewRequest(table.done, dest, number)', 'false')],
    shownBy: 'a duplicate change is not executed again',
  },
  {
    name: 'unknown fields are dropped when a message is written back',
    source: 'proto3 before version 3.5',
    harm: 'An old service erases a field that a newer one has written.',
    spec: brokenSpec('MCMessageEvolutionBrokenLosesUnknown.cfg', 'NoUnknownFieldLossInv'),
  },
  {
    name: 'a deployment is not checked for backward compatibility',
    source: book,
    harm: 'A new service needs a field that running services do not write.',
    spec: brokenSpec('MCMessageEvolutionBrokenAtOnce.cfg', 'WritersReadableInv'),
  },
  {
    name: 'a field is dropped while an old service still reads it',
    source: book,
    harm: 'Old services read a stale value, and a rollback is impossible.',
    spec: brokenSpec('MCMessageEvolutionBrokenTooSoon.cfg', 'WritersReadableInv'),
  },
  {
    name: 'readers switch to the new field before the backfill',
    source: book,
    harm: 'New services cannot read old messages.',
    spec: brokenSpec('MCMessageEvolutionBrokenNotMigrated.cfg', 'ReadersRightInv'),
  },
];
