/** Equivalent automatic mutants, by the names that `mutants --automatic` gives, each with the reason why it has no observable effect. */
import { sharedEquivalents } from '../lib/transactions/equivalents.ts';

/** The least or the greatest of some numbers is the same in any order. */
const anyOrder = 'the least and the greatest of some commits are the same in any order';

export const equivalents: Readonly<Record<string, string>> = {
  ...sharedEquivalents,
  'conflicts.ts addOutConflicts: transaction.outFirst, ...versions.map(({ ts }) => ts) => ...versions.map(({ ts }) => ts), transaction.outFirst':
    anyOrder,
  'conflicts.ts addOutConflicts: transaction.outSecond, ...versions.map(({ out }) => out) => ...versions.map(({ out }) => out), transaction.outSecond':
    anyOrder,
  'conflicts.ts withOutConflicts: ...transaction.outConflicts, ...writers => ...writers, ...transaction.outConflicts':
    'only membership is tested, not the order',
  'conflicts.ts summarise: one.outFirst, nextTimestamp(store) => nextTimestamp(store), one.outFirst':
    anyOrder,
  'conflicts.ts summarise: one.outSecond, transaction.outFirst => transaction.outFirst, one.outSecond':
    anyOrder,
  'store-program.ts due: ...[...store.multiVersionKeys].map((key) => `vacuum ${key}`), ...[...store.transactions.ke...e677e94e => ...[...store.transactions.keys()].map((tx) => `safe ${tx}`), ...[...store.multiVersionKeys...d7b44ea6':
    'only the set of due timers matters, not their order',
  'store.ts newer: ...installed, ...waiting => ...waiting, ...installed':
    'only the earliest of them is used, and whether there are any',
  'transactions.ts readRange: ...transaction.ranges, lock => lock, ...transaction.ranges':
    'it matters only whether one of them has the key',
  'transactions.ts write: transaction === undefined || transaction.readOnly => transaction === undefined':
    'a client says that it only reads where it does; for a program in the same process as the store: test/protocols/snapshot-isolation/owner.test.ts',
  'validation.ts reject: canCommit(store, tx) => false': 'called after validate has refused',
  'validation.ts commit: next === undefined || next.tx !== tx => next === undefined':
    'its timer names the first one that waits',
  'snapshot-isolation.ts snapshotIsolation: storeName, ...clients => ...clients, storeName':
    'the order in which nodes are listed is nothing that the protocol knows',
};
