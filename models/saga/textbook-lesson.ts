/** The picture of the textbook version, and the run that its lesson plays. */
import {
  type Cell,
  call,
  type FinishedRun,
  input,
  type Lesson,
  type Scenario,
  scenario,
  type Widget,
  type World,
  work,
} from 'lockstep/model';
import type { Participant } from '../../impl/saga/textbook.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';

const cells: Readonly<Record<Participant['status'], readonly Cell[]>> = {
  nothing: [],
  done: [{ text: 'booked', group: 0, tone: 'solid' }],
  refused: [{ text: 'refused', tone: 'bad' }],
  compensated: [{ text: 'compensated', tone: 'faint' }],
};

function picture(world: World): readonly Widget[] {
  const orchestrators = nodesWith<{ phase: string; step: number }>(world, 'phase').map((node) => {
    const { phase, step } = node.state;
    return rowOf(node, 'orchestrator', [{ text: step > 0 ? `${phase} step ${step}` : phase }]);
  });
  const participants = nodesWith<Participant>(world, 'status').map((node) =>
    rowOf(node, node.state.isSoldOut ? 'will refuse' : '', cells[node.state.status]),
  );
  return [{ kind: 'nodes', title: '', rows: [...orchestrators, ...participants] }];
}

export const lesson: Lesson = { picture, operationText: () => 'book the trip' };

const statuses = ({ world }: FinishedRun): string =>
  nodesWith<Participant>(world, 'status')
    .map(({ state }) => state.status)
    .join(' ');

export const lessonScenarios: readonly Scenario[] = [
  scenario('the card is declined, and the steps are compensated in reverse order')
    .from('Garcia-Molina and Salem 1987')
    .play(input('bank', { isSoldOut: true }), call('agency', { type: 'book' }))
    .play(work('agency', 'airline', 'hotel', 'bank'))
    .expect(statuses, 'compensated compensated refused'),
];
