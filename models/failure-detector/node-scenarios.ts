/** Scenarios that call one node directly: the heartbeat detector, which the replay scope does not run, and a member that leaves. */
import { type Effect, type Scenario, scenario, type Time } from 'lockstep/model';
import {
  failureDetector,
  type HeartbeatOptions,
  heartbeatDetector,
} from '../../impl/failure-detector/failure-detector.ts';
import type { Observer } from '../../impl/failure-detector/heartbeat-detector.ts';
import type { Detector } from '../../impl/failure-detector/membership.ts';
import type { Claim, Message } from '../../impl/failure-detector/message.ts';
import { phiOf, silenceAt } from '../../impl/failure-detector/phi-accrual.ts';
import { DirectNode, messagesIn } from '../lib/direct-node.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { persistsFirst } from '../lib/step-io.ts';

const nodes = ['a', 'b', 'c'];
const hayashibara = 'Hayashibara et al. 2004';
const swim = 'Das, Gupta and Motivala 2002';

const at = (ticks: number): Time => ({ monotonic: ticks, wall: ticks });
const observer = () => heartbeatDetector({ nodes, samplesMax: 2 }).program('a');
const start = (...records: readonly number[]) => observer().start('a', records, new Map(), at(0));

/** What `a` knows of `b` after these heartbeats. */
function peerAfter(
  ...arrivals: readonly (readonly [ticks: number, incarnation: number, sequence: number])[]
) {
  const state = arrivals.reduce((before: Observer, [ticks, incarnation, sequence]) => {
    const heartbeat = { type: 'Heartbeat', source: 'b', dest: 'a', incarnation, sequence } as const;
    return observer().receive(before, heartbeat, at(ticks))?.state ?? before;
  }, start().state);
  return state.peers.get('b');
}

function described(effect: Effect): string {
  if (effect.kind === 'persist') return `persist ${effect.record}`;
  if (effect.kind === 'send') return `${effect.message.type} ${effect.message.dest}`;
  return effect.kind === 'setTimer' ? effect.timer : effect.kind;
}

const sizes = ['intervalTicks', 'samplesMax', 'deviationMinTicks', 'marginTicks'];

const heartbeats: readonly Scenario[] = [
  scenario('an observer starts a new incarnation, makes it durable, and watches every peer')
    .from('Chandra and Toueg 1996')
    .expect(
      () => start(4).effects.map(described).sort().join(', '),
      'Heartbeat b, Heartbeat c, heartbeat, persist 5, suspect b, suspect c',
    )
    .expect(() => `${persistsFirst(start())}`, 'true'),
  scenario('a heartbeat of an earlier incarnation is ignored')
    .from('reordered messages')
    .expect(() => `heard at ${peerAfter([10, 2, 1], [15, 1, 9])?.heardAt}`, 'heard at 10'),
  scenario('the sliding window keeps the last intervals')
    .from(hayashibara)
    .expect(
      () => `${peerAfter([10, 1, 1], [21, 1, 2], [33, 1, 3], [46, 1, 4])?.intervals}`,
      '12,13',
    ),
  scenario('the timeout is the first tick at which phi reaches the threshold, and at least 1')
    .from(hayashibara)
    .expect(() => {
      const fit = { mean: 5, deviation: 3 };
      return `${[0, 1, 2, 7, 8, 20].map((ticks) => silenceAt(fit, phiOf(fit, ticks)))}`;
    }, '1,1,2,7,8,20'),
  scenario('phi agrees with the table of the normal distribution')
    .from('the upper tail of the standard normal distribution')
    .expect(
      () =>
        `${[-1, 0, 0.5, 1, 2, 3].map((z) => (10 ** -phiOf({ mean: 0, deviation: 1 }, z)).toFixed(5))}`,
      '0.84134,0.50000,0.30854,0.15866,0.02275,0.00135',
    ),
  refusedOptions<Partial<HeartbeatOptions>>(
    (options) => heartbeatDetector({ nodes, ...options }),
    sizes.flatMap((name) => [0, 1.5, 2 ** 32].map((size) => [{ [name]: size }, name] as const)),
    sizes.flatMap((name) => [1, 2 ** 32 - 1].map((size) => ({ [name]: size }))),
  ),
];

const claim = (node: string, status: Claim['status'], incarnation = 1): Claim => ({
  node,
  status,
  incarnation,
});
const news = (...claims: readonly Claim[]): Message => ({
  type: 'News',
  source: 'b',
  dest: 'a',
  claims,
});

/** The seed `a`, which has learned of the others. It gossips no updates beyond what each message needs. */
function member(): DirectNode<Message, Detector> {
  const node = new DirectNode<Message, Detector>(
    failureDetector({ nodes, seeds: ['a'], copies: 0 }),
    'a',
  );
  node.deliver(news(claim('b', 'alive'), claim('c', 'alive')));
  return node;
}

function statusOf({ state }: DirectNode<Message, Detector>, node: string): string {
  const entry = state.members.get(node);
  return `${entry?.status} ${entry?.incarnation}`;
}

const members: readonly Scenario[] = [
  scenario(
    'a node that leaves tells all members, also those that are no seeds, and then its client',
  )
    .from('specs/failure-detector/README.md')
    .expect(() => {
      const effects = member()
        .invoke({ type: 'leave' })
        .filter(({ kind }) => kind !== 'cancelTimer');
      return effects.map(described).sort().join(', ');
    }, 'News b, News c, complete'),
  scenario('a node that has left refutes nothing')
    .from('specs/failure-detector/Swim.tla')
    .expect(() => {
      const node = member();
      node.invoke({ type: 'leave' });
      node.deliver(news(claim('a', 'dead', 2)));
      return statusOf(node, 'a');
    }, 'left 1'),
  scenario('a leave overrides a death in the same incarnation, in either order')
    .from('specs/failure-detector/Swim.tla')
    .expect(() => {
      const node = member();
      node.deliver(
        news(claim('b', 'dead'), claim('b', 'left'), claim('c', 'left'), claim('c', 'dead')),
      );
      return `${statusOf(node, 'b')}, ${statusOf(node, 'c')}`;
    }, 'left 1, left 1'),
  scenario('a request for an indirect probe carries what is known of the probed node')
    .from(swim)
    .expect(() => {
      const node = member();
      node.fire('beat');
      const request = messagesIn<Message>(node.fire('beat')).find(
        ({ type }) => type === 'PingRequest',
      );
      return `${request?.dest} hears of ${request?.claims.map((one) => one.node)}`;
    }, 'c hears of a,b'),
];

export const nodeScenarios: readonly Scenario[] = [
  ...heartbeats,
  ...members,
  scenario('compaction keeps only the last incarnation')
    .from('a log that would grow with every restart')
    .expect(() => `${observer().compacted?.('a', [1, 2, 3])}`, '3')
    .expect(() => `${failureDetector({ nodes }).program('a').compacted?.('a', [1, 2, 3])}`, '3'),
];
