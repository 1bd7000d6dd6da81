/** The picture of the textbook version, and the runs that its lesson plays. */
import {
  type Cell,
  type FinishedRun,
  type Lesson,
  type Scenario,
  scenario,
  type Widget,
  type World,
} from 'lockstep/model';
import type { Store } from '../../impl/two-phase-locking/textbook.ts';
import { nodesWith, valueText } from '../lib/picture.ts';
import { operationText, outcomes, run, steps } from '../lib/transactions/plain-transactions.ts';

function lockCells({ locks, waiting }: Store, tx: string): readonly Cell[] {
  const held = [...(locks.get(tx) ?? [])]
    .filter(([, mode]) => mode !== 'none')
    .map(([key, mode]): Cell => ({ text: `${mode} ${key}`, group: key, tone: 'solid' }));
  const wanted = waiting.get(tx);
  if (!wanted) return held;
  return [...held, { text: `${wanted.mode} ${wanted.key}`, group: wanted.key, tone: 'pending' }];
}

function picture(world: World): readonly Widget[] {
  const rows = nodesWith<Store>(world, 'locks').flatMap(({ name, state }) => [
    {
      label: name,
      cells: [...state.data].map(([key, value]) => ({ text: `${key}=${valueText(value)}` })),
    },
    ...[...state.status].map(([tx, note]) => ({ label: tx, note, cells: lockCells(state, tx) })),
  ]);
  return [{ kind: 'nodes', title: 'Committed values, and locks (solid: held)', rows }];
}

export const lesson: Lesson = { picture, operationText };

/** Any member of a cycle may be its victim, but some transaction must get through. */
function someCommit(finished: FinishedRun): boolean | string {
  const text = outcomes(finished);
  return (/read|committed/.test(text) && !text.includes('open')) || text;
}

const inTurn = (transactions: readonly string[], ...types: readonly string[]) =>
  transactions.flatMap((tx) => steps(tx, ...types));
const two = ['t1', 't2'];
const three = [...two, 't3'];
const book = 'Bernstein, Hadzilacos and Goodman 1987, chapter 3';

export const lessonScenarios: readonly Scenario[] = [
  scenario('a writer waits for a reader')
    .from(book)
    .play(run('t1', 'read x, read y'), steps('t1', 'Begin', 'Read'))
    .play(run('t2', 'write x, write y'), steps('t2', 'Begin', 'Write', 'Write', 'Commit'))
    .play(steps('t1', 'Read', 'Commit'))
    .settle()
    .check(someCommit),
  scenario('two readers of a key both want to write it')
    .from(book)
    .play(run('t1', 'read x, write x'), run('t2', 'read x, write x'))
    .play(inTurn(two, 'Begin', 'Read'), inTurn(two, 'Write'))
    .settle()
    .check(someCommit),
  scenario('three transactions wait for each other')
    .from(book)
    .play(run('t1', 'read x, write y'), run('t2', 'read y, write z'), run('t3', 'read z, write x'))
    .play(inTurn(three, 'Begin', 'Read'), inTurn(three, 'Write'))
    .settle()
    .check(someCommit),
];
