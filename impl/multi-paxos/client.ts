/**
 * A client sends its request to the server that it believes to be the leader. It follows redirects,
 * and tries the next server after a timeout.
 */
import {
  type ClientState,
  nextServer,
  type RetryingClient,
  retryingClient,
} from '../lib/client/retrying-client.ts';
import type { Answer, Operation } from '../lib/key-value.ts';
import type { NodeId } from '../protocol.ts';
import type { Message } from './message.ts';

export interface Client extends ClientState<Operation> {
  readonly server: NodeId;
}

export function clientProgram(
  servers: readonly NodeId[],
  retryTicks: number,
): RetryingClient<Client, Message, Answer> {
  return retryingClient<Client, Message, Answer>({
    initial: { server: servers[0] as NodeId },
    retryTicks,
    request: ({ self: client, server: dest, number }, operation) => ({
      type: 'Request',
      source: client,
      dest,
      request: { client, number, operation },
    }),
    failover: (state) => ({ ...state, server: nextServer(servers, state.server) }),
    redirect: (state, message) =>
      message.type === 'Redirect' && message.number === state.number
        ? { ...state, server: message.leader }
        : undefined,
    outcome: (state, message) =>
      message.type === 'Reply' && message.number === state.number
        ? { type: 'ok', output: message.answer }
        : undefined,
  });
}
