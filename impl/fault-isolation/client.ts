/**
 * A client numbers its attempts, so that a router sends each to another worker. After a whole shard
 * it tries the next router.
 */
import {
  type ClientState,
  nextServer,
  type RetryingClient,
  retryingClient,
} from '../lib/client/retrying-client.ts';
import type { Answer } from '../lib/key-value.ts';
import type { NodeId } from '../protocol.ts';
import type { Message, Operation } from './message.ts';
import type { Config } from './options.ts';

export interface Client extends ClientState<Operation> {
  readonly router: NodeId;
}

export function clientProgram(
  firstRouter: NodeId,
  { routers, shardSize, attemptsMax, retryTicks }: Config,
): RetryingClient<Client, Message, Answer> {
  const program = retryingClient<Client, Message, Answer>({
    initial: { router: firstRouter },
    attemptsMax,
    retryTicks,
    request: ({ self: source, router: dest, number, retries: attempt }, operation) => ({
      type: 'Request',
      source,
      dest,
      request: { client: source, number, operation },
      attempt,
    }),
    failover: (client) =>
      client.retries % shardSize === 0
        ? { ...client, router: nextServer(routers, client.router) }
        : client,
    outcome: ({ number }, message) =>
      message.type === 'Reply' && message.number === number
        ? { type: 'ok', output: message.answer }
        : undefined,
    unanswered: ({ type }) => ({
      type: type === 'get' ? 'fail' : 'info',
      reason: 'no answer',
    }),
  });
  if (attemptsMax > shardSize) return program;
  // No request lasts until a failover, so the next one must try another router.
  return {
    ...program,
    timeout(client, timer) {
      const isLast = client.retries + 1 >= attemptsMax;
      const router = isLast ? nextServer(routers, client.router) : client.router;
      return program.timeout({ ...client, router }, timer);
    },
  };
}
