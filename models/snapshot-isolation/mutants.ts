/** Known bugs of isolation, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const conflicts = 'impl/snapshot-isolation/conflicts.ts';
const transactions = 'impl/snapshot-isolation/transactions.ts';
const validation = 'impl/snapshot-isolation/validation.ts';
const store = 'impl/snapshot-isolation/store.ts';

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
    spec: brokenSpec('MCSnapshotIsolationBrokenNoFirstCommitter.cfg', 'NoLostUpdateInv'),
    demonstration: 'of two transactions that update one key, the first to commit wins',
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
    spec: brokenSpec('MCSnapshotIsolationBrokenReadLatest.cfg', 'SnapshotReadInv'),
    demonstration: 'a reader keeps its snapshot while a writer commits',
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
    spec: brokenSpec('MCSnapshotIsolationBrokenInsert.cfg', 'SerializableInv'),
    demonstration:
      'write skew: of two transactions that each overwrite what the other read, SSI rejects one',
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
    spec: brokenSpec('MCSnapshotIsolationBrokenPhantom.cfg', 'SerializableInv'),
  },
  {
    name: 'transactions that only read are left out of the search for anomalies',
    source: "Fekete, O'Neil and O'Neil, SIGMOD Record 2004: the read-only anomaly",
    harm: 'A reader sees a state that no serial order has.',
    code: [patch(conflicts, 'boundOfReader', 'return snapshot;', 'return Math.min(0, snapshot);')],
    spec: brokenSpec('MCSnapshotIsolationBrokenReadOnlyAnomaly.cfg', 'SerializableInv'),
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
    spec: brokenSpec('MCSnapshotIsolationBrokenTwoSteps.cfg', 'SerializableInv'),
  },
];
