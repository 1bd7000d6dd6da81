/**
 * The mapping to specs/http/HttpConnection.tla. The specification numbers requests. Here a write is
 * recognized by its text, and a DELETE by its ETag, so a workload uses neither twice.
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
import type { Connection, Server } from '../../impl/http/server.ts';
import { mapOf } from '../lib/collections.ts';
import { isUp, recordsOf, stateOf } from '../lib/world.ts';
import { isRead } from './resources.ts';
import { server, serverIn } from './scope.ts';
import { pathsOf } from './settings.ts';
import { isAwaited, nameOf } from './timed.ts';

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
  strict: true,
  abstraction: (world) => {
    const each = <T>(value: (client: NodeId) => T) => mapOf(world.protocol.clients, value);
    return {
      requests: world.history.map(({ process, operation, outcome }) => ({
        ...wishOf(world, process, operation as Request),
        answer: answerOf(outcome),
      })),
      log: recordsOf<Change>(world, server).map((change) => numberOf(world, causeOf(change))),
      client: each((name) => clientIn(world, name)),
      server: each((name) => endOf(serverIn(world)?.connections.get(name))),
      toServer: each((name) =>
        inFlight(world, 'Request')
          .filter(({ source }) => source === name)
          .map(({ place, request }) => ({ place, request: numberOf(world, request) })),
      ),
      toClient: each((name) => pendingFor(world, name)),
      work: (serverIn(world)?.work ?? []).map((work) => ({
        client: work.client,
        request: numberOf(world, work.request),
        place: isAwaited(serverIn(world) as Server, work) ? work.place : 0,
      })),
    };
  },

  actions: {
    call: (context) => {
      const { node, event } = context;
      return [
        ['Ask', { ...wishOf(context.before, node, event.operation as Request), answer: 'none' }],
        ...lost(context),
      ];
    },
    deliver: (context) => (context.node === server ? served(context) : learned(context)),
    timer: timedOut,
    input: ({ node, event }) =>
      node === server ? ['GoAway', (event.input as { client: NodeId }).client] : ['GiveUp', node],
    crash: ({ node }) => (node === server ? ['CrashServer'] : ['CrashClient', node]),
    // A connection loses only what a node had yet to send when it crashed.
    drop: ({ event: { message } }) =>
      message.source === server ? ['CrashServer'] : ['CrashClient', message.source],
    restart: stutter,
  },
});

/**
 * A step that a crash interrupts before its first message does not count: its input is lost with
 * the node.
 */
function isCut({ node, after, effects }: MappingContext): boolean {
  return !isUp(after, node) && effects.every(({ kind }) => kind !== 'send');
}

/** A request to a server that is down is lost. */
function lost({ after, effects }: MappingContext): readonly Action[] {
  const isSent = effects.some(({ kind }) => kind === 'send');
  return isSent && !isUp(after, server) ? [['CrashServer']] : [];
}

function served(context: Context<'deliver'>): Mapped {
  const client = context.event.message.source;
  if (isCut(context)) return [];
  return [[context.effects.some(({ kind }) => kind === 'send') ? 'TurnAway' : 'Take', client]];
}

const clientActions = { Response: 'Receive', GoAway: 'LearnGoAway', Reset: 'LearnReset' } as const;

function learned(context: Context<'deliver'>): Mapped {
  const { node, before, event, effects } = context;
  const { type, connection } = event.message as Message;
  const client = before.nodes.get(node)?.state as Client;
  const isCurrent = client.phase !== 'closed' && connection === client.connection;
  if (type === 'Request' || !isCurrent) return stutter;
  if (isCut(context) && effects.every(({ kind }) => kind !== 'complete')) return [];
  return [[clientActions[type], node], ...lost(context)];
}

function timedOut(context: Context<'timer'>): Mapped {
  const { node, before, event, effects } = context;
  const [kind = '', ...subject] = event.timer.split(' ');
  if (node !== server) return isCut(context) ? [] : [['LosePatience', node], ...lost(context)];
  if (kind === 'idle') return ['HangUp', subject.join(' ')];
  const state = serverIn(before) as Server;
  const index = state.work.findIndex((one) => nameOf(one) === subject.join(' '));
  const work = state.work[index];
  if (kind === 'limit') return work && isAwaited(state, work) ? ['Fail', index + 1] : stutter;
  return isCut(context) && effects.length === 0 ? [] : ['Handle', index + 1];
}

