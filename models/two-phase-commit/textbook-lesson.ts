/** The picture of the textbook version, and the runs that its lesson plays. */
import {
  arrive,
  call,
  crash,
  type FinishedRun,
  type Lesson,
  restart,
  type Scenario,
  scenario,
  timer,
  type Widget,
  type World,
  work,
} from 'lockstep/model';
import type { Coordinator, Operation, Participant } from '../../impl/two-phase-commit/textbook.ts';
import { nodesWith, rowOf, withOutput } from '../lib/picture.ts';
import { cellOf } from './phase-cell.ts';

function picture(world: World): readonly Widget[] {
  const coordinators = nodesWith<Coordinator>(world, 'decision').map((node) => {
    const { decision, votes } = node.state;
    const cells = decision === 'none' ? [...votes].map((rm) => `${rm}: yes`) : [decision];
    return rowOf(node, 'coordinator', cells.map(cellOf));
  });
  const participants = nodesWith<Participant>(world, 'phase').map((node) => {
    const { phase } = node.state;
    return rowOf(node, phase === 'prepared' ? 'in doubt' : 'database', [cellOf(phase)]);
  });
  const disks = [...world.nodes].map(([label, { records }]) => ({
    label,
    cells: records.map(String).map(cellOf),
  }));
  return [
    { kind: 'nodes', title: '', rows: [...coordinators, ...participants] },
    { kind: 'queue', title: 'On disk', rows: disks },
  ];
}

export const lesson: Lesson = {
  picture,
  upperNodes: ['tm'],
  contradicts: (...both) =>
    ['committed', 'aborted'].every((phase) =>
      both.some((each) => withOutput(each).output === phase),
    ),
  operationText: ({ type }: Operation) => type,
};

const phases = ({ world }: FinishedRun): string =>
  nodesWith<Participant>(world, 'phase')
    .map(({ state }) => state.phase)
    .join(' ');

const ask = (rm: string, type: Operation['type']) => call(rm, { type });
const allPrepare = ['rm1', 'rm2', 'rm3'].map((rm) => ask(rm, 'prepare'));
const paper = 'Gray and Lamport 2006, section 3';

export const lessonScenarios: readonly Scenario[] = [
  scenario('all participants vote yes, and the transaction commits')
    .from(paper)
    .play(allPrepare, arrive('Yes', 'Yes', 'Yes', 'Commit', 'Commit', 'Commit'))
    .expect(phases, 'committed committed committed'),
  scenario('one refusal aborts the transaction')
    .from(paper)
    .play(ask('rm1', 'prepare'), arrive('Yes'), ask('rm3', 'refuse'), timer('tm', 'deadline'))
    .play(arrive('Abort', 'Abort', 'Abort'))
    .expect(phases, 'aborted aborted aborted'),
  scenario('a participant in doubt is asked to give up')
    .from(paper)
    .play(
      allPrepare,
      arrive('Yes', 'Yes', 'Yes', 'Commit rm2'),
      ask('rm1', 'refuse'),
      ask('rm2', 'read'),
    )
    .expect(phases, 'prepared committed prepared'),
  scenario('the coordinator is down, and all participants are in doubt')
    .from(paper)
    .play(allPrepare, arrive('Yes', 'Yes'), crash('tm'), ask('rm2', 'refuse'))
    .play(restart('tm'), timer('tm', 'deadline'), arrive('Abort', 'Abort', 'Abort'))
    .expect(phases, 'aborted aborted aborted'),
  scenario('the coordinator decides before any vote has arrived')
    .from(paper)
    .play(ask('rm2', 'refuse'), timer('tm', 'deadline'), work('tm', 'rm1'), ask('rm1', 'read'))
    .expect(phases, 'aborted aborted working'),
];
