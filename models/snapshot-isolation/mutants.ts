/** Known bugs of isolation, in the code and in the specification. Each source ends with the harm to clients. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const conflicts = 'impl/snapshot-isolation/conflicts.ts';
const transactions = 'impl/snapshot-isolation/transactions.ts';
const validation = 'impl/snapshot-isolation/validation.ts';
const store = 'impl/snapshot-isolation/store.ts';
const recovery = 'impl/snapshot-isolation/recovery.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'the last committer wins',
    source: 'Berenson et al. 1995: first committer wins',
    harm: 'Two transactions update one key from the same snapshot, and one of the updates is lost.',
    code: [
      patch(
        validation,
        'canCommit',
        'if (!isFirstCommitter(store, transaction)) return false;',
        '',
      ),
    ],
    shownBy: 'of two transactions that update one key, the first to commit wins',
    spec: brokenSpec('MCSnapshotIsolationBrokenNoFirstCommitter.cfg', 'NoLostUpdateInv'),
  },
  {
    name: 'a commit that is not installed yet is overlooked',
    source: 'a commit timestamp that is given before its versions are visible, and not looked at',
    harm: 'An update is lost.',
    code: [
      patch(
        store,
        'newer',
        'return [...installed, ...waiting];',
        'return waiting.length < 0 ? waiting : installed;',
      ),
    ],
    shownBy: 'three transactions in a cycle, SSI',
    spec: brokenSpec('MCSnapshotIsolationBrokenInstallLater.cfg', 'FirstCommitterWinsInv'),
  },
  {
    name: 'only the committing transaction is looked at as a pivot',
    source: 'Cahill et al. 2008, section 3.2: both neighbours may have committed before',
    harm: 'Three transactions commit in a cycle.',
    code: [
      patch(
        conflicts,
        'isDangerous',
        'return isPivot(store, tx, transaction) || isBeforePivot(transaction);',
        'return isPivot(store, tx, transaction);',
      ),
    ],
    shownBy: 'the pivot has committed, and the writer before it is stopped',
    spec: brokenSpec('MCSnapshotIsolationBrokenPivotOnly.cfg', 'SerializableInv'),
  },
  {
    name: 'reads return the current version, not that of the snapshot',
    source: 'read committed under the name of snapshot isolation',
    harm: 'A client sees half of another transaction.',
    code: [
      patch(
        transactions,
        'visible',
        `return mode === 'OCC' ? latest(chains, key) : versionAt(chains, key, snapshot);`,
        `return mode === 'OCC' || snapshot >= 0 ? latest(chains, key) : versionAt(chains, key, snapshot);`,
      ),
    ],
    shownBy: 'the pivot has committed, and the writer before it is stopped',
    spec: brokenSpec('MCSnapshotIsolationBrokenReadLatest.cfg', 'SnapshotReadInv'),
  },
  {
    name: 'an insert ignores readers who found nothing',
    source: 'PostgreSQL 12.3: G2-item through INSERT ... ON CONFLICT, Jepsen 2020-06-12',
    harm: 'Two inserts commit although each checked for the other.',
    code: [
      patch(
        transactions,
        'write',
        'return { state: addInConflicts(after, tx, key), effects: [] };',
        `const isInsert = versionAt(store.chains, key, transaction.snapshot).ts === 0;
  return { state: isInsert ? after : addInConflicts(after, tx, key), effects: [] };`,
      ),
    ],
    shownBy: 'the pivot has committed, and the writer before it is stopped',
    spec: brokenSpec('MCSnapshotIsolationBrokenInsert.cfg', 'SerializableInv'),
  },
  {
    name: 'a range read locks only the rows that it found',
    source: 'phantoms: Eswaran et al. 1976; Ports and Grittner 2012, section 5.2 on index ranges',
    harm: 'A scan misses a concurrent insert.',
    code: [
      patch(
        conflicts,
        'holdsLock',
        'return reads.has(key) || ranges.some((range) => covers(range, key));',
        'return reads.has(key) && ranges.length >= 0;',
      ),
      patch(
        conflicts,
        'withReads',
        'for (const range of ranges) {',
        'for (const range of ranges.slice(0, 0)) {',
      ),
    ],
    shownBy: 'a reader locks two ranges, without its own writes',
    spec: brokenSpec('MCSnapshotIsolationBrokenPhantom.cfg', 'SerializableInv'),
  },
  {
    name: 'transactions that only read are left out of the search for anomalies',
    source: "Fekete, O'Neil and O'Neil, SIGMOD Record 2004: the read-only anomaly",
    harm: 'A reader sees a state that no serial order has.',
    code: [patch(conflicts, 'boundOfReader', 'return snapshot;', 'return Math.min(0, snapshot);')],
    shownBy: 'the read-only anomaly: its reader is never safe',
    spec: brokenSpec('MCSnapshotIsolationBrokenReadOnlyAnomaly.cfg', 'SerializableInv'),
  },
  {
    name: 'SIREAD locks are released at the commit of their holder',
    source: 'what every other lock does; Cahill et al. 2008, section 3.3, keep them',
    harm: 'Two transactions each act on a value that the other changes, and both commit (write skew).',
    code: [
      patch(
        conflicts,
        'summarise',
        'const bound = isReader ? boundOfReader(transaction) : nextTimestamp(store);',
        'const bound = isReader ? 0 * boundOfReader(transaction) : 0;',
      ),
    ],
    shownBy: 'a client gives up, and its transaction ends',
    spec: brokenSpec('MCSnapshotIsolationBrokenReleased.cfg', 'SerializableInv'),
  },
  {
    name: 'a snapshot is called safe while older writers run',
    source: 'Ports and Grittner 2012, section 4.2, with the wait left out',
    harm: 'A reader sees a state that no serial order has.',
    code: [
      patch(
        conflicts,
        'safeSnapshot',
        'if (running.some((one) => one.snapshot < snapshot)) return undefined;',
        'if (running.some((one) => one.snapshot < 0)) return undefined;',
      ),
    ],
    shownBy: 'the read-only anomaly: its reader is never safe',
    spec: brokenSpec('MCSnapshotIsolationBrokenSafeAtOnce.cfg', 'ReadOnlySafeInv'),
  },
  {
    name: 'vacuum removes versions that a reader still needs',
    source: 'a horizon of transaction numbers, which readers do not have (snapshot too old)',
    harm: 'A reader finds a key missing.',
    code: [
      patch(
        store,
        'horizon',
        'return Math.min(clock, ...[...transactions.values()].map(({ snapshot }) => snapshot));',
        `const writers = [...transactions.values()].filter(({ writes }) => writes.size > 0);
  return Math.min(clock, ...writers.map(({ snapshot }) => snapshot));`,
      ),
    ],
    shownBy: 2,
    spec: brokenSpec('MCSnapshotIsolationBrokenVacuum.cfg', 'VacuumKeepsVisibleInv'),
  },
  {
    name: 'OCC validates and installs in two steps, and validates only against installed versions',
    source: 'Kung and Robinson 1981, section 5: the active set, left out',
    harm: 'An update is lost.',
    code: [
      patch(
        validation,
        'isCurrent',
        'return !store.pending.some(({ writes }) => [...writes.keys()].some(isRead));',
        'return !store.pending.slice(0, 0).some(({ writes }) => [...writes.keys()].some(isRead));',
      ),
    ],
    shownBy: 'three transactions in a cycle, OCC',
    spec: brokenSpec('MCSnapshotIsolationBrokenTwoSteps.cfg', 'SerializableInv'),
  },
  {
    name: 'recovery skips the last commit',
    source: 'the last record of a log is discarded as unreliable',
    harm: 'A crash loses an acknowledged commit.',
    code: [
      patch(
        recovery,
        'restart',
        `const commits = records.filter((record) => record.type === 'commit');`,
        `const commits = records.filter((record) => record.type === 'commit').slice(0, -1);`,
      ),
    ],
    shownBy: 'a client gives up, and its transaction ends',
    spec: brokenSpec('MCSnapshotIsolationBrokenRecovery.cfg', 'VacuumKeepsVisibleInv'),
  },
  {
    name: 'a client that has crashed counts its transactions from 1 again',
    source: 'Liskov and Cowling 2012: a client that recovers continues with larger numbers',
    harm: 'A write is acknowledged and never executed.',
    code: [patch('impl/lib/client/request-numbers.ts', 'lastNumber', 'records.length * size', '0')],
    shownBy: 'a restarted client gets no acknowledgement for a commit from before its crash',
  },
  {
    name: 'the log is never compacted',
    source: 'a log without checkpoints',
    harm: 'The disk fills up, and each restart takes longer.',
    code: [
      patch(
        'impl/snapshot-isolation/store-program.ts',
        'storeProgram',
        '=> compacted(records)',
        '=> records',
      ),
    ],
    shownBy: 'soak',
  },
  {
    name: 'a late copy of Begin reopens a transaction after a restart',
    source: 'a delayed duplicate',
    harm: 'The client is told that its transaction has committed, but its earlier writes are missing.',
    code: [
      patch(
        'impl/lib/transactions/incarnations.ts',
        'withIncarnations',
        '!isReopened(state, message)',
        'true',
      ),
    ],
    shownBy: 'soak',
  },
  {
    name: 'the store has no idle timeout',
    source: 'PostgreSQL without idle_in_transaction_session_timeout',
    harm: 'One failed client stops vacuum, until memory runs out.',
    code: [
      patch(
        'impl/snapshot-isolation/store-program.ts',
        'progressOf',
        'clients.includes(sessionOf(tx))',
        'false',
      ),
    ],
    shownBy: 'a client fails, and the idle timeout lets vacuum continue',
    spec: brokenSpec('MCIdleTimeoutBrokenNoTimeout.cfg', 'GarbageCollectedProp'),
  },
];
