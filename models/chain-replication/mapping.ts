/**
 * The mapping from impl/chain-replication to specs/chain-replication/Craq.tla, and so to
 * ChainReplication.tla, which is the same without reads at any server.
 * The abstraction copies: servers have the spec's variables as fields, queues are the messages in
 * flight, messages are all that was ever sent, without the envelope: a request of the spec may
 * reach any server.
 */
import {
  defineMapping,
  type Envelope,
  type Mapped,
  type MappingContext,
  type NodeId,
  type NodeWorld,
  orStutter,
  type SpecAction,
  stutter,
  type World,
} from 'lockstep/model';
import type { Client } from '../../impl/chain-replication/client.ts';
import type { Master, MasterInput } from '../../impl/chain-replication/master.ts';
import type {
  Configuration,
  Message,
  RequestMessage,
} from '../../impl/chain-replication/message.ts';
import { emptyServer, type Server } from '../../impl/chain-replication/server.ts';
import { isQuery } from '../../impl/chain-replication/store.ts';
import { cachedBySent, cachedPerProtocol, remembered } from '../lib/cached.ts';
import { mapOf } from '../lib/collections.ts';
import { outcomeIn } from '../lib/step-io.ts';

const masterName = 'master';

export const mapping = defineMapping({
  module: 'Craq',
  strict: true,

  abstraction: (world) => {
    const ofServer = <T>(pick: (server: Server, node: NodeWorld) => T) =>
      mapOf(serversOf(world), (name) => pick(serverOf(world, name), nodeOf(world, name)));
    const ofClient = <T>(pick: (client: Client) => T) =>
      mapOf(world.protocol.clients, (name) => pick(clientOf(world, name)));
    const { config, leaving } = stateOf<Master>(world, masterName);
    return {
      role: ofServer(({ role }, { up }) => (up ? role : 'Crashed')),
      incarnation: ofServer((_, { records }) => records.length),
      view: ofServer(({ view }) => toConfiguration(view, world)),
      hist: ofServer(({ hist }) => plain([...hist.values()])),
      forwarded: ofServer(({ forwarded }) => forwarded),
      committed: ofServer(({ committed }) => committed),
      announced: ofServer(({ announced }) => announced),
      channel: channels(world),
      config: toConfiguration(config, world),
      leaving: plain(leaving),
      messages: messages(world),
      number: ofClient(({ number }) => number),
      waiting: ofClient(({ open }) => open !== undefined),
    };
  },

  actions: {
    deliver: (context) => received(context, context.event.message as Message),
    timer: due,
    call: ({ node, event }) => ['Invoke', node, plain(event.operation)],
    input: ({ event }) => {
      const { type, server } = event.input as MasterInput;
      return [type === 'Failed' ? 'RemoveServer' : 'Retire', server];
    },
    // A client that has reserved no number loses nothing.
    crash: ({ before, node }) =>
      isClient(before, node) ? orStutter(['CrashClient', node]) : ['Crash', node],
    restart: ({ before, node }) => (isClient(before, node) ? stutter : ['Restart', node]),
    // `messages` only grows: a lost message is one that is not received. A connection loses nothing
    // but what a server had yet to send when it crashed.
    drop: ({ before, event: { message } }) =>
      isOnChannel(before, message) ? ['LoseUnsent', message.source, message.dest] : stutter,
  },
});

/** The action for a delivery. A repeated update or `Retire` is only answered again. */
function received(context: MappingContext, message: Message): Mapped {
  const { node, before } = context;
  const body = bodyOf(message, before);
  switch (message.type) {
    case 'Request':
      return isQuery(message.request.operation)
        ? queried(context, [requested(context, message), node, body])
        : orStutter(['AcceptUpdate', node, body]);
    case 'VersionQuery':
      return queried(context, ['ReceiveVersionQuery', node, body]);
    case 'VersionReply':
      return [`Receive${message.type}`, node, body];
    case 'UpdateReply':
    case 'QueryReply':
    case 'ReadReply':
      return ['ReceiveReply', node, body];
    case 'Configure':
      if (isClient(before, node)) return stutter;
      return ['AdoptView', node, toConfiguration(message.config, before)];
    case 'Retire':
      return orStutter(['ReceiveRetire', node, body]);
    case 'Retired':
      return ['ReceiveRetired', body];
    case 'Register':
      return registered(before, message.source, message.incarnation);
    default:
      if (unspecified.includes(message.type)) return stutter;
      return [isIgnored(context) ? 'Discard' : `Receive${message.type}`, node, message.source];
  }
}

/**
 * The tail may commit its backlog before it answers. A crash can interrupt that after any message.
 */
function queried({ node, effects }: MappingContext, answer: SpecAction): readonly SpecAction[] {
  return effects.flatMap((effect): readonly SpecAction[] => {
    if (effect.kind !== 'send' || effect.message.type === 'Request') return [];
    return [effect.message.type === 'UpdateReply' ? ['Commit', node] : answer];
  });
}

function requested({ effects }: MappingContext, { request }: RequestMessage): string {
  if (request.operation.type === 'get') return 'AnswerQuery';
  const asked = effects.some(
    (effect) => effect.kind === 'send' && effect.message.type === 'VersionQuery',
  );
  return asked ? 'QueryVersion' : 'ReadClean';
}

