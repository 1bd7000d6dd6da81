/**
 * A client has one open request. It retries at the next server until the primary answers. If its
 * caller gives up, the request may still be executed, so the outcome is `info`.
 */

import {
  type ClientState,
  type RetryingClient,
  retryingClient,
} from '../lib/client/retrying-client.ts';
import type { Operation } from '../lib/key-value.ts';
import type { NodeId } from '../protocol.ts';
import type { Answered, Message } from './message.ts';

interface Client extends ClientState<Operation> {
  /** The group of replicas that was asked last. */
  readonly asked: number;
}

export interface ClientOptions {
  /** The groups of servers to try in turn. Only the primary answers. */
  readonly asks: readonly (readonly NodeId[])[];
  readonly numbersAtOnce?: number | undefined;
}

const retryTicks = 8;

export function clientProgram({
  asks,
  numbersAtOnce,
}: ClientOptions): RetryingClient<Client, Message, Answered> {
  return retryingClient<Client, Message, Answered>({
    initial: { asked: 0 },
    retryTicks,
    numbersAtOnce,
    request({ self: source, number, asked }, operation) {
      const request = { client: source, number, operation };
      return (asks[asked] ?? []).map((dest) => ({ type: 'Request', source, dest, request }));
    },
    failover: (client) => ({ ...client, asked: (client.asked + 1) % asks.length }),
    outcome: ({ number }, message) =>
      message.type === 'Reply' && message.number === number
        ? { type: 'ok', output: message.answer }
        : undefined,
    unanswered: () => ({ type: 'info', reason: 'the caller gave up' }),
  });
}
