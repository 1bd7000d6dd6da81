/** A client makes a single attempt. Only the layer in front of the server retries. */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import {
  completeAttempt,
  type SingleAttemptClient,
  sendAttempt,
  startSingleAttempt,
} from '../lib/client/single-attempt.ts';
import { send } from '../lib/effects.ts';
import type { Outcome, Program, Step } from '../protocol.ts';
import type { Call, CallEffect, Message, Output, Result, Setting } from './message.ts';

type ClientStep = Step<SingleAttemptClient, CallEffect> | undefined;

/** @spec Retries!Ask */
export function ask(
  state: SingleAttemptClient,
  call: Call,
  { fronts: [{ node: dest, policy }] }: Setting,
): ClientStep {
  const { self: source, number } = state;
  const left = call.left - policy.wayTicks;
  return sendAttempt(state, { type: 'Request', source, dest, number, ...call, left }, call.left);
}

/** @spec Retries!Tell */
export function tell(state: SingleAttemptClient, result: Result): ClientStep {
  return completeAttempt(state, outcomeOf(result));
}

function outcomeOf(result: Result): Outcome<Output> {
  if (result.type === 'done') {
    const { receipt, replica } = result;
    return { type: 'ok', output: replica === undefined ? receipt : { receipt, replica } };
  }
  return result.type === 'refused'
    ? { type: 'fail', reason: 'it was not done' }
    : { type: 'info', reason: 'no answer in time' };
}

/**
 * At the deadline the client cancels its call, so that downstream services can stop working on it.
 */
function cancelCall(state: SingleAttemptClient, { fronts: [{ node: dest }] }: Setting): ClientStep {
  const { self: source, number } = state;
  const step = tell(state, { type: 'unknown' });
  return (
    step && { ...step, effects: [...step.effects, send({ type: 'Cancel', source, dest, number })] }
  );
}

export type ClientProgram = Program<
  SingleAttemptClient,
  Message,
  BlockTaken,
  Call,
  never,
  CallEffect
>;

export function clientProgram(setting: Setting): ClientProgram {
  return {
    start: startSingleAttempt,
    call: (state, call) => ask(state, call, setting),
    receive: (state, message) =>
      message.type === 'Response' && message.number === state.number
        ? tell(state, message.result)
        : undefined,
    timeout: (state) => cancelCall(state, setting),
  };
}
