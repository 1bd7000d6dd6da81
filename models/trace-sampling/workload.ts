/** The workload of random histories, and what must hold when a run has settled. */
import {
  call,
  callsOf,
  type Event,
  type FinishedRun,
  freeClients,
  idleTimer,
  input,
  nodeNames,
  openOperations,
  type World,
} from 'lockstep/model';
import type { Fields } from '../../impl/lib/http-fields/fields.ts';
import { assemble } from '../../impl/trace-sampling/assemble.ts';
import { oldestFirst } from '../../impl/trace-sampling/fifo-map.ts';
import { gatewayNode, storeNode, type Trace } from '../../impl/trace-sampling/message.ts';
import type { Store } from '../../impl/trace-sampling/store.ts';
import { servedIn, traceProblem } from './condition.ts';
import { remoteParent, traceIdFor, traceparentOf, trees, workOf } from './requests.ts';
import { clients, settingOf } from './settings.ts';

const at = <T>(items: readonly T[], index: number): T => items[index % items.length] as T;

export const members = (...names: readonly string[]): Event =>
  input(gatewayNode, { type: 'members', members: names });

/** No context, valid ones of all kinds, and invalid ones. A caller may also name a collector. */
export function headersFor(traceId: string, kind: number): Fields {
  const state: Fields = [
    ['tracestate', 'shop=1 , lockstep=c1'],
    ['TraceState', 'lockstep@x=b'],
  ];
  const kinds: readonly Fields[] = [
    [],
    [traceparentOf(traceId, '01')],
    [traceparentOf(traceId, '03'), ...state],
    [['Traceparent', `cc-${traceId}-${remoteParent}-09-more`], ...state],
    [traceparentOf(traceId, '02'), ...state],
    [['traceparent', `ff-${traceId}-${remoteParent}-01`], ...state],
    [traceparentOf(traceId, '01'), ...state],
    [traceparentOf('0'.repeat(32), '01')],
    [['traceparent', `00-${traceId}-${'0'.repeat(16)}-01`]],
  ];
  return at(kinds, kind);
}

export function storedIn(world: World): ReadonlyMap<string, Trace> {
  const store = world.nodes.get(storeNode)?.state as Store | undefined;
  return new Map(
    (store ? oldestFirst(store.traces) : []).map(([id, spans]) => [id, assemble(spans)]),
  );
}

function requests(world: World, client: string, count: number): readonly Event[] {
  const services = nodeNames('s', settingOf(world).services);
  const traceId = traceIdFor(count * clients.length + clients.indexOf(client));
  return [world.time, world.time + 3].map((turn) => {
    const tree = at(trees, turn);
    const serviceOf = (span: number): string => at(services, span + turn);
    const work = workOf({
      tree,
      serviceOf,
      failing: at([0, ...tree], turn >> 1),
      log: `${client} ${count}`,
    });
    return call(client, { type: 'request', headers: headersFor(traceId, turn), work });
  });
}

/**
 * A client makes four requests, and then reads two traces. It mostly waits until the store has one.
 */
export function workload(callsMax: number): (world: World) => readonly Event[] {
  return (world) => {
    const { time, history, nodes } = world;
    const free = freeClients(world, callsMax);
    const calls = free.flatMap((client) => {
      const count = callsOf(world, client);
      if (count % 6 < 4) return requests(world, client, count);
      const ids = servedIn(history.slice(-24)).map(({ traceId }) => traceId);
      const store = nodes.get(storeNode)?.state as Store | undefined;
      const stored = ids.filter((id) => store?.traces.entries.has(id));
      if (stored.length === 0 && time % 8 !== 0 && Number.isFinite(callsMax)) return [];
      return [
        call(client, {
          type: 'trace',
          traceId: at(stored.length > 0 ? stored : [...ids, 'constructor'], time),
        }),
      ];
    });
    const all = nodeNames('c', settingOf(world).collectors);
    const ring = all.filter((_, index) => ((time >> 2) + 1) & (1 << index));
    const changes =
      time % 4 === 0 && ring.length > 0 && history.length < 8 ? [members(...ring)] : [];
    return [...calls, ...changes];
  };
}

/** No memory is held but the decisions, and every trace in the store is read back. */
export function settled(world: World, run: FinishedRun): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer`;
  for (const [name, { state, timers }] of world.nodes) {
    const { active, outboxes, buffered } = (state ?? {}) as {
      active?: Map<never, never>;
      outboxes?: Map<never, never>;
      buffered?: number;
    };
    if (active?.size || outboxes?.size || buffered || timers.size) return `${name} never rests`;
  }
  const stored = storedIn(world);
  for (const request of servedIn(world.history)) {
    const trace = stored.get(request.traceId);
    const problem = trace && traceProblem(request, trace);
    if (problem !== undefined) return `trace ${request.traceId} ${problem}`;
  }
  return idleTimer(run);
}
