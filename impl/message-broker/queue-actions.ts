/**
 * The broker's actions on queues. Each is durable before anything is sent, so a restart knows which
 * messages are in flight.
 */
import { isNewRequest } from '../lib/client/request-table.ts';
import { entriesFrom, withEntry } from '../lib/collections/sorted-map.ts';
import { cancelTimer, send as sendMessage, setTimer } from '../lib/effects.ts';
import { type Broker, type BrokerStep, queueOf, write } from './broker-state.ts';
import {
  type BrokerEffect,
  type DeadLetter,
  type MessageId,
  type MessageOf,
  type Receipt,
  ticksOf,
} from './message.ts';
import { hasRoom, nextOf, type Stored } from './queue.ts';

function messageOf(state: Broker, { queue, number }: MessageId): Stored | undefined {
  return queueOf(state, queue).messages.get(number);
}

/** A retried request is confirmed again, but stored once.
 *  @spec MessageBroker!Send
 *  @spec FairBroker!Send */
export function send(state: Broker, message: MessageOf<'Send'>): BrokerStep {
  const { source: producer, dest: source, request, letter } = message;
  const confirmation = sendMessage({ type: 'Sent', source, dest: producer, request });
  if (!isNewRequest(state.requests, producer, request)) return { state, effects: [confirmation] };
  if (!hasRoom(queueOf(state, letter.queue), letter, state.setting)) return undefined;
  return write(state, { type: 'sent', letter, producer, request }, confirmation);
}

/** @spec MessageBroker!Receive */
export function receive(state: Broker, poll: MessageOf<'Receive'>): BrokerStep {
  const { source: dest, queue, after } = poll;
  const { setting } = state;
  const message = nextOf(queueOf(state, queue), setting);
  if (message === undefined) return undefined;
  const { number, body } = message;
  const held = { queue, number, receipt: queueOf(state, queue).receipts + 1 };
  return write(
    after === undefined ? state : { ...state, delivered: withEntry(state.delivered, dest, held) },
    { type: 'received', ...held },
    startTimeout(state, held),
    sendMessage({ type: 'Deliver', source: setting.broker, dest, delivery: { ...held, body } }),
  );
}

/**
 * A poll that has not seen the consumer's last delivery gets that one again, as with SQS's
 * `ReceiveRequestAttemptId`.
 */
export function deliverAgain(state: Broker, poll: MessageOf<'Receive'>): BrokerStep {
  const { source: dest, dest: source, queue, after = Infinity } = poll;
  const held = state.delivered.get(dest);
  if (held?.queue !== queue || held.receipt <= after) return undefined;
  const body = inFlight(state, held)?.body;
  if (body === undefined) return undefined;
  const delivery = { ...held, body };
  return { state, effects: [sendMessage({ type: 'Deliver', source, dest, delivery })] };
}

/**
 * The newest receipt is valid even after the timeout: the work is done, and no other consumer has
 * the message.
 *  @spec MessageBroker!Acknowledge
 */
export function acknowledge(state: Broker, held: Receipt): BrokerStep {
  const message = messageOf(state, held);
  if (message?.receipt !== held.receipt) return undefined;
  return write(state, { type: 'acknowledged', ...held }, cancelTimer(timerOf(message)));
}

/** The message, if it is in flight with this receipt. */
function inFlight(state: Broker, held: Receipt): Stored | undefined {
  const message = messageOf(state, held);
  return message?.place === 'taken' && message.receipt === held.receipt ? message : undefined;
}

/** A negative acknowledgement.
 *  @spec MessageBroker!GiveBack */
export function giveBack(state: Broker, held: Receipt): BrokerStep {
  const message = inFlight(state, held);
  return message && fail(state, message, cancelTimer(timerOf(message)));
}

/** Restarts the visibility timeout. */
export function extend(state: Broker, held: Receipt): BrokerStep {
  const message = inFlight(state, held);
  return message && { state, effects: [startTimeout(state, message)] };
}

/** @spec MessageBroker!Expire */
export function expire(state: Broker, id: MessageId): BrokerStep {
  const message = messageOf(state, id);
  return message && fail(state, message);
}

/** The message becomes visible again, or after its last attempt a dead letter. */
function fail(state: Broker, message: Stored, ...effects: readonly BrokerEffect[]): BrokerStep {
  const { queue, number, receives } = message;
  const type = receives < state.setting.receivesMax ? 'returned' : 'put aside';
  return write(state, { type, queue, number }, ...effects);
}

/** An operator's input. */
export interface Redrive extends MessageId {
  readonly type: 'redrive';
}

/** A dead letter returns to its old place in its message group.
 *  @spec MessageBroker!Redrive */
export function redrive(state: Broker, { queue, number }: Redrive): BrokerStep {
  if (messageOf(state, { queue, number })?.place !== 'dead') return undefined;
  return write(state, { type: 'redriven', queue, number });
}

/** An operator's input. */
export interface Discard extends MessageId {
  readonly type: 'discard';
}

/** Deletes a dead letter, which frees its place in the tenant's quota.
 *  @spec MessageBroker!Discard */
export function discard(state: Broker, { queue, number }: Discard): BrokerStep {
  if (messageOf(state, { queue, number })?.place !== 'dead') return undefined;
  return write(state, { type: 'discarded', queue, number });
}

export function peek(state: Broker, message: MessageOf<'Peek'>): BrokerStep {
  const { source: dest, dest: source, request, queue, after } = message;
  const letter = deadLetterFrom(state, { queue, number: after + 1 });
  return { state, effects: [sendMessage({ type: 'Peeked', source, dest, request, letter })] };
}

function deadLetterFrom(state: Broker, { queue, number: first }: MessageId): DeadLetter | null {
  for (const [number, message] of entriesFrom(queueOf(state, queue).messages, first)) {
    const { place, tenant, group, body } = message;
    if (place === 'dead') return { queue, number, tenant, group, body };
  }
  return null;
}

function timerOf({ queue, number }: MessageId): string {
  return `${number} ${queue}`;
}

export function startTimeout({ setting }: Broker, message: MessageId): BrokerEffect {
  return setTimer(timerOf(message), ticksOf(setting).visibility);
}
