/** The workloads of the broker. Every message has its own body. */
import {
  call,
  callsOf,
  type Event,
  freeClients,
  giveUpAfter,
  input,
  type World,
} from 'lockstep/model';
import type { Consumer } from '../../impl/message-broker/consumer.ts';
import type { QueueMessage, TopicMessage } from '../../impl/message-broker/message.ts';
import { messagesIn } from './log.ts';
import { clusterOf } from './settings.ts';

export function send(node: string, body: string, message: Partial<QueueMessage> = {}): Event {
  const tenant = node === 'carol' ? 'quiet' : 'noisy';
  return call(node, { type: 'send', queue: 'jobs', tenant, group: 'g1', ...message, body });
}

export function append(node: string, body: string, message: Partial<TopicMessage> = {}): Event {
  return call(node, { type: 'append', topic: 'orders', key: 'g1', ...message, body });
}

export const fail = (node: string): Event => input(node, { type: 'fail' });
export const takeLonger = (node: string): Event => input(node, { type: 'take longer' });
export const redrive = (number: number, queue = 'jobs'): Event =>
  input('broker', { type: 'redrive', queue, number });

function callsFor(world: World, client: string): readonly Event[] {
  const { uses, queues, topics, tenants, groups } = clusterOf(world);
  const body = `${client} ${callsOf(world, client) + 1}`;
  const base = { queue: queues[0], tenant: tenants[client === 'carol' ? 1 : 0], group: groups[0] };
  const sends = [{}, { group: groups[1] }, { group: client }, { queue: queues[1] }].map((other) =>
    send(client, body, { ...base, ...other }),
  );
  const appends = [{}, { key: groups[1] }, { key: client }, { topic: topics[1] }].map((other) =>
    append(client, body, { topic: topics[0], key: groups[0], ...other }),
  );
  return [...(uses === 'topics' ? [] : sends), ...(uses === 'queues' ? [] : appends)];
}

/**
 * Producers send and append, work fails or takes longer, and an operator redrives or discards
 * messages, dead or not.
 */
export function anything(callsMax: number) {
  return (world: World): readonly Event[] => [
    ...freeClients(world, callsMax).flatMap((client) => callsFor(world, client)),
    ...working(world).flatMap((node) => [fail(node), takeLonger(node)]),
    ...stored(world)
      .filter(({ place }) => place === 'dead' || place === 'taken')
      .flatMap(({ number, queue }) =>
        ['redrive', 'discard'].map((type) => input('broker', { type, queue, number })),
      ),
    ...giveUpAfter(world, 40),
  ];
}

/**
 * Each producer sends one message to one of these groups. A dead letter is redriven at most
 * `redrives` times.
 */
export function once(groups: readonly string[], redrives = 0) {
  return (world: World): readonly Event[] => [
    ...freeClients(world, 1).flatMap((client) =>
      groups.map((group) => send(client, client, { group })),
    ),
    ...working(world).map(fail),
    ...stored(world)
      .filter(({ place, receipts }) => place === 'dead' && receipts.length <= redrives)
      .map(({ number }) => redrive(number)),
  ];
}

export const appendOnce = (world: World): readonly Event[] =>
  freeClients(world, 1).map((client) => append(client, client));

function working({ nodes }: World): readonly string[] {
  return [...nodes].flatMap(([name, { state }]) =>
    (state as Partial<Consumer> | undefined)?.work === undefined ? [] : [name],
  );
}

const stored = (world: World) => (world.nodes.get('broker')?.up ? messagesIn(world) : []);
