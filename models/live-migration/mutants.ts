/** Bugs with a history: the ways in which a migration loses data, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const instance = 'impl/live-migration/instance.ts';
const store = 'impl/live-migration/store.ts';
const following = 'impl/live-migration/following.ts';
const migrator = 'impl/live-migration/migrator.ts';
const dblog = 'Andreakis and Papapanagiotou, DBLog, 2020';
const cutover = 'Shopify, Ghostferry: cutover';

export const mutants: readonly Mutant[] = [
  {
    name: 'instances write to both stores',
    source: `${dblog}, on dual writes: two instances, or one that dies`,
    code: [
      patch(
        instance,
        'instanceProgram',
        'operation) => ({',
        'operation) => [x, y].map((dest) => ({',
      ),
      patch(instance, 'instanceProgram', '    }),', '    })),'),
      patch(store, 'serves', 'stepOf(state.phase).serves === sideOf(state)', 'true'),
    ],
    shownBy: 0,
    spec: brokenSpec('MCDualWriteBrokenOrder.cfg', 'StoresAgreeInv'),
  },
  {
    name: 'an instance dies between its writes to both stores',
    source: `${dblog}, on dual writes`,
    spec: brokenSpec('MCDualWriteBrokenCrash.cfg', 'StoresAgreeInv'),
  },
  {
    name: 'the copier overwrites whatever is there',
    source: dblog,
    code: [patch(store, 'withCopy', '> at', '> Number.POSITIVE_INFINITY')],
    shownBy: 'A row changes while its copy is under way, and the late copy does not replace it',
    spec: brokenSpec('MCOrderedMigrationBrokenAnyCopy.cfg', 'RowVersionGuardInv'),
  },
  {
    name: 'the verifier mends good rows: it takes a write under way for a difference',
    source: 'Shopify, Ghostferry: verifiers',
    code: [patch(store, 'withCopy', '> at', "> at && state.phase.name === 'copy'")],
    shownBy: 'A row changes while its copy is under way, and the late copy does not replace it',
  },
  {
    name: 'a deletion leaves no tombstone',
    source: dblog,
    code: [
      patch(
        store,
        'withChange',
        'rows.reduce((map, [name]) =>',
        'rows.filter(([, value]) => value !== null).reduce((map, [name]) =>',
      ),
    ],
    shownBy: 'A row is deleted while its copy is under way, and does not rise from the dead',
    spec: brokenSpec('MCOrderedMigrationBrokenNoTombstone.cfg', 'RowVersionGuardInv'),
  },
  {
    name: 'nobody waits for the rest of the log',
    source: cutover,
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
    code: [patch(following, 'hear', 'persist(record), ', '')],
    shownBy: 'X restarts after it has closed, and stays closed',
    spec: brokenSpec('MCOrderedMigrationBrokenNoFence.cfg', 'NoStaleReadAfterSwitchInv'),
  },
  {
    name: 'reads go to the new store before writes do',
    source: 'two flags, of which one is changed first',
    code: [
      patch(
        store,
        'read',
        '!serves(state)',
        "!serves(state) && !(state.phase.name === 'cutover' && sideOf(state) === 'y')",
      ),
    ],
    shownBy: 'During the switch an instance waits, and Y does not tell it an old value',
    spec: brokenSpec('MCOrderedMigrationBrokenReadsFirst.cfg', 'RefinesOneTable'),
  },
  {
    name: 'nobody verifies the rows',
    source: 'somebody has changed a row of the new store by hand',
    code: [
      patch(
        migrator,
        'forward',
        'stepOf(state.phase).onward',
        "state.phase.name === 'copy' ? 'ready' : stepOf(state.phase).onward",
      ),
    ],
    shownBy: 'Somebody changes Y by hand during the copy, and verifying the rows puts it right',
    spec: brokenSpec('MCOrderedMigrationBrokenUnverified.cfg', 'StoresAgreeInv'),
  },
  {
    name: 'the new store keeps no log, and there is no way back',
    source: 'a switch that cannot be taken back on Monday morning',
    code: [
      patch(
        store,
        'write',
        'stepOf(state.phase).follows === undefined',
        "stepOf(state.phase).follows !== 'y'",
      ),
    ],
    shownBy: 'The operator goes back, and X has what was written to Y',
    spec: brokenSpec('MCOrderedMigrationBrokenOneWay.cfg', 'ReversibleUntilDoneInv'),
  },
  {
    name: 'a store believes every phase that it hears of, however late',
    source: 'messages overtake each other',
    code: [
      patch(
        following,
        'hear',
        'phase.number <= state.phase.number',
        'phase.number === state.phase.number',
      ),
    ],
    shownBy: 'X hears late of the phase in which it served, and does not open again',
    spec: brokenSpec('MCOrderedMigrationBrokenLatePhase.cfg', 'PhasesMonotoneProp'),
  },
  {
    name: 'the log is cut where it was sent, and not where it was taken',
    source: 'a replication slot that is advanced too early',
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
    name: 'the new store does not know what instances have done',
    source: 'the table moves, and the idempotency keys stay behind',
    code: [
      patch(
        following,
        'sendCopy',
        'const copy = { from, to, at, rows };',
        "const copy = { from, to, at, rows: rows.filter(([name]) => name.startsWith('key ')) };",
      ),
    ],
    shownBy: 'An answer is lost, the table moves, and the second request changes nothing',
  },
  {
    name: 'a switch that does not end is never given up',
    source: `${cutover}, and the new store is dead`,
    code: [patch(migrator, 'watch', '!isClosed(phase)', 'phase.number > 0')],
    shownBy: 'Y dies during the switch, and X opens again',
  },
  {
    name: 'a migrator that dies begins again with the first row',
    source: 'the progress of the copy is kept in the memory of the migrator',
    spec: brokenSpec('MCOrderedMigrationBrokenForgetful.cfg', 'MigrationCompletesProp'),
  },
  {
    name: 'a store closes for the switch however far the follower lags',
    source:
      'a cutover without a check of the replication lag: the service waits for the whole catch-up',
    code: [
      patch(
        'impl/live-migration/following.ts',
        'hear',
        'state.log.size > state.setting.lagMax',
        'false',
      ),
    ],
    shownBy: 'soak',
  },
  {
    name: 'the log is cut only in memory',
    source: 'a restart brings back every change since the copy, and compaction keeps them all',
    code: [patch('impl/live-migration/store.ts', 'write', 'state.last - state.log.size', '0')],
    shownBy: 'soak',
  },
];
