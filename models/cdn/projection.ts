/**
 * The first page of a world, as specs/cdn/CdnHierarchy.tla sees it. Requests are numbered in the
 * order of their sending.
 */
import { type NodeId, setupOf, type World } from 'lockstep/model';
import {
  type Message,
  type Payload,
  recordsOf,
  type ServerRecord,
} from '../../impl/cdn/message.ts';
import { serversOf } from '../../impl/cdn/options.ts';
import { endToEnd } from '../../impl/cdn/overlay.ts';
import type { Server } from '../../impl/cdn/server.ts';
import {
  hasFailed,
  type Request,
  type Response,
  type Written,
} from '../../impl/http-cache/message.ts';
import { fieldOf } from '../../impl/lib/http-fields/fields.ts';
import { cached, cachedBySent } from '../lib/cached.ts';
import { origin, type Setup, shield } from './scopes.ts';

export const watched = (world: World): string => setupOf<Setup>(world).uris[0] as string;

/** The messages without probes and without their hops. */
export const payloadsIn = cached((messages: World['network']['everSent']): readonly Payload[] =>
  (messages as readonly Message[]).flatMap((one) =>
    one.type === 'Probe' || one.type === 'ProbeReply' ? [] : [endToEnd(one)],
  ),
);

interface Ledger {
  readonly requests: readonly { readonly edge: NodeId; readonly variant: string }[];
  /** The number of a request, by its X-Request-Id and by `sender id` on each hop. */
  readonly byTag: ReadonlyMap<string, number>;
  readonly byId: ReadonlyMap<string, number>;
}

const tagOf = cached((request: Request): string => fieldOf(request.fields, 'x-request-id') ?? '');

export const ledgerOf = cachedBySent((world: World): Ledger => {
  const requests: Ledger['requests'][number][] = [];
  const byTag = new Map<string, number>();
  const byId = new Map<string, number>();
  for (const message of payloadsIn(world.network.everSent)) {
    if (message.type !== 'Request') continue;
    const { source, dest: edge, id, request } = message;
    if (request.method !== 'GET' || request.uri !== watched(world)) continue;
    if (world.protocol.clients.includes(source)) {
      requests.push({ edge, variant: fieldOf(request.fields, 'accept-language') ?? '' });
      byTag.set(tagOf(request), requests.length);
    }
    byId.set(`${source} ${id}`, byTag.get(tagOf(request)) ?? 0);
  }
  return { requests, byTag, byId };
});

export const numberOf = (world: World, request: Request): number | undefined =>
  ledgerOf(world).byTag.get(tagOf(request));

export function writesOf(world: World): readonly Written[] {
  const records = (world.nodes.get(origin)?.records ?? []) as readonly Written[];
  return records.filter(({ uri }) => uri === watched(world));
}

function pageOf(world: World, response: Response) {
  if (hasFailed(response)) return { variant: '', version: -1 };
  const [text, variant = ''] = response.body.split(' ');
  const version = writesOf(world).findIndex(({ body }) => body?.startsWith(`${text} `)) + 1;
  return { variant, version };
}

/** Undefined for a message that is not about a GET of the page. */
export function messageOf(world: World, message: Payload) {
  const { type } = message;
  const dest = world.protocol.clients.includes(message.dest) ? 'client' : message.dest;
  if (type === 'Request') {
    const number = numberOf(world, message.request);
    return number === undefined ? undefined : { type, dest, number };
  }
  if (type !== 'Response') return undefined;
  const number = ledgerOf(world).byId.get(`${message.dest} ${message.id}`);
  return number === undefined
    ? undefined
    : { type, dest, number, page: pageOf(world, message.response) };
}

/** The messages in flight in `of`, by the numbers that they have in `world`. */
export const messagesOf = (world: World, of = world) =>
  payloadsIn(of.network.inFlight).flatMap((message) => messageOf(world, message) ?? []);

export const cacheOf = (world: World, node: NodeId): Server['cache'] | undefined =>
  (world.nodes.get(node)?.state as Server | undefined)?.cache;

export function storedAt(world: World, node: NodeId) {
  const stored = cacheOf(world, node)?.pages.get(watched(world)) ?? [];
  return stored.map(({ response }) => pageOf(world, response));
}

export function fillsAt(world: World, node: NodeId) {
  const fills = [...(cacheOf(world, node)?.open.values() ?? [])]
    .filter(({ request }) => request.method === 'GET' && request.uri === watched(world))
    .map(({ good, askers }) => ({
      good,
      askers: askers.map((one) => numberOf(world, one.request)),
    }));
  return new Set(fills);
}

export const purgeRecords = (world: World) =>
  recordsOf((world.nodes.get(shield)?.records ?? []) as readonly ServerRecord[], 'purged');

export const purgesOf = (world: World) =>
  purgeRecords(world).filter(({ uri }) => uri === watched(world));

/** The number of the page's purges that the edge has acknowledged. */
export function clearedAt(world: World, edge: NodeId): number {
  let upTo = 0;
  for (const message of payloadsIn(world.network.everSent))
    if (message.type === 'PurgeAck' && message.source === edge) upTo = Math.max(upTo, message.upTo);
  return purgesOf(world).filter(({ index }) => index <= upTo).length;
}

export const byNode = <T>(nodes: readonly NodeId[], value: (node: NodeId) => T): Map<NodeId, T> =>
  new Map(nodes.map((node) => [node, value(node)]));

export function crashesOf(world: World): number {
  const counts = serversOf(setupOf<Setup>(world).settings).map(
    (node) => world.nodes.get(node)?.crashes,
  );
  return counts.reduce((sum: number, count = 0) => sum + count, 0);
}

export function hierarchyOf(world: World) {
  const { settings } = setupOf<Setup>(world);
  const caches = serversOf(settings);
  return {
    newest: writesOf(world).length,
    requests: ledgerOf(world).requests,
    stored: byNode(caches, (node) => storedAt(world, node)),
    fills: byNode(caches, (node) => fillsAt(world, node)),
    messages: new Set(messagesOf(world)),
    purges: purgesOf(world).length,
    cleared: byNode(settings.pops.flat(), (edge) => clearedAt(world, edge)),
    crashes: crashesOf(world),
  };
}