function clientIn(world: World, name: NodeId): object {
  const state = stateOf<Client>(world, name);
  const { phase, sent, received, open } = state ?? { phase: 'closed', sent: 0, received: 0 };
  const last = world.history.findLastIndex(({ process }) => process === name) + 1;
  return {
    line: phase,
    sent,
    received,
    request: open === undefined ? 0 : last,
    isRepeated: open?.isRetry ?? false,
  };
}

function endOf(connection: Connection | undefined): object {
  if (connection === undefined) return { line: 'closed', answered: 0, queue: [] };
  const { answered, queue, isLeaving } = connection;
  return {
    answered,
    line: isLeaving ? 'leaving' : 'open',
    queue: queue.map((one) => (one === 'pending' ? 'none' : typeOf(one))),
  };
}

/** The messages in flight on the client's current connection. */
function pendingFor(world: World, name: NodeId): readonly object[] {
  const client = stateOf<Client>(world, name);
  if (client === undefined || client.phase === 'closed') return [];
  return (world.network.inFlight as readonly Message[])
    .filter(({ dest, connection }) => dest === name && connection === client.connection)
    .map((message) => ({
      type: message.type === 'Response' ? typeOf(message.response) : message.type.toLowerCase(),
      last: message.type === 'GoAway' ? message.last : 0,
    }));
}

function inFlight<Type extends Message['type']>({ network }: World, type: Type) {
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

/** The values of `match` that HttpResources.tla and MCHttpConnection.tla define. */
const ifExists = -1;
const ifAbsent = -2;
const other = -3;
const noVersion = 1e6;

function matchOf({ ifMatch, ifNoneMatch, ifUnmodifiedSince }: Request): number {
  if (ifMatch === undefined) {
    if (ifNoneMatch === '*') return ifAbsent;
    return (ifNoneMatch ?? ifUnmodifiedSince) === undefined ? noVersion : other;
  }
  if (ifMatch === '*') return ifNoneMatch === undefined ? ifExists : other;
  const [tag, ...more] = ifMatch.match(/(?<!W\/)"\d+"/g) ?? [];
  if (more.length > 0) return other;
  if (tag === undefined || ifNoneMatch === '*' || ifNoneMatch?.includes(tag)) return noVersion;
  return Number(tag.slice(1, -1));
}

/**
 * The specification's GET stands for any read, and its POST for any method that is not idempotent.
 * Its paths are "a" and "b".
 */
function wishOf(world: World, client: NodeId, request: Request) {
  const { method, ifMatch, ifNoneMatch, ifUnmodifiedSince } = request;
  const path = 'ab'[pathsOf(world).indexOf(request.path)] ?? request.path;
  if (isRead(request)) return { client, method: 'GET', path, match: 0 };
  if (method === 'DELETE' && !hasLifecycle(world))
    return { client, method, path, match: noVersion };
  if (method === 'PUT' || method === 'DELETE')
    return { client, method, path, match: matchOf(request) };
  const isPlain = method === 'POST' && (ifMatch ?? ifNoneMatch ?? ifUnmodifiedSince) === undefined;
  return { client, method: 'POST', path, match: isPlain ? 0 : other };
}

/** The number of a request, from 1. Reads have the number 0. */
function numberOf({ history }: World, request: Request): number {
  if (isRead(request)) return 0;
  const isSame = ({ method, path, body, ifMatch }: Request): boolean =>
    request.body === undefined
      ? method === request.method && path === request.path && ifMatch === request.ifMatch
      : body === request.body;
  return 1 + history.findIndex(({ operation }) => isSame(operation as Request));
}

/** A request that is like the one that made this change. */
function causeOf({ path, version, texts, isDeleted }: Change): Request {
  if (isDeleted) return { method: 'DELETE', path, ifMatch: `"${version - 1}"` };
  return { method: 'PUT', path, body: texts.at(-1) as string };
}

function hasLifecycle({ protocol }: World): boolean {
  return (protocol.program(server).start(server, [], new Map()).state as Server).settings
    .hasLifecycle;
}
