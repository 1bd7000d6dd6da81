/**
 * A client of one process. It sends each request once, since the process does not deduplicate
 * writes.
 */
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import {
  completeAttempt,
  type SingleAttemptClient,
  sendAttempt,
  startSingleAttempt,
  timeOutAttempt,
} from '../lib/client/single-attempt.ts';
import type { NodeId, Program } from '../protocol.ts';
import type { Message, Operation } from './message.ts';
import type { CacheSettings, Layout } from './options.ts';

export type ClientProgram = Program<SingleAttemptClient, Message, BlockTaken, Operation>;

export function processOf({ processes, clients }: Layout, client: NodeId): NodeId {
  return processes[clients.indexOf(client) % processes.length] as NodeId;
}

export function clientProgram(settings: CacheSettings): ClientProgram {
  return {
    start: startSingleAttempt,
    call(state, operation) {
      const { self: source, number } = state;
      const dest = processOf(settings, source);
      return sendAttempt(
        state,
        { type: 'Request', source, dest, number, operation },
        settings.callTicks,
      );
    },
    receive(state, message) {
      if (message.type !== 'Reply' || message.number !== state.number) return undefined;
      return completeAttempt(state, message.result);
    },
    timeout: (state) =>
      timeOutAttempt(state, { type: 'info', reason: 'the process did not answer' }),
  };
}
