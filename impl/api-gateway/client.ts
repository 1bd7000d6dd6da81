/**
 * A client sends each operation once, since a second refresh would revoke its session. It holds no
 * tokens: they are part of the operations. It uses one gateway until a call times out.
 */
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import { nextServer } from '../lib/client/retrying-client.ts';
import {
  completeAttempt,
  type SingleAttemptClient,
  sendAttempt,
  startSingleAttempt,
  timeOutAttempt,
} from '../lib/client/single-attempt.ts';
import type { Effect, NodeId, Program, Step } from '../protocol.ts';
import type { Message, MessageOf, Operation, Result } from './message.ts';
import type { Settings } from './options.ts';

export interface Client extends SingleAttemptClient {
  readonly gateway: NodeId;
}

type ClientEffect = Effect<Message, BlockTaken, Result>;

function at(
  gateway: NodeId,
  step: Step<SingleAttemptClient, ClientEffect>,
): Step<Client, ClientEffect> {
  return { state: { ...step.state, gateway }, effects: step.effects };
}

export function clientProgram({
  auth,
  gateways,
  clients,
  clientTicks,
}: Settings): Program<Client, MessageOf<'Response'>, BlockTaken, Operation, never, ClientEffect> {
  return {
    start: (self, records) =>
      at(
        gateways[clients.indexOf(self) % gateways.length] as NodeId,
        startSingleAttempt(self, records),
      ),
    call(client, operation) {
      const { self: source, number, gateway } = client;
      const request: Message =
        operation.type === 'call'
          ? { type: 'Request', source, dest: gateway, number, operation }
          : { type: 'Auth', source, dest: auth, number, operation };
      return at(gateway, sendAttempt(client, request, clientTicks));
    },
    receive(client, { number, result: output }) {
      if (number !== client.number) return undefined;
      return at(client.gateway, completeAttempt(client, { type: 'ok', output }));
    },
    timeout: (client) =>
      at(
        nextServer(gateways, client.gateway),
        timeOutAttempt<Result>(client, { type: 'info', reason: 'timed out' }),
      ),
  };
}
