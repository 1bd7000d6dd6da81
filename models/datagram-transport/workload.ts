/**
 * Both endpoints write, read and publish. The client moves and forges its address, and both forge
 * acknowledgements.
 */
import { call, type Event, fire, freeClients, input, setupOf, type World } from 'lockstep/model';
import type { Settings } from '../../impl/datagram-transport/options.ts';
import { peerOf } from '../../impl/datagram-transport/packet.ts';
import type { Endpoint } from '../../impl/datagram-transport/state.ts';
import { endpointIn, nodes, victim } from './scopes.ts';

export const write = (node: string, stream: number, data: string): Event =>
  call(node, { type: 'write', stream, data });
export const read = (node: string, stream: number): Event => call(node, { type: 'read', stream });
export const publish = (node: string, value: string): Event =>
  call(node, { type: 'publish', value });
export const latest = (node: string): Event => call(node, { type: 'latest' });
export const migrate = (address: number): Event => input('client', { type: 'migrate', address });
export const spoof = (address: number): Event => input('client', { type: 'spoof', address });

/** Bytes that differ from those of nearby writes. */
export function bytesFor(sequence: number, length: number): string {
  return String.fromCharCode(...Array.from({ length }, (_, at) => (97 + 6 * sequence + at) % 256));
}

/** Offers few events at a time, so that packets get through. */
export function workload(callsMax: number, forges = true) {
  return (world: World): readonly Event[] => {
    const { time, history } = world;
    const stream = time % setupOf<Settings>(world).streams;
    const calls = freeClients(world, callsMax).flatMap((node) => {
      const waiting =
        endpointIn(world, node)?.incoming.findIndex(({ buffered }) => buffered.size > 0) ?? -1;
      const others = [
        publish(node, `v${history.length}`),
        latest(node),
        publish(node, `v${history.length}`),
      ];
      return [
        write(node, stream, bytesFor(history.length, time % 7)),
        ...(waiting >= 0 || time % 8 === 0
          ? [read(node, waiting < 0 || time % 4 === 0 ? stream : waiting)]
          : []),
        ...others.slice(time % 5).slice(0, 1),
      ];
    });
    const forgeries = forges ? nodes.map((node) => input(node, { type: 'forge' })) : [];
    const inputs = [migrate(1 + (history.length % 3)), spoof(victim), ...forgeries];
    return calls.length === 0 ? [] : [...calls, ...inputs.slice(time % 6).slice(0, 1)];
  };
}

/**
 * The constants of the same names in DatagramTransport.tla. Only the client writes, publishes and
 * probes.
 */
export interface Bounds {
  /** What each write sends. */
  readonly text?: string;
  readonly maxBytes?: number;
  readonly maxPublish?: number;
  readonly maxProbe?: number;
  readonly readable?: readonly number[];
}

export function exhaustive(bounds: Bounds) {
  const { text = 'x', maxBytes = 0, maxPublish = 0, maxProbe = 0, readable = [] } = bounds;
  return (world: World): readonly Event[] => {
    const { outgoing, published, next, flight } = endpointIn(world, 'client') as Endpoint;
    return [
      ...outgoing.flatMap(({ sent, unsent }, stream) =>
        sent + unsent.length < maxBytes ? [write('client', stream, text)] : [],
      ),
      ...(published < maxPublish ? [publish('client', 'v')] : []),
      ...(flight.length > 0 && next <= maxProbe ? [fire('client', 'probe')] : []),
      ...readable
        .filter((stream) => endpointIn(world, 'server')?.incoming[stream]?.buffered.size)
        .map((stream) => read('server', stream)),
    ];
  };
}

/**
 * As MCMigration.cfg: the client sends two packets beside its responses, and may move before the
 * first.
 */
export function exhaustiveMigration(world: World): readonly Event[] {
  const { next, path } = endpointIn(world, 'client') as Endpoint;
  return [
    fire('server', 'challenge'),
    ...(next <= 2 ? [spoof(path), spoof(victim)] : []),
    ...(next === 1 ? [migrate(2)] : []),
  ];
}

/**
 * At rest the endpoints agree, all that was sent can be read, and the sender has credit for all
 * that was read.
 */
export function settled(world: World): string | undefined {
  const { streamWindowBytes, connectionWindowBytes } = setupOf<Settings>(world);
  for (const node of nodes) {
    const [own, peer] = [node, peerOf(node)].map((name) => endpointIn(world, name)) as [
      Endpoint,
      Endpoint,
    ];
    if (own.connection !== peer.connection) return 'the endpoints have different connections';
    if (own.path !== peer.path) return 'the server has not followed the client';
    if (own.flight.length + own.pending.length > 0) return `${node} has frames to send`;
    const total = peer.incoming.reduce((sum, one) => sum + one.read, connectionWindowBytes);
    if (own.totalLimit !== total) return `${node} lacks credit for the connection`;
    for (const [stream, { read: offset, buffered }] of peer.incoming.entries()) {
      const { sent, limit } = own.outgoing[stream] ?? {};
      if (offset + [...buffered.values()].join('').length !== sent)
        return `stream ${stream} of ${node} has a gap: StreamDeliveredProp`;
      if (limit !== offset + streamWindowBytes) return `${node} lacks credit for stream ${stream}`;
    }
  }
  return undefined;
}
