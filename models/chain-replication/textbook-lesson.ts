/** The picture of the textbook version, and the runs that its lesson plays. */
import {
  arrive,
  call,
  type FinishedRun,
  type Lesson,
  overtake,
  reboot,
  type Scenario,
  scenario,
  type Widget,
  type World,
  work,
} from 'lockstep/model';
import type { Call, Server } from '../../impl/chain-replication/textbook.ts';
import { nodesWith, rowOf, toneOf, valueText } from '../lib/picture.ts';

function roleOf({ self, chain, failed }: Server): string {
  if (failed) return 'failed';
  if (self === chain.at(-1)) return 'tail';
  return self === chain[0] ? 'head' : '';
}

function picture(world: World): readonly Widget[] {
  const rows = nodesWith<Server>(world, 'hist').map((node) => {
    const { hist, acked } = node.state;
    const cells = hist.map(({ value }, index) => ({ text: value, tone: toneOf(index < acked) }));
    return rowOf(node, roleOf(node.state), cells);
  });
  return [{ kind: 'nodes', title: 'Writes (solid: known to have reached the tail)', rows }];
}

export const lesson: Lesson = {
  picture,
  operationText: (operation: Call) =>
    operation.type === 'write' ? `write ${operation.value}` : 'read',
};

function lastOutput({ world }: FinishedRun): string {
  const outcome = world.history.at(-1)?.outcome;
  return outcome?.type === 'ok' ? valueText(outcome.output) : 'no answer';
}

const write = call('alice', { type: 'write', value: 'alice 1' });
const read = [call('bob', { type: 'read' }), work('bob', 'c')];
const paper = 'van Renesse and Schneider 2004, section 3';

export const lessonScenarios: readonly Scenario[] = [
  scenario('a write passes down the chain, and the tail confirms it')
    .from(paper)
    .play(write, work('alice', 'a', 'b', 'c'), read)
    .expect(lastOutput, 'alice 1'),
  scenario('the head fails before it has forwarded a write')
    .from(paper)
    .play(write, work('alice', 'a'), reboot('a'), read)
    .expect(lastOutput, valueText(null)),
  scenario('the middle server fails, and its predecessor repeats the write')
    .from(paper)
    .play(write, arrive('Write'), reboot('b'), arrive('Failed', 'Chain c', 'Chain a'))
    .settle()
    .play(read)
    .expect(lastOutput, 'alice 1'),
  scenario('an update that overtakes another is ignored, and is sent again')
    .from(paper)
    .play(write, call('bob', { type: 'write', value: 'bob 1' }), arrive('Write', 'Write'))
    .play(overtake('Update'))
    .settle()
    .play(read)
    .expect(lastOutput, 'bob 1'),
];
