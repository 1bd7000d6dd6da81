/**
 * The mapping to specs/datagram-transport/Migration.tla. A node that is down has the state with
 * which it will start.
 */
import { type ActionOf, defineSignature, type MappingContext, type World } from 'lockstep/model';
import { bytesOf, type Message, type Packet } from '../../impl/datagram-transport/packet.ts';
import type { Endpoint } from '../../impl/datagram-transport/state.ts';
import { cached } from '../lib/cached.ts';
import { identityIn, numbersIn, packetsIn, triggerOf } from './observations.ts';
import { endpointIn } from './scopes.ts';

const spec = defineSignature({
  module: 'Migration',
  variables: ['address', 'client', 'validated', 'server', 'packets', 'challenges', 'served'],
  actions: {
    Send: ['path', 'size'],
    Migrate: ['a'],
    Respond: ['c'],
    Observe: ['p', 'floor'],
    Challenge: [],
    Serve: [],
    ReconnectClient: ['c'],
    ReconnectServer: ['c'],
  },
});

type Action = ActionOf<typeof spec>;

const tokenOf = ({ frame }: Packet): number => ('token' in frame ? frame.token : 0);

const packetOf = cached((packet: Packet) => {
  const { connection, number, path, frame } = packet;
  return { connection, number, path, size: bytesOf(frame), token: tokenOf(packet) };
});

const challengeOf = cached((packet: Packet) => ({
  connection: packet.connection,
  token: tokenOf(packet),
  path: packet.path,
}));

const sentOf = cached((everSent: readonly Message[]) => {
  const packets = everSent.filter((message) => message.type === 'Packet');
  const down = packets.filter(({ source }) => source === 'server');
  return {
    packets: new Set(packets.filter(({ source }) => source === 'client').map(packetOf)),
    challenges: new Set(down.filter(tokenOf).map(challengeOf)),
    served: new Set([1, ...down.filter((packet) => !tokenOf(packet)).map(({ path }) => path)]),
  };
});

const seenOf = cached(({ ranges, forgotten }: Endpoint['arrived']) =>
  numbersIn([[1, forgotten], ...ranges]),
);

function connectionOf(world: World, node: string): number {
  return endpointIn(world, node)?.connection ?? identityIn(world, node).connection + 1;
}

export const migrationMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const client = endpointIn(world, 'client');
    const server = endpointIn(world, 'server');
    return {
      address: (client ?? identityIn(world, 'client')).path,
      client: { connection: connectionOf(world, 'client'), next: client?.next ?? 1 },
      validated: (server ?? identityIn(world, 'server')).path,
      server: {
        connection: connectionOf(world, 'server'),
        seen: server === undefined ? new Set() : seenOf(server.arrived),
        candidate: server?.candidate ?? 'None',
        tokens: server?.tokens ?? 0,
      },
      ...sentOf(world.network.everSent as readonly Message[]),
    };
  },
  actions: {
    call: done,
    deliver: done,
    timer: done,
    input: done,
    restart: done,
    crash: ({ node, after }) => [reconnect(node, connectionOf(after, node))],
  },
});

function reconnect(node: string, connection: number): Action {
  return [node === 'client' ? 'ReconnectClient' : 'ReconnectServer', connection];
}

/** The actions whose effects were carried out. */
function done({ event, node, effects, before, after }: MappingContext): readonly Action[] {
  if ('crashAfter' in event && effects.length === 0) return [];
  const message = event.type === 'deliver' ? (event.message as Message) : undefined;
  const connection = connectionOf(before, node);
  const actions: Action[] = [];
  if (message !== undefined && message.connection > connection)
    actions.push(reconnect(node, message.connection));
  if (triggerOf(event) === 'migrate') actions.push(['Migrate', identityIn(after, node).path]);
  if (node === 'server' && message?.type === 'Packet' && message.connection >= connection) {
    const [old, now] = [before, after].map((world) => endpointIn(world, node)?.arrived.forgotten);
    const floor = now === old ? 0 : (now ?? 0);
    actions.push(['Observe', packetOf(message), floor]);
  }
  for (const packet of packetsIn(effects)) {
    if (node === 'server') actions.push([tokenOf(packet) ? 'Challenge' : 'Serve']);
    else if (tokenOf(packet)) actions.push(['Respond', challengeOf(message as Packet)]);
    else actions.push(['Send', packet.path, bytesOf(packet.frame)]);
  }
  return actions;
}
