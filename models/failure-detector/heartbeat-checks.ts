/**
 * The requirements of the heartbeat detector, stated from the arrivals of heartbeats and the
 * definition of phi. The normal distribution is integrated numerically here, so nothing is shared
 * with the estimator.
 */
import {
  type NodeId,
  notBefore,
  openOperations,
  stepProperty,
  timeOf,
  type World,
  within,
} from 'lockstep/model';
import type {
  Heartbeat,
  HeartbeatSetting,
  Observer,
  Peer,
  Suspicion,
} from '../../impl/failure-detector/heartbeat-detector.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';

const { received, sent } = messageReaders<Heartbeat>();
const isObserver = (state: object): boolean => 'peers' in state;

/** Phi at `z` standard deviations above the mean, by Simpson's rule. */
export function referencePhi(z: number): number {
  if (z < 0) return Math.abs(Math.log10(1 - 10 ** -referencePhi(-z)));
  const steps = 60;
  const width = 20 / (z + 3);
  let sum = 0;
  for (let step = 0; step <= steps; step++) {
    const x = (width * step) / steps;
    const weight = step === 0 || step === steps ? 1 : 2 + 2 * (step % 2);
    sum += weight * Math.exp(-z * x - (x * x) / 2);
  }
  const integral = (sum * width) / steps / 3 / Math.sqrt(2 * Math.PI);
  return (z * z) / 2 / Math.LN10 - Math.log10(integral);
}

function phiAfter(setting: HeartbeatSetting, peer: Peer, silence: number): number {
  const { intervals, margin } = peer;
  const mean = intervals.reduce((sum, it) => sum + it, 0) / intervals.length;
  const squares = intervals.reduce((sum, it) => sum + it * it, 0) / intervals.length;
  const deviation = Math.sqrt(Math.max(squares - mean * mean, setting.deviationMinTicks ** 2));
  return referencePhi((silence - margin - mean) / deviation);
}

const timeouts = new WeakMap<Peer, number>();

function timeoutFor({ setting, peers }: Observer, node: NodeId): number {
  const peer = peers.get(node) as Peer;
  let ticks = timeouts.get(peer) ?? Math.floor(Math.min(...peer.intervals)) + 1;
  while (!timeouts.has(peer) && phiAfter(setting, peer, ticks) < setting.threshold) ticks++;
  timeouts.set(peer, ticks);
  return ticks;
}

/** These read the monotonic clock of the node. Only replay checks them. */
export const heartbeatSteps = [
  stepProperty<Observer>(
    'exactly the newest heartbeats count, and the window has the last intervals without an outage',
    (step) => received(step, 'Heartbeat') !== undefined,
    (step) => {
      const { before, after, world, node } = step;
      const { source, incarnation, sequence } = received(step, 'Heartbeat') as Heartbeat;
      const old = before.peers.get(source) as Peer;
      const peer = after.peers.get(source) as Peer;
      if ((incarnation - old.incarnation || sequence - old.sequence) <= 0) return peer === old;
      const added = (peer.falsePositives - old.falsePositives) * after.setting.marginTicks;
      if (added > 0 ? peer.margin !== old.margin + added : peer.margin > old.margin)
        return 'the margin grows by marginTicks with a false positive, and only then';
      const now = timeOf(world, node).monotonic;
      const isOutage = old.isSuspected || incarnation !== old.incarnation;
      const window = [...old.intervals, ...(isOutage ? [] : [now - old.heardAt])];
      const expected = [sequence, now, false, ...window.slice(-after.setting.samplesMax)].join();
      const actual = [peer.sequence, peer.heardAt, peer.isSuspected, ...peer.intervals].join();
      return actual === expected || `${source} is at ${actual}, and not ${expected}`;
    },
  ),
  stepProperty<Observer>(
    '`members` reports the status and the current phi of every node',
    ({ before, event }) => isObserver(before) && event.type === 'call',
    (step) => {
      const { setting, peers, incarnation } = step.after;
      const outcome = outcomeIn(step);
      const output = (outcome?.type === 'ok' ? outcome.output : []) as readonly Suspicion[];
      const now = timeOf(step.world, step.node).monotonic;
      return step.world.protocol.nodes.toSorted().every((node, index) => {
        const peer = peers.get(node);
        const line = output[index];
        const phi = peer === undefined ? 0 : phiAfter(setting, peer, now - peer.heardAt);
        return (
          line?.node === node &&
          line.status === (peer?.isSuspected ? 'suspect' : 'alive') &&
          line.incarnation === (peer?.incarnation ?? incarnation) &&
          Math.abs(line.phi - phi) < 1e-3
        );
      });
    },
  ),
];

/** A key for each silence that is being timed. */
const silences = ({ peers }: Observer): readonly string[] =>
  [...peers].flatMap(([node, { isSuspected, incarnation, sequence }]) =>
    isSuspected ? [] : [`${node} ${incarnation} ${sequence}`],
  );
const silenceTicks = (state: Observer, key: string): number =>
  timeoutFor(state, key.split(' ')[0] as NodeId);

export const heartbeatTimed = [
  within<Observer>('a silent peer is suspected when phi reaches the threshold', {
    appliesTo: isObserver,
    pending: silences,
    ticks: silenceTicks,
  }),
  notBefore<Observer>('no peer is suspected before phi reaches the threshold', {
    appliesTo: isObserver,
    pending: silences,
    cancels: ({ event, before, after }) =>
      event.type === 'deliver' && before !== undefined && after !== undefined
        ? silences(before).filter((key) => !silences(after).includes(key))
        : false,
    ticks: silenceTicks,
  }),
  within<Observer>('every peer is sent a heartbeat in every interval', {
    appliesTo: isObserver,
    pending: ({ peers }) => peers.keys(),
    closes: (step) => sent(step, 'Heartbeat').map(({ dest }) => dest),
    ticks: ({ setting }) => setting.intervalTicks,
  }),
];

/**
 * Completeness and accuracy: once the faults have stopped, exactly the nodes that are down are
 * suspected.
 */
export function heartbeatsSettled(world: World): string | undefined {
  if (openOperations(world).length > 0) return 'a call is not answered';
  for (const [node, { state }] of world.nodes)
    for (const [other, { isSuspected }] of (state as Observer | undefined)?.peers ?? [])
      if (isSuspected === world.nodes.get(other)?.up)
        return `${node} is wrong about ${other}: EventualStrongAccuracyProp or StrongCompletenessProp`;
  return undefined;
}
