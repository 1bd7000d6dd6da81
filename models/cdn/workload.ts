/**
 * Clients read, write, delete and purge pages. Most requests are for the first page, and a write is
 * usually purged.
 */
import {
  call,
  type Effect,
  type Envelope,
  type Event,
  type FinishedRun,
  freeClients,
  input,
  lastOperation,
  type NodeId,
  openOperations,
  setupOf,
  type World,
} from 'lockstep/model';
import type { Routed } from '../../impl/cdn/message.ts';
import { serversOf } from '../../impl/cdn/options.ts';
import { endToEnd } from '../../impl/cdn/overlay.ts';
import type { Shield } from '../../impl/cdn/shield.ts';
import type { Request } from '../../impl/http-cache/message.ts';
import { bareRequest, getRequest, type Kind, kinds, languageOf, putRequest } from './pages.ts';
import { cacheOf } from './projection.ts';
import { retriesMax, type Setup, shield } from './scopes.ts';

const allKinds = Object.keys(kinds) as readonly Kind[];

function requestsFor(world: World, client: NodeId): readonly Request[] {
  const { uris, kind } = setupOf<Setup>(world);
  const [first = '', ...others] = uris;
  const { length } = world.history;
  const other = others[length % others.length] as string;
  const text = `${client}${length}`;
  const language = languageOf(client);
  const last = lastOperation(world.history, client)?.operation as Request | undefined;
  const read = getRequest(first, language);
  if (last?.method === 'PUT' || last?.method === 'DELETE') return [bareRequest('PURGE', last.uri)];
  const rare = [
    putRequest(other, text, allKinds[length % allKinds.length] as Kind),
    bareRequest('PURGE', other),
    bareRequest('PURGE', first),
    bareRequest('DELETE', other),
    bareRequest('HEAD', other),
  ];
  const usual = [read, read, read, putRequest(first, text, kind), getRequest(other, language)];
  return [...usual, rare[length % rare.length] as Request];
}

export function workload(callsMax: number): (world: World) => readonly Event[] {
  return (world) => {
    const calls = freeClients(world, callsMax).flatMap((client) =>
      requestsFor(world, client).map((request) => call(client, request)),
    );
    const caches = serversOf(setupOf<Setup>(world).settings);
    const node = caches[world.history.length % caches.length] as NodeId;
    const mayEvict = calls.length > 0 && (cacheOf(world, node)?.pages.size ?? 0) > 0;
    return mayEvict ? [...calls, input(node, { type: 'evict' })] : calls;
  };
}

const sentBy = (effects: readonly Effect[]): readonly Envelope[] =>
  effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message] : []));

/**
 * The index of the last purge that a message brings to the edge, or acknowledges for the edge. The
 * message may be on a detour. Any other message has 0.
 */
function lastPurgeIn(message: Envelope, edge: NodeId): number {
  const payload = endToEnd(message as Routed);
  if (payload.type === 'Purge' && payload.dest === edge) return payload.after + payload.uris.length;
  return payload.type === 'PurgeAck' && payload.source === edge ? payload.upTo : 0;
}

/**
 * Whether a fault may have cost the edge its last retransmission, or the shield the answer to it.
 * The real shield would then try again, but `finite` has removed its timer after `retriesMax`.
 * A message is lost if it is dropped, or if a crash keeps a node from sending it. Any other crash
 * loses nothing, because the messages in flight arrive after the restart.
 */
function hasFaultAfterLastRetry({ steps }: FinishedRun, edge: NodeId): boolean {
  const lastRetry = steps.findLastIndex(
    ({ event }) => event.type === 'timer' && event.timer === `retry ${edge}`,
  );
  const retransmitted = sentBy(steps[lastRetry]?.effects ?? [])
    .map((message) => lastPurgeIn(message, edge))
    .find((index) => index > 0);
  if (retransmitted === undefined) return false;
  return steps
    .slice(lastRetry + 1)
    .flatMap(({ event, skipped }) => (event.type === 'drop' ? [event.message] : sentBy(skipped)))
    .some((lost) => lastPurgeIn(lost, edge) >= retransmitted);
}

/**
 * Every call is answered. Unless a node stays down, every edge has also acknowledged every purge.
 */
export function settled(world: World, run: FinishedRun): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer: FillsEndProp`;
  if ([...world.nodes.values()].some(({ up }) => !up)) return undefined;
  const state = world.nodes.get(shield)?.state as Shield;
  const { head, cursors } = state;
  const behind = [...cursors].find(
    ([edge, { acked, retries }]) =>
      acked < head && !(retries >= retriesMax && hasFaultAfterLastRetry(run, edge)),
  );
  return behind && `${behind[0]} has not acknowledged purge ${head}: PurgeEventuallyEverywhereProp`;
}
