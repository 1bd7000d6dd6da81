/**
 * The mapping to MessageBroker.tla. Each durable record is one action. The specification describes
 * the first queue, and numbers the receipts of each message from 1.
 */
import {
  type ActionOf,
  defineSignature,
  type MappedOf,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import type {
  Message,
  Processed,
  QueueMessage,
  QueueRecord,
  Receipt,
} from '../../impl/message-broker/message.ts';
import { messageIn, recordsIn } from '../lib/step-io.ts';
import { type Logged, messagesIn, processedIn } from './log.ts';
import type { Cluster } from './scopes.ts';
import { clusterOf } from './settings.ts';

const spec = defineSignature({
  module: 'MessageBroker',
  variables: ['messages', 'processed'],
  actions: {
    Send: ['request', 'group'],
    Receive: ['m'],
    Handle: ['m', 'receipt'],
    Acknowledge: ['m', 'receipt'],
    GiveBack: ['m', 'receipt'],
    Expire: ['m'],
    Redrive: ['m'],
    Discard: ['m'],
  },
});
type Action = ActionOf<typeof spec>;

export const mapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const cluster = clusterOf(world);
    const messages = firstQueue(world);
    const work = processedIn(world).filter(({ queue }) => queue === cluster.queues[0]);
    return {
      messages: messages.map((message) => {
        const { producer, request, place, receives, receipts } = message;
        const group = groupOf(message, cluster);
        return { request: [producer, request], group, place, receives, receipt: receipts.length };
      }),
      processed: new Set(work.map((one) => [one.number, ordinalOf(messages, one)])),
    };
  },
  // A crash changes no variable: all of them are durable.
  actions: { deliver: written, timer: written, input: written, crash: stutter },
});

/** The specifications have fixed names for the tenants and message groups that a setting draws. */
export const tenantOf = (tenant: string, { tenants }: Cluster): string =>
  tenant === tenants[0] ? 'noisy' : 'quiet';

function groupOf({ tenant, group }: QueueMessage, cluster: Cluster): string {
  return `${tenantOf(tenant, cluster)} ${['g1', 'g2'][cluster.groups.indexOf(group)] ?? group}`;
}

function firstQueue(world: World): readonly Logged[] {
  return messagesIn(world).filter(({ queue }) => queue === clusterOf(world).queues[0]);
}

function ordinalOf(messages: readonly Logged[], { number, receipt }: Receipt): number {
  return (messages[number - 1]?.receipts.indexOf(receipt) ?? -1) + 1;
}

function written(context: MappingContext): MappedOf<typeof spec> {
  return recordsIn<QueueRecord | Processed>(context.effects).flatMap(
    (record): readonly Action[] => {
      const { queue } = record.type === 'sent' ? record.letter : record;
      return queue === clusterOf(context.after).queues[0] ? [actionOf(record, context)] : [];
    },
  );
}

function actionOf(record: QueueRecord | Processed, { event, after }: MappingContext): Action {
  switch (record.type) {
    case 'sent':
      return ['Send', [record.producer, record.request], groupOf(record.letter, clusterOf(after))];
    case 'received':
      return ['Receive', record.number];
    case 'processed':
      return ['Handle', record.number, ordinalOf(firstQueue(after), record)];
    case 'acknowledged':
      return ['Acknowledge', record.number, ordinalOf(firstQueue(after), record)];
    case 'redriven':
      return ['Redrive', record.number];
    case 'discarded':
      return ['Discard', record.number];
    default: {
      const message = messageIn<Message>(event);
      if (message?.type !== 'GiveBack') return ['Expire', record.number];
      return ['GiveBack', record.number, ordinalOf(firstQueue(after), message.held)];
    }
  }
}
