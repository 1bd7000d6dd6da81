/**
 * The durable records of the broker and its consumers, read without their code. The mappings and
 * the condition use them.
 */
import type { NodeId, World } from 'lockstep/model';
import type {
  AppendRecord,
  BrokerRecord,
  Consumed,
  Processed,
  QueueMessage,
  QueueRecord,
} from '../../impl/message-broker/message.ts';
import { foldRecords } from '../lib/fold-records.ts';

/** A message of a queue, according to the broker's records. */
export interface Logged extends QueueMessage {
  readonly number: number;
  readonly producer: NodeId;
  readonly request: number;
  readonly place: 'waiting' | 'taken' | 'dead' | 'done' | 'discarded';
  readonly receives: number;
  /** The receipts of all its deliveries, the newest last. */
  readonly receipts: readonly number[];
}

export function recordsOf({ nodes }: World, node: NodeId): readonly { readonly type?: string }[] {
  return (nodes.get(node)?.records ?? []) as readonly object[];
}

export const logOf = (world: World) => recordsOf(world, 'broker') as readonly BrokerRecord[];

export function processedIn(world: World): readonly Processed[] {
  return [...world.nodes.keys()]
    .flatMap((node) => recordsOf(world, node))
    .filter((record): record is Processed => record.type === 'processed');
}

export function consumedBy(world: World, member: NodeId): readonly Consumed[] {
  return recordsOf(world, member).filter((one): one is Consumed => one.type === 'consumed');
}

export function appendedIn(world: World): readonly AppendRecord[] {
  return logOf(world).filter((record) => record.type === 'appended');
}

export const isOfQueue = (record: BrokerRecord): record is QueueRecord =>
  record.type === 'sent' || 'queue' in record;

const foldMessages = foldRecords<readonly Logged[], BrokerRecord>([], messagesAfter);

/** The messages of all queues. */
export const messagesIn = (world: World): readonly Logged[] => foldMessages(logOf(world));

export function messagesAfter(
  messages: readonly Logged[],
  record: BrokerRecord,
): readonly Logged[] {
  if (!isOfQueue(record)) return messages;
  if (record.type === 'sent') {
    const { letter, producer, request } = record;
    const number = messages.filter(({ queue }) => queue === letter.queue).length + 1;
    const fresh = { place: 'waiting', receives: 0, receipts: [] } as const;
    return [...messages, { ...letter, number, producer, request, ...fresh }];
  }
  return messages.map((message) =>
    message.queue === record.queue && message.number === record.number
      ? { ...message, ...changeOf(message, record) }
      : message,
  );
}

const places = {
  acknowledged: 'done',
  returned: 'waiting',
  'put aside': 'dead',
  discarded: 'discarded',
} as const;

function changeOf(
  { receives, receipts }: Logged,
  record: Exclude<QueueRecord, { readonly type: 'sent' }>,
): Partial<Logged> {
  if (record.type === 'redriven') return { place: 'waiting', receives: 0 };
  if (record.type !== 'received') return { place: places[record.type] };
  return { place: 'taken', receives: receives + 1, receipts: [...receipts, record.receipt] };
}

type Placed = Pick<Logged, 'queue' | 'tenant' | 'group' | 'number' | 'place'>;

/** Whether `other` must leave its message group before `message` can be delivered. */
export function blocks(other: Placed, message: Placed): boolean {
  if (other.queue !== message.queue || other.tenant !== message.tenant) return false;
  if (other.group !== message.group) return false;
  return other.place === 'taken' || (other.place === 'waiting' && other.number < message.number);
}

/** The plain definition of the messages that a consumer may get next. */
export function deliverable<Message extends Placed>(messages: readonly Message[]): Message[] {
  return messages.filter(
    (message) => message.place === 'waiting' && !messages.some((other) => blocks(other, message)),
  );
}
