/** The timeouts that consumers rely on. The specifications let them expire at any moment. */
import {
  type NodeChecks,
  type NotBeforeRule,
  notBefore,
  type TimedStep,
  timerBounds,
  within,
} from 'lockstep/model';
import type { Broker } from '../../impl/message-broker/broker-state.ts';
import type { Message, Receipt } from '../../impl/message-broker/message.ts';
import { messageReaders } from '../lib/step-io.ts';
import type { Cluster } from './scopes.ts';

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

/** The member of a fetch that the broker accepts. */
function heartbeats(step: TimedStep<Broker>): readonly string[] {
  const fetch = received(step, 'Fetch');
  return fetch && sent(step, 'Rejoin').length === 0 ? [fetch.source] : [];
}

const isBroker = (_: Broker, node: string): boolean => node === 'broker';

/** No timer removes a key within `ticks` of its appearance or its last renewal. */
function lease(
  keys: typeof sessions,
  renewals: typeof heartbeats,
  ticks: number,
): NotBeforeRule<Broker> {
  const onlyIn = (one?: Broker, other?: Broker) =>
    one === other ? [] : keys(one).filter((key) => !keys(other).includes(key));
  return {
    appliesTo: isBroker,
    opens: (step) => [...onlyIn(step.after, step.before), ...renewals(step)],
    forbids: ({ event, before, after }) => event.type === 'timer' && after && onlyIn(before, after),
    ticks,
  };
}

export function checks({ ticks: { visibility, ...ticks } }: Cluster): NodeChecks {
  return {
    stepProperties: [timerBounds(ticks)],
    timed: [
      within<Broker>('a message is visible again after its timeout', {
        appliesTo: isBroker,
        pending: inFlight,
        closes: extended,
        ticks: visibility,
      }),
      notBefore('a message stays hidden for its timeout', lease(inFlight, extended, visibility)),
      within<Broker>('a silent member loses its session, also after a restart of the broker', {
        appliesTo: isBroker,
        pending: sessions,
        closes: (step) => (received(step, 'Join') ?? received(step, 'Fetch'))?.source,
        ticks: ticks.session,
      }),
      notBefore(
        'a member keeps its session after each heartbeat',
        lease(sessions, heartbeats, ticks.session),
      ),
    ],
  };
}
