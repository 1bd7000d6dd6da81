/** The picture of the textbook version, and the runs that its lesson plays. */
import {
  arrive,
  type Cell,
  call,
  crash,
  type Envelope,
  type FinishedRun,
  type Lesson,
  type Moves,
  type Scenario,
  scenario,
  timer,
  type Widget,
  type World,
} from 'lockstep/model';
import type { Client, Operation, Store } from '../../impl/leader-lease/textbook.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';

const tokenCell = (text: string, token: number): Cell => ({ text, group: token, tone: 'solid' });

function picture(world: World): readonly Widget[] {
  const clients = nodesWith<Client>(world, 'leads').map((node) => {
    const { leads, token } = node.state;
    return rowOf(
      node,
      leads ? 'thinks it leads' : '',
      leads ? [tokenCell(`#${token}`, token)] : [],
    );
  });
  const stores = nodesWith<Store>(world, 'holder').map((node) => {
    const { holder, issued } = node.state;
    return rowOf(node, 'lock', [
      holder === null ? { text: 'free' } : tokenCell(`${holder} #${issued}`, issued),
    ]);
  });
  const storages = nodesWith<{ fence: number; data: string | null }>(world, 'fence').map((node) => {
    const { fence, data } = node.state;
    return rowOf(node, `fence #${fence}`, data === null ? [] : [tokenCell(data, fence)]);
  });
  return [
    { kind: 'nodes', title: '#1 is a fencing token.', rows: [...clients, ...stores, ...storages] },
  ];
}

export const lesson: Lesson = {
  picture,
  messageText: ({ type, token }: Envelope & { token?: number }) =>
    token === undefined ? type : `${type} #${token}`,
  operationText: (operation: Operation) => Object.values(operation).join(' '),
  outputText: (output: number | boolean) =>
    typeof output === 'number' ? `#${output}` : output ? 'ok' : 'rejected',
};

const acquire = (client: string): Moves => [
  call(client, { type: 'acquire' }),
  ...arrive('Acquire', 'Granted'),
];
const write = (client: string) => call(client, { type: 'write', value: `${client} 1` });
const expiry = timer('store', 'lease');

const outputs = ({ world }: FinishedRun): string =>
  world.history.map(({ outcome }) => (outcome?.type === 'ok' ? outcome.output : 'none')).join(' ');

export const lessonScenarios: readonly Scenario[] = [
  scenario('Alice dies, and Bob leads when her lease has ended')
    .from('Gray and Cheriton 1989')
    .play(acquire('alice'), crash('alice'), call('bob', { type: 'acquire' }), arrive('Acquire'))
    .play(expiry, timer('bob', 'retry'), arrive('Acquire', 'Granted'))
    .expect(outputs, '1 2'),
  scenario('Bob takes over, and the write of Alice arrives after his')
    .from('Kleppmann 2016, How to do distributed locking')
    .play(acquire('alice'), write('alice'), expiry, acquire('bob'), write('bob'))
    .play(arrive('Write bob', 'Accepted', 'Write alice', 'Rejected'))
    .expect(outputs, '1 false 2 true'),
];
