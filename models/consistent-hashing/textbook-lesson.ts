/** The picture of the textbook version, and the run that its lesson plays. */
import {
  arrive,
  type Cell,
  call,
  type FinishedRun,
  type Lesson,
  type Moves,
  type Scenario,
  scenario,
  type Widget,
  type World,
} from 'lockstep/model';
import {
  type Client,
  hash,
  type Operation,
  owner,
  ringSize,
  type Served,
} from '../../impl/consistent-hashing/textbook.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';

export const keys = ['news', 'maps', 'home', 'help'];

const colourOf = (server: string): number => Number(server.at(-1)) - 1;

function ringOf({ self, view }: Client): Widget {
  const placed = (text: string, server: string) => ({
    at: hash(text) / ringSize,
    text,
    group: colourOf(server),
  });
  return {
    kind: 'ring',
    title: `The ring in the view of ${self}`,
    points: [...view].map((server) => ({ ...placed(server, server), tone: 'solid' })),
    keys: keys.map((key) => placed(key, owner(key, view))),
  };
}

function picture(world: World): readonly Widget[] {
  const clients = nodesWith<Client>(world, 'view');
  const rows = nodesWith<{ cached: ReadonlySet<string> }>(world, 'cached').map((node) => {
    const cell = (text: string): Cell => ({ text, group: colourOf(node.name), tone: 'solid' });
    return rowOf(node, '', [...node.state.cached].map(cell));
  });
  const rings = clients.slice(0, 1).map(({ state }) => ringOf(state));
  return [
    { kind: 'nodes', title: 'Each server shows the pages that it has cached.', rows },
    ...rings,
  ];
}

const servedText = (served: Served | null): string =>
  served === null ? 'ok' : `${served.isHit ? 'hit' : 'miss'} at ${served.server}`;

export const lesson: Lesson = {
  picture,
  messageText: ({ type, key }: { type: string; key: string }) => `${type} ${key}`,
  operationText: (operation: Operation) => Object.values(operation).join(' '),
  outputText: servedText,
};

const get = (key: string): Moves => [call('alice', { type: 'get', key }), ...arrive('Get', 'Page')];

const lastTwo = ({ world }: FinishedRun): string =>
  world.history
    .slice(-2)
    .map(({ outcome }) => outcome?.type === 'ok' && servedText(outcome.output as Served))
    .join(', ');

export const lessonScenarios: readonly Scenario[] = [
  scenario('a third server joins, and one key of four moves')
    .from('Karger et al. 1997')
    .play(get('news'), get('help'), call('alice', { type: 'join', server: 'cache3' }))
    .play(get('help'), get('news'))
    .expect(lastTwo, 'miss at cache3, hit at cache4'),
  scenario('a third server joins, and a cached key stays where it is')
    .from('Karger et al. 1997')
    .play(get('news'), get('news'), call('alice', { type: 'join', server: 'cache1' }), get('news'))
    .expect(lastTwo, 'ok, hit at cache4'),
];
