/**
 * A client: one operation at a time, retried at one replica after another. Its session token is the
 * highest revision that it has seen. Writes are requests of Raft's sessions, which execute each at
 * most once.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import {
  beginRequest,
  type ClientState,
  endRequest,
  followRedirect,
  nextServer,
  type RequestRules,
  retryRequest,
  startClient,
} from '../lib/client/retrying-client.ts';
import type { Effect, NodeId, Program, Step } from '../protocol.ts';
import { type Message, needsLeader, type Operation, type Output, type Setting } from './message.ts';

export interface Client extends ClientState<OpenRequest> {
  /** The session token. A crash ends the session, and the next one begins with 0. */
  readonly seen: number;
  /** The log index at which its Raft session began: see impl/raft/sessions/machine.ts. */
  readonly opened: number;
  /** The presumed leader. */
  readonly leader: NodeId;
  /**
   * The replica for follower reads: the nearest one, until a read times out there and another one
   * answers.
   */
  readonly follower: NodeId;
}

/** The operation that is open. */
export interface OpenRequest {
  readonly operation: Operation;
  /** The replica that was asked last. */
  readonly replica: NodeId;
}

export interface ClientSetting extends Pick<Setting, 'replicas'> {
  readonly clients: readonly NodeId[];
  /** How often the client sends a request before it gives up; at least 1. */
  readonly attemptsMax: number;
  /** The timeout before a retry. */
  readonly retryTicks: number;
}

type ReadEffect = Effect<Message, BlockTaken, Output>;
type ClientStep = Step<Client, ReadEffect> | undefined;

function requestOf(client: Client, { operation, replica: dest }: OpenRequest): Message {
  const { self: source, number, seen, opened } = client;
  if (operation.type === 'read') {
    const { level, keys } = operation;
    return { type: 'Read', source, dest, number, level, keys, token: seen };
  }
  const { type, key, value } = operation;
  const request = { client: source, number, operation: { type, key, value } };
  return { type: 'ClientRequest', source, dest, request, opened };
}

/** The rules for steps other than calls and retries. A redirect does not restart the timer. */
const untimed: RequestRules<Client, Message> = {
  retryTicks: Number.POSITIVE_INFINITY,
  request: requestOf,
};

/** A stale reply does not set the session back. */
function completeAt(client: Client, at: number, output: Output): ClientStep {
  const seen = Math.max(client.seen, at);
  return endRequest({ ...client, seen }, { type: 'ok', output }, untimed);
}

/**
 * The client stays with the replica that answered, or every read would wait for a failed one first.
 */
function withResponder(client: Client, { operation }: OpenRequest, source: NodeId): Client {
  if (operation.at !== undefined) return client;
  return isFollowerRead(operation)
    ? { ...client, follower: source }
    : { ...client, leader: source };
}

function receive(client: Client, message: Message): ClientStep {
  const { open } = client;
  if (open === undefined) return undefined;
  const number =
    message.type === 'ClientResponse'
      ? message.request.number
      : 'number' in message && message.number;
  if (number !== client.number) return undefined;
  switch (message.type) {
    case 'ClientResponse':
      return completeAt({ ...client, leader: message.source }, message.answer, {
        at: message.answer,
      });
    case 'Value': {
      const { at, values } = message;
      return completeAt(withResponder(client, open, message.source), at, { at, values });
    }
    case 'Redirect': {
      const { leader } = message;
      if (leader === null) return undefined;
      return followRedirect<Client, Message>(
        { ...client, leader, open: { ...open, replica: leader } },
        untimed,
      );
    }
    case 'SessionExpired': {
      const reason = 'the session has expired';
      return endRequest({ ...client, opened: message.opened }, { type: 'info', reason }, untimed);
    }
    default:
      return undefined;
  }
}

function isFollowerRead(operation: Operation): boolean {
  return operation.type === 'read' && !needsLeader(operation.level);
}

export type ClientProgram = Program<Client, Message, BlockTaken, Operation, never, ReadEffect>;

export function clientProgram(setting: ClientSetting): ClientProgram {
  const { replicas, clients, attemptsMax, retryTicks } = setting;
  const rules: RequestRules<Client, Message> = {
    ...untimed,
    retryTicks,
    attemptsMax,
    failover({ open, ...client }) {
      return { ...client, open: open && { ...open, replica: nextServer(replicas, open.replica) } };
    },
    // A read that was not answered has changed nothing. A write may still happen.
    unanswered: ({ operation }) => ({
      type: operation.type === 'read' ? 'fail' : 'info',
      reason: 'no answer',
    }),
  };
  const first = replicas[0] as NodeId;
  const nearest = (self: NodeId) =>
    replicas[(clients.indexOf(self) + 1) % replicas.length] as NodeId;
  return {
    start: (self, records) => ({
      state: {
        ...startClient(self, records),
        seen: 0,
        opened: 0,
        leader: first,
        follower: nearest(self),
      },
      effects: [],
    }),
    call(client, operation) {
      const { follower, leader } = client;
      const replica = operation.at ?? (isFollowerRead(operation) ? follower : leader);
      return beginRequest(client, { operation, replica }, rules);
    },
    receive: receive,
    timeout: (client) => retryRequest(client, rules),
  };
}
