/** The durations of the broker and its consumers. The specification lets a message expire at any time. */
import { type BoundRule, notBefore, type TimedProperty, within } from 'lockstep/model';
import type { Broker } from '../../impl/message-broker/broker.ts';
import type { Consumer } from '../../impl/message-broker/consumer.ts';
import { type Message, type Receipt, ticks } from '../../impl/message-broker/message.ts';

type Step = Parameters<NonNullable<BoundRule<Broker>['opens']>>[0];

const keyOf = ({ queue, number, receipt }: Receipt): string => `${queue} ${number} ${receipt}`;

/** The messages that consumers have, each with its receipt. */
function taken(broker: Broker | undefined): readonly string[] {
  return [...(broker?.queues.values() ?? [])].flatMap(({ messages }) =>
    [...messages.values()].filter(({ place }) => place === 'taken').map(keyOf),
  );
}

function extended({ event, before }: Step): readonly string[] {
  const message = event.type === 'deliver' ? (event.message as Message) : undefined;
  return message?.type === 'Extend'
    ? taken(before).filter((key) => key === keyOf(message.held))
    : [];
}

function onlyIn(one: Broker | undefined, other: Broker | undefined): readonly string[] {
  const known = new Set(taken(other));
  return taken(one).filter((key) => !known.has(key));
}

const isBroker = (state: object): boolean => 'queues' in state;

export const timed: readonly TimedProperty[] = [
  within<Broker>(
    'a message is visible again after the visibility timeout, unless that is extended',
    {
      appliesTo: isBroker,
      pending: taken,
      closes: extended,
      ticks: ticks.visibility,
    },
  ),
  notBefore<Broker>(
    'a message stays hidden for the visibility timeout, from its delivery or last extension',
    {
      appliesTo: isBroker,
      opens: (step) => [...onlyIn(step.after, step.before), ...extended(step)],
      cancels: ({ event, before, after }) => (event.type === 'timer' ? [] : onlyIn(before, after)),
      forbids: ({ event, before, after }) => (event.type === 'timer' ? onlyIn(before, after) : []),
      ticks: ticks.visibility,
    },
  ),
  within<Consumer>('an idle consumer keeps asking for a message', {
    appliesTo: (state) => 'work' in state,
    pending: ({ work }) => work === undefined,
    closes: ({ effects }) =>
      effects.some((one) => one.kind === 'send' && one.message.type === 'Receive'),
    ticks: ticks.ask,
  }),
];
