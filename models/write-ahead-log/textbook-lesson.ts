/** The picture of the textbook version, and the runs that its lesson plays. */
import {
  type Cell,
  type Lesson,
  type Move,
  reboot,
  type Scenario,
  scenario,
  timer,
  type Widget,
  type World,
  work,
} from 'lockstep/model';
import type { LogRecord, Store } from '../../impl/write-ahead-log/textbook.ts';
import { nodesWith, rowOf, toneOf, valueText } from '../lib/picture.ts';
import { operationText, outcomes, run, steps } from '../lib/transactions/plain-transactions.ts';

function pageCells(values: Store['pages']): readonly Cell[] {
  return [...values].map(([page, value]) => ({ text: `${page}=${valueText(value)}` }));
}

function recordCell(record: LogRecord, isDurable: boolean): Cell {
  const text = record.type === 'commit' ? `commit ${record.tx}` : `${record.page}=${record.new}`;
  return { text, group: record.tx, tone: toneOf(isDurable) };
}

function picture(world: World): readonly Widget[] {
  return nodesWith<Store>(world, 'buffer').flatMap((node): Widget[] => {
    const { log, buffer, cache, pages } = node.state;
    const cells = [...log, ...buffer].map((record, index) =>
      recordCell(record, index < log.length),
    );
    const rows = [
      { label: 'log', cells },
      { label: 'pages', cells: pageCells(pages) },
    ];
    return [
      { kind: 'nodes', title: 'The cache', rows: [rowOf(node, '', pageCells(cache))] },
      { kind: 'queue', title: 'On disk (solid: a record that is synced)', rows },
    ];
  });
}

export const lesson: Lesson = { picture, operationText };

/** The store's timer fires if it is set. A store with another policy may not have set it. */
const due =
  (name: string): Move =>
  ({ nodes }) =>
    nodes.get('store')?.timers.has(name) ? [timer('store', name)] : [];

const firstWrite = [run('t1', 'write p, write q'), ...steps('t1', 'Begin', 'Write')];
const crashAndRead = [...reboot('store'), run('t2', 'read p, read q'), 'settle'] as const;
const book = 'Bernstein, Hadzilacos and Goodman 1987, section 6.4';

export const lessonScenarios: readonly Scenario[] = [
  scenario('recovery redoes a commit whose pages were never written')
    .from(book)
    .play(firstWrite, steps('t1', 'Write', 'Commit'), due('sync'), crashAndRead)
    .expect(outcomes, 't1 committed', 't2 read t1 t1'),
  scenario('the power fails while a record is only in memory')
    .from(book)
    .play(firstWrite, due('p'), crashAndRead)
    .expect(outcomes, 't1 aborted', 't2 read – –'),
  scenario('recovery undoes an uncommitted page')
    .from(book)
    .play(firstWrite, due('sync'), due('p'), crashAndRead)
    .expect(outcomes, 't1 aborted', 't2 read – –'),
  scenario('recovery undoes two updates of one page, the latest first')
    .from(book)
    .play(run('t1', 'write p, write p'), steps('t1', 'Begin', 'Write', 'Write'))
    .play(due('sync'), reboot('store'), run('t2', 'read p'))
    .settle()
    .expect(outcomes, 't1 aborted', 't2 read –'),
  scenario('the power fails between the two pages of a commit')
    .from(book)
    .play(firstWrite, steps('t1', 'Write', 'Commit'), due('sync'), work('t1', 'store'))
    .play(due('p'), crashAndRead)
    .expect(outcomes, 't1 committed', 't2 read t1 t1'),
];
