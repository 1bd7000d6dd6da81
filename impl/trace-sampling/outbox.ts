/**
 * Bounded send queues, one for each destination, so that a dead collector delays no other. One
 * batch is in flight, and the items that arrive meanwhile form the next. A full queue drops new
 * items: telemetry must never block the application.
 */
import { withEntry, without } from '../lib/collections/sorted-map.ts';
import { cancelTimer, send, setTimer } from '../lib/effects.ts';
import type { Effect, Envelope, NodeId, Step } from '../protocol.ts';
import type { Ack, Batch, Limits, Message } from './message.ts';

interface Item {
  readonly id: string;
}

export interface Outbox<T> {
  /**
   * Never empty. The first `sent` items are the batch in flight, which has been sent `attempts`
   * times.
   */
  readonly items: readonly T[];
  readonly sent: number;
  readonly attempts: number;
}

export interface Sender<T extends Item = Item> {
  readonly self: NodeId;
  readonly outboxes: ReadonlyMap<NodeId, Outbox<T>>;
}

export interface OutboxRules
  extends Pick<Limits, 'outboxMax' | 'batchMax' | 'attemptsMax' | 'resendTicks'> {
  readonly batchType: 'Export' | 'Deliver';
}

export type Sends<State> = Step<State, Effect<Message, never>>;

function transmit<S extends Sender>(
  rules: OutboxRules,
  sender: S,
  dest: NodeId,
  outbox: Outbox<Item>,
): Sends<S> {
  const items = outbox.items.slice(0, outbox.sent);
  const batch = { type: rules.batchType, source: sender.self, dest, items } as Envelope as Message;
  return {
    state: { ...sender, outboxes: withEntry(sender.outboxes, dest, outbox) },
    effects: [send(batch), setTimer(`resend ${dest}`, rules.resendTicks)],
  };
}

function nextBatch<S extends Sender>(
  rules: OutboxRules,
  sender: S,
  dest: NodeId,
  items: readonly Item[],
): Sends<S> {
  const sent = Math.min(items.length, rules.batchMax);
  if (sent > 0) return transmit(rules, sender, dest, { items, sent, attempts: 1 });
  const state = { ...sender, outboxes: without(sender.outboxes, dest) };
  return { state, effects: [cancelTimer(`resend ${dest}`)] };
}

/** Queues those items that are not queued already, as far as they fit. */
export function offer<S extends Sender>(
  rules: OutboxRules,
  sender: S,
  dest: NodeId,
  offered: readonly Item[],
): Sends<S> {
  const outbox = sender.outboxes.get(dest);
  const queued = outbox?.items ?? [];
  const fresh = offered.filter(({ id }) => !queued.some((item) => item.id === id));
  const items = [...queued, ...fresh].slice(0, rules.outboxMax);
  if (outbox === undefined) return nextBatch(rules, sender, dest, items);
  const outboxes = withEntry(sender.outboxes, dest, { ...outbox, items });
  return { state: { ...sender, outboxes }, effects: [] };
}

export function ackOf({ source, dest, items }: Batch<string, Item>): Ack {
  return { type: 'Ack', source: dest, dest: source, ids: items.map(({ id }) => id) };
}

/**
 * An acknowledgement names its items, so one for an earlier batch, or from before a crash, releases
 * nothing else.
 */
export function acknowledged<S extends Sender>(
  rules: OutboxRules,
  sender: S,
  { source, ids }: Ack,
): Sends<S> | undefined {
  const outbox = sender.outboxes.get(source);
  if (outbox === undefined) return undefined;
  const { items, sent } = outbox;
  if (!items.slice(0, sent).every(({ id }) => ids.includes(id))) return undefined;
  return nextBatch(rules, sender, source, items.slice(sent));
}

/** Handles the timer `resend <dest>`: sends the batch again, or drops it after the last attempt. */
export function resend<S extends Sender>(rules: OutboxRules, sender: S, dest: NodeId): Sends<S> {
  const { items, sent, attempts } = sender.outboxes.get(dest) as Outbox<Item>;
  if (attempts >= rules.attemptsMax) return nextBatch(rules, sender, dest, items.slice(sent));
  // Without a limit the attempts are not counted, so that the state does not change for ever.
  const counted = Number.isFinite(rules.attemptsMax) ? attempts + 1 : attempts;
  return transmit(rules, sender, dest, { items, sent, attempts: counted });
}

export function exporting({ outboxMax, batchMax, attemptsMax, resendTicks }: Limits): OutboxRules {
  return { batchType: 'Export', outboxMax, batchMax, attemptsMax, resendTicks };
}
