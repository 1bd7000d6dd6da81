/**
 * A client sends one numbered request at a time, and retries it at one server after another. If it
 * gives up, a command may or may not take effect, so the outcome is `info`; an unanswered read
 * fails. The actions are those of RaftClients.tla.
 */

import type { BlockTaken } from '../../lib/client/request-numbers.ts';
import {
  beginRequest,
  type ClientState,
  endRequest,
  nextServer,
  type RequestRules,
  retryRequest,
  sendRequest,
  startClient,
} from '../../lib/client/retrying-client.ts';
import type { Actions, NodeId, Outcome, Program, Step } from '../../protocol.ts';
import type { Opaque, Request } from '../command.ts';
import type { ClientResponse, Message, RaftEffect, Redirect, SessionExpired } from '../message.ts';
import type { StateMachine } from '../state-machine.ts';

export interface Client extends ClientState<Pick<Request, 'operation'>> {
  /** The latest session eviction that the client knows of; see machine.ts. */
  readonly opened: number;
  /** The server that it asks first. */
  readonly leader: NodeId;
}

type Rules = RequestRules<Client, Message>;

export interface ClientInputs {
  Invoke: { readonly operation: Opaque; readonly rules: Rules };
  ReceiveResponse: { readonly message: ClientResponse; readonly stateMachine: StateMachine };
  Abandon: { readonly reason: string; readonly stateMachine: StateMachine };
}

type ClientStep = Step<Client, RaftEffect> | undefined;

/** @spec RaftClients!Invoke */
export function invoke(client: Client, { operation, rules }: ClientInputs['Invoke']): ClientStep {
  if (client.open !== undefined) return undefined;
  return beginRequest(client, { operation }, rules);
}

/** The first answer counts; a request may have been answered twice.
 *  @spec RaftClients!ReceiveResponse */
export function receiveResponse(
  client: Client,
  { message, stateMachine }: ClientInputs['ReceiveResponse'],
): ClientStep {
  if (client.open === undefined) return undefined;
  if (message.request.client !== client.self) return undefined;
  if (message.request.number !== client.number) return undefined;
  const outcome = stateMachine.outcome?.(client.open.operation, message.answer);
  return ended(client, outcome ?? { type: 'ok', output: message.answer });
}

/** @spec RaftClients!Abandon */
export function abandon(
  client: Client,
  { reason, stateMachine }: ClientInputs['Abandon'],
): ClientStep {
  if (client.open === undefined) return undefined;
  const type = stateMachine.isRead(client.open.operation) ? 'fail' : 'info';
  return ended(client, { type, reason });
}

export const clientActions = { invoke, receiveResponse, abandon } satisfies Actions<
  ClientInputs,
  Client,
  RaftEffect
>;

/**
 * `redirected` stays set until the next call, so a late redirect does not replace the server that
 * has answered.
 */
function ended(client: Client, outcome: Outcome): ClientStep {
  const step = endRequest(client, outcome);
  return step && { ...step, state: { ...step.state, redirected: client.redirected } };
}

/** Longer than an election. */
const retryTicks = 60;

export interface ClientOptions {
  readonly servers: readonly NodeId[];
  /** How often a request is sent before the client gives up; at least 1. */
  readonly attemptsMax: number;
  readonly stateMachine: StateMachine;
}

export function clientProgram({
  servers,
  attemptsMax,
  stateMachine,
}: ClientOptions): Program<Client, Message, BlockTaken, Opaque, never, RaftEffect> {
  const rules: Rules = {
    retryTicks,
    attemptsMax,
    request: ({ self: source, leader: dest, number, opened }, { operation }) => {
      const request = { client: source, number, operation };
      return { type: 'ClientRequest', source, dest, request, opened };
    },
    failover: (client) => ({ ...client, leader: nextServer(servers, client.leader) }),
  };
  return {
    start: (self, records) => ({
      state: { ...startClient(self, records), opened: 0, leader: servers[0] as NodeId },
      effects: [],
    }),
    call: (client, operation) => invoke(client, { operation, rules }),
    receive: (client, message) => {
      if (message.type === 'ClientResponse')
        return receiveResponse(client, { message, stateMachine });
      if (message.type === 'Redirect') return redirect(client, message, rules);
      return message.type === 'SessionExpired' ? reopen(client, message, stateMachine) : undefined;
    },
    timeout: (client) =>
      client.retries + 1 >= attemptsMax
        ? abandon(client, { reason: 'no answer', stateMachine })
        : retryRequest(client, rules),
  };
}

function redirect(client: Client, { number, leader }: Redirect, rules: Rules): ClientStep {
  if (number !== client.number || leader === null || client.redirected) return undefined;
  return sendRequest({ ...client, leader, redirected: true }, rules);
}

/**
 * The request may have been executed before its session ended. The next request begins a new
 * session.
 */
function reopen(
  client: Client,
  { number, opened }: SessionExpired,
  stateMachine: StateMachine,
): ClientStep {
  if (number !== client.number) return undefined;
  const next = { ...client, opened: Math.max(client.opened, opened) };
  return abandon(next, { reason: 'the session has ended', stateMachine });
}
