/** Checks of the mechanisms below the specifications: the window, acknowledgements, authentication, and retransmission with backoff. */
import {
  keyOf,
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  notBefore,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedProperty,
  type TimedStep,
  within,
} from 'lockstep/model';
import type { Tagged } from '../../impl/link-abstractions/authenticated-link.ts';
import type { Data, DiskRecord, Message, Send } from '../../impl/link-abstractions/message.ts';
import type { Link } from '../../impl/link-abstractions/perfect-link.ts';
import { observing } from '../lib/observing.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { symbolicKeys } from './attacker.ts';

const { received, sent } = messageReaders<Tagged>();

/** The attacker is a node too, and has no state. */
const isLink = (state: Link | null): boolean => state !== null;
const ofLink = ({ before }: NodeStep<Link>): boolean => isLink(before);

const isGenuine = ({ tag, ...message }: Tagged): boolean => symbolicKeys.isTagOf(message, tag);
const tagged = (message: Message): Tagged => ({ ...message, tag: symbolicKeys.tagOf(message) });

const deliveriesIn = ({ effects }: Pick<NodeStep, 'effects'>) =>
  effects
    .flatMap((effect) => (effect.kind === 'persist' ? [effect.record as DiskRecord] : []))
    .filter((record) => record.type === 'delivered');

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Link>(
    'a sender keeps its newest messages, at most a window',
    isLink,
    ({ outboxes, setting }) =>
      [...outboxes.values()].every(
        ({ unacked, last }) =>
          unacked.length <= setting.window &&
          unacked.every(({ number }, at) => number === last - unacked.length + at + 1),
      ),
  ),
  nodeInvariant<Link>(
    'a receiver stores only numbers after a gap and in the window',
    isLink,
    ({ seen, setting }) =>
      [...seen.values()].every(({ upTo, early }) =>
        early.every((number) => number > upTo + 1 && number <= upTo + setting.window),
      ),
  ),
];

function callRules(step: NodeStep<Link>): boolean {
  const { node, before, after, event, effects } = step;
  const { dest } = (event as { readonly operation: Send }).operation;
  const { nodes, window } = before.setting;
  const hasRoom = (before.outboxes.get(dest)?.unacked.length ?? 0) < window;
  if (hasRoom && dest !== node && nodes.includes(dest))
    return outcomeIn(step)?.type === 'ok' && sent(step, 'Data').length === 1;
  return outcomeIn(step)?.type === 'fail' && effects.length === 1 && sameData(before, after);
}

/** The highest number up to which this node's records have all messages of the sender's newest epoch. */
function durableAck({ node, world }: NodeStep<Link>, source: string) {
  const records = (world.nodes.get(node)?.records ?? []) as readonly DiskRecord[];
  const own = records.flatMap((one) =>
    one.type === 'delivered' && one.source === source ? [one] : [],
  );
  const epoch = Math.max(0, ...own.map((one) => one.epoch));
  const numbers = new Set(own.filter((one) => one.epoch === epoch).map(({ number }) => number));
  let upTo = 0;
  while (numbers.has(upTo + 1)) upTo += 1;
  return { epoch, upTo, numbers };
}

function dataRules(step: NodeStep<Link>): true | string {
  const { source, epoch, number } = received(step, 'Data') as Data;
  const durable = durableAck(step, source);
  const isInWindow =
    number <= (epoch === durable.epoch ? durable.upTo : 0) + step.before.setting.window;
  if (
    epoch >= durable.epoch &&
    isInWindow &&
    !(epoch === durable.epoch && durable.numbers.has(number))
  )
    return 'the message is new and in the window, and is not delivered';
  const [ack, ...more] = sent(step, 'Ack');
  if (ack?.dest !== source || more.length > 0) return 'the sender does not get one acknowledgement';
  if (epoch > durable.epoch || (ack.epoch === durable.epoch && ack.upTo === durable.upTo))
    return true;
  return `the acknowledgement must be for epoch ${durable.epoch}, up to ${durable.upTo}`;
}

/** No correct node sends these messages, so the property asks the receiver what it would do with them. */
function untrustedRules(step: NodeStep<Link>): true | string {
  const { node, after, world } = step;
  const { tag: _, ...data } = received(step, 'Data') as Data & Tagged;
  const { epoch = data.epoch, upTo = 0 } = after.seen.get(data.source) ?? {};
  const next = { ...data, epoch, number: upTo + 1 };
  const { window } = after.setting;
  const invalid = {
    'a number beyond the window': tagged({ ...next, number: upTo + window + 1 }),
    'a number beyond the window of a new epoch': tagged({
      ...next,
      epoch: epoch + 1,
      number: window + 1,
    }),
    'the number 0': tagged({ ...next, epoch: epoch + 1, number: 0 }),
    'a fraction': tagged({ ...next, number: upTo + 0.5 }),
    'another receiver': tagged({ ...next, dest: `${node}1` }),
    'an empty tag': { ...next, tag: '' },
    'no tag': next,
  };
  for (const [what, message] of Object.entries(invalid)) {
    const effects = world.protocol.program(node).receive(after, message)?.effects ?? [];
    if (deliveriesIn({ effects }).length > 0) return `a message with ${what} would be delivered`;
  }
  return true;
}

