/** Known ways in which a migration loses data, in the code and in the specifications. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const instance = 'impl/live-migration/instance.ts';
const store = 'impl/live-migration/store.ts';
const following = 'impl/live-migration/following.ts';
const migrator = 'impl/live-migration/migrator.ts';
const comparison = 'impl/live-migration/comparison.ts';
const dblog = 'Andreakis and Papapanagiotou, DBLog, 2020';
const cutover = 'Shopify, Ghostferry: cutover';

export const mutants: readonly Mutant[] = [
  {
    name: 'instances write to both stores',
    source: `${dblog}, on dual writes: two instances, or one that dies`,
    harm: 'Two writes reach the stores in different orders, and the cutover silently changes the row.',
    code: [
      patch(
        instance,
        'instanceProgram',
        'operation) => ({',
        'operation) => [x, y].map((dest) => ({',
      ),
      patch(instance, 'instanceProgram', '    }),', '    })),'),
      patch(store, 'serves', 'rulesOf(state.phase).serves === sideOf(state)', 'true'),
    ],
    spec: brokenSpec('MCDualWriteBrokenOrder.cfg', 'StoresAgreeInv'),
  },
  {
    name: 'the backfill overwrites a newer row',
    source: dblog,
    harm: 'A write during the backfill is replaced by the older value, and is lost at the cutover.',
    code: [patch(store, 'withCopy', 'isOld(state, name, at)', 'false')],
    spec: brokenSpec('MCOrderedMigrationBrokenAnyCopy.cfg', 'RowVersionGuardInv'),
  },
  {
    name: 'a deletion leaves no tombstone',
    source: dblog,
    harm: 'A deleted row comes back after the cutover.',
    code: [
      patch(
        store,
        'withChange',
        'rows.reduce((map, [name]) =>',
        'rows.filter(([, value]) => value !== null).reduce((map, [name]) =>',
      ),
    ],
    spec: brokenSpec('MCOrderedMigrationBrokenNoTombstone.cfg', 'RowVersionGuardInv'),
    demonstration: 'A row is deleted while its copy is in flight, and stays deleted',
  },
  {
    name: 'the cutover does not wait for the rest of the log',
    source: cutover,
    harm: 'The last acknowledged writes before the cutover are missing in the new store.',
    code: [
      patch(
        migrator,
        'receive',
        'message.changes.length > 0',
        'message.changes.length > 0 && message.closed === null',
      ),
    ],
    spec: brokenSpec('MCOrderedMigrationBrokenTail.cfg', 'NoLostWriteProp'),
    demonstration:
      'The last writes before the switch are still in the log, and Y opens when it has them',
  },
  {
    name: 'the fence is kept in memory',
    source: `${cutover}, and X restarts`,
    harm: 'After a restart the old store serves again, and instances read stale rows from it.',
    code: [patch(following, 'hear', 'persist(record), ', '')],
    spec: brokenSpec('MCOrderedMigrationBrokenNoFence.cfg', 'NoStaleReadAfterSwitchInv'),
  },
  {
    name: 'the new store keeps no log for a rollback',
    source: 'a migration without reverse replication',
    harm: 'A rollback loses every write since the cutover.',
    code: [
      patch(
        store,
        'write',
        'rulesOf(state.phase).follows === undefined',
        "rulesOf(state.phase).follows !== 'y'",
      ),
    ],
    spec: brokenSpec('MCOrderedMigrationBrokenOneWay.cfg', 'ReversibleUntilDoneInv'),
    demonstration: 'The operator goes back, and X has what was written to Y',
  },
  {
    name: 'request numbers are not copied',
    source: 'the table moves, and the idempotency keys stay behind',
    harm: "A write that is retried after the cutover is executed twice, and overwrites another instance's write.",
    code: [
      patch(
        following,
        'batchAt',
        'rows: entries',
        "rows: entries.filter(([name]) => name.startsWith('key '))",
      ),
    ],
  },
  {
    name: 'the verifier compares while writes are in flight',
    source: 'Shopify, Ghostferry: verifiers',
    harm: 'A busy table always seems corrupt, so real differences drown in false alarms.',
    code: [patch(comparison, 'compare', 'state.last < held.at', 'false')],
    spec: brokenSpec('MCOrderedMigrationBrokenEarlyCompare.cfg', 'NoFalseAlarmInv'),
  },
];
