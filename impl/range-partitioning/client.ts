/**
 * A client routes each request by its cached shard map, and retries until it is answered. If a
 * server refuses, the client refreshes the map. After a restart it begins with the first map,
 * however old that is.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import {
  abandonRequest,
  beginRequest,
  type ClientState,
  endRequest,
  type RequestRules,
  retryRequest,
  sendRequest,
  startClient,
} from '../lib/client/retrying-client.ts';
import { optionalTimer, send } from '../lib/effects.ts';
import type { Operation as KeyOperation } from '../lib/key-value.ts';
import type { GiveUp, Program, Step } from '../protocol.ts';
import {
  type Message,
  type MessageOf,
  type Operation,
  type Row,
  type Scan,
  type Setting,
  type ShardEffect,
  ticks,
} from './message.ts';
import { rangeAt, type ShardMap } from './shard-map.ts';

/**
 * A scan in progress: `from` is its cursor, `limit` the number of rows still wanted, and `rows`
 * what it has so far.
 */
export interface OpenScan extends Scan {
  readonly rows: readonly Row[];
}

type Open = KeyOperation | OpenScan;

export interface Client extends ClientState<Open> {
  readonly map: ShardMap;
}

type ClientStep = Step<Client, ShardEffect> | undefined;
type Rules = RequestRules<Client, Message>;

/** @spec RangeMove!Ask */
export function ask({ self: source, map, number }: Client, open: Open): Message {
  const { owner: dest, epoch } = rangeAt(map, open.type === 'scan' ? open.from : open.key);
  if (open.type !== 'scan')
    return { type: 'Request', source, dest, epoch, number, operation: open };
  const { from, to, limit } = open;
  return { type: 'Scan', source, dest, epoch, number, from, to, limit };
}

/**
 * Only the page at the cursor counts. Any other is a duplicate, and would repeat rows.
 * @spec RangeScan!TakePage
 */
export function takePage(state: Client, page: MessageOf<'Page'>, rules: Rules): ClientStep {
  const { open } = state;
  if (open?.type !== 'scan' || page.number !== state.number) return undefined;
  if (page.from !== open.from) return undefined;
  const rows = [...open.rows, ...page.rows];
  const limit = open.limit - page.rows.length;
  if (page.next === null || limit === 0)
    return endRequest(state, { type: 'ok', output: rows }, rules);
  return sendRequest({ ...state, open: { ...open, from: page.next, limit, rows } }, rules);
}

/** The open request may have another owner in the newer map. */
function takeMap(state: Client, map: ShardMap): ClientStep {
  if (map.version <= state.map.version) return undefined;
  const next = { ...state, map };
  return { state: next, effects: next.open ? [send(ask(next, next.open))] : [] };
}

export type ClientProgram = Program<Client, Message, BlockTaken, Operation, GiveUp, ShardEffect>;

export function clientProgram({ first, service, lookAfter }: Setting): ClientProgram {
  const requestMap = ({ self: source, map: { version } }: Client): ShardEffect =>
    send({ type: 'Look', source, dest: service, version });
  const rules: Rules = {
    retryTicks: ticks.retry,
    otherTimers: new Map([['look', lookAfter]]),
    request: ask,
    unanswered: () => ({ type: 'info', reason: 'no answer in time' }),
  };
  return {
    start: (self, records) => ({
      state: { ...startClient(self, records), map: first },
      effects: [],
    }),
    call: (state, operation) =>
      beginRequest(
        state,
        operation.type === 'scan' ? { ...operation, rows: [] } : operation,
        rules,
      ),
    receive(state, message) {
      if (message.type === 'Map') return takeMap(state, message.map);
      if (message.type === 'Page') return takePage(state, message, rules);
      if (message.type === 'Refused' && message.number === state.number)
        return { state, effects: [requestMap(state)] };
      if (message.type !== 'Answer' || message.number !== state.number) return undefined;
      return endRequest(state, { type: 'ok', output: message.answer }, rules);
    },
    /** A server that is down cannot refuse, although its range may have another owner by now. */
    timeout: (state, timer) =>
      timer === 'look'
        ? { state, effects: [...optionalTimer('look', lookAfter), requestMap(state)] }
        : retryRequest(state, rules),
    input: (state) => abandonRequest(state, rules),
  };
}
