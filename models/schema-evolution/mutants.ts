/** Bugs with a history: the ways in which a change of a schema loses rows, or keeps those that are gone. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const change = 'impl/schema-evolution/change.ts';
const store = 'impl/schema-evolution/store.ts';
const paper = 'Rae et al. 2013';

export const mutants: readonly Mutant[] = [
  {
    name: 'the index is write-only at once, and old servers leave entries behind',
    source: `${paper}: why there is a delete-only state`,
    code: [
      patch(
        change,
        'publish',
        "goal === 'public' ? 1 : -1",
        "goal === 'absent' ? -1 : older === 'absent' ? 2 : 1",
      ),
    ],
    shownBy:
      'the orphan: an old server deletes a row that a new one has inserted, and no entry stays behind',
    spec: brokenSpec('MCOnlineSchemaChangeBrokenNoDeleteOnly.cfg', 'NoOrphanIndexInv'),
  },
  {
    name: 'a dropped index is delete-only at once, and some servers still read it',
    source: `${paper}: a public index becomes write-only first`,
    code: [
      patch(
        change,
        'publish',
        "goal === 'public' ? 1 : -1",
        "goal === 'public' ? 1 : older === 'public' ? -2 : -1",
      ),
    ],
    shownBy: 'the index is dropped, and a server that still reads it misses nothing',
    spec: brokenSpec('MCOnlineSchemaChangeBrokenNoWriteOnly.cfg', 'NoMissingIndexInv'),
  },
  {
    name: 'the index is public without a backfill',
    source: 'the first query after the release finds nothing',
    code: [patch(change, 'goOn', '!isCopyComplete(filled)', 'filled < 0')],
    shownBy: 'a table gets an index, and two versions of the schema work side by side',
    spec: brokenSpec('MCOnlineSchemaChangeBrokenUnfilled.cfg', 'NoMissingIndexInv'),
  },
  {
    name: 'the index is forgotten while it has entries',
    source: 'the next index of that name begins with rows that are long gone',
    code: [patch(change, 'goOn', 'left.length > 0', 'false')],
    shownBy: 'the operator takes the change back in the middle, and nothing is left of it',
    spec: brokenSpec('MCOnlineSchemaChangeBrokenUnswept.cfg', 'RollbackSafeInv'),
  },
  {
    name: 'the store takes a transaction whose lease is over',
    source: `${paper}: a server that was paused goes on with an old schema`,
    code: [
      patch(
        store,
        'answer',
        "if (request.version < oldest(table.schema)) return reply({ type: 'Refused', ...told });",
        '',
      ),
    ],
    shownBy: 'a server sleeps through the change, and is refused; its caller does not notice',
    spec: brokenSpec('MCOnlineSchemaChangeBrokenEveryVersion.cfg', 'NoOrphanIndexInv'),
  },
  {
    name: 'the backfill begins while some servers add no entries yet',
    source: `${paper}: the backfill begins when every server is write-only`,
    code: [
      patch(
        change,
        'goOn',
        'if (older !== newest) return undefined;',
        "if (older !== newest && newest !== 'write-only') return undefined;",
      ),
    ],
    shownBy: 'a server inserts a row before it adds entries, and the backfill waits for that',
    spec: brokenSpec('MCOnlineSchemaChangeBrokenTooSoon.cfg', 'NoMissingIndexInv'),
  },
  {
    name: 'the backfill brings back a row that was deleted since',
    source: `${paper}: it writes only what is still true`,
    code: [
      patch(change, 'fill', 'rows.filter(([key, value]) => rowOf(table, key) === value)', 'rows'),
    ],
    shownBy: 'a row is deleted while the runner has it in its hands, and does not come back',
    spec: brokenSpec('MCOnlineSchemaChangeBrokenOldRead.cfg', 'NoOrphanIndexInv'),
  },
  {
    name: 'the older version is never retired, and the change does not end',
    source: 'a change that waits until the last server has restarted',
    code: [patch(change, 'publish', ', leaseTimer', '')],
    shownBy: 'the operator takes the change back in the middle, and nothing is left of it',
    spec: brokenSpec('MCOnlineSchemaChangeBrokenDeadServer.cfg', 'ChangeCompletesProp'),
  },
  {
    name: 'the older version is refused as soon as there is a newer one',
    source: 'every server stops for a moment, and all of them ask for the schema at once',
    code: [patch(store, 'oldest', 'older === newest ? version : version - 1', 'version')],
  },
  {
    name: 'a change that is asked for twice is done twice',
    source: 'a retry without a number brings the old value back',
    code: [
      patch(
        store,
        'answer',
        'if (!isNewRequest(table.done, dest, number)) return { state: table, effects: [done] };',
        '',
      ),
    ],
    shownBy: 'a change that is asked for twice is done once',
  },
  // The codec is no part of the cluster. test/protocols/schema-evolution/messages.test.ts judges it.
  {
    name: 'an old service writes back only the fields that it knows',
    source: 'proto3 before version 3.5 did so',
    spec: brokenSpec('MCMessageEvolutionBrokenLosesUnknown.cfg', 'NoUnknownFieldLossInv'),
  },
  {
    name: 'a field gets its new name in one release',
    source: 'Ambler and Sadalage, 2006: why a change has a transition period',
    spec: brokenSpec('MCMessageEvolutionBrokenAtOnce.cfg', 'WritersReadableInv'),
  },
  {
    name: 'a field is dropped while somebody still reads it',
    source: 'the clean-up is released together with the change, and there is no way back',
    spec: brokenSpec('MCMessageEvolutionBrokenTooSoon.cfg', 'WritersReadableInv'),
  },
  {
    name: 'readers move to the new field before old messages have it',
    source: 'tests write their messages themselves, and have no old ones',
    spec: brokenSpec('MCMessageEvolutionBrokenNotMigrated.cfg', 'ReadersRightInv'),
  },
];
