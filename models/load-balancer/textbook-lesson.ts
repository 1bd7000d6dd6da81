/** The picture of the textbook version, and the runs that its lesson plays. */
import {
  arrive,
  type Cell,
  call,
  type Envelope,
  type FinishedRun,
  input,
  type Lesson,
  lose,
  type Scenario,
  scenario,
  timer,
  type Widget,
  type World,
  work,
} from 'lockstep/model';
import {
  type Backend,
  type Balancer,
  isEjected,
  missesMax,
} from '../../impl/load-balancer/textbook.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';
import { recoveredState } from '../lib/recovered-state.ts';
import { messagesIn } from '../lib/step-io.ts';

function picture(world: World): readonly Widget[] {
  const balancer = recoveredState<Balancer>(world, 'balancer');
  const rows = nodesWith<Backend>(world, 'isWorking').map((node) => {
    const clients = [...(balancer.open.get(node.name) ?? [])];
    const note = isEjected(balancer, node.name) ? 'ejected' : 'in the pool';
    const cells = clients.map((text): Cell => ({ text, tone: 'pending' }));
    return rowOf(node, note, node.state.isWorking ? cells : [{ text: 'broken', tone: 'bad' }]);
  });
  return [{ kind: 'nodes', title: 'Dashed: an open request.', rows }];
}

/** Whether the balancer sends a request to a backend that already has one open. */
const queuesRequest: NonNullable<Lesson['costs']>[string] = ({ effects, before }) =>
  messagesIn<Envelope>(effects).some(
    ({ type, dest }) =>
      type === 'Request' && recoveredState<Balancer>(before, 'balancer').open.get(dest)?.size,
  );

export const lesson: Lesson = {
  picture,
  costs: { 'Requests that wait at a busy backend': queuesRequest },
  upperNodes: ['alice', 'bob', 'carol', 'balancer'],
  operationText: () => 'request',
};

/** These draws pick the first two candidates. */
const request = (client: string) => call(client, { type: 'request', draws: [0, 0] });
const deliverAll = work('alice', 'bob', 'balancer', 'b1', 'b2', 'b3');

const repeated = <T>(count: number, moves: readonly T[]): readonly T[] =>
  Array.from({ length: count }, () => moves).flat();
const check = [timer('balancer', 'b1'), deliverAll];
const lostCheck = [timer('balancer', 'b1'), ...lose('Check')];

function backendsUsed({ world }: FinishedRun): string {
  const outputs = world.history.map(({ outcome }) => outcome?.type === 'ok' && outcome.output);
  return `${new Set(outputs).size} backends`;
}

function busyBackends({ world }: FinishedRun): string {
  const { open } = recoveredState<Balancer>(world, 'balancer');
  return `${[...open.values()].filter(({ size }) => size > 0).length} busy`;
}

function failures({ world }: FinishedRun): string {
  return `${world.history.filter(({ outcome }) => outcome?.type !== 'ok').length} failures`;
}

function firstBackend({ world }: FinishedRun): string {
  return isEjected(recoveredState<Balancer>(world, 'balancer'), 'b1') ? 'ejected' : 'in the pool';
}

export const lessonScenarios: readonly Scenario[] = [
  scenario('the second choice avoids a busy backend')
    .from('Mitzenmacher 2001')
    .play(request('alice'), arrive('Call'), request('bob'), arrive('Call'), deliverAll)
    .expect(backendsUsed, '2 backends'),
  scenario('a broken backend is ejected, and returns after its repair')
    .from('Vitillo, chapter 18: health checks')
    .play(input('b1', { isWorking: false }), repeated(missesMax + 1, check))
    .play(request('alice'), deliverAll)
    .play(input('b1', { isWorking: true }), check)
    .settle()
    .expect(failures, '0 failures')
    .expect(firstBackend, 'in the pool'),
  scenario('missed checks that are not in a row eject no backend')
    .from('Vitillo, chapter 18: health checks')
    .play(repeated(missesMax - 1, lostCheck), check, repeated(missesMax - 1, lostCheck))
    .play(timer('balancer', 'b1'))
    .expect(firstBackend, 'in the pool'),
  scenario('three requests draw the same backend first')
    .from('Mitzenmacher 2001')
    .play(request('alice'), request('bob'), call('carol', { type: 'request', draws: [0, 1] }))
    .play(arrive('Call alice', 'Call bob', 'Call carol'))
    .expect(busyBackends, '3 busy'),
];
