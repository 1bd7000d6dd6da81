/**
 * A client sends each request once, as over HTTP: to the gateway, or to the store if it reads a
 * trace.
 */
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import {
  completeAttempt,
  type SingleAttemptClient,
  sendAttempt,
  startSingleAttempt,
  timeOutAttempt,
} from '../lib/client/single-attempt.ts';
import type { Program } from '../protocol.ts';
import { type Config, gatewayNode, type Message, type Operation, storeNode } from './message.ts';

export type ClientProgram = Program<SingleAttemptClient, Message, BlockTaken, Operation>;

export function clientProgram({ callTicks }: Config): ClientProgram {
  return {
    start: startSingleAttempt,
    call(client, operation) {
      const { self: source, number } = client;
      const dest = operation.type === 'trace' ? storeNode : gatewayNode;
      return sendAttempt(
        client,
        { type: 'Request', source, dest, number, operation },
        2 * callTicks,
      );
    },
    receive: (client, reply) =>
      reply.type === 'Reply' && reply.number === client.number
        ? completeAttempt(client, reply.outcome)
        : undefined,
    timeout: (client) => timeOutAttempt(client, { type: 'info', reason: 'no answer' }),
  };
}
