/**
 * A client that sends each request once and waits until a timeout. Only its caller knows whether a
 * retry is safe. The timeout's timer is named `timeout`.
 */
import type { Envelope, NodeId, Outcome, Step } from '../../protocol.ts';
import {
  type CancelTimer,
  type Complete,
  cancelTimer,
  complete,
  optionalTimer,
  send,
} from '../effects.ts';
import { type BlockTaken, lastNumber, takeBlock } from './request-numbers.ts';
import type { ClientEffect } from './retrying-client.ts';

export interface SingleAttemptClient {
  readonly self: NodeId;
  /**
   * The number of the open request, or else of the next one. A reply with another number is late.
   */
  readonly number: number;
}

export function startSingleAttempt(
  self: NodeId,
  records: readonly BlockTaken[],
): Step<SingleAttemptClient, never> {
  return { state: { self, number: lastNumber(records) + 1 }, effects: [] };
}

/**
 * Sends the request, which must carry `state.number`. Without `timeoutTicks` the client waits
 * forever.
 */
export function sendAttempt<const Message extends Envelope>(
  state: SingleAttemptClient,
  request: Message,
  timeoutTicks: number | undefined,
): Step<SingleAttemptClient, ClientEffect<Message>> {
  const timer = optionalTimer('timeout', timeoutTicks);
  return { state, effects: [...takeBlock(state.number), send(request), ...timer] };
}

/** Completes the operation after its timer has fired. */
export function timeOutAttempt<Output>(
  state: SingleAttemptClient,
  outcome: Outcome<Output>,
): Step<SingleAttemptClient, Complete<Output>> {
  return { state: { ...state, number: state.number + 1 }, effects: [complete(outcome)] };
}

/** Completes the operation and cancels its timer. */
export function completeAttempt<Output>(
  state: SingleAttemptClient,
  outcome: Outcome<Output>,
): Step<SingleAttemptClient, Complete<Output> | CancelTimer> {
  const step = timeOutAttempt(state, outcome);
  return { ...step, effects: [...step.effects, cancelTimer('timeout')] };
}
