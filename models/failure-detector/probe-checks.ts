/** Properties that Swim.tla leaves out: the choice of probe targets, failed probes, the local health multiplier, and piggybacking. */
import { type NodeId, type NodeStep, stepProperty } from 'lockstep/model';
import type { Detector } from '../../impl/failure-detector/membership.ts';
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

/** Whether the period ends the open probe: its indirect probes had their period, or there is no helper. */
function hasFailed(state: Detector): boolean {
  const { probe, setting } = state;
  if (probe === undefined) return false;
  const helpers = othersWith(state, 'alive').filter((node) => node !== probe.node);
  return probe.asked || Math.min(setting.helpers, helpers.length) === 0;
}

export const probeSteps = [
  stepProperty<Detector>(
    'each period contacts the next dead node or unknown seed in turn, with the whole list',
    isPeriod,
    (step) => {
      const { before, after } = step;
      const unknown = after.setting.seeds.filter((seed) => !after.members.has(seed));
      const lost = [...unknown, ...othersWith(after, 'dead')].sort();
      const next = lost.find((node) => node > before.called) ?? lost[0];
      const joins = sent(step, 'Join').map(({ dest, claims }) => `${dest} ${claims.length}`);
      if (next === undefined) return joins.length === 0;
      return `${joins}` === `${next} ${after.members.size}` && after.called === next;
    },
  ),
  stepProperty<Detector>(
    'an unanswered probe goes to `helpers` other members, and only then is its target suspected',
    isPeriod,
    (step) => {
      const { before, after } = step;
      const target = before.probe?.node;
      const alive = othersWith(before, 'alive');
      const suspected = alive.filter((node) => after.members.get(node)?.status !== 'alive');
      const requests = sent(step, 'PingRequest');
      if (hasFailed(before))
        return requests.length === 0 && `${suspected}` === `${alive.filter((n) => n === target)}`;
      const helpers = target === undefined ? [] : alive.filter((node) => node !== target);
      const asked = requests.filter(
        ({ dest, node, number }) =>
          helpers.includes(dest) && node === target && number === before.number,
      );
      const count = Math.min(before.setting.helpers, helpers.length);
      return suspected.length === 0 && asked.length === count && requests.length === count;
    },
  ),
  stepProperty<Detector>(
    'members are probed in turn, a new suspect at once, and each probe has a new number',
    (step) => isPeriod(step) && (step.before.probe === undefined || hasFailed(step.before)),
    (step) => {
      const { before, after } = step;
      const members = othersWith(after, 'alive', 'suspect');
      const accused = othersWith(before, 'alive').find((node) => node === before.probe?.node);
      const next = accused ?? members.find((node) => node > before.probed) ?? members[0];
      const number = (before.number + 1) % before.setting.numbers;
      const pings = sent(step, 'Ping').map((ping) => `${ping.dest} ${ping.number}`);
      if (next === undefined) return pings.length === 0;
      return `${pings}` === `${next} ${number}` && after.probed === next && !after.probe?.helped;
    },
  ),
  stepProperty<Detector>(
    "only the target's acknowledgement of the open probe ends it and lowers the local health multiplier",
    ({ before, event }) => isSwim(before) && event.type === 'deliver',
    (step) => {
      const { before, after } = step;
      const ack = received(step, 'Ack');
      const isOwn = before.probe && ack?.asker === before.self && ack.number === before.number;
      if (isOwn && ack.node === before.probe.node)
        return (
          after.probe === undefined && after.localHealth === Math.max(0, before.localHealth - 1)
        );
      const helped = isOwn ? true : before.probe?.helped;
      return after.probe?.helped === helped && after.localHealth === before.localHealth;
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
    'a suspicion ends after its timeout, scaled by group size and local health, and no sooner',
    isPeriod,
    ({ before, after }) => {
      const timeout =
        (before.setting.windowBeats - 1 + doublings(before)) * (before.localHealth + 1);
      return othersWith(before, 'suspect').every((node) => {
        const [periods, now] = [
          (before.members.get(node)?.beats ?? 0) + 1,
          after.members.get(node),
        ];
        return periods >= timeout ? now?.status === 'dead' : now?.beats === periods;
      });
    },
  ),
  stepProperty<Detector>(
    'a message piggybacks the least gossiped updates, up to `claimsMax`, each `copies` times for every doubling',
    (step) => isSwim(step.before) && sent(step, 'Ping', 'Ack', 'PingRequest').length === 1,
    (step) => {
      const { self, members, setting } = step.after;
      const [message] = sent(step, 'Ping', 'Ack', 'PingRequest');
      if (message === undefined) return true;
      const subjects = [self, message.dest, 'node' in message ? message.node : self];
      const carried = new Set(message.claims.map(({ node }) => node));
      const updates = [...members].filter(([node]) => !subjects.includes(node));
      const counts = (isCarried: boolean) =>
        updates
          .filter(([node]) => carried.has(node) === isCarried)
          .map(([, { transmits }]) => transmits);
      const limit = setting.copies * doublings(step.after);
      const [taken, left] = [counts(true), counts(false).filter((transmits) => transmits < limit)];
      const isAccused = members.get(message.dest)?.status !== 'alive' && members.has(message.dest);
      return (
        carried.has(self) &&
        (!isAccused || carried.has(message.dest)) &&
        taken.length === Math.min(setting.claimsMax, taken.length + left.length) &&
        taken.every(
          (transmits) =>
            transmits >= 1 && transmits <= Math.min(limit, ...left.map((it) => it + 1)),
        )
      );
    },
  ),
];
