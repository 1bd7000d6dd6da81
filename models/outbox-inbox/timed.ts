/** The durations of transactions, polls and redeliveries. Load must not postpone them. */
import { type TimedProperty, type TimedStep, within } from 'lockstep/model';
import type { Broker } from '../../impl/message-broker/broker-state.ts';
import { eventOf } from '../../impl/outbox-inbox/events-queue.ts';
import type { Message } from '../../impl/outbox-inbox/message.ts';
import type { Shop } from '../../impl/outbox-inbox/shop-state.ts';
import { exactly } from '../lib/exact-duration.ts';
import { retriesEvery } from '../lib/retry-interval.ts';
import { messageReaders } from '../lib/step-io.ts';
import { queuedAt } from './properties.ts';
import { type Cluster, clients } from './scopes.ts';

const { sent } = messageReaders<Message>();
const isTimer = ({ event }: TimedStep): boolean => event.type === 'timer';

/** The keys of `one` that `other` lacks. */
const onlyIn = (one: Iterable<string>, other: Iterable<string>): readonly string[] => {
  const known = new Set(other);
  return [...one].filter((key) => !known.has(key));
};

/** A key leaves a node's state by a timer, `ticks` after it appeared, unless another event removes it. */
function lasts<State>(
  name: string,
  node: string,
  ticks: number,
  keys: (state: State) => Iterable<string>,
) {
  const of = (state: State | undefined) => (state === undefined ? [] : keys(state));
  const gone = ({ before, after }: TimedStep<State>) =>
    after ? onlyIn(of(before), of(after)) : [];
  return exactly<State>(name, {
    appliesTo: (_, each) => each === node,
    opens: ({ before, after }) => onlyIn(of(after), of(before)),
    cancels: (step) => (isTimer(step) ? [] : gone(step)),
    closes: (step) => (isTimer(step) ? gone(step) : []),
    ticks,
  });
}

/** The node repeats its request `ticks` after the last one. */
function repeats(name: string, prefix: string, ticks: number, ...types: Message['type'][]) {
  const asks = (step: TimedStep): boolean => sent(step, ...types).length > 0;
  return exactly(name, {
    appliesTo: (_, node) => node.startsWith(prefix),
    opens: asks,
    cancels: (step) => !isTimer(step) && asks(step),
    closes: (step) => isTimer(step) && asks(step),
    ticks,
  });
}

export function timedOf({ ticks, delivery, batch }: Cluster): readonly TimedProperty[] {
  const push = within<Broker>('the prefetch window is redelivered until it is acknowledged', {
    appliesTo: (_, node) => node === 'broker',
    pending: (state) =>
      queuedAt(state)
        .slice(0, batch)
        .map((message) => eventOf(message).number),
    closes: (step) =>
      sent(step, 'Deliver').flatMap((one) => ('event' in one ? one.event.number : [])),
    ticks: ticks.again,
  });
  const pull = [
    ...repeats('the warehouse polls after its interval', 'warehouse', ticks.again, 'Receive'),
    ...lasts<Broker>('an event is visible after its timeout', 'broker', ticks.visibility, (state) =>
      queuedAt(state).flatMap(({ place, receipt }) => (place === 'taken' ? `${receipt}` : [])),
    ),
  ];
  return [
    ...repeats('a relay repeats after its interval', 'relay', ticks.again, 'Poll', 'Tail', 'Send'),
    ...lasts<Shop>('a transaction commits after its duration', 'shop', ticks.transaction, (state) =>
      state.open.keys(),
    ),
    ...(delivery === 'push' ? [push] : pull),
    ...retriesEvery(ticks.retry, (node) => clients.includes(node)),
  ];
}