/** The whole effect of a step on each outbox and its timer. */
function senderRules(step: NodeStep<Link>): true | string {
  const { before, after, event, effects } = step;
  const [first, longest] = before.setting.timeoutTicks;
  const ack = received(step, 'Ack');
  const isValid = ack !== undefined && isGenuine(ack) && ack.epoch === before.epoch;
  const wanted: unknown[] = [];
  for (const dest of new Set([...before.outboxes.keys(), ...after.outboxes.keys()])) {
    const { unacked: old = [], timeoutTicks = first } = before.outboxes.get(dest) ?? {};
    const left = old.filter(
      ({ number }) => !(isValid && ack.source === dest && number <= ack.upTo),
    );
    const copies = sent(step, 'Data').filter((message) => message.dest === dest);
    const isTimeout = event.type === 'timer' && event.timer === dest;
    const added = event.type === 'call' ? copies.length : 0;
    const isAcked = left.length < old.length;
    const ticks = isTimeout ? Math.min(2 * timeoutTicks, longest) : isAcked ? first : timeoutTicks;
    const now = after.outboxes.get(dest);
    if (now?.unacked.length !== left.length + added)
      return `${dest} must have ${left.length + added} unacknowledged messages`;
    if (copies.length !== (isTimeout ? old.length : added))
      return `${dest} gets ${copies.length} messages`;
    if (now.timeoutTicks !== ticks) return `the timeout for ${dest} must be ${ticks}`;
    if (isAcked && left.length === 0) wanted.push({ kind: 'cancelTimer', timer: dest });
    else if (isTimeout || isAcked || (added > 0 && old.length === 0))
      wanted.push({ kind: 'setTimer', timer: dest, ticks });
  }
  const timers = effects.filter(({ kind }) => kind.endsWith('Timer'));
  return sameData(timers, wanted) || `the effects on timers must be ${keyOf(wanted)}`;
}

const receivesData = (step: NodeStep<Link>): boolean => {
  const data = received(step, 'Data');
  return data !== undefined && ofLink(step) && isGenuine(data);
};

/** These also run in the soak, which compacts the records. */
export const stateProperties: readonly StepProperty[] = [
  stepProperty<Link>(
    'a send is refused exactly if its destination is invalid or its window is full',
    ({ event }) => event.type === 'call',
    callRules,
  ),
  stepProperty<Link>(
    'a timeout retransmits all and doubles, and only a new acknowledgement resets it',
    ofLink,
    senderRules,
  ),
  stepProperty<Link>(
    'a forged message has no effect',
    (step) =>
      step.event.type === 'deliver' && ofLink(step) && !isGenuine(step.event.message as Tagged),
    ({ before, after, effects }) => effects.length === 0 && sameData(before, after),
  ),
];

export const stepProperties: readonly StepProperty[] = [
  ...stateProperties,
  stepProperty<Link>(
    'a new message is delivered at once, and every copy is acknowledged',
    receivesData,
    dataRules,
  ),
  stepProperty<Link>(
    'an invalid message is never delivered',
    (step) => ofLink(step) && deliveriesIn(step).length > 0,
    untrustedRules,
  ),
];

/** For each receiver, the oldest unacknowledged message. */
function oldest(link: Link | undefined): readonly string[] {
  return [...(link?.outboxes ?? [])].flatMap(([dest, { unacked }]) =>
    unacked.slice(0, 1).map(({ number }) => `${number} ${dest}`),
  );
}

const destOf = (key: string): string => key.slice(key.indexOf(' ') + 1);
const timeout = ({ outboxes }: Link, key: string): number =>
  outboxes.get(destOf(key))?.timeoutTicks ?? 0;

const retransmitted = ({ event, before }: TimedStep<Link>): readonly string[] =>
  oldest(before).filter((key) => event.type === 'timer' && event.timer === destOf(key));

/** The longest delay of a message that is not late. */
export const delayTicks = 2;

/** The acknowledgement of each older message may restart the timer once. */
function deliveryTicks({ outboxes, setting }: Link): number {
  const [first, longest] = setting.timeoutTicks;
  const older = Math.max(...[...outboxes.values()].map(({ unacked }) => unacked.length - 1));
  return longest + older * first + delayTicks;
}

export const timed: readonly TimedProperty[] = [
  within<Link>('a message is acknowledged or retransmitted within the timeout', {
    appliesTo: isLink,
    pending: oldest,
    closes: retransmitted,
    ticks: timeout,
  }),
  notBefore<Link>('no retransmission comes before the timeout', {
    appliesTo: isLink,
    opens: (step) => [
      ...retransmitted(step),
      ...oldest(step.after).filter((key) => !oldest(step.before).includes(key)),
    ],
    cancels: ({ before, after }) => oldest(before).filter((key) => !oldest(after).includes(key)),
    forbids: retransmitted,
    ticks: timeout,
  }),
  within<Link>('on a working network, a message is delivered within the longest timeout', {
    appliesTo: isLink,
    acrossNodes: true,
    needsNetwork: true,
    opens: (step) =>
      step.event.type === 'call' &&
      step.after !== undefined &&
      sent(step, 'Data').map(({ text }) => `'${text}'`),
    closes: (step) => deliveriesIn(step).map(({ text }) => `'${text}'`),
    ticks: deliveryTicks,
  }),
  observing('a message is delivered at most once, and only if it was sent', () => {
    const undelivered = new Set<string>();
    return (step) => {
      if (step.event.type === 'call')
        for (const { source, dest, text } of sent(step, 'Data'))
          undelivered.add(keyOf([source, dest, text]));
      const [record] = deliveriesIn(step);
      if (record === undefined) return undefined;
      const wasSent = undelivered.delete(keyOf([record.source, step.node, record.text]));
      return wasSent || `${step.node} delivers '${record.text}' again, or it was never sent`;
    };
  }),
];
