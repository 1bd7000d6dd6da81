/**
 * A client sends each request to the server that owns the key by its own map, and repeats it until it is answered. If a server
 * refuses, the client asks for a new map. After a restart it begins with the first map, however old that is.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import { type ClientState, retryingClient } from '../lib/client/retrying-client.ts';
import { optionalTimer, send } from '../lib/effects.ts';
import type { Answer, Operation } from '../lib/key-value.ts';
import type { GiveUp, Program } from '../protocol.ts';
import { type Message, type Setting, type ShardEffect, ticks } from './message.ts';
import { rangeAt, type ShardMap } from './shard-map.ts';

export interface Client extends ClientState<Operation> {
  readonly map: ShardMap;
}

/** @spec RangeMove!Ask */
export function ask({ self: source, map, number }: Client, operation: Operation): Message {
  const { owner: dest, epoch } = rangeAt(map, operation.key);
  return { type: 'Request', source, dest, epoch, number, operation };
}

export type ClientProgram = Program<Client, Message, BlockTaken, Operation, GiveUp, ShardEffect>;

export function clientProgram({ first, service, lookAfter }: Setting): ClientProgram {
  const look = ({ self: source, map: { version } }: Client): ShardEffect =>
    send({ type: 'Look', source, dest: service, version });
  const client = retryingClient<Client, Message, Answer>({
    initial: { map: first },
    retryTicks: ticks.retry,
    otherTimers: new Map([['look', lookAfter]]),
    setsTimersFirst: true,
    cancelsTimersFirst: true,
    request: ask,
    outcome: ({ number }, message) =>
      message.type === 'Answer' && message.number === number
        ? { type: 'ok', output: message.answer }
        : undefined,
    unanswered: () => ({ type: 'info', reason: 'no answer in time' }),
  });
  return {
    ...client,
    receive(state, message) {
      if (message.type === 'Refused' && message.number === state.number)
        return { state, effects: [look(state)] };
      if (message.type !== 'Map') return client.receive(state, message);
      if (message.map.version <= state.map.version) return undefined;
      const next = { ...state, map: message.map };
      return { state: next, effects: next.open ? [send(ask(next, next.open))] : [] };
    },
    /** A message was lost, or the server is down. Perhaps the range has another owner by now. */
    timeout: (state, timer) =>
      timer === 'look'
        ? { state, effects: [...optionalTimer('look', lookAfter), look(state)] }
        : client.timeout(state, timer),
  };
}
