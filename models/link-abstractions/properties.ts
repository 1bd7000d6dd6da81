/**
 * Checks of the mechanisms below the specifications: the window, acknowledgements, authentication,
 * and retransmission with backoff.
 */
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
import { messageReaders, outcomeIn, recordsIn } from '../lib/step-io.ts';
import { symbolicKeys } from './attacker.ts';

const { received, sent } = messageReaders<Tagged>();

/** The attacker is a node too, and has no state. */
const isLink = (state: Link | null): boolean => state !== null;
const ofLink = ({ before }: NodeStep<Link>): boolean => isLink(before);

const isGenuine = ({ tag, ...message }: Tagged): boolean => symbolicKeys.isTagOf(message, tag);
const tagged = (message: Message): Tagged => ({ ...message, tag: symbolicKeys.tagOf(message) });

const deliveriesIn = ({ effects }: Pick<NodeStep, 'effects'>) =>
  recordsIn<DiskRecord>(effects).filter((record) => record.type === 'delivered');

export const invariants: readonly NodeInvariant[] = [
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
  const { node, before, event } = step;
  const { dest } = (event as { readonly operation: Send }).operation;
  const { nodes, window } = before.setting;
  const { last = 0, unacked: [first] = [] } = before.outboxes.get(dest) ?? {};
  const hasRoom = first === undefined || last + 1 < first.number + window;
  return (
    outcomeIn(step)?.type === (hasRoom && dest !== node && nodes.includes(dest) ? 'ok' : 'fail')
  );
}

/**
 * No correct node sends these messages, so the property asks the receiver what it would do with
 * them.
 */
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

function backoffRules({ before, after, event }: NodeStep<Link>): boolean {
  const [first, longest] = before.setting.timeoutTicks;
  return [...after.outboxes].every(([dest, { unacked, timeoutTicks }]) => {
    if (unacked.length === 0) return timeoutTicks <= first;
    if (event.type !== 'timer' || event.timer !== dest || timeoutTicks >= longest)
      return timeoutTicks <= longest;
    return timeoutTicks > (before.outboxes.get(dest)?.timeoutTicks ?? 0);
  });
}

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Link>(
    'a send is refused exactly if its destination is invalid or its window is full',
    ({ event }) => event.type === 'call',
    callRules,
  ),
  stepProperty<Link>(
    'retransmission backs off up to a limit, until the receiver answers',
    ofLink,
    backoffRules,
  ),
  stepProperty<Link>(
    'a forged message has no effect',
    (step) =>
      step.event.type === 'deliver' && ofLink(step) && !isGenuine(step.event.message as Tagged),
    ({ before, after, effects }) => effects.length === 0 && sameData(before, after),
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
