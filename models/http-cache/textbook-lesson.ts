/** The picture of the textbook version, and the runs that its lesson plays. */
import {
  type FinishedRun,
  type Lesson,
  type Scenario,
  scenario,
  type Widget,
  type World,
  work,
} from 'lockstep/model';
import { type Browser, maxAgeTicks, type Origin } from '../../impl/http-cache/textbook.ts';
import { callNow, elapse, operationTexts, timeIn, versionsRead } from '../lib/bounded-staleness.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';

function picture(world: World): readonly Widget[] {
  const origins = nodesWith<Origin>(world, 'published').map((node) =>
    rowOf(node, `time ${timeIn(world)}`, [{ text: `version ${node.state.published.length}` }]),
  );
  const browsers = nodesWith<Browser>(world, 'stored').map((node) => {
    const { stored } = node.state;
    if (stored === null) return rowOf(node, 'empty', []);
    const age = timeIn(world) - stored.at;
    const tone = age < maxAgeTicks ? 'solid' : 'faint';
    return rowOf(node, `age ${age}`, [{ text: `version ${stored.version}`, tone }]);
  });
  return [{ kind: 'nodes', title: 'A faint page is stale.', rows: [...browsers, ...origins] }];
}

export const lesson: Lesson = { picture, upperNodes: ['browser'], ...operationTexts };

const read = [callNow('browser', 'read', 'page'), work('browser', 'origin')];
const publish = callNow('origin', 'write', 'page');

function pagesSent({ world }: FinishedRun): string {
  return `pages sent: ${world.network.everSent.filter(({ type }) => type === 'Page').length}`;
}

export const lessonScenarios: readonly Scenario[] = [
  scenario('a replaced page is shown until it is stale')
    .from('RFC 9111, section 4.2')
    .play(read, publish, read, elapse(maxAgeTicks), read)
    .expect(versionsRead, '1 1 2'),
  scenario('a stale page that is still current is not sent again')
    .from('RFC 9111, section 4.3')
    .play(read, elapse(maxAgeTicks), read, publish, read)
    .expect(versionsRead, '1 1 1')
    .expect(pagesSent, 'pages sent: 1'),
];
