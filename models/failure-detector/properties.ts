/**
 * The requirements of SWIM that Swim.tla leaves out: probes, local health, the size of gossip, and
 * durations.
 */
import {
  durableBeforeSent,
  type NodeId,
  type NodeStep,
  notBefore,
  type StepProperty,
  stepProperty,
  type TimedProperty,
  within,
} from 'lockstep/model';
import { type Detector, isMember } from '../../impl/failure-detector/membership.ts';
import type { Message } from '../../impl/failure-detector/message.ts';
import { messageReaders } from '../lib/step-io.ts';

const { received, sent } = messageReaders<Message>();

export const isSwim = (state: object): boolean => 'members' in state;

const isPeriod = ({ before, event, effects }: NodeStep<Detector>): boolean =>
  isSwim(before) && event.type === 'timer' && effects.length > 0;

const othersWith = ({ members, self }: Detector, ...statuses: string[]): readonly NodeId[] =>
  [...members].flatMap(([node, { status }]) =>
    node !== self && statuses.includes(status) ? [node] : [],
  );

const doublings = ({ members }: Detector): number => Math.ceil(Math.log2(members.size));

/**
 * Whether the period ends the open probe: its indirect probes had their period, or there is no
 * helper.
 */
function hasFailed(state: Detector): boolean {
  const { probe, setting } = state;
  if (probe === undefined) return false;
  const helpers = othersWith(state, 'alive').filter((node) => node !== probe.node);
  return probe.asked || Math.min(setting.helpers, helpers.length) === 0;
}

export const swimSteps: readonly StepProperty[] = [
  durableBeforeSent(),
  stepProperty<Detector>(
    'a node is suspected only after its probe and the indirect probes have failed',
    isPeriod,
    ({ before, after }) =>
      othersWith(before, 'alive').every(
        (node) =>
          after.members.get(node)?.status === 'alive' ||
          (before.probe?.node === node && hasFailed(before)),
      ),
  ),
  stepProperty<Detector>(
    'an indirect probe goes to at most `helpers` other live members',
    (step) => sent(step, 'PingRequest').length > 0,
    (step) =>
      sent(step, 'PingRequest').length <= step.after.setting.helpers &&
      sent(step, 'PingRequest').every(
        ({ dest, node }) => dest !== node && othersWith(step.before, 'alive').includes(dest),
      ),
  ),
  stepProperty<Detector>(
    "only the target's acknowledgement of the open probe ends it",
    (step) =>
      received(step, 'Ack') !== undefined &&
      step.before.probe !== undefined &&
      step.after.probe === undefined,
    (step) => {
      const { asker, number, node } = received(step, 'Ack') ?? {};
      const { self, probe } = step.before;
      return asker === self && number === step.before.number && node === probe?.node;
    },
  ),
  stepProperty<Detector>(
    'the local health multiplier rises exactly when a probe fails and no helper has answered',
    isPeriod,
    ({ before, after }) => {
      const rise = hasFailed(before) && !before.probe?.helped ? 1 : 0;
      return after.localHealth === Math.min(before.setting.doubtMax, before.localHealth + rise);
    },
  ),
  stepProperty<Detector>(
    'a suspicion lasts for its window, scaled by group size and local health',
    isPeriod,
    ({ before, after }) => {
      const window =
        (before.setting.windowBeats - 1 + doublings(before)) * (before.localHealth + 1);
      return othersWith(before, 'suspect').every(
        (node) =>
          after.members.get(node)?.status !== 'dead' ||
          (before.members.get(node)?.beats ?? 0) + 1 >= window,
      );
    },
  ),
  stepProperty<Detector>(
    'a probe tells a suspect of the suspicion, and carries at most `claimsMax` updates about others',
    (step) => sent(step, 'Ping').length > 0,
    (step) =>
      sent(step, 'Ping').every(({ source, dest, claims }) => {
        const others = claims.filter(({ node }) => node !== source && node !== dest);
        const isSuspect = step.after.members.get(dest)?.status === 'suspect';
        return (
          others.length <= step.after.setting.claimsMax &&
          (!isSuspect || claims.some(({ node }) => node === dest))
        );
      }),
  ),
];

/** Suspicions are counted in protocol periods, so a period has a lower bound too. */
export const swimTimed: readonly TimedProperty[] = [
  notBefore<Detector>('a protocol period lasts beatTicks', {
    appliesTo: isSwim,
    opens: ({ event }) => event.type === 'timer',
    forbids: ({ event }) => event.type === 'timer',
    ticks: ({ setting }) => setting.beatTicks,
  }),
  within<Detector>('a member begins a protocol period every beatTicks', {
    appliesTo: isSwim,
    pending: isMember,
    closes: ({ event }) => event.type === 'timer',
    ticks: ({ setting }) => setting.beatTicks,
  }),
];