/** The message of an older epoch was taken from its queue, and that was all. */
function isIgnored({ before, after, node }: MappingContext): boolean {
  return before.nodes.get(node)?.state === after.nodes.get(node)?.state;
}

/**
 * A server that registers while it is in the chain has failed since it was added. A server in no
 * chain may be added.
 */
function registered(before: World, server: NodeId, incarnationNumber: number): Mapped {
  const { chain } = stateOf<Master>(before, masterName).config;
  return chain.includes(server)
    ? ['RemoveServer', server]
    : ['AddServer', server, incarnationNumber];
}

/** A timer's step is one action for each of these messages. */
const actionOfSending: Readonly<Record<string, string>> = {
  Update: 'Forward',
  UpdateReply: 'Commit',
  Ack: 'Acknowledge',
  HandOver: 'HandOver',
};

function due(context: MappingContext): Mapped {
  const { node, before, after, effects } = context;
  const chainIn = (world: World) => stateOf<Master>(world, masterName).config.chain;
  const removed = chainIn(before).find((server) => !chainIn(after).includes(server));
  if (removed !== undefined) return ['RemoveServer', removed];
  if (outcomeIn(context) !== undefined) return ['Abandon', node];
  return effects.flatMap((effect): readonly SpecAction[] => {
    const action = effect.kind === 'send' ? actionOfSending[effect.message.type] : undefined;
    return action === undefined ? [] : [[action, node]];
  });
}

/** channel[s][t]: what is in flight on the connection from s to t, oldest first. */
function channels(world: World): ReadonlyMap<NodeId, ReadonlyMap<NodeId, readonly unknown[]>> {
  const servers = serversOf(world);
  const queues = mapOf(servers, () => mapOf(servers, () => [] as unknown[]));
  for (const message of world.network.inFlight) {
    if (isDatagram(message.type)) continue;
    queues
      .get(message.source)
      ?.get(message.dest)
      ?.push(bodyOf(message as Message, world));
  }
  return queues;
}

function isOnChannel(world: World, { source, dest, type }: Envelope): boolean {
  const servers = serversOf(world);
  return servers.includes(source) && servers.includes(dest) && !isDatagram(type);
}

/** Version queries and relayed requests go beside the connections of the chain. */
export function isDatagram(type: string): boolean {
  return type === 'VersionQuery' || type === 'VersionReply' || type === 'Request';
}

/** The master of the specification reads the state of servers directly. */
const unspecified = ['Register', 'Probe', 'CaughtUp', 'Ping', 'Pong'];

/** All messages ever sent outside the queues. */
const messages = cachedBySent((world: World): ReadonlySet<unknown> => {
  const all = (world.network.everSent as readonly Message[]).filter(
    ({ type }) => !unspecified.includes(type),
  );
  return new Set(all.map((message) => bodyOf(message, world)));
});

/** A message without its envelope, as the spec has it. */
const bodyOf = cachedPerProtocol((message: Message, world): unknown => {
  const { source: _, dest: __, ...body } = message;
  const content = Object.entries(body).map(([name, value]) =>
    name === 'config'
      ? [name, toConfiguration(value as Configuration, world)]
      : [name, plain(value)],
  );
  return Object.fromEntries(content);
});

/**
 * `incarnation` is a function of servers, also where the code leaves a server out. The result is
 * valid for one protocol only: `noView` is part of every one.
 */
const toConfiguration = cachedPerProtocol((config: Configuration, world): unknown => {
  const { epoch, chain, incarnation } = config;
  const lives = serversOf(world).map((server) => [server, incarnation[server] ?? 0] as const);
  return { epoch, chain, incarnation: new Map(lives) };
});

const plainCopies = new WeakMap<object, unknown>();

/** `null` is the model value Nil; nothing else is spelt differently. */
function plain(value: unknown): unknown {
  if (value === null) return 'Nil';
  if (typeof value !== 'object') return value;
  return remembered(plainCopies, value, () => {
    if (Array.isArray(value)) return value.map(plain);
    return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, plain(item)]));
  });
}

const serversOf = ({ protocol: { nodes, clients } }: World): readonly NodeId[] =>
  nodes.filter((node) => node !== masterName && !clients.includes(node));

function nodeOf({ nodes }: World, name: NodeId): NodeWorld {
  return nodes.get(name) as NodeWorld;
}

function stateOf<State>(world: World, name: NodeId): State {
  return nodeOf(world, name).state as State;
}

function isClient({ protocol }: World, name: NodeId): boolean {
  return protocol.clients.includes(name);
}

/** A client that is down has the state with which it will restart. */
function clientOf({ protocol, nodes }: World, name: NodeId): Client {
  const { state, records } = nodes.get(name) as NodeWorld;
  return (state ?? protocol.program(name).start(name, records, new Map()).state) as Client;
}

/** The state of a server that is down: all of its memory is lost. */
const crashedServer = emptyServer({ self: '', master: masterName, role: 'Spare', incarnation: 0 });

function serverOf(world: World, name: NodeId): Server {
  const { up, state } = nodeOf(world, name);
  return up ? (state as Server) : crashedServer;
}
