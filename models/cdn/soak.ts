/**
 * The soak: reads, writes and purges without end, while a path is slow or cut and while edges are
 * down.
 */
import {
  defineSoak,
  input,
  type NodeId,
  type SoakClientView,
  type SoakView,
  withSetup,
} from 'lockstep/model';
import { cdn } from '../../impl/cdn/cdn.ts';
import { unreachable } from '../../impl/cdn/message.ts';
import { type CdnSettings, serversOf } from '../../impl/cdn/options.ts';
import type { Server } from '../../impl/cdn/server.ts';
import type { Shield } from '../../impl/cdn/shield.ts';
import type { Request } from '../../impl/http-cache/message.ts';
import { aged } from '../lib/high-epochs.ts';
import { purgeBarrier } from './condition.ts';
import { bareRequest, getRequest, type Kind, kinds, languageOf, putRequest } from './pages.ts';
import { drawTuning, origin, replayed, shield, siteOf } from './scopes.ts';

interface Setting {
  readonly cdn: CdnSettings;
  /** The direct path between e1 and the shield takes `slowTicks` in each direction. */
  readonly hasSlowPath: boolean;
}

type View = SoakView<Setting, { isReadOnly: boolean }>;

const uris = ['/a', '/a/b', '/ab'];
const slowTicks = 6;
const thinkTicks = 24;

const edgesOf = ({ setting }: View): readonly NodeId[] => setting.cdn.pops.flat();
const isBetween = ({ source, dest }: { source: NodeId; dest: NodeId }, edge: NodeId): boolean =>
  (source === edge && dest === shield) || (source === shield && dest === edge);

function load(view: SoakClientView<Setting, View['memory']>): Request {
  const { client, random, sequence, last, memory } = view;
  const previous = last?.operation as Request | undefined;
  const uri = random.pick(uris);
  if (memory.isReadOnly) return getRequest(uri, languageOf(client));
  if (previous?.method === 'PUT' || previous?.method === 'DELETE')
    return bareRequest('PURGE', previous.uri);
  if (random.chance(0.8)) return getRequest(uri, languageOf(client));
  if (random.chance(0.1)) return bareRequest('DELETE', uri);
  return putRequest(uri, `v${sequence}`, random.pick(Object.keys(kinds)) as Kind);
}

/** The nodes that a message passes, up to the first repetition. */
function pathOf({ state }: View, from: NodeId, to: NodeId): readonly NodeId[] {
  const path = [from];
  while (new Set(path).size === path.length) {
    const next = state<Server>(path.at(-1) as NodeId)?.overlay.router.routes.get(to)?.next;
    if (next === undefined || next === null) break;
    path.push(next);
  }
  return path;
}

function everyPath(
  view: View,
  holds: (path: readonly NodeId[], to: NodeId) => boolean,
): true | string {
  const servers = serversOf(view.setting.cdn);
  const paths = servers.flatMap((from) =>
    servers.map((to) => [pathOf(view, from, to), to] as const),
  );
  const [wrong, to] = paths.find(([path, target]) => !holds(path, target)) ?? [];
  return wrong === undefined || `the path to ${to} is ${wrong.join(', ')}`;
}

/**
 * The rounds until a link is down or its cost has halved four times, and then those for a request
 * of a sequence number to reach the target and for the answer to return.
 */
const routingTicks = ({ cdn: own }: Setting): number =>
  own.probeTicks * (Math.max(own.lossesMax, 4) + 2 * serversOf(own).length);

/** A call that was open fails at every edge, and the next one may wait for a fill that was lost. */
const lostCallTicks = ({ cdn: own }: Setting): number =>
  own.attemptsMax * own.edgeTicks + thinkTicks + own.edgeTicks;

const calmCallTicks = 4 * slowTicks + 4;

/** A third edge remembers routes with sequence number 9, so the next number has two digits. */
function clusterOf(settings: CdnSettings) {
  const protocol = cdn({ ...settings, site: siteOf({ uris, kind: 'lasting' }) });
  const route = { type: 'feasible', seq: 9, feasible: unreachable };
  const routes = serversOf(settings).map((target) => ({ ...route, target }));
  return protocol.nodes.includes('e3') ? aged(protocol, 'e3', routes) : protocol;
}

export const soak = defineSoak<Setting, View['memory']>({
  draw: (fc) =>
    fc
      .tuple(
        drawTuning(fc),
        fc.constantFrom([['e1'], ['e2']], [['e1', 'e3'], ['e2']]),
        fc.boolean(),
      )
      .map(([tuning, pops, hasSlowPath]) => ({
        cdn: { ...replayed.settings, ...tuning, pops, attemptsMax: 2 },
        hasSlowPath,
      })),
  memory: () => ({ isReadOnly: false }),
  cluster: ({ cdn: settings }) => withSetup(clusterOf(settings), { ...replayed, settings, uris }),
  delayTicks: (message, { hasSlowPath }) =>
    hasSlowPath && isBetween(message, 'e1') ? slowTicks : [0.5, 1],
  load,
  thinkTicks: [0, thinkTicks],
  operator: ({ random, isLoaded, setting }) =>
    isLoaded && random.chance(0.05)
      ? [input(random.pick(serversOf(setting.cdn)), { type: 'evict' })]
      : [],
  finalReads: ({ client }) => uris.map((uri) => getRequest(uri, languageOf(client))),
  survives: [
    { name: 'path to the shield cut', among: edgesOf, blocks: isBetween },
    {
      // A purge cannot succeed while an edge is down, and a write is not repeated at another edge.
      kind: 'node down',
      name: 'edge down, reads only',
      among: edgesOf,
      begin: (_, { memory }) => {
        memory.isReadOnly = true;
        return [];
      },
      end: (_, { memory }) => {
        memory.isReadOnly = false;
        return [];
      },
    },
  ],
  recoversFrom: [
    { kind: 'node isolated', among: edgesOf },
    { kind: 'node down', among: [shield, origin] },
  ],
  runs: 7,
  condition: purgeBarrier,
  checks: [
    {
      name: 'no route has a loop',
      at: 'always',
      holds: (view) => everyPath(view, (path) => new Set(path).size === path.length),
    },
    {
      name: 'every node has a route to every other one, which avoids the slow path',
      withinTicks: routingTicks,
      holds: (view) =>
        everyPath(view, (path, to) => {
          const isSlow = (source: NodeId, at: number) =>
            isBetween({ source, dest: path[at + 1] ?? '' }, 'e1');
          return path.at(-1) === to && !(view.setting.hasSlowPath && path.some(isSlow));
        }),
    },
    {
      name: 'every edge has acknowledged every purge',
      at: 'rest',
      holds({ state }) {
        const { head, cursors, waiting } = state<Shield>(shield) as Shield;
        return waiting.size === 0 && [...cursors.values()].every(({ acked }) => acked === head);
      },
    },
  ],
  stress: { extended: true, build: cdn },
  bounds: {
    recoveryTicks: lostCallTicks,
    failoverTicks: (setting) => routingTicks(setting) + lostCallTicks(setting),
    // A request may wait for a fill that was lost in the phase before.
    starvationTicks: (setting) => setting.cdn.edgeTicks + calmCallTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    openCallsAtRest: 0,
    // The caches are anywhere between empty and full.
    stateGrowth: { factor: 1.5, slackBytes: 5000 },
    // The log may not be full in the first phase.
    diskGrowth: { factor: 1.2, slackBytes: 500 },
  },
});
