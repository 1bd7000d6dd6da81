/**
 * The client library. It talks only to the shards of its own data centre, and keeps the session's
 * context in memory. A restart begins a new session in the client's home data centre.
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
import type { Effect, GiveUp, Program, Step } from '../protocol.ts';
import { afterPut, afterRead, emptyContext } from './context.ts';
import { type Found, stale, type Wanted } from './get-transaction.ts';
import {
  type Config,
  type Context,
  type Dependency,
  type Message,
  type MessageOf,
  type Operation,
  type Output,
  ownerOf,
} from './message.ts';

/** A get is a get-transaction of one key, which always ends after the first round. */
interface Reading {
  readonly type: 'read';
  readonly keys: readonly string[];
  readonly round: number;
  /** The requests of this round that have no reply yet. */
  readonly wanted: readonly Wanted[];
  readonly found: ReadonlyMap<string, Found>;
}

type Open =
  | Extract<Operation, { type: 'put' }>
  | Reading
  | { readonly type: 'move'; readonly site: string; readonly missing: readonly Dependency[] };

export interface Client extends ClientState<Open> {
  readonly session: number;
  readonly site: string;
  readonly context: Context;
}

type ClientEffect = Effect<Message, BlockTaken, Output>;
type ClientStep = Step<Client, ClientEffect> | undefined;
type Rules = RequestRules<Client, Message>;

function requestsOf(client: Client, open: Open, config: Config): readonly Message[] {
  const { self: source, number, site, context } = client;
  if (open.type === 'put') {
    const { key, value } = open;
    return [{ type: 'Put', source, dest: ownerOf(config, site, key), number, key, value, context }];
  }
  if (open.type === 'move')
    return open.missing.map(({ key, version }) => {
      const dest = ownerOf(config, open.site, key);
      return { type: 'DepCheck', source, dest, version, tag: number };
    });
  return open.wanted.map((wanted) => {
    const dest = ownerOf(config, site, wanted.key);
    return { type: 'Get', source, dest, number, round: open.round, ...wanted };
  });
}

function finish(client: Client, items: Output['items']): ClientStep {
  return endRequest(client, { type: 'ok', output: { session: client.session, items } });
}

function begin(client: Client, operation: Operation, rules: Rules): ClientStep {
  if (operation.type === 'put') return beginRequest(client, operation, rules);
  if (operation.type === 'move') {
    const open = { ...operation, missing: client.context.nearest };
    return move({ ...client, open }) ?? beginRequest(client, open, rules);
  }
  const keys = operation.type === 'get' ? [operation.key] : operation.keys;
  const wanted = [...new Set(keys)].map((key) => ({ key, version: 0, horizon: 0 }));
  return beginRequest(client, { type: 'read', keys, round: 1, wanted, found: new Map() }, rules);
}

/** @spec Cops!FinishPut */
function finishPut(client: Client, reply: MessageOf<'PutReply'>): ClientStep {
  const { open } = client;
  if (open?.type !== 'put' || reply.number !== client.number) return undefined;
  const written = { key: open.key, version: reply.version };
  const context = afterPut(client.context, written, reply.checkpoint);
  return finish({ ...client, context }, [{ ...written, value: open.value }]);
}

function receiveValue(client: Client, reply: MessageOf<'GetReply'>, rules: Rules): ClientStep {
  const { open } = client;
  if (open?.type !== 'read' || reply.number !== client.number) return undefined;
  const { write, covers, round } = reply;
  const wanted = open.wanted.filter(({ key }) => key !== write.key);
  if (round !== open.round || wanted.length === open.wanted.length) return undefined;
  const found = new Map(open.found).set(write.key, { write, covers });
  const reading = { ...open, wanted, found };
  if (wanted.length > 0) return { state: { ...client, open: reading }, effects: [] };
  const again = stale([...found.values()]);
  if (again.length === 0) return read(client, reading);
  return sendRequest({ ...client, open: { ...reading, round: round + 1, wanted: again } }, rules);
}

/** @spec Cops!Read */
function read(client: Client, { keys, found }: Reading): ClientStep {
  const results = keys.map((key) => found.get(key) as Found);
  const writes = results.map(({ write }) => write);
  const checkpoint = Math.max(...results.map(({ covers }) => covers));
  const context = afterRead(client.context, writes, checkpoint);
  const items = writes.map(({ key, version, value }) => ({ key, version, value }));
  return finish({ ...client, context }, items);
}

function receiveSatisfied(client: Client, reply: MessageOf<'DepSatisfied'>): ClientStep {
  const { open } = client;
  if (open?.type !== 'move' || reply.tag !== client.number) return undefined;
  const missing = open.missing.filter(({ version }) => version !== reply.version);
  const state = { ...client, open: { ...open, missing } };
  return move(state) ?? { state, effects: [] };
}

/** A session continues in another data centre once that has the session's whole causal past.
 *  @spec Cops!Move */
function move(client: Client): ClientStep {
  const { open } = client;
  if (open?.type !== 'move' || open.missing.length > 0) return undefined;
  return finish({ ...client, site: open.site }, []);
}

export type ClientProgram = Program<Client, Message, BlockTaken, Operation, GiveUp, ClientEffect>;

export function clientProgram(config: Config, home: string): ClientProgram {
  const rules: Rules = {
    retryTicks: config.retryTicks,
    request: (client, open) => requestsOf(client, open, config),
    unanswered: ({ type }) => ({ type: type === 'put' ? 'info' : 'fail', reason: 'no answer' }),
  };
  return {
    start(self, records) {
      const client = startClient(self, records);
      const state = { ...client, session: client.number, site: home, context: emptyContext };
      return { state, effects: [] };
    },
    call: (client, operation) => begin(client, operation, rules),
    receive(client, message) {
      if (message.type === 'PutReply') return finishPut(client, message);
      if (message.type === 'GetReply') return receiveValue(client, message, rules);
      return message.type === 'DepSatisfied' ? receiveSatisfied(client, message) : undefined;
    },
    timeout: (client) => retryRequest(client, rules),
    input: (client) => abandonRequest(client, rules),
  };
}
