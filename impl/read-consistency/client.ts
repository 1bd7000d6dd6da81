/**
 * A client: one operation after another, sent again to one replica or another until it is answered. Its session is a number: how
 * much of the log it has seen. A replica that has less lets the read wait, and after a while the client asks another one.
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
import type { NodeId, Program, Step } from '../protocol.ts';
import type { Message, Operation, Output, ReadEffect, Setting } from './message.ts';

export interface Client extends ClientState<Asked> {
  /** How much of the log its answers have shown. A crash ends the session, and the next one begins with nothing. */
  readonly seen: number;
  /** Where the log was when the store forgot this client, or 0. The next write tells that, and begins another session there. */
  readonly forgotten: number;
  /** As far as this client was told. */
  readonly leader: NodeId;
}

/** The operation that is open. */
export interface Asked {
  readonly operation: Operation;
  /** The replica that was asked last. */
  readonly replica: NodeId;
}

export interface ClientSetting extends Pick<Setting, 'replicas'> {
  readonly clients: readonly NodeId[];
  /** How often it asks before it gives up; at least 1. */
  readonly attemptsMax: number;
  /** How long it waits before it asks again. */
  readonly retryTicks: number;
}

type ClientStep = Step<Client, ReadEffect> | undefined;

function ask(client: Client, { operation, replica: dest }: Asked): Message {
  const { self: source, number, seen, forgotten } = client;
  if (operation.type === 'read') {
    const { level, keys } = operation;
    return { type: 'Read', source, dest, number, level, keys, token: seen };
  }
  const { type, key, value } = operation;
  const opened = Math.max(seen, forgotten);
  const request = { client: source, number, operation: { type, key, value }, opened };
  return { type: 'Put', source, dest, request };
}

/** The rules for steps other than calls and retries. A redirect does not restart the timer. */
const untimed: RequestRules<Client, Message> = {
  retryTicks: Number.POSITIVE_INFINITY,
  cancelsTimersFirst: true,
  request: ask,
};

/** An old answer takes nothing back: the session goes on from the most that the client has seen. */
function show(client: Client, at: number, output: Output): ClientStep {
  const seen = Math.max(client.seen, at);
  return endRequest({ ...client, seen }, { type: 'ok', output }, untimed);
}

function hear(client: Client, message: Message): ClientStep {
  const { open } = client;
  if (open === undefined) return undefined;
  if (!('number' in message) || message.number !== client.number) return undefined;
  switch (message.type) {
    case 'Written':
      return show({ ...client, leader: message.source }, message.at, { at: message.at });
    case 'Value': {
      const { at, values } = message;
      return show(client, at, { at, values });
    }
    case 'Elsewhere': {
      const { leader } = message;
      return followRedirect<Client, Message>(
        { ...client, leader, open: { ...open, replica: leader } },
        untimed,
      );
    }
    case 'Expired': {
      const reason = 'the store has forgotten this client';
      return endRequest({ ...client, forgotten: message.ended }, { type: 'info', reason }, untimed);
    }
    default:
      return undefined;
  }
}

const followerLevels: readonly string[] = ['bounded', 'session', 'any'];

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
      state: { ...startClient(self, records), seen: 0, forgotten: 0, leader: first },
      effects: [],
    }),
    call(client, operation) {
      const { self, leader } = client;
      const isNear = operation.type === 'read' && followerLevels.includes(operation.level);
      const replica = operation.at ?? (isNear ? nearest(self) : leader);
      return beginRequest(client, { operation, replica }, rules);
    },
    receive: hear,
    timeout: (client) => retryRequest(client, rules),
  };
}
