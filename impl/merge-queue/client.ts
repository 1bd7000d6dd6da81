/**
 * A developer's client. It repeats its request to the queue or the repository until it gets the
 * answer.
 */
import {
  type ClientState,
  type RetryingClient,
  retryingClient,
} from '../lib/client/retrying-client.ts';
import {
  type Config,
  type Message,
  type Operation,
  type Output,
  queueNode,
  repositoryNode,
} from './message.ts';

export type ClientProgram = RetryingClient<ClientState<Operation>, Message, Output>;

export function clientProgram({ retryTicks }: Config): ClientProgram {
  return retryingClient<ClientState<Operation>, Message, Output>({
    initial: {},
    retryTicks,
    request({ self, number }, operation) {
      const isGit = operation.type === 'push' || operation.type === 'log';
      const dest = isGit ? repositoryNode : queueNode;
      return { type: 'Request', source: self, dest, number, operation };
    },
    outcome: ({ number }, reply) =>
      reply.type === 'Reply' && reply.number === number ? reply.outcome : undefined,
  });
}
