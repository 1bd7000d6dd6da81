/** What the specification leaves out: batches, limits, replies, streaming and the intervals. */
import {
  type NodeChecks,
  type NodeStep,
  nodeInvariant,
  sameData,
  stepProperty,
  type TimedProperty,
  timerBounds,
  within,
} from 'lockstep/model';
import type { Broker } from '../../impl/message-broker/broker-state.ts';
import { eventOf } from '../../impl/outbox-inbox/events-queue.ts';
import type { Message } from '../../impl/outbox-inbox/message.ts';
import type { Shop } from '../../impl/outbox-inbox/shop-state.ts';
import { messageReaders } from '../lib/step-io.ts';
import type { Cluster } from './scopes.ts';

const { received, sent } = messageReaders<Message>();

export function queuedAt(broker: Broker | undefined) {
  return [...(broker?.queues.get('events')?.messages.values() ?? [])];
}

const windowOf = (broker: Broker, batch: number): readonly number[] =>
  queuedAt(broker)
    .slice(0, batch)
    .map((message) => eventOf(message).number);

const pushedIn = (step: Pick<NodeStep, 'event' | 'effects'>): readonly number[] =>
  sent(step, 'Deliver').flatMap((one) => ('event' in one ? one.event.number : []));

const invariantsOf = ({ backlogMax }: Cluster) => [
  nodeInvariant<Broker>(
    'the queue has at most backlogMax events of relays, and the gateway stores no event twice',
    (_, node) => node === 'broker',
    (state) => {
      const direct = queuedAt(state).filter(({ tenant }) => tenant === 'relays');
      const pushed = queuedAt(state).filter(({ tenant }) => tenant !== 'relays');
      return (
        direct.length <= backlogMax &&
        direct.every((message) => message.group === eventOf(message).order) &&
        new Set(pushed.map(({ body }) => body)).size === pushed.length
      );
    },
  ),
];

const stepPropertiesOf = ({ batch }: Cluster) => [
  stepProperty<Shop>(
    'a batch has at most `batch` events',
    (step) => sent(step, 'Next').length > 0,
    (step) => sent(step, 'Next').every(({ events }) => events.length <= batch),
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
    'a relay that tails the log gets events, or waits at its end for the next commit',
    ({ node, after }) => node === 'shop' && after.setting.capture === 'tailing',
    (step) =>
      [...step.before.tailing, received(step, 'Tail')?.source ?? []]
        .flat()
        .every(
          (relay) =>
            sent(step, 'Next').some(({ dest }) => dest === relay) ||
            (step.after.tailing.has(relay) &&
              [...step.after.outbox.keys()].every((number) => number <= step.after.done)),
        ),
  ),
  stepProperty<Broker>(
    'the gateway delivers no event beyond the prefetch window',
    (step) => pushedIn(step).length > 0,
    (step) => pushedIn(step).every((number) => windowOf(step.after, batch).includes(number)),
  ),
];

function redelivery({ ticks, delivery, batch }: Cluster): TimedProperty {
  const appliesTo = (_: Broker, node: string): boolean => node === 'broker';
  if (delivery === 'pull')
    return within<Broker>('an event is visible again after its timeout', {
      appliesTo,
      pending: (state) =>
        queuedAt(state).flatMap(({ place, receipt }) => (place === 'taken' ? receipt : [])),
      ticks: ticks.visibility,
    });
  return within<Broker>('the prefetch window is redelivered until it is acknowledged', {
    appliesTo,
    pending: (state) => windowOf(state, batch),
    closes: pushedIn,
    ticks: ticks.again,
  });
}

export function checks(cluster: Cluster): NodeChecks {
  const { retry, again } = cluster.ticks;
  return {
    invariants: invariantsOf(cluster),
    stepProperties: [...stepPropertiesOf(cluster), timerBounds({ retry, poll: again, ask: again })],
    timed: [redelivery(cluster)],
  };
}
