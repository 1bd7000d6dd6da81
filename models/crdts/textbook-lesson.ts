/** The picture of the textbook version, and the runs that its lesson plays. */
import {
  arrive,
  type Cell,
  call,
  type FinishedRun,
  type Lesson,
  type Moves,
  type Scenario,
  scenario,
  timer,
  type Widget,
  type World,
} from 'lockstep/model';
import type { Document, Operation } from '../../impl/crdts/textbook.ts';
import { nodesWith, rowOf, valueText } from '../lib/picture.ts';

function picture(world: World): readonly Widget[] {
  const replicas = nodesWith<Document>(world, 'edits');
  const titles = replicas.map((node) => {
    const { value, time, writer } = node.state.title;
    const title: Cell = { text: `"${value}" at time ${time}`, group: writer ?? '', tone: 'solid' };
    return rowOf(node, 'title', value === null ? [] : [title]);
  });
  const counters = replicas.map((node) =>
    rowOf(
      node,
      '',
      Object.entries(node.state.edits).map(([group, count]) => ({ text: `${count}`, group })),
    ),
  );
  return [
    { kind: 'nodes', title: '', rows: titles },
    {
      kind: 'table',
      title: 'The counter of edits, with an entry for each replica',
      columns: replicas.map(({ name }) => name),
      rows: counters,
    },
  ];
}

interface Read {
  readonly title: string | null;
  readonly edits: number;
}

const readText = (read: Read | null): string =>
  read === null ? 'ok' : `${valueText(read.title)}, ${read.edits} edits`;

export const lesson: Lesson = {
  picture,
  upperNodes: ['a'],
  operationText: (operation: Operation) =>
    operation.type === 'edit' ? `edit "${operation.value}"` : 'read',
  outputText: readText,
};

const edit = (replica: string) => call(replica, { type: 'edit', value: `by ${replica}` });
const read = (replica: string) => call(replica, { type: 'read' });
const tell = (from: string, to: string): Moves => [
  timer(from, 'broadcast'),
  ...arrive(`State ${from} ${to}`),
];

function lastRead({ world }: FinishedRun): string {
  const { outcome } = world.history.at(-1) ?? {};
  return outcome?.type === 'ok' ? readText(outcome.output as Read) : 'no answer';
}

const paper = 'Shapiro et al., INRIA RR-7506';

export const lessonScenarios: readonly Scenario[] = [
  scenario('two replicas count at the same time')
    .from(paper)
    .play(edit('a'), edit('b'), edit('b'), tell('b', 'a'), tell('a', 'b'), read('a'))
    .expect(lastRead, 'by b, 3 edits'),
  scenario('two titles have the same timestamp')
    .from(paper)
    .play(edit('a'), edit('b'), timer('a', 'broadcast'), tell('b', 'a'), arrive('State a b'))
    .play(edit('a'), tell('a', 'b'), read('b'))
    .expect(lastRead, 'by a, 3 edits'),
  scenario('one replica counts two edits, and another counts one')
    .from(paper)
    .play(edit('a'), edit('a'), edit('b'), tell('a', 'b'), tell('b', 'a'), read('a'))
    .expect(lastRead, 'by a, 3 edits'),
];
