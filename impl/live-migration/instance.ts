/**
 * An instance of the service. It needs no phase flag: it asks the store that answered last, and
 * after a timeout the other one. So it may miss the whole migration.
 */
import {
  type ClientState,
  nextServer,
  type RetryingClient,
  retryingClient,
} from '../lib/client/retrying-client.ts';
import type { Value } from '../lib/key-value.ts';
import type { NodeId } from '../protocol.ts';
import { type Message, type Operation, type Setting, ticks } from './message.ts';

export interface Instance extends ClientState<Operation> {
  readonly store: NodeId;
}

export type InstanceProgram = RetryingClient<Instance, Message, Value>;

export function instanceProgram({ x, y }: Setting): InstanceProgram {
  const client = retryingClient<Instance, Message, Value>({
    initial: { store: x },
    retryTicks: ticks.retry,
    request: ({ self: source, store: dest, number }, operation) => ({
      type: 'Request',
      source,
      dest,
      number,
      operation,
    }),
    // An instance cannot tell a lost message from a store that is down or does not serve.
    failover: (state) => ({ ...state, store: nextServer([x, y], state.store) }),
    outcome: ({ number }, message) =>
      message.type === 'Answer' && message.number === number
        ? { type: 'ok', output: message.answer }
        : undefined,
    unanswered: () => ({ type: 'info', reason: 'no answer in time' }),
  });
  // A slow answer may arrive after a failover.
  return {
    ...client,
    receive: (state, message) => client.receive({ ...state, store: message.source }, message),
  };
}
