/**
 * What the specifications leave out: retention, and which requests the broker
 * must serve.
 */
import { durableBeforeSent, type NodeStep, nodeInvariant, stepProperty } from 'lockstep/model';
import { murmur3 } from '../../impl/lib/hash/murmur3.ts';
import type { Broker } from '../../impl/message-broker/broker-state.ts';
import type { Consumer } from '../../impl/message-broker/consumer.ts';
import type { Message, MessageOf } from '../../impl/message-broker/message.ts';
import { messageReaders } from '../lib/step-io.ts';
import { deliverable } from './log.ts';

const { received, sent } = messageReaders<Message>();
const isBroker = (_: Broker, node: string): boolean => node === 'broker';

const messagesOf = ({ queues }: Broker, queue: string) => [
  ...(queues.get(queue)?.messages.values() ?? []),
];

export const invariants = [
  nodeInvariant<Broker>(
    'a partition retains what its slowest group has not committed, within its limit',
    isBroker,
    ({ topics, groups, setting }) =>
      [...topics].every(([topic, partitions]) =>
        [...partitions].every(([partition, { end, bodies }]) => {
          const lags = [...setting.subscriptions]
            .filter(([, subscribed]) => subscribed === topic)
            .map(([group]) => end - (groups.get(group)?.committed.get(partition) ?? 0));
          return bodies.size >= Math.max(...lags) && bodies.size <= setting.backlogMax;
        }),
      ),
  ),
];

/** A property of the steps in which the broker receives a message of this type. */
function on<Type extends Message['type']>(
  type: Type,
  name: string,
  holds: (step: NodeStep<Broker>, message: MessageOf<Type>) => boolean,
) {
  return stepProperty<Broker>(
    name,
    (step) => received(step, type) !== undefined,
    (step) => holds(step, received(step, type) as MessageOf<Type>),
  );
}

function lastRequest({ requests }: Broker, producer: string): number {
  const last = requests.get(producer) ?? 0;
  return typeof last === 'number' ? last : last.number;
}

export const stepProperties = [
  durableBeforeSent(),
  on('Send', 'a send is refused only if its tenant is full', (step, message) => {
    const { queue, tenant } = message.letter;
    const backlog = messagesOf(step.before, queue).filter((one) => one.tenant === tenant);
    const isNew = message.request > lastRequest(step.before, message.source);
    return (
      sent(step, 'Sent').length === 1 || (isNew && backlog.length >= step.before.setting.quota)
    );
  }),
  on('Append', 'an append is refused only if its partition is full', (step, message) => {
    const { topics, setting } = step.before;
    const log = topics.get(message.topic)?.get(murmur3(message.key) % setting.partitions);
    const last = lastRequest(step.before, message.source);
    const isFull = message.request > last && (log?.bodies.size ?? 0) >= setting.backlogMax;
    return sent(step, 'Appended').length === 1 || message.request < last || isFull;
  }),
  on(
    'Receive',
    'a poll gets its unseen delivery, or a message if one is deliverable',
    (step, poll) => {
      const { queue, source, after = 0 } = poll;
      const last = step.before.delivered.get(source)?.receipt ?? 0;
      const held = messagesOf(step.before, queue).find(({ receipt }) => receipt === last);
      if (last > after && held?.place === 'taken')
        return sent(step, 'Deliver')[0]?.delivery.receipt === last;
      const candidates = deliverable(messagesOf(step.before, queue));
      const number = sent(step, 'Deliver')[0]?.delivery.number;
      return candidates.length === 0 || candidates.some((one) => one.number === number);
    },
  ),
  on('Fetch', 'a batch has at most fetchMax messages', (step) =>
    sent(step, 'Batch').every(({ bodies }) => bodies.length <= step.before.setting.fetchMax),
  ),
  stepProperty<Consumer>(
    'a consumer gives back work that has failed, and extends work that takes longer',
    ({ before, event }) => before.work !== undefined && event.type === 'input',
    (step) => sent(step, step.after.work === undefined ? 'GiveBack' : 'Extend').length > 0,
  ),
];
