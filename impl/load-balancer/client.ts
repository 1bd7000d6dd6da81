/**
 * A client makes a single attempt at one balancer. Retries are left to the balancer, which knows
 * the backends.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import {
  completeAttempt,
  type SingleAttemptClient,
  sendAttempt,
  startSingleAttempt,
} from '../lib/client/single-attempt.ts';
import type { Program, Step } from '../protocol.ts';
import {
  type BalancerEffect,
  type Message,
  type Request,
  type Result,
  type Setting,
  ticksOf,
} from './message.ts';

type ClientStep = Step<SingleAttemptClient, BalancerEffect> | undefined;

/** @spec LoadBalancer!Ask */
export function ask(
  state: SingleAttemptClient,
  { via: dest, body, retry, sticky }: Request,
  setting: Setting,
): ClientStep {
  const { self: source, number } = state;
  const cookie = sticky === undefined ? {} : { sticky };
  const call = { type: 'Call', source, dest, number, body, retry, ...cookie } as const;
  return sendAttempt(state, call, ticksOf(setting).client);
}

/** @spec LoadBalancer!Tell */
export function tell(state: SingleAttemptClient, result: Result): ClientStep {
  return completeAttempt(state, outcomeOf(result));
}

function outcomeOf(result: Result) {
  if (result.type === 'done') return { type: 'ok', output: result.backend } as const;
  return result.type === 'failed'
    ? ({ type: 'fail', reason: 'no backend has done it' } as const)
    : ({ type: 'info', reason: 'no answer' } as const);
}

export type ClientProgram = Program<
  SingleAttemptClient,
  Message,
  BlockTaken,
  Request,
  never,
  BalancerEffect
>;

export function clientProgram(setting: Setting): ClientProgram {
  return {
    start: startSingleAttempt,
    call: (state, request) => ask(state, request, setting),
    receive(state, message) {
      return message.type === 'Reply' && message.number === state.number
        ? tell(state, message.result)
        : undefined;
    },
    timeout: (state) => tell(state, { type: 'unknown' }),
  };
}
