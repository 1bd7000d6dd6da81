/**
 * The exhaustive scopes of all three modules. Timers are inputs, and an operator's writes and
 * purges go straight to the origin and to the shield, since their way there is another page's
 * traffic to the specifications.
 */
import {
  call,
  callsOf,
  type Effect,
  type Event,
  fire,
  input,
  type NodeId,
  type Program,
  type Protocol,
  type RefineScopeDefinition,
  type World,
  withManualTimers,
  withSetup,
} from 'lockstep/model';
import { cdn } from '../../impl/cdn/cdn.ts';
import type { MessageOf, RecordOf } from '../../impl/cdn/message.ts';
import { type CdnSettings, serversOf } from '../../impl/cdn/options.ts';
import {
  advertise,
  linkDown,
  measure,
  type Router,
  receiveUpdate,
  startRouter,
} from '../../impl/cdn/router.ts';
import type { Shield } from '../../impl/cdn/shield.ts';
import type { Request } from '../../impl/http-cache/message.ts';
import { send } from '../../impl/lib/effects.ts';
import { type AnyProgram, mapPrograms } from '../lib/programs.ts';
import { bareRequest, getRequest, putRequest } from './pages.ts';
import { cacheOf, purgeRecords, purgesOf, watched, writesOf } from './projection.ts';
import { purgeLogMapping } from './purge-log-mapping.ts';
import { routingMapping, updatesOf } from './routing-mapping.ts';
import { link, origin, replayed, shield, siteOf } from './scopes.ts';

const operate = (node: NodeId, id: string, request: Request): Event =>
  input(node, { type: 'operate', id, request });

/** The answers to the operator are dropped, unless `answers` is set. */
function cluster(changes: Partial<CdnSettings>, answers = false): Protocol {
  const settings = { ...replayed.settings, ...changes };
  const plain = withManualTimers(cdn({ ...settings, site: siteOf(replayed) }));
  const isKept = (effect: Effect): boolean =>
    answers ||
    effect.kind !== 'send' ||
    !(effect.message as MessageOf<'Request'>).id?.startsWith('operator');
  const operated = (program: AnyProgram, node: NodeId): AnyProgram => {
    const receive: typeof program.receive = (...given) => {
      const step = program.receive(...given);
      return step && { ...step, effects: step.effects.filter(isKept) };
    };
    return {
      ...program,
      receive,
      input: (state, given, now) =>
        given.type === 'operate'
          ? receive(state, { ...given, type: 'Request', source: 'e1', dest: node }, now)
          : program.input?.(state, given, now),
    };
  };

  return withSetup(
    { ...mapPrograms(plain, operated), validateInput: () => undefined },
    { ...replayed, settings, isPartial: true },
  );
}

interface Bounds {
  readonly edges: readonly NodeId[];
  readonly variants: readonly string[];
  readonly requests: number;
  /** The edges that a client tries for its request; by default 1. */
  readonly attemptsMax?: number;
  readonly hasPurge?: boolean;
  readonly hasFaults?: boolean;
}

/** Each request has a client of its own, which is closest to the request's edge. */
function hierarchy(config: string, bounds: Bounds): RefineScopeDefinition {
  const {
    edges,
    variants,
    requests,
    attemptsMax = 1,
    hasPurge = false,
    hasFaults = false,
  } = bounds;
  const clients = Array.from({ length: requests }, (_, at) => edges.map((edge) => `${edge} ${at}`));
  const caches = [shield, ...edges];
  const workload = (world: World): readonly Event[] => {
    const uri = watched(world);
    const made = clients.flat().reduce((sum, client) => sum + callsOf(world, client), 0);
    const events = (clients[made] ?? []).flatMap((client) =>
      variants.map((variant) => call(client, getRequest(uri, variant))),
    );
    const newest = writesOf(world).length;
    const purges = purgesOf(world).length;
    if (hasPurge && newest === 0)
      events.push(operate(origin, 'operator', putRequest(uri, 'new', 'lasting')));
    if (hasPurge && purges === 0)
      events.push(operate(shield, 'operator', bareRequest('PURGE', uri)));
    for (const node of hasFaults ? caches : []) {
      const timeouts = [...(cacheOf(world, node)?.open.keys() ?? [])];
      events.push(
        input(node, { type: 'evict' }),
        ...timeouts.map((id) => fire(node, `wait ${id}`)),
      );
    }
    return events;
  };
  return {
    config,
    protocol: cluster({ pops: edges.map((edge) => [edge]), clients: clients.flat(), attemptsMax }),
    options: { link },
    workload,
    faults: hasFaults ? ['reordering', 'loss', 'crash'] : ['reordering'],
    crashable: caches,
    crashesMax: hasFaults ? 1 : 0,
    worldsMax: 50_000,
  };
}

