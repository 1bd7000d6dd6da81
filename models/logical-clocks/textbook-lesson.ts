/** The picture of the textbook version, and the runs that its lesson plays. */
import {
  arrive,
  call,
  type FinishedRun,
  type Lesson,
  type Scenario,
  scenario,
  type Widget,
  type World,
} from 'lockstep/model';
import type { Operation, Process, Stamps } from '../../impl/logical-clocks/textbook.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';

const vectorText = ({ vector }: Stamps): string => `[${Object.values(vector).join(' ')}]`;
const stampsText = (stamps: Stamps): string => `${stamps.time} ${vectorText(stamps)}`;

function picture(world: World): readonly Widget[] {
  const processes = nodesWith<Process>(world, 'vector');
  const clocks = processes.map((node) => rowOf(node, '', [{ text: stampsText(node.state) }]));
  const events = processes.map(({ name, state }) => ({
    label: name,
    cells: state.events.map((event) => ({ text: stampsText(event) })),
  }));
  return [
    { kind: 'nodes', title: 'Lamport time, and vector [alice bob carol]', rows: clocks },
    { kind: 'log', title: 'The stamps of the events', rows: events },
  ];
}

export const lesson: Lesson = {
  picture,
  operationText: (operation: Operation) =>
    operation.type === 'send' ? `send to ${operation.to}` : 'local event',
  outputText: stampsText,
};

function vectors({ world }: FinishedRun): string {
  return nodesWith<Process>(world, 'vector')
    .map(({ state }) => vectorText(state))
    .join(' ');
}

const local = (self: string) => call(self, { type: 'local' });
const send = (self: string, to: string) => call(self, { type: 'send', to });

export const lessonScenarios: readonly Scenario[] = [
  scenario('a message moves the clock of its receiver forward')
    .from('Lamport 1978, rule IR2')
    .play(local('alice'), send('alice', 'bob'), arrive('Note'))
    .expect(vectors, '[2 0 0] [2 1 0] [0 0 0]'),
  scenario('a vector follows a chain of messages')
    .from('Mattern 1989')
    .play(
      local('carol'),
      send('alice', 'bob'),
      arrive('Note'),
      send('bob', 'carol'),
      arrive('Note'),
    )
    .expect(vectors, '[1 0 0] [1 2 0] [1 2 2]'),
];
