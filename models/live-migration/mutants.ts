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
    shownBy: 'A row is copied and compared, and Y takes over',
    spec: brokenSpec('MCDualWriteBrokenOrder.cfg', 'StoresAgreeInv'),
  },
  {
    name: 'an instance dies between its writes to both stores',
    source: `${dblog}, on dual writes`,
    harm: 'One store has a write that the other never gets.',
    spec: brokenSpec('MCDualWriteBrokenCrash.cfg', 'StoresAgreeInv'),
  },
  {
    name: 'the backfill overwrites a newer row',
    source: dblog,
    harm: 'A write during the backfill is replaced by the older value, and is lost at the cutover.',
    code: [patch(store, 'withCopy', 'isChangedSince(state, name, at)', 'false')],
    shownBy: 'A row changes while its copy is in flight, and the late copy does not replace it',
    spec: brokenSpec('MCOrderedMigrationBrokenAnyCopy.cfg', 'RowVersionGuardInv'),
  },
  {
    name: 'the second pass overwrites rows that the log has changed',
    source: 'Shopify, Ghostferry: verifiers',
    harm: 'The verifier replaces a correct row by a stale one, and the write is lost at the cutover.',
    code: [patch(store, 'withCopy', 'name, at)', "name, at) && state.phase.name === 'copy'")],
    shownBy: 'A row changes while its copy is in flight, and the late copy does not replace it',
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
    shownBy: 'A row is deleted while its copy is in flight, and stays deleted',
    spec: brokenSpec('MCOrderedMigrationBrokenNoTombstone.cfg', 'RowVersionGuardInv'),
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
    shownBy: 'The last writes before the switch are still in the log, and Y opens when it has them',
    spec: brokenSpec('MCOrderedMigrationBrokenTail.cfg', 'NoLostWriteProp'),
  },
  {
    name: 'the fence is kept in memory',
    source: `${cutover}, and X restarts`,
    harm: 'After a restart the old store serves again, and instances read stale rows from it.',
    code: [patch(following, 'hear', 'persist(record), ', '')],
    shownBy: 'X restarts after it has closed, and stays closed',
    spec: brokenSpec('MCOrderedMigrationBrokenNoFence.cfg', 'NoStaleReadAfterSwitchInv'),
  },
  {
    name: 'reads go to the new store before writes do',
    source: 'separate flags for reads and writes, changed in the wrong order',
    harm: 'An instance does not see a write that was acknowledged before its read.',
    code: [
      patch(
        store,
        'read',
        '!serves(state)',
        "!serves(state) && !(state.phase.name === 'cutover' && sideOf(state) === 'y')",
      ),
    ],
    shownBy: 'During the switch an instance waits, and Y does not give it a stale value',
    spec: brokenSpec('MCOrderedMigrationBrokenReadsFirst.cfg', 'RefinesOneTable'),
  },
  {
    name: 'the phase verify is skipped',
    source: 'an assumption that only the migrator writes to the new store',
    harm: 'A row that was changed by hand in the new store is served after the cutover.',
    code: [
      patch(
        migrator,
        'forward',
        'rulesOf(state.phase).onward',
        "state.phase.name === 'copy' ? 'ready' : rulesOf(state.phase).onward",
      ),
    ],
    shownBy: 'Y is changed by hand during the copy, and a second pass repairs it',
    spec: brokenSpec('MCOrderedMigrationBrokenUnverified.cfg', 'StoresAgreeInv'),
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
    shownBy: 'The operator goes back, and X has what was written to Y',
    spec: brokenSpec('MCOrderedMigrationBrokenOneWay.cfg', 'ReversibleUntilDoneInv'),
  },
  {
    name: 'a store accepts an older phase',
    source: 'a missing version check on reordered messages',
    harm: 'The old store reopens after the cutover, and serves stale rows.',
    code: [
      patch(
        following,
        'hear',
        'phase.number <= state.phase.number',
        'phase.number === state.phase.number',
      ),
    ],
    shownBy: 'X receives an old phase in which it served, and does not reopen',
    spec: brokenSpec('MCOrderedMigrationBrokenLatePhase.cfg', 'PhasesMonotoneProp'),
  },
  {
    name: 'the log is truncated when it is sent, before it is acknowledged',
    source: 'a replication slot that is advanced too early',
    harm: 'A change whose message is lost never reaches the new store.',
    code: [
      patch(
        following,
        'sendLog',
        'const closed =',
        'Object.assign(next, withoutChangesUpTo(next, after + 1)); const closed =',
      ),
    ],
    shownBy: 'soak',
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
    shownBy: 'An answer is lost, the table moves, and the second request changes nothing',
  },
  {
    name: 'a cutover has no timeout',
    source: `${cutover}, and the new store is dead`,
    harm: 'The service is unavailable for as long as the new store is down.',
    code: [patch(migrator, 'startDeadline', '!isClosed(phase)', 'phase.number > 0')],
    shownBy: 'soak',
  },
  {
    name: 'a migrator that dies begins again with the first row',
    source: 'the progress of the copy is kept in the memory of the migrator',
    harm: 'A migration whose migrator restarts now and then never ends.',
    spec: brokenSpec('MCOrderedMigrationBrokenForgetful.cfg', 'MigrationCompletesProp'),
  },
  {
    name: 'a store closes for the switch however far the follower lags',
    source:
      'a cutover without a check of the replication lag: the service waits for the whole catch-up',
    harm: 'All instances wait while the follower applies a long log.',
    code: [
      patch(
        'impl/live-migration/following.ts',
        'hear',
        'state.log.size > state.setting.lagMax',
        'false',
      ),
    ],
    shownBy: 'soak',
    spec: brokenSpec('MCOrderedMigrationBrokenAnyLag.cfg', 'SwitchIsShortInv'),
  },
  {
    name: 'the log is truncated only in memory',
    source: 'a restart brings back every change since the copy, and compaction keeps them all',
    harm: 'The disk of the serving store fills up.',
    code: [patch('impl/live-migration/store.ts', 'write', 'state.last - state.log.size', '0')],
    shownBy: 'soak',
  },
  {
    name: 'the verifier compares while writes are in flight',
    source: 'Shopify, Ghostferry: verifiers',
    harm: 'A busy table always seems corrupt, so real differences drown in false alarms.',
    code: [patch(comparison, 'compare', 'state.last < held.at', 'false')],
    shownBy: 'A write is still in the log when its row is compared, and Y waits for it',
    spec: brokenSpec('MCOrderedMigrationBrokenEarlyCompare.cfg', 'NoFalseAlarmInv'),
  },
  {
    name: 'the verifier overlooks rows that only the new store has',
    source: 'a comparison that iterates over the source alone',
    harm: 'A row that no instance wrote appears after the cutover.',
    code: [patch(comparison, 'differingRows', ', ...own.keys()', '')],
    shownBy: 'The comparison finds rows that were changed by hand, and has them copied again',
    spec: brokenSpec('MCOrderedMigrationBrokenOneSided.cfg', 'RowVersionGuardInv'),
  },
  {
    name: 'the migrator takes the end of an earlier switch for the end of this phase',
    source: 'a stale reply that is accepted',
    harm: 'A duplicate message ends the reverse replication, so a rollback is no longer possible.',
    code: [
      patch(migrator, 'receive', 'message.closed === phase.number', 'message.closed !== null'),
    ],
    shownBy: 'A row is copied and compared, and Y takes over',
  },
];
