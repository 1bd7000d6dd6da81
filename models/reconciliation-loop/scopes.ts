/** The clusters in which the protocol is checked, and how the checks read their worlds. */
import {
  type Effect,
  type Protocol,
  type Step,
  setupOf,
  type World,
  withSetup,
} from 'lockstep/model';
import type { ApiRecord } from '../../impl/reconciliation-loop/api-server.ts';
import type { Message } from '../../impl/reconciliation-loop/message.ts';
import { noObjects, type Objects } from '../../impl/reconciliation-loop/objects.ts';
import type { LoopSettings } from '../../impl/reconciliation-loop/options.ts';
import { reconciliationLoop } from '../../impl/reconciliation-loop/reconciliation-loop.ts';
import { cachedPerProtocol } from '../lib/cached.ts';
import { type AnyProgram, mapPrograms } from '../lib/programs.ts';

export interface Cluster extends LoopSettings {
  /** The names of the workload: `n1`, `n2` and `n3` in the specification. */
  readonly names: readonly string[];
  /** How many of them get metrics, counted from the end. */
  readonly scaledCount: number;
}

export const api = 'api';
export const kubelet = 'kubelet';
export const autoscaler = 'autoscaler';

/** The most replicas that the workload asks for. */
export const replicasMax = 4;

export const replayed: Cluster = {
  api,
  controllers: ['c1', 'c2'],
  kubelet,
  autoscaler,
  clients: ['alice', 'bob'],
  namesMax: 3,
  eventsMax: 3,
  resyncTicks: 30,
  requeueTicks: 4,
  requeueTicksMax: 12,
  retryTicks: 9,
  targetUsage: 10,
  minReplicas: 1,
  maxReplicas: 3,
  windowSamples: 2,
  names: ['web', 'db', 'auto'],
  scaledCount: 1,
};

export const scaledNames = ({ names, scaledCount }: Cluster) => names.slice(-scaledCount);

/** The set that Autoscaler.tla looks at. */
export const scaledName = ({ names }: Cluster): string => names.at(-1) as string;

export const watchersOf = ({ controllers }: Cluster) => [...controllers, kubelet, autoscaler];

export function protocolFor(cluster: Cluster): Protocol {
  const { names: _, scaledCount: __, ...options } = cluster;
  return withSetup(reconciliationLoop(options), cluster);
}

export const clusterOf = setupOf<Cluster>;

/**
 * For refinement: only the API server and these watchers run. They also take messages as inputs. No
 * timer is set, because a retry adds nothing to a network that keeps every message. Without
 * `resyncs`, no Watch is sent.
 */
export function reduced(cluster: Cluster, watchers: readonly string[], resyncs = false): Protocol {
  const whole = reconciliationLoop(cluster);
  const nodes = [api, ...watchers];
  const isKept = (effect: Effect): boolean =>
    effect.kind === 'send'
      ? nodes.includes(effect.message.dest) && (resyncs || effect.message.type !== 'Watch')
      : effect.kind === 'persist';
  const filtered = (step: Step<unknown>) =>
    step && { state: step.state, effects: step.effects.filter(isKept) };
  const adapted = ({ start, receive, input }: AnyProgram): AnyProgram => ({
    start: (...all) => filtered(start(...all)),
    receive: (state, message) => filtered(receive(state, message) as Step<unknown>),
    input: (state, given) =>
      filtered((given.type === 'metrics' ? input : receive)?.(state, given) as Step<unknown>),
  });
  const part = { name: whole.name, nodes, clients: [], program: whole.program };
  return withSetup(mapPrograms(part, adapted), cluster);
}

const recordsOf = ({ nodes }: World) => nodes.get(api)?.records as readonly ApiRecord[];

export const sentIn = ({ network }: World) => network.everSent as readonly Message[];

interface Revision extends Objects {
  /** Whether a user or the autoscaler caused it. */
  readonly isEdit: boolean;
}

const revisions = cachedPerProtocol((records: readonly ApiRecord[]) => {
  const all: Revision[] = [];
  for (const { change, answered } of records) {
    if (change === undefined) continue;
    const { groups } = all.at(-1) ?? noObjects;
    const { name, group } = change;
    const isScaled = (group.set?.generation ?? 0) > (groups.get(name)?.set?.generation ?? 0);
    const isEdit = answered !== undefined || isScaled;
    all.push({ revision: all.length + 1, groups: new Map(groups).set(name, group), isEdit });
  }
  return all;
});

/** The store at each revision from 1 on, rebuilt from the records on the API server's disk. */
export const revisionsOf = (world: World): readonly Revision[] =>
  revisions(recordsOf(world), world);

export const storeOf = (world: World): Objects => revisionsOf(world).at(-1) ?? noObjects;

export const editsIn = (world: World): number =>
  revisionsOf(world).filter(({ isEdit }) => isEdit).length;