function purgeLog(
  config: string,
  edges: readonly NodeId[],
  purges: number,
  size = 1,
): RefineScopeDefinition {
  const pops = edges.map((edge) => [edge]);
  const workload = (world: World): readonly Event[] => {
    const state = world.nodes.get(shield)?.state as Shield | undefined;
    if (state === undefined) return [];
    const head = purgeRecords(world).length;
    const behind = [...state.cursors].filter(
      ([, { acked, retries }]) => acked < head && retries === 0,
    );
    return [
      ...(head < purges ? [operate(shield, `operator ${head}`, bareRequest('PURGE', '/x'))] : []),
      // Only a restart leaves a batch unsent.
      ...(state.overlay.starts > 0 ? behind.map(([edge]) => fire(shield, `retry ${edge}`)) : []),
      ...[...state.waiting.keys()].map((index) => fire(shield, `purge ${index}`)),
    ];
  };
  return {
    config,
    mapping: purgeLogMapping,
    protocol: cluster({ pops, clients: [], logMax: size, batchMax: size }, true),
    options: { network: 'set' },
    workload,
    faults: ['crash'],
    crashable: [shield, ...edges],
    crashesMax: 1,
    worldsMax: 50_000,
  };
}

type Routing = { readonly overlay: { readonly router: Router } };
type RouterInput = { readonly type: 'advertise' | 'up' | 'down' };

const nodes = serversOf(replayed.settings);

/** As `Triangle` in MCOverlayRouting.tla. */
const triangle = [
  ['e1', shield, 1],
  ['e1', 'e2', 1],
  ['e2', 'e1', 1],
  ['e2', shield, 4],
] as const;

const holding = (router: Router, effects: readonly Effect[] = []) => ({
  state: { overlay: { router } },
  effects,
});

/**
 * The router alone. Inputs take the place of the probes that measure the path from e1 to the
 * shield.
 */
const routerProgram: Program<
  Routing,
  MessageOf<'Probe'>,
  RecordOf<'feasible'>,
  never,
  RouterInput,
  Effect
> = {
  start(self, records) {
    const router = startRouter({ self, hysteresisTicks: 1 }, [shield], records);
    const links = triangle.filter(([node]) => node === self);
    return holding(links.reduce((current, [, to, cost]) => measure(current, to, cost), router));
  },
  receive({ overlay: { router } }, { source, updates: [update] }) {
    const step = update && receiveUpdate(router, source, update);
    return step && holding(step.state, step.effects);
  },
  input({ overlay: { router } }, { type }) {
    if (type === 'up') return holding(measure(router, shield, 1));
    if (type === 'down') return holding(linkDown(router, shield));
    const content = { type: 'Probe', source: router.self, probe: '', updates: advertise(router) };
    const others = nodes.filter((node) => node !== router.self);
    return holding(
      router,
      others.map((dest) => send({ ...content, dest })),
    );
  },
};

function routing(config: string, updatesMax: number, crashesMax: number): RefineScopeDefinition {
  const protocol: Protocol = { name: 'cdn', nodes, clients: [], program: () => routerProgram };
  return {
    config,
    mapping: routingMapping,
    protocol: withSetup(protocol, { ...replayed, isPartial: true }),
    options: { network: 'set' },
    workload: (world) => [
      input('e1', { type: 'up' }),
      input('e1', { type: 'down' }),
      ...(updatesOf(world).size < updatesMax ? nodes : []).map((node) =>
        input(node, { type: 'advertise' }),
      ),
    ],
    faults: ['crash'],
    crashesMax,
    worldsMax: 100_000,
  };
}

const oneEdge = { edges: ['e1'], variants: ['en'] };

export const refine = hierarchy('CdnHierarchyRefine.cfg', {
  ...oneEdge,
  requests: 1,
  hasPurge: true,
});

export const refineAlso: readonly RefineScopeDefinition[] = [
  hierarchy('CdnHierarchyRefineLarge.cfg', { ...oneEdge, requests: 2, hasPurge: true }),
  hierarchy('CdnHierarchyRefineShield.cfg', {
    edges: ['e1', 'e2'],
    variants: ['en', 'de'],
    requests: 2,
  }),
  hierarchy('CdnHierarchyRefineFaults.cfg', { ...oneEdge, requests: 1, hasFaults: true }),
  {
    ...hierarchy('CdnHierarchyRefineFailover.cfg', {
      edges: ['e1', 'e2'],
      variants: ['en'],
      requests: 1,
      attemptsMax: 2,
      hasFaults: true,
    }),
    faults: ['reordering'],
    crashesMax: 0,
  },
  purgeLog('MCPurgeLogRefine.cfg', ['e1'], 2),
  purgeLog('MCPurgeLogRefineBatch.cfg', ['e1'], 2, 2),
  purgeLog('MCPurgeLogRefineEdges.cfg', ['e1', 'e2'], 1),
  routing('MCOverlayRoutingRefine.cfg', 3, 0),
  routing('MCOverlayRoutingRefineCrashLarge.cfg', 3, 1),
  routing('MCOverlayRoutingRefineLarge.cfg', 5, 0),
];
