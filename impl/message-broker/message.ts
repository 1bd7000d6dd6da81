/**
 * The messages, records and options of the broker. A queue hands out single messages, each delivery
 * with a new receipt. A topic is a partitioned log, which consumer groups read by offset. All names
 * and bodies are any text.
 */
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';

/**
 * What a producer sends to a queue. Messages of one tenant and message group are delivered in
 * order.
 */
export interface QueueMessage {
  readonly queue: string;
  /** Tenants take turns, and each has its own quota. */
  readonly tenant: string;
  readonly group: string;
  readonly body: string;
}

/** What a producer appends to a topic. The key selects the partition. */
export interface TopicMessage {
  readonly topic: string;
  readonly key: string;
  readonly body: string;
}

export type Operation =
  | (QueueMessage & { readonly type: 'send' })
  | (TopicMessage & { readonly type: 'append' });

/** Reads the first dead letter of a queue whose number is above `after`. */
export interface Peek {
  readonly type: 'peek';
  readonly queue: string;
  readonly after: number;
}

export type DeadLetter = QueueMessage & MessageId;

/** A message keeps its number in its queue for ever. */
export interface MessageId {
  readonly queue: string;
  readonly number: number;
}

/** A receipt handle: one delivery of a message. */
export interface Receipt extends MessageId {
  readonly receipt: number;
}

export interface Delivery extends Receipt {
  readonly body: string;
}

/** A place in a topic. Partitions and offsets count from 0. */
export interface Position {
  readonly partition: number;
  readonly offset: number;
}

export interface Ticks {
  /** The visibility timeout. A consumer that needs longer must extend it in time. */
  readonly visibility: number;
  /** How long a queue's consumer works on a message, and how often it polls while it is idle. */
  readonly work: number;
  readonly ask: number;
  /** The producer's retry interval. */
  readonly retry: number;
  /**
   * How often a group member contacts the broker, and after how much silence it is removed from its
   * group.
   */
  readonly heartbeat: number;
  readonly session: number;
}

const defaultTicks: Ticks = {
  visibility: 30,
  work: 5,
  ask: 10,
  retry: 20,
  heartbeat: 10,
  session: 45,
};

export interface TopicOptions {
  /**
   * The topic of each consumer group. Only these topics exist. A restart may add groups, but not
   * remove or change one.
   */
  readonly subscriptions: ReadonlyMap<string, string>;
  /** The number of partitions of each topic. */
  readonly partitions: number;
  /** How many messages a partition retains for its slowest group before producers must wait. */
  readonly backlogMax: number;
  /** How many messages of a partition one fetch returns. */
  readonly fetchMax: number;
}

export const defaultTopicOptions: TopicOptions = {
  subscriptions: new Map(),
  partitions: 3,
  backlogMax: 1_000,
  fetchMax: 8,
};

export interface Setting extends TopicOptions {
  readonly broker: NodeId;
  /** The number of deliveries after which a message goes to the dead-letter queue. */
  readonly receivesMax: number;
  /** How many messages a tenant may have in a queue, dead letters included. */
  readonly quota: number;
  /** The turns of a tenant in a round. Default: 1. */
  readonly weights?: ReadonlyMap<string, number>;
  /** The durations that differ from their defaults. */
  readonly ticks?: Partial<Ticks>;
}

export function ticksOf({ ticks }: Setting): Ticks {
  return { ...defaultTicks, ...ticks };
}

type Of<Type extends string, Content> = Envelope & { readonly type: Type } & Readonly<Content>;

export type Message =
  /**
   * Retried until they are confirmed. The broker does not reply while the tenant or the partition
   * is full.
   */
  | Of<'Send', { request: number; letter: QueueMessage }>
  | Of<'Append', TopicMessage & { request: number }>
  | Of<'Sent', { request: number }>
  | Of<'Appended', Position & { request: number }>
  | Of<'Peek', { request: number; queue: string; after: number }>
  | Of<'Peeked', { request: number; letter: DeadLetter | null }>
  /**
   * Repeated until there is a message. `after` is the last receipt that the consumer accepted, and
   * makes the poll idempotent.
   */
  | Of<'Receive', { queue: string; after?: number }>
  | Of<'Deliver', { delivery: Delivery }>
  /**
   * `GiveBack` is a negative acknowledgement. These have no reply: if one is lost, the message is
   * delivered again.
   */
  | Of<'Acknowledge', { held: Receipt }>
  | Of<'GiveBack', { held: Receipt }>
  | Of<'Extend', { held: Receipt }>
  /** The member holds no partitions. `generation` is the last one that it accepted, or 0. */
  | Of<'Join', { group: string; generation: number }>
  | Of<'Assign', { generation: number; positions: readonly Position[] }>
  /**
   * A heartbeat, an offset commit and a read in one: everything before these positions is
   * processed.
   */
  | Of<'Fetch', { group: string; generation: number; positions: readonly Position[] }>
  | Of<'Batch', Position & { bodies: readonly string[] }>
  /** This generation has ended, or is about to. */
  | Of<'Rejoin', { generation: number }>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { type: Type }>;

interface Request {
  readonly producer: NodeId;
  readonly request: number;
}

export type QueueRecord =
  | ({ readonly type: 'sent'; readonly letter: QueueMessage } & Request)
  | ({ readonly type: 'received' | 'acknowledged' } & Receipt)
  /** Visible again; moved to the dead-letter queue; moved back from there; deleted there. */
  | ({ readonly type: 'returned' | 'put aside' | 'redriven' | 'discarded' } & MessageId);

export type AppendRecord = Request &
  Position & { readonly type: 'appended'; readonly topic: string; readonly body: string };

export type GroupRecord = { readonly group: string } & (
  | { readonly type: 'joined' | 'expired'; readonly member: NodeId }
  /** A new generation begins. `owners` has the member for each partition. */
  | { readonly type: 'rebalanced'; readonly owners: readonly NodeId[] }
  | ({ readonly type: 'committed'; readonly member: NodeId } & Position)
);

/** All subscriptions from here on. Retention depends on them, so they are part of the log. */
export type Subscribed = Pick<TopicOptions, 'subscriptions'> & { readonly type: 'subscribed' };

/** The broker writes one record for each action. */
export type BrokerRecord = QueueRecord | AppendRecord | GroupRecord | Subscribed;

/** Stands for the work that a queue's consumer did for a delivery. */
export type Processed = Delivery & { readonly type: 'processed' };

/** Stands for the work that a group member did for a message. */
export type Consumed = Position & {
  readonly type: 'consumed';
  readonly generation: number;
  readonly body: string;
};

export type MemberRecord = Consumed | { readonly type: 'accepted'; readonly generation: number };

export type BrokerEffect = Effect<
  Message,
  BrokerRecord | Processed | MemberRecord | BlockTaken,
  null
>;
