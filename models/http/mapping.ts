/**
 * Where the world of impl/http and specs/http/HttpConnection.tla meet. The specification numbers requests; here each text that
 * is written names the request that has brought it, so a workload uses no text twice.
 */
import {
  type ActionOf,
  defineSignature,
  type Event,
  type MappedOf,
  type MappingContext,
  type NodeId,
  type Outcome,
  stutter,
  type World,
} from 'lockstep/model';
import type { Client } from '../../impl/http/client.ts';
import type { Change, Message, Request, Response } from '../../impl/http/message.ts';
import type { Connection, Server, Work } from '../../impl/http/server.ts';

export const server = 'server';

const spec = defineSignature({
  module: 'HttpConnection',
  variables: ['requests', 'log', 'client', 'server', 'toServer', 'toClient', 'work'],
  actions: {
    Ask: ['wish'],
    LosePatience: ['c'],
    LearnReset: ['c'],
    LearnGoAway: ['c'],
    Receive: ['c'],
    GiveUp: ['c'],
    Take: ['c'],
    TurnAway: ['c'],
    Handle: ['i'],
    Fail: ['i'],
    HangUp: ['c'],
    GoAway: ['c'],
    CrashServer: [],
    CrashClient: ['c'],
  },
});
type Mapped = MappedOf<typeof spec>;
type Action = ActionOf<typeof spec>;
type Context<Type extends Event['type']> = MappingContext<Extract<Event, { type: Type }>>;

export const mapping = spec.mapping({
  abstraction: (world) => {
    const each = <T>(value: (client: NodeId) => T) =>
      new Map(world.protocol.clients.map((client) => [client, value(client)]));
    return {
      requests: world.history.map(({ process, operation, outcome }) => ({
        ...wishOf(process, operation as Request),
        answer: answerOf(outcome),
      })),
      log: ((world.nodes.get(server)?.records ?? []) as readonly Change[]).map(({ texts }) =>
        numberOf(world, texts.at(-1)),
      ),
      client: each((name) => clientIn(world, name)),
      server: each((name) => endOf(serverIn(world)?.connections.get(name))),
      toServer: each((name) =>
        underWay(world, 'Request')
          .filter(({ source }) => source === name)
          .map(({ place, request }) => ({ place, request: numberOfRequest(world, request) })),
      ),
      toClient: each((name) => heardBy(world, name)),
      work: (serverIn(world)?.work ?? []).map((work) => ({
        client: work.client,
        request: numberOfRequest(world, work.request),
        place: isAwaited(world, work) ? work.place : 0,
      })),
    };
  },

  actions: {
    call: (context) => {
      const { node, event } = context;
      return [
        ['Ask', { ...wishOf(node, event.operation as Request), answer: 'none' }],
        ...lost(context),
      ];
    },
    deliver: (context) => (context.node === server ? served(context) : learned(context)),
    timer: timedOut,
    input: ({ node, event }) =>
      node === server ? ['GoAway', (event.input as { client: NodeId }).client] : ['GiveUp', node],
    crash: ({ node }) => (node === server ? ['CrashServer'] : ['CrashClient', node]),
    // Nothing is lost but what a node had yet to send when it went down.
    drop: ({ event: { message } }) =>
      message.source === server ? ['CrashServer'] : ['CrashClient', message.source],
    restart: stutter,
  },
});

/** A step that was cut before anything left the node is no step, and what it had received is lost with the node. */
function isCut({ node, after, effects }: MappingContext): boolean {
  return after.nodes.get(node)?.up !== true && effects.every(({ kind }) => kind !== 'send');
}

/** Nothing arrives at a server that is down. */
function lost({ after, effects }: MappingContext): readonly Action[] {
  const isSent = effects.some(({ kind }) => kind === 'send');
  return isSent && after.nodes.get(server)?.up !== true ? [['CrashServer']] : [];
}

function served(context: Context<'deliver'>): Mapped {
  const client = context.event.message.source;
  if (isCut(context)) return [];
  return [[context.effects.some(({ kind }) => kind === 'send') ? 'TurnAway' : 'Take', client]];
}

const learning = { Response: 'Receive', GoAway: 'LearnGoAway', Reset: 'LearnReset' } as const;

