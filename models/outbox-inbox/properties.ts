/** What the specification leaves out: batches, limits, replies, and that events move on without waiting for a timer. */
import { type NodeStep, nodeInvariant, sameData, stepProperty } from 'lockstep/model';
import type { Broker } from '../../impl/message-broker/broker-state.ts';
import { eventOf } from '../../impl/outbox-inbox/events-queue.ts';
import type { Message } from '../../impl/outbox-inbox/message.ts';
import type { Relay } from '../../impl/outbox-inbox/relay.ts';
import type { Shop } from '../../impl/outbox-inbox/shop-state.ts';
import type { Warehouse } from '../../impl/outbox-inbox/warehouse.ts';
import { messageReaders } from '../lib/step-io.ts';
import type { Cluster } from './scopes.ts';

const { received, sent } = messageReaders<Message>();

export function queuedAt(broker: Broker | undefined) {
  return [...(broker?.queues.get('events')?.messages.values() ?? [])];
}

const readsOf = (step: NodeStep) => sent(step, 'Poll', 'Tail');

/** Undefined in the fixed scopes, whose nodes then supply their own. */
type Limits = Pick<Cluster, 'batch' | 'backlogMax' | 'delivery'> | undefined;

const invariantsOf = (limits: Limits) => [
  nodeInvariant<Shop>(
    'the outbox has no event that the cursor has passed',
    (_, node) => node === 'shop',
    ({ outbox, done }) => [...outbox.keys()].every((number) => number > done),
  ),
  nodeInvariant<Broker>(
    'the queue has at most backlogMax events of relays, and the gateway stores no event twice',
    (_, node) => node === 'broker',
    (state) => {
      const direct = queuedAt(state).filter(({ tenant }) => tenant === 'relays');
      const pushed = queuedAt(state).filter(({ tenant }) => tenant !== 'relays');
      return (
        direct.length <= (limits?.backlogMax ?? Infinity) &&
        direct.every((message) => message.group === eventOf(message).order) &&
        new Set(pushed.map(({ body }) => body)).size === pushed.length
      );
    },
  ),
  // No history fills a queue of the default size.
  nodeInvariant<Broker>(
    'with pull, the quota of the queue is backlogMax',
    (_, node) => node === 'broker',
    ({ setting }) => limits?.delivery !== 'pull' || setting.quota === limits.backlogMax,
  ),
];

const ofShop = (limits: Limits) => [
  stepProperty<Shop>(
    'a relay gets a full batch of the readable events, or else a tailing one waits',
    (step) => (received(step, 'Poll') ?? received(step, 'Tail')) !== undefined,
    (step) => {
      const { outbox, open, setting, tailing, done } = step.after;
      const request = received(step, 'Poll') ?? received(step, 'Tail');
      const blocking = [...open.values()].map(({ event }) => event.number || Infinity);
      const readable = [...outbox.values()]
        .filter(({ number }) => blocking.every((other) => other > number))
        .slice(0, limits?.batch ?? setting.batch);
      const mustWait = setting.capture === 'tailing' && readable.length === 0;
      return (
        done >= (request?.published ?? 0) &&
        sameData(sent(step, 'Next')[0]?.events ?? [], readable) &&
        tailing.has(request?.source ?? '') === mustWait
      );
    },
  ),
  stepProperty<Shop>(
    'a read by a relay writes a record only if it moves the cursor',
    (step) => (received(step, 'Poll') ?? received(step, 'Tail')) !== undefined,
    ({ before, after, effects }) =>
      after.done > before.done || effects.every(({ kind }) => kind !== 'persist'),
  ),
  // A client may have abandoned an earlier request, which was then never committed.
  stepProperty<Shop>(
    'the shop confirms only the request that it commits, or the last committed one of a client',
    (step) => sent(step, 'Changed').length > 0,
    (step) => {
      const { before, after, event } = step;
      const asker = event.type === 'timer' ? before.open.get(event.timer)?.asker : undefined;
      return sent(step, 'Changed').every(({ dest, request }) => {
        const last = after.requests.get(dest) ?? 0;
        // The transaction of an abandoned request may commit after a later one.
        return sameData(asker, { client: dest, request }) ? request <= last : request === last;
      });
    },
  ),
  stepProperty<Shop>(
    'a commit is reported at once to its client and, once, to each waiting relay',
    ({ node, event }) => node === 'shop' && event.type === 'timer',
    (step) => {
      const { before, after, event } = step;
      const { asker } = before.open.get(event.type === 'timer' ? event.timer : '') ?? {};
      const wanted = [...(asker ? [asker.client] : []), ...before.tailing];
      const notified = sent(step, 'Changed', 'Next').map(({ dest }) => dest);
      return sameData(notified, wanted) && after.tailing.size === 0;
    },
  ),
];

