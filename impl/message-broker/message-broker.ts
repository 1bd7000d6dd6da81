/** A broker with durable queues and partitioned topics, with its producers and consumers. */

import { blockOf } from '../lib/client/request-numbers.ts';
import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type BrokerProgram, brokerProgram } from './broker.ts';
import { type ConsumerProgram, consumerProgram } from './consumer.ts';
import { type MemberProgram, memberProgram } from './member.ts';
import { defaultTopicOptions, type Setting, type TopicOptions, ticksOf } from './message.ts';
import { type ProducerProgram, producerProgram } from './producer.ts';
import { messageBrokerShapes } from './shapes.ts';

export type MessageBrokerProgram =
  | BrokerProgram
  | ProducerProgram
  | ConsumerProgram
  | MemberProgram;

/** The broker itself need not know its producers, consumers and group members. */
export interface Parties extends Omit<Setting, keyof TopicOptions>, Partial<TopicOptions> {
  readonly producers: readonly NodeId[];
  /** Each with the queue that it serves. */
  readonly consumers: ReadonlyMap<NodeId, string>;
  /** Each with its consumer group, which must be in `subscriptions`. */
  readonly members?: ReadonlyMap<NodeId, string>;
  /** How many request numbers a producer reserves with one record. Default: a million. */
  readonly numbersAtOnce?: number;
}

/** Throws RangeError for an invalid option. */
export function messageBroker(parties: Parties): Protocol<MessageBrokerProgram> {
  const { producers, consumers, members = new Map(), numbersAtOnce, ...given } = parties;
  const setting = { ...defaultTopicOptions, ...given };
  const { receivesMax, quota, partitions, backlogMax, fetchMax, ticks } = setting;
  checkPositive({ receivesMax, quota, partitions, backlogMax, fetchMax, ...ticks });
  for (const weight of setting.weights?.values() ?? [])
    checkPositive({ 'each of weights': weight });
  const { heartbeat, session } = ticksOf(setting);
  if (heartbeat >= session) throw new RangeError('ticks.heartbeat must be less than ticks.session');
  for (const group of members.values())
    if (!setting.subscriptions.has(group))
      throw new RangeError(`the consumer group ${group} has no subscription`);
  const programs = new Programs<MessageBrokerProgram>([
    [setting.broker, brokerProgram(setting)],
    ...producers.map((name) => [name, producerProgram(setting, numbersAtOnce)] as const),
    ...[...consumers].map(([name, queue]) => [name, consumerProgram(setting, queue)] as const),
    ...[...members].map(([name, group]) => [name, memberProgram(setting, group)] as const),
  ]);
  const shapes = messageBrokerShapes(setting, producers, [...consumers.keys()]);
  const checked = inPieces(validated(protocolOf('message-broker', programs, producers), shapes));
  return withOptions(
    checked,
    { ...parties, ...setting, numbersAtOnce: blockOf(numbersAtOnce) },
    {
      fixed: ['partitions', 'broker', 'subscriptions', 'numbersAtOnce'],
      growing: ['subscriptions'],
      changeable: [
        'producers',
        'consumers',
        'members',
        'receivesMax',
        'quota',
        'weights',
        'ticks',
        'backlogMax',
        'fetchMax',
      ],
    },
  );
}
