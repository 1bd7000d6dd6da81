/** The picture of the textbook version, and the runs that its lesson plays. */
import {
  arrive,
  type Cell,
  type FinishedRun,
  type Lesson,
  type Scenario,
  scenario,
  type Widget,
  type World,
  work,
} from 'lockstep/model';
import { type Cache, type Database, ttlTicks } from '../../impl/local-cache/textbook.ts';
import { callNow, elapse, operationTexts, timeIn, versionsRead } from '../lib/bounded-staleness.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';

function picture(world: World): readonly Widget[] {
  const now = timeIn(world);
  const caches = nodesWith<Cache>(world, 'entries').map((node) => {
    const entries = node.state.entries.map(
      ({ key, version, expires }): Cell => ({
        text: `${key}=${version}`,
        tone: now < expires ? 'solid' : 'faint',
      }),
    );
    const loads = [...node.state.loads].map(({ key }): Cell => ({ text: key, tone: 'pending' }));
    return rowOf(node, `time ${now}`, [...entries, ...loads]);
  });
  const databases = nodesWith<Database>(world, 'written').map((node) => {
    const rows = [...node.state.written].map(([key, { length }]) => ({ text: `${key}=${length}` }));
    return rowOf(node, 'database', rows);
  });
  const title = 'Dashed: a load in flight. A faint entry has expired.';
  return [{ kind: 'nodes', title, rows: [...caches, ...databases] }];
}

export const lesson: Lesson = { picture, upperNodes: ['alice', 'bob', 'carol'], ...operationTexts };

const deliverAll = work('alice', 'bob', 'cache', 'db');
const read = (key: string) => [callNow('alice', 'read', key), deliverAll];

function loadsSent({ world }: FinishedRun): string {
  return `loads: ${world.network.everSent.filter(({ type }) => type === 'Load').length}`;
}

export const lessonScenarios: readonly Scenario[] = [
  scenario('two misses and a hit cost one load')
    .from('Vitillo, section 20.2: request coalescing')
    .play(callNow('alice', 'read', 'x'), callNow('bob', 'read', 'x'))
    .play(arrive('Read alice', 'Read bob'), deliverAll, read('x'))
    .expect(versionsRead, '1 1 1')
    .expect(loadsSent, 'loads: 1'),
  scenario('an overwritten row is served until it expires')
    .from('Vitillo, section 20.1: expiration')
    .play(read('x'), callNow('db', 'write', 'x'), read('x'), elapse(ttlTicks), read('x'))
    .expect(versionsRead, '1 1 2'),
];
