/** The model of the textbook version. Its variables are mapped by name. */
import { brokenSpec, defineModel, type Mutant, patch } from 'lockstep/model';
import { textbookSnapshotIsolation } from '../../impl/snapshot-isolation/textbook.ts';
import { isolation, oneOf, reliableLinks } from '../lib/transactions/plain-transactions.ts';
import { lesson, lessonScenarios } from './textbook-lesson.ts';
import { mapping } from './textbook-mapping.ts';

const transactions = ['t1', 't2', 't3', 't4'];
const file = 'impl/snapshot-isolation/textbook.ts';
const paper = 'Berenson et al. 1995';

const mutants: readonly Mutant[] = [
  {
    name: 'a read returns the latest committed value',
    source: `the naive design, read committed: ${paper}, anomaly A5A (read skew)`,
    harm: 'A reader sees half of another transaction.',
    code: [patch(file, 'visible', 'store.snapshot.get(tx)!', 'store.clock')],
    spec: brokenSpec('MCTextbookSnapshotIsolationBrokenLatest.cfg', 'SnapshotReadInv'),
    demonstration: 'a reader keeps its snapshot',
  },
  {
    name: 'a commit does not look for newer versions',
    source: `${paper}, anomaly P4: the lost update`,
    harm: 'A transaction overwrites an update that it has not seen.',
    code: [patch(file, 'commit', 'if (!isFirstCommitter(store, tx)) return undefined;', '')],
    spec: brokenSpec('MCTextbookSnapshotIsolationBrokenLastCommitter.cfg', 'NoLostUpdateInv'),
    demonstration: 'the first committer wins',
  },
  {
    name: 'a transaction does not see its own writes',
    source: `${paper}, section 4.2: the snapshot reflects the transaction's own writes`,
    harm: 'A transaction reads the value that it has just replaced.',
    code: [patch(file, 'visible', 'store.writes.get(tx)!.has(key)', 'false')],
  },
];

export const model = defineModel({
  name: 'snapshot-isolation/textbook',
  mapping,
  replay: {
    config: 'MCTextbookSnapshotIsolation.cfg',
    constants: { Tx: new Set(transactions) },
    protocol: textbookSnapshotIsolation(transactions, ['x', 'y']),
    workload: oneOf(
      'read x, read y, read x',
      'read x, write x',
      'read x, write y, read y',
      'read y, write x',
      'write x, write y',
    ),
    options: reliableLinks,
    faults: [],
    histories: 100,
    eventsMax: 50,
  },
  condition: isolation('snapshot-isolation'),
  scenarios: lessonScenarios,
  mutants,
  lesson,
});