function learned(context: Context<'deliver'>): Mapped {
  const { node, before, event, effects } = context;
  const { type, connection } = event.message as Message;
  const client = before.nodes.get(node)?.state as Client;
  const isHeard = client.line !== 'closed' && connection === client.connection;
  if (type === 'Request' || !isHeard) return stutter;
  if (isCut(context) && effects.every(({ kind }) => kind !== 'complete')) return [];
  return [[learning[type], node], ...lost(context)];
}

function timedOut(context: Context<'timer'>): Mapped {
  const { node, before, event, effects } = context;
  const [what = '', ...subject] = event.timer.split(' ');
  if (node !== server) return isCut(context) ? [] : [['LosePatience', node], ...lost(context)];
  if (what === 'idle') return ['HangUp', subject.join(' ')];
  const work = serverIn(before)?.work ?? [];
  const index = work.findIndex(
    (one) => `${one.connection} ${one.place} ${one.client}` === subject.join(' '),
  );
  if (what === 'limit') return isAwaited(before, work[index]) ? ['Fail', index + 1] : stutter;
  return isCut(context) && effects.length === 0 ? [] : ['Handle', index + 1];
}

/** Undefined while it is down. */
export function serverIn({ nodes }: World): Server | undefined {
  return nodes.get(server)?.state as Server | undefined;
}

function clientIn(world: World, name: NodeId): object {
  const state = world.nodes.get(name)?.state as Client | undefined;
  const { line, sent, received, open } = state ?? { line: 'closed', sent: 0, received: 0 };
  const last = world.history.findLastIndex(({ process }) => process === name) + 1;
  return {
    line,
    sent,
    received,
    request: open === undefined ? 0 : last,
    isRepeated: open?.isRepeated ?? false,
  };
}

function endOf(connection: Connection | undefined): object {
  if (connection === undefined) return { line: 'closed', answered: 0, queue: [] };
  const { answered, queue, isLeaving } = connection;
  return {
    answered,
    line: isLeaving ? 'leaving' : 'open',
    queue: queue.map((one) => (one === 'at work' ? 'none' : typeOf(one))),
  };
}

function isAwaited(world: World, work: Work | undefined): boolean {
  const connection = work && serverIn(world)?.connections.get(work.client);
  if (work === undefined || connection?.number !== work.connection) return false;
  return connection.queue[work.place - connection.answered - 1] === 'at work';
}

/** Only the connection that the client has now. */
function heardBy(world: World, name: NodeId): readonly object[] {
  const client = world.nodes.get(name)?.state as Client | undefined;
  if (client === undefined || client.line === 'closed') return [];
  return (world.network.inFlight as readonly Message[])
    .filter(({ dest, connection }) => dest === name && connection === client.connection)
    .map((message) => ({
      type: message.type === 'Response' ? typeOf(message.response) : message.type.toLowerCase(),
      last: message.type === 'GoAway' ? message.last : 0,
    }));
}

function underWay<Type extends Message['type']>({ network }: World, type: Type) {
  return (network.inFlight as readonly Message[]).filter(
    (message): message is Extract<Message, { type: Type }> => message.type === type,
  );
}

function typeOf({ status }: Response): 'done' | 'refused' | 'error' {
  if (status >= 500) return 'error';
  return status >= 400 ? 'refused' : 'done';
}

function answerOf(outcome: Outcome | undefined): string {
  if (outcome === undefined) return 'none';
  return outcome.type === 'ok' ? typeOf(outcome.output as Response) : 'unknown';
}

/**
 * A request that is always refused, for a weak tag or an unknown method, matches no version. The specification's GET stands for
 * any read, and its POST for any unconditional change. It has no PUT that lists several strong tags.
 */
function wishOf(client: NodeId, request: Request) {
  const { method, path } = request;
  if (method === 'GET' || method === 'HEAD') return { client, method: 'GET', path, match: 0 };
  if (method === 'POST' || request.ifMatch === '*')
    return { client, method: 'POST', path, match: 0 };
  const [, version = 1e6] = /(?:^|, )"(\d+)"$/.exec(request.ifMatch ?? '') ?? [];
  return { client, method: 'PUT', path, match: Number(version) };
}

/** The request that has brought this text, from 1 on. */
function numberOf({ history }: World, text: string | undefined): number {
  return 1 + history.findIndex(({ operation }) => (operation as { body?: string }).body === text);
}

function numberOfRequest(world: World, request: Request): number {
  return request.method === 'GET' || request.method === 'HEAD' ? 0 : numberOf(world, request.body);
}
