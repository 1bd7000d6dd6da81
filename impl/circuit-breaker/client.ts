/**
 * A caller makes a single attempt, since only the application knows whether a retry is safe. If the
 * breaker crashes, the call times out.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import {
  completeAttempt,
  type SingleAttemptClient,
  sendAttempt,
  startSingleAttempt,
  timeOutAttempt,
} from '../lib/client/single-attempt.ts';
import type { Outcome, Program, Step } from '../protocol.ts';
import type { BreakerEffect, Ending, Message, Operation, Setting } from './message.ts';

function ask(
  state: SingleAttemptClient,
  { shard, body }: Operation,
  { breaker: dest, patienceTicks }: Setting,
): Step<SingleAttemptClient, BreakerEffect> {
  const { self: source, number } = state;
  return sendAttempt(state, { type: 'Ask', source, dest, number, shard, body }, patienceTicks);
}

/** A rejected call had no effect. A failed or slow call may have had one. */
function outcomeOf(ending: Ending): Outcome<string> {
  if (ending.type === 'ok') return { type: 'ok', output: ending.body };
  return { type: ending.type === 'rejected' ? 'fail' : 'info', reason: ending.type };
}

export type ClientProgram = Program<
  SingleAttemptClient,
  Message,
  BlockTaken,
  Operation,
  never,
  BreakerEffect
>;

export function clientProgram(setting: Setting): ClientProgram {
  return {
    start: startSingleAttempt,
    call: (state, operation) => ask(state, operation, setting),
    receive(state, message) {
      if (message.type !== 'Answer' || message.number !== state.number) return undefined;
      return completeAttempt(state, outcomeOf(message.ending));
    },
    timeout: (state) => timeOutAttempt(state, outcomeOf({ type: 'slow' })),
  };
}
