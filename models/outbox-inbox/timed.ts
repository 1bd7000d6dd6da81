/** The periods in which relays poll and the broker redelivers. Load must not postpone them. */
import { type Effect, type TimedProperty, within } from 'lockstep/model';
import type { Broker } from '../../impl/outbox-inbox/broker.ts';
import { type Message, ticks } from '../../impl/outbox-inbox/message.ts';
import type { Relay } from '../../impl/outbox-inbox/relay.ts';

const sentIn = (effects: readonly Effect[]): readonly Message[] =>
  effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message as Message] : []));

export const timed: readonly TimedProperty[] = [
  within<Relay>('a relay keeps polling', {
    appliesTo: (_, node) => node.startsWith('relay'),
    pending: () => true,
    closes: ({ effects }) => sentIn(effects).some(({ type }) => type === 'Poll'),
    ticks: ticks.again,
  }),
  within<Broker>('each event of the first batch is redelivered until it is acknowledged', {
    appliesTo: (_, node) => node === 'broker',
    pending: ({ kept, setting }) => kept.slice(0, setting.batch).map(({ number }) => number),
    closes: ({ effects }) =>
      sentIn(effects).flatMap((one) => (one.type === 'Deliver' ? [one.event.number] : [])),
    ticks: ticks.again,
  }),
];
