/** The picture of the textbook version, and the runs that its lesson plays. */
import { type Lesson, type Scenario, scenario, type Widget, type World } from 'lockstep/model';
import type { Store } from '../../impl/snapshot-isolation/textbook.ts';
import { listCell, nodesWith, valueText } from '../lib/picture.ts';
import { operationText, outcomes, run, steps } from '../lib/transactions/plain-transactions.ts';

function widgetsOf({ versions, status, snapshot, writes }: Store): readonly Widget[] {
  const begun = [...status].filter(([, note]) => note !== 'idle');
  const transactions = begun.map(([tx, note]) => ({
    label: tx,
    note,
    cells: [{ text: `@${snapshot.get(tx)}` }, listCell([...(writes.get(tx) ?? [])])],
  }));
  const keys = [...versions].map(([label, all]) => ({
    label,
    cells: [...all].map(({ time, value }) => ({
      text: `${valueText(value)} @${time}`,
      group: time,
    })),
  }));
  return [
    { kind: 'nodes', title: 'The snapshot, and the keys written', rows: transactions },
    { kind: 'queue', title: 'Versions (@1: committed at time 1)', rows: keys },
  ];
}

export const lesson: Lesson = {
  picture: (world: World) =>
    nodesWith<Store>(world, 'versions').flatMap(({ state }) => widgetsOf(state)),
  operationText,
};

const paper = 'Berenson et al. 1995, section 4.2';

/** Both transactions read and write, and only then do they ask to commit. */
const overlapping = [
  ...['t1', 't2'].flatMap((tx) => steps(tx, 'Begin', 'Read', 'Write')),
  ...['t1', 't2'].flatMap((tx) => steps(tx, 'Commit')),
];

export const lessonScenarios: readonly Scenario[] = [
  scenario('a reader keeps its snapshot')
    .from(paper)
    .play(run('t1', 'read x, read y'), steps('t1', 'Begin', 'Read'))
    .play(run('t2', 'write x, write y'), steps('t2', 'Begin', 'Write', 'Write', 'Commit'))
    .play(steps('t1', 'Read', 'Commit'))
    .expect(outcomes, 't1 read – –', 't2 committed'),
  scenario('the first committer wins')
    .from(paper)
    .play(run('t1', 'read x, write x'), run('t2', 'read x, write x'), overlapping)
    .expect(outcomes, 't1 read –', 't2 aborted'),
  // A stricter store may abort t2, so only the figure of the lesson expects its commit.
  scenario('two transactions each write what the other has read')
    .from(paper)
    .play(run('t1', 'read x, write y'), run('t2', 'read y, write x'), overlapping)
    .check((finished) => outcomes(finished).startsWith('t1 read –')),
];
