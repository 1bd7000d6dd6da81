/** The durations of the broker and its clients. The specifications let every timeout expire at any moment. */
import type { TimedProperty, TimedStep } from 'lockstep/model';
import type { Broker } from '../../impl/message-broker/broker-state.ts';
import type { Consumer } from '../../impl/message-broker/consumer.ts';
import type { Member } from '../../impl/message-broker/member.ts';
import type { Message, Receipt, Ticks } from '../../impl/message-broker/message.ts';
import { exactly } from '../lib/exact-duration.ts';
import { retriesEvery } from '../lib/retry-interval.ts';
import { isTimer, messageReaders } from '../lib/step-io.ts';
import { type Cluster, producers } from './scopes.ts';

const { received, sent } = messageReaders<Message>();
const keyOf = ({ queue, number, receipt }: Receipt): string => `${queue} ${number} ${receipt}`;

function inFlight(broker: Broker | undefined): readonly string[] {
  return [...(broker?.queues.values() ?? [])].flatMap(({ messages }) =>
    [...messages.values()].filter(({ place }) => place === 'taken').map(keyOf),
  );
}

function extended(step: TimedStep<Broker>): readonly string[] {
  const message = received(step, 'Extend');
  return message ? inFlight(step.before).filter((key) => key === keyOf(message.held)) : [];
}

function sessions(broker: Broker | undefined): readonly string[] {
  return [...(broker?.groups.values() ?? [])].flatMap(({ members }) => [...members]);
}

/** A session is renewed by a fetch in a stable generation, and by a join that waits for the next one. */
function renewed(step: TimedStep<Broker>): readonly string[] {
  const message = received(step, 'Fetch') ?? received(step, 'Join');
  const group = message && step.before?.groups.get(message.group);
  if (!message || !group?.members.has(message.source)) return [];
  const isCurrent = message.generation === group.generation;
  const renews =
    message.type === 'Fetch'
      ? isCurrent && group.ready === null
      : isCurrent || group.ready?.has(message.source);
  return renews ? [message.source] : [];
}

/** A key stays in the broker's state for `ticks` after it appeared or was renewed, unless a message removes it. */
function timeout(
  name: string,
  ticks: number,
  keys: (broker: Broker | undefined) => readonly string[],
  renews: (step: TimedStep<Broker>) => readonly string[],
): readonly TimedProperty[] {
  const onlyIn = (one: Broker | undefined, other: Broker | undefined): readonly string[] => {
    const known = new Set(keys(other));
    return one === other ? [] : keys(one).filter((key) => !known.has(key));
  };
  const gone = ({ before, after }: TimedStep<Broker>) => (after ? onlyIn(before, after) : []);
  return exactly<Broker>(name, {
    appliesTo: (_, node) => node === 'broker',
    opens: (step) => [...onlyIn(step.after, step.before), ...renews(step)],
    cancels: (step) => (step.event.type === 'timer' ? [] : [...gone(step), ...renews(step)]),
    closes: (step) => (step.event.type === 'timer' ? gone(step) : []),
    ticks,
  });
}

const polls = (step: TimedStep): boolean => sent(step, 'Receive').length > 0;

function queueTimes(ticks: Ticks): readonly TimedProperty[] {
  const appliesTo = (state: object): boolean => 'work' in state;
  return [
    ...timeout('a message is visible after its timeout', ticks.visibility, inFlight, extended),
    ...exactly<Consumer>('an idle consumer polls after its interval', {
      appliesTo,
      opens: polls,
      cancels: ({ after }) => after?.work !== undefined,
      closes: (step) => step.event.type === 'timer' && polls(step),
      ticks: ticks.ask,
    }),
    ...exactly<Consumer>('work ends after its duration', {
      appliesTo,
      opens: ({ before, after, event }) =>
        after?.work !== undefined && (before?.work === undefined || event.type === 'input'),
      cancels: ({ event }) => event.type === 'input',
      closes: (step) => isTimer(step, 'work'),
      ticks: ticks.work,
    }),
  ];
}

export function timedOf({ ticks }: Pick<Cluster, 'ticks'>): readonly TimedProperty[] {
  const beats = (step: TimedStep<Member>): boolean =>
    sent(step, 'Join', 'Fetch').length > 0 && !received(step, 'Batch');
  return [
    ...queueTimes(ticks),
    ...timeout('a silent member is expelled after its session', ticks.session, sessions, renewed),
    ...exactly<Member>('a member sends a heartbeat after its interval', {
      appliesTo: (state) => 'offsets' in state,
      opens: beats,
      cancels: (step) => step.event.type === 'deliver' && beats(step),
      closes: (step) => step.event.type === 'timer' && beats(step),
      ticks: ticks.heartbeat,
    }),
    ...retriesEvery(ticks.retry, (node) => producers.includes(node)),
  ];
}
