/** The model of the textbook version. Its variables are mapped by name. */
import { brokenSpec, defineModel, type Mutant, patch } from 'lockstep/model';
import { textbookTwoPhaseLocking } from '../../impl/two-phase-locking/textbook.ts';
import { isolation, oneOf, reliableLinks } from '../lib/transactions/plain-transactions.ts';
import { lesson, lessonScenarios } from './textbook-lesson.ts';
import { mapping } from './textbook-mapping.ts';

const transactions = ['t1', 't2', 't3'];
const keys = ['x', 'y', 'z'];
const file = 'impl/two-phase-locking/textbook.ts';
const book = 'Bernstein, Hadzilacos and Goodman 1987';

const mutants: readonly Mutant[] = [
  {
    name: 'a writer does not wait for readers',
    source: `the naive design, which ignores read locks: ${book}, section 3.2`,
    harm: 'A reader sees half of another transaction.',
    code: [patch(file, 'blockers', `? 'exclusive' : 'shared'`, `? 'exclusive' : 'exclusive'`)],
    spec: brokenSpec('MCTextbookTwoPhaseLockingBrokenWriter.cfg', 'SerializableInv'),
    demonstration: 'a writer waits for a reader',
  },
  {
    name: 'a shared lock is released after the read',
    source: 'Gray et al. 1976: degree 2, which is read committed',
    harm: 'Two transactions update the same value, and one update is lost.',
    code: [
      patch(
        file,
        'read',
        '...store, reads',
        `...store, reads, locks: holds(store, tx, { key, mode: 'exclusive' }) ? store.locks
          : new Map(store.locks).set(tx, new Map(store.locks.get(tx)).set(key, 'none'))`,
      ),
    ],
    spec: brokenSpec('MCTextbookTwoPhaseLockingBrokenUnlock.cfg', 'SerializableInv'),
    demonstration: 'two readers of a key both want to write it',
  },
  {
    name: 'only a cycle of two transactions counts as a deadlock',
    source: `${book}, section 3.4: any cycle in the wait-for graph is a deadlock`,
    harm: 'Three transactions wait for each other for ever.',
    code: [patch(file, 'reachable', 'const tx of found', 'const tx of first')],
  },
];

export const model = defineModel({
  name: 'two-phase-locking/textbook',
  mapping,
  replay: {
    config: 'MCTextbookTwoPhaseLocking.cfg',
    constants: { Tx: new Set(transactions), Key: new Set(keys) },
    protocol: textbookTwoPhaseLocking(transactions, keys),
    workload: oneOf(
      'read x, read y, read x',
      'read x, write x, read x',
      'read x, write y',
      'read y, write z',
      'read z, write x',
      'write y, write x',
    ),
    options: reliableLinks,
    faults: [],
    histories: 100,
    eventsMax: 40,
  },
  condition: isolation('strict-serializable'),
  evidence: {
    operations: 50,
    effectiveFaults: {},
    untaken: { BreakDeadlock: 'the mapping names the `Abort` that it consists of' },
  },
  scenarios: lessonScenarios,
  mutants,
  lesson,
});
