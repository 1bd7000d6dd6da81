/** The picture of the textbook version, and the run that its lesson plays. */
import {
  arrive,
  type Cell,
  call,
  type FinishedRun,
  type Lesson,
  type Scenario,
  scenario,
  type Widget,
  type World,
  work,
} from 'lockstep/model';
import type { Cache } from '../../impl/cdn/textbook.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';

const fillsIn = ({ network }: World): number =>
  network.everSent.filter(({ dest }) => dest === 'origin').length;

function picture(world: World): readonly Widget[] {
  const origins = nodesWith<{ newest: number }>(world, 'newest');
  const page = (version: number): Cell => ({
    text: `version ${version}`,
    group: version,
    tone: version === origins[0]?.state.newest ? 'solid' : 'bad',
  });
  const caches = nodesWith<Cache>(world, 'copy').map((node) => {
    const { copy, waiting } = node.state;
    const waiters = [...waiting].map(({ source }): Cell => ({ text: source, tone: 'pending' }));
    return rowOf(node, 'cache', copy === null ? waiters : [page(copy)]);
  });
  const rows = origins.map((node) =>
    rowOf(node, `requests: ${fillsIn(world)}`, [page(node.state.newest)]),
  );
  return [
    {
      kind: 'nodes',
      title: 'Dashed: waits for the fill. A red page has been replaced.',
      rows: [...rows, ...caches],
    },
  ];
}

export const lesson: Lesson = {
  picture,
  upperNodes: ['alice', 'carol', 'bob', 'origin'],
  operationText: ({ type }: { type: string }) => type,
  outputText: (version: number) => `version ${version}`,
};

const readers = ['alice', 'bob', 'carol'];

const load = ({ world }: FinishedRun): string =>
  `${world.history.filter(({ outcome }) => outcome).length} answers, ${fillsIn(world)} fill`;

export const lessonScenarios: readonly Scenario[] = [
  scenario('a burst of misses at two edges costs the origin one request')
    .from('RFC 9111, section 4: collapsed requests')
    .play(readers.map((reader) => call(reader, { type: 'get' })))
    .play(arrive('Request alice', 'Request bob', 'Request carol'))
    .play(work(...readers, 'e1', 'e2', 'shield', 'origin'))
    .expect(load, '3 answers, 1 fill'),
];
