/**
 * Users open pages through a client, such as a browser. After a timeout it fails over to the next
 * host.
 */
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import { type ClientState, retryingClient } from '../lib/client/retrying-client.ts';
import type { GiveUp, NodeId, Program } from '../protocol.ts';
import type { Message, Operation, Page, RolloutEffect } from './message.ts';

export interface Client extends ClientState<Operation> {
  /** How many hosts the last request has passed over. */
  readonly failovers: number;
}

const retryTicks = 15;

export type ClientProgram = Program<Client, Message, BlockTaken, Operation, GiveUp, RolloutEffect>;

export function clientProgram(hosts: readonly NodeId[]): ClientProgram {
  const client = retryingClient<Client, Message, Page>({
    initial: { failovers: 0 },
    retryTicks,
    failover: (state) => ({ ...state, failovers: state.failovers + 1 }),
    request({ self: source, number, failovers }, { user, flag }) {
      const dest = hosts[(number + failovers) % hosts.length];
      return dest === undefined ? [] : { type: 'Open', source, dest, number, user, flag };
    },
    outcome: ({ number }, message) =>
      message.type === 'Page' && message.number === number
        ? { type: 'ok', output: message.page }
        : undefined,
  });
  return {
    ...client,
    call: (state, operation) => client.call({ ...state, failovers: 0 }, operation),
  };
}
