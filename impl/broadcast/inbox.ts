/**
 * Delivery to the application. Delivered messages wait in a durable inbox until the application
 * acknowledges them, so it gets each at least once, and can recognise a repeat by its position. The
 * first poll subscribes the application. Until then the inbox drops its oldest messages, so that a
 * node that only sends never stops the group.
 */
import { complete } from '../lib/effects.ts';
import { operationBytesMax, sizeOf } from '../lib/validation/shape.ts';
import { deliveredCount, type Member, type MemberStep, write } from './member.ts';
import type { BroadcastEffect, Delivery } from './message.ts';

/** Backpressure: the node refuses new messages until its application has polled. */
export function isInboxFull({ isSubscribed, inbox, setting }: Member): boolean {
  return isSubscribed && inbox.length >= setting.inboxMax;
}

/**
 * The application has processed all messages up to this position. Undefined if the node has not
 * delivered that many.
 *  @spec Inbox!Acknowledge
 */
export function acknowledge(state: Member, position: number): MemberStep | undefined {
  if (position > deliveredCount(state)) return undefined;
  const [oldest] = state.inbox;
  const freesAny = oldest !== undefined && oldest.position <= position;
  if (state.isSubscribed && !freesAny) return { state, effects: [] };
  return write(state, { type: 'acknowledged', position });
}

/** Returns the unacknowledged messages, oldest first: as many as fit into one reply.
 *  @spec Inbox!Poll */
export function poll({ inbox }: Member): BroadcastEffect {
  const output: Delivery[] = [];
  let bytes = 0;
  for (const delivery of inbox) {
    bytes += sizeOf(delivery);
    if (bytes > operationBytesMax) break;
    output.push(delivery);
  }
  return complete({ type: 'ok', output });
}