const ofRelays = [
  stepProperty<Relay>(
    'a relay continues exactly once for each confirmation that it awaits',
    (step) => (received(step, 'Published') ?? received(step, 'Sent')) !== undefined,
    (step) => {
      const { unconfirmed } = step.before;
      const single = received(step, 'Sent');
      const number = single?.request ?? received(step, 'Published')?.last;
      const next = [...readsOf(step).map((one) => one.published), ...sent(step, 'Send')];
      if (unconfirmed.at(single ? 0 : -1)?.number !== number) return next.length === 0;
      const left = unconfirmed.filter((event) => event.number > (number ?? 0));
      const isRight = left.length > 0 ? sent(step, 'Send').length === 1 : next[0] === number;
      return next.length === 1 && isRight && sameData(step.after.unconfirmed, left);
    },
  ),
  stepProperty<Relay>(
    'a relay publishes a batch at once, unless it is sending another one event by event',
    (step) => received(step, 'Next') !== undefined,
    (step) => {
      const isBusy = step.before.setting.delivery === 'pull' && step.before.unconfirmed.length > 0;
      return sent(step, 'Publish', 'Send').length === (isBusy ? 0 : 1);
    },
  ),
];

const ofDelivery = (limits: Limits) => [
  stepProperty<Broker>(
    'the gateway delivers an event once when it enters the prefetch window, and none beyond it',
    (step) => {
      const message = received(step, 'Publish') ?? received(step, 'Acknowledge');
      return message !== undefined && !('held' in message);
    },
    (step) => {
      const shop = step.world.nodes.get('shop')?.state as Shop | undefined;
      const batch = limits?.batch ?? shop?.setting.batch ?? 2;
      const [before = [], after = []] = [step.before, step.after].map((state) =>
        queuedAt(state)
          .slice(0, batch)
          .map((message) => eventOf(message).number),
      );
      const pushed = sent(step, 'Deliver').map((one) => ('event' in one ? one.event.number : 0));
      const entered = after.filter((number) => !before.includes(number));
      // A late acknowledgement may delete a copy beyond the window. The gateway may then repeat the window's last event.
      const isLate =
        queuedAt(step.after).length < queuedAt(step.before).length && sameData(before, after);
      return sameData(pushed, entered) || (isLate && sameData(pushed, after.slice(-1)));
    },
  ),
  stepProperty<Warehouse>(
    'the warehouse acknowledges exactly what it has applied, and then asks for more',
    (step) => received(step, 'Deliver') !== undefined,
    (step) => {
      const message = received(step, 'Deliver');
      if (message === undefined) return false;
      const { order, version } = 'event' in message ? message.event : eventOf(message.delivery);
      const isApplied = version <= (step.after.rows.get(order)?.version ?? 0);
      const wanted = 'event' in message ? ['Acknowledge'] : ['Acknowledge', 'Receive'];
      const types = sent(step, 'Acknowledge', 'Receive').map(({ type }) => type);
      return sameData(types, isApplied ? wanted : []);
    },
  ),
];

export function propertiesOf(limits?: Limits) {
  const stepProperties = [...ofShop(limits), ...ofRelays, ...ofDelivery(limits)];
  return { invariants: invariantsOf(limits), stepProperties };
}
