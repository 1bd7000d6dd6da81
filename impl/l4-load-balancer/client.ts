/**
 * A client of the virtual IP. It knows neither balancers nor backends. Its transport is the part of
 * TCP that a balancer sees: a handshake, retransmitted data, FIN and reset. A port is never used
 * twice, not even after a crash.
 */
import { type BlockTaken, lastNumber, takeBlock } from '../lib/client/request-numbers.ts';
import { withEntry, without } from '../lib/collections/sorted-map.ts';
import { cancelTimer, complete, send, setTimer } from '../lib/effects.ts';
import type { Effect, NodeId, Outcome, Program, Step } from '../protocol.ts';
import { type Answer, type Message, type Packet, routerName } from './message.ts';
import type { Settings } from './options.ts';

export type Operation =
  /** Opens the named connection unless it is open, and waits for the echo. */
  | { readonly type: 'send'; readonly connection: string; readonly data: string }
  | { readonly type: 'close'; readonly connection: string };

export interface Echo {
  readonly port: number;
  readonly backend: NodeId;
  readonly data: string;
}

export type ClientInput =
  /** Sends a SYN and never completes the handshake: one packet of a SYN flood. */
  | { readonly type: 'half open' }
  /** Stands for a router on the return path that reports an answer as too large. */
  | { readonly type: 'too big'; readonly connection: string };

interface Connection {
  readonly port: number;
  /** Null until the handshake is complete. */
  readonly cookie: number | null;
}

export interface Client {
  readonly self: NodeId;
  /** The last number used, for a call or a port. */
  readonly number: number;
  readonly connections: ReadonlyMap<string, Connection>;
  readonly open: { readonly name: string; readonly number: number; readonly data: string } | null;
}

type ClientEffect = Effect<Message, BlockTaken, Echo | null>;
type ClientStep = Step<Client, ClientEffect>;

export function clientProgram(
  settings: Settings,
): Program<Client, Message, BlockTaken, Operation, ClientInput, ClientEffect> {
  return {
    start: (self, records) => ({
      state: { self, number: lastNumber(records), connections: new Map(), open: null },
      effects: [],
    }),
    call: (client, operation) =>
      operation.type === 'send'
        ? begin(client, operation, settings)
        : close(client, operation.connection),
    receive: (client, message) => receive(client, message as Answer, settings),
    timeout: (client, timer) =>
      timer === 'retry'
        ? transmit(client, settings)
        : finish(client, { type: 'info', reason: 'timed out' }),
    input: (client, input) =>
      input.type === 'half open' ? halfOpen(client) : tooBig(client, input.connection),
  };
}

function toVirtualIp({ self }: Client, packet: Packet): ClientEffect {
  return send({ type: 'Inbound', source: self, dest: routerName, packet });
}

function begin(
  client: Client,
  { connection: name, data }: Operation & { readonly type: 'send' },
  settings: Settings,
): ClientStep {
  const number = client.number + 1;
  const connection = client.connections.get(name) ?? { port: number, cookie: null };
  const connections = withEntry(client.connections, name, connection);
  const state = { ...client, number, connections, open: { name, number, data } };
  const { effects } = transmit(state, settings);
  const deadline = setTimer('timeout', settings.timeoutTicks);
  return { state, effects: [...takeBlock(number), ...effects, deadline] };
}

/** Sends the next packet of the open call. */
function transmit(client: Client, { retryTicks }: Settings): ClientStep {
  const { name, number, data } = client.open as NonNullable<Client['open']>;
  const { port, cookie } = client.connections.get(name) as Connection;
  const segment = { from: { address: client.self, port }, cookie };
  const packet: Packet =
    cookie === null ? { kind: 'Syn', ...segment } : { kind: 'Data', ...segment, number, data };
  return { state: client, effects: [toVirtualIp(client, packet), setTimer('retry', retryTicks)] };
}

function receive(client: Client, answer: Answer, settings: Settings): ClientStep | undefined {
  const { open } = client;
  if (open === null) return undefined;
  const { port, cookie } = client.connections.get(open.name) as Connection;
  if (answer.type === 'SynAck') {
    if (answer.port !== port || cookie !== null) return undefined;
    const connections = withEntry(client.connections, open.name, { port, cookie: answer.cookie });
    return transmit({ ...client, connections }, settings);
  }
  if (answer.number !== open.number) return undefined;
  // An earlier copy of the data may have been served.
  if (answer.type === 'Reset') return finish(client, { type: 'info', reason: 'connection reset' });
  return finish(client, {
    type: 'ok',
    output: { port, backend: answer.source, data: answer.data },
  });
}

/** A call that does not succeed ends its connection. */
function finish(client: Client, outcome: Outcome<Echo>): ClientStep {
  const { name } = client.open as NonNullable<Client['open']>;
  const connections =
    outcome.type === 'ok' ? client.connections : without(client.connections, name);
  return {
    state: { ...client, connections, open: null },
    effects: [complete(outcome), cancelTimer('retry'), cancelTimer('timeout')],
  };
}

/** The FIN is sent once. If it is lost, the balancer's entry expires. */
function close(client: Client, name: string): ClientStep {
  const done = complete({ type: 'ok', output: null });
  const connection = client.connections.get(name);
  if (connection === undefined) return { state: client, effects: [done] };
  const from = { address: client.self, port: connection.port };
  return {
    state: { ...client, connections: without(client.connections, name) },
    effects: [toVirtualIp(client, { kind: 'Fin', from, cookie: connection.cookie }), done],
  };
}

function halfOpen(client: Client): ClientStep {
  const number = client.number + 1;
  const syn: Packet = { kind: 'Syn', from: { address: client.self, port: number }, cookie: null };
  return {
    state: { ...client, number },
    effects: [...takeBlock(number), toVirtualIp(client, syn)],
  };
}

function tooBig(client: Client, name: string): ClientStep | undefined {
  const connection = client.connections.get(name);
  if (connection === undefined || connection.cookie === null) return undefined;
  const { port, cookie } = connection;
  const from = { address: 'gateway', port: 0 };
  const packet: Packet = { kind: 'TooBig', from, cookie, quoted: { address: client.self, port } };
  return { state: client, effects: [toVirtualIp(client, packet)] };
}
