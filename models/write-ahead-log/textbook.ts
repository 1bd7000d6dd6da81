/** The model of the textbook version. Its variables are mapped by name. */
import {
  brokenSpec,
  defineModel,
  type Event,
  type Mutant,
  patch,
  role,
  type World,
} from 'lockstep/model';
import { textbookWriteAheadLog } from '../../impl/write-ahead-log/textbook.ts';
import { isolation, oneOf, reliableLinks } from '../lib/transactions/plain-transactions.ts';
import { lesson, lessonScenarios } from './textbook-lesson.ts';
import { mapping } from './textbook-mapping.ts';

const transactions = ['t1', 't2', 't3', 't4', 't5'];
const anyCall = oneOf('write p, write q', 'read p, read q', 'write p, write p', 'read q, write q');
const store = role(textbookWriteAheadLog, 'buffer');

/** The store refuses a transaction while another one runs, so the clients mostly take turns. */
function workload(world: World): readonly Event[] {
  const begins = world.network.inFlight.filter(({ type }) => type === 'Begin');
  const isIdle = store.state(world, 'store')?.current === null;
  return isIdle && begins.length < 2 ? anyCall(world) : [];
}

/** A client does not repeat its request, so a crash may leave a call without an answer. */
function settled(world: World): boolean | string {
  const isOpen = world.history.some(({ outcome }) => outcome === undefined);
  return !isOpen || world.nodes.get('store')?.crashes !== 0 || 'a call was never answered';
}

const file = 'impl/write-ahead-log/textbook.ts';
const book = 'Bernstein, Hadzilacos and Goodman 1987, section 6.3';

const mutants: readonly Mutant[] = [
  {
    name: 'the store does not log its updates',
    source: 'the naive design: write each page in place, some time after the commit',
    harm: 'Half of an acknowledged transaction survives a crash.',
    code: [patch(file, 'update', '[...store.buffer, record]', 'store.buffer')],
    demonstration: 'the power fails between the two pages of a commit',
  },
  {
    name: 'a commit is acknowledged before the log is synced',
    source: `${book}: the redo rule`,
    harm: 'A crash loses an acknowledged transaction.',
    code: [patch(file, 'commit', 'effects: [', `effects: [reply('Committed', tx), `)],
    spec: brokenSpec('MCTextbookWriteAheadLogBrokenAcknowledge.cfg', 'DurableInv'),
  },
  {
    name: 'a page is written before its log record',
    source: `${book}: the undo rule`,
    harm: 'Half of a transaction survives a crash.',
    code: [patch(file, 'flush', 'record.page === page', 'false')],
    spec: brokenSpec('MCTextbookWriteAheadLogBrokenFlush.cfg', 'AtomicInv'),
    demonstration: 'the power fails while a record is only in memory',
  },
  {
    name: 'recovery undoes nothing',
    source: `${book}: a store that flushes uncommitted pages needs undo`,
    harm: 'Half of a transaction survives a crash.',
    code: [patch(file, 'restart', 'undo(log, pages)', 'pages')],
    spec: brokenSpec('MCTextbookWriteAheadLogBrokenUndo.cfg', 'AtomicInv'),
    demonstration: 'recovery undoes an uncommitted page',
  },
];

export const model = defineModel({
  name: 'write-ahead-log/textbook',
  mapping,
  replay: {
    config: 'MCTextbookWriteAheadLog.cfg',
    constants: { Tx: new Set(transactions) },
    protocol: textbookWriteAheadLog(transactions, ['p', 'q']),
    workload,
    options: reliableLinks,
    faults: ['crash', 'crash in the middle of a step'],
    crashable: ['store'],
    crashesMax: 3,
    histories: 100,
    eventsMax: 70,
    settled,
  },
  condition: isolation('strict-serializable'),
  scenarios: lessonScenarios,
  mutants,
  lesson,
});
