/** Views of a world for the mapping to ConsistentHashing.tla, which follows one key. */
import type { Protocol, World } from 'lockstep/model';
import type {
  Message,
  MessageOf,
  NamedEntry,
  Version,
} from '../../impl/consistent-hashing/message.ts';
import type { RingService } from '../../impl/consistent-hashing/ring-service.ts';
import type { Server } from '../../impl/consistent-hashing/store.ts';
import { ownersOf, type View } from '../../impl/consistent-hashing/view.ts';
import { pieceOf, valueAt } from '../../impl/lib/collections/large-map.ts';
import { cached } from '../lib/cached.ts';
import { recoveredState } from '../lib/recovered-state.ts';

/** The key of the specification. */
export const x = 'x';
/** The ring service. */
export const service = 'ring';

export const clients = ['alice', 'bob', 'carol'];

export const isClient = (node: string): boolean => clients.includes(node);
export const isServer = (node: string): boolean => node !== service && !isClient(node);

export const serviceOf = (world: World): RingService => recoveredState(world, service);
export const serverOf = (world: World, name: string): Server => recoveredState(world, name);

export function serversOf({ protocol }: World): readonly string[] {
  return protocol.nodes.filter(isServer);
}

/** All views, in the order of their numbers. */
export function viewsOf(world: World): readonly View[] {
  const { first } = serviceOf(world).setting;
  return [first, ...((world.nodes.get(service)?.records ?? []) as readonly View[])];
}

/**
 * The specification sees only the count of a version, so it identifies concurrent writes that have
 * the same count. Step properties check the rest of the order.
 */
const countOf = (version: Version | undefined): number => version?.[0] ?? 0;

export function versionAt(world: World, name: string): number {
  return countOf(valueAt(serverOf(world, name).entries, x)?.version);
}

/** The version of the key among these entries. */
export function versionIn(entries: readonly NamedEntry[]): number {
  return countOf(entries.find(([key]) => key === x)?.[1].version);
}

/** A node's report of its version of the key, in a view. */
export interface Told {
  readonly view: number;
  readonly node: string;
  readonly version: number;
}

/** A server that starts with the key has acknowledged it in the first view. */
export const toldAtFirst = cached((protocol: Protocol): readonly Told[] =>
  protocol.nodes.filter(isServer).flatMap((node) => {
    const { entries } = protocol.program(node).start(node, [], new Map()).state as Server;
    const version = countOf(valueAt(entries, x)?.version);
    return version > 0 ? [{ view: 1, node, version }] : [];
  }),
);

/**
 * A copy counts if the key moves from its source to its receiver: then it also reports that the key
 * is absent.
 */
export function isHandedOver(
  world: World,
  { version, from, to }: { version: number; from: string; to: string },
): boolean {
  const view = viewsOf(world)[version - 1] as View;
  const { old, new: next } = ownersOf(serviceOf(world).setting, view, x);
  return old.includes(from) && next.includes(to) && !old.includes(to);
}

/** The reports in a message. They are the same in all worlds, and are cached. */
export function toldBy(world: World, message: Message): readonly Told[] {
  return readTold(message, world);
}

const readTold = cached((message: Message, world: World): readonly Told[] => {
  if (message.type === 'Copy') {
    const { view, source: node, dest: to, piece, next, entries } = message;
    if (piece > pieceOf(x) || next <= pieceOf(x)) return [];
    if (!isHandedOver(world, { version: view, from: node, to })) return [];
    return [{ view, node, version: versionIn(entries) }];
  }
  if (message.type !== 'Has' || !isAboutKey(world, message)) return [];
  const { view, source: node } = message;
  const version = countOf(message.version);
  return version > 0 || handsOver(world, view, node) ? [{ view, node, version }] : [];
});

function handsOver(world: World, version: number, node: string): boolean {
  const view = viewsOf(world)[version - 1] as View;
  const { old, new: next } = ownersOf(serviceOf(world).setting, view, x);
  return old.includes(node) && next.some((other) => !old.includes(other));
}

/** An answer does not name its key; the request with its number does. */
function isAboutKey({ network }: World, { dest, number }: MessageOf<'Has'>): boolean {
  return (network.everSent as readonly Message[]).some(
    (request) =>
      (request.type === 'Read' || request.type === 'Write') &&
      request.source === dest &&
      request.number === number &&
      request.key === x,
  );
}
