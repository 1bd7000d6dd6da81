/**
 * The soak: users edit two sets without end, while a third one is scaled for a load that keeps
 * dropping for a moment.
 */
import { defineSoak, type Event, type SoakView } from 'lockstep/model';
import type { ApiServer } from '../../impl/reconciliation-loop/api-server.ts';
import type { Autoscaler } from '../../impl/reconciliation-loop/autoscaler.ts';
import { type Group, groupOf, noObjects } from '../../impl/reconciliation-loop/objects.ts';
import { reconciliationLoop } from '../../impl/reconciliation-loop/reconciliation-loop.ts';
import { desiredState } from './object.ts';
import { convergenceTicks, delayTicks, isStable, localPropertiesOf } from './properties.ts';
import { api, autoscaler, type Cluster, protocolFor, scaledName, watchersOf } from './scopes.ts';
import { drawCluster } from './settings.ts';
import { apply, get, operationsOn, sample, unstable } from './workload.ts';

interface Memory {
  /** The most replicas that the scaled set has had. */
  peak: number;
}

type View = SoakView<Cluster, Memory>;

const thinkTicks = 12;
const roundTripTicks = 2 * delayTicks;

/** One call in this many is an edit. */
const editOneIn = 3;

const objectsIn = ({ state }: View) => state<ApiServer>(api)?.objects ?? noObjects;
const scaledIn = (view: View): Group => groupOf(objectsIn(view), scaledName(view.setting));

/**
 * The load needs the most replicas, but is zero for all but one sample of each window. In the end
 * it stays zero.
 */
function operator(view: View): readonly Event[] {
  const { setting, isLoaded, state } = view;
  const name = scaledName(setting);
  const ready = scaledIn(view).pods.filter((pod) => pod.ready).length;
  const window = state<Autoscaler>(autoscaler)?.windows.get(name)?.recommendations ?? [];
  const lastPeak = window.lastIndexOf(setting.maxReplicas);
  const mayDrop = lastPeak >= 0 && window.length - lastPeak < setting.windowSamples;
  const load = isLoaded && !mayDrop ? setting.maxReplicas * setting.targetUsage : 0;
  return ready > 0 ? [sample(name, load, ready, view.now)] : [];
}

const callTicks = thinkTicks + roundTripTicks + 1;

export const soak = defineSoak<Cluster, Memory>({
  draw: (fc) =>
    drawCluster(fc)
      .filter(({ controllers }) => controllers.length > 1)
      .map((cluster) => ({ ...cluster, namesMax: 3, scaledCount: 1 })),
  memory: () => ({ peak: 0 }),
  cluster: protocolFor,
  object: desiredState,
  stepProperties: localPropertiesOf,
  thinkTicks: [2, thinkTicks],
  load(view) {
    const { setting, random, sequence, client, last } = view;
    const scaled = scaledName(setting);
    if (client === 'alice' && view.state(api) && scaledIn(view).set === null)
      return apply(scaled, setting.minReplicas, 'a');
    const name = random.pick(setting.names.slice(0, 2));
    if (last === undefined || sequence % editOneIn !== 0) return get(random.pick(setting.names));
    return random.pick(operationsOn(name, groupOf(objectsIn(view), name), random.below(60)));
  },
  // A refusal is an answer.
  isSuccess: ({ type }) => type !== 'info',
  operator,
  finalReads: ({ setting }) => setting.names.map(get),
  survives: [
    { kind: 'node down', among: ({ setting }) => setting.controllers },
    { kind: 'inbound partition', among: ({ setting }) => setting.controllers },
    { kind: 'slow node', among: ({ setting }) => watchersOf(setting) },
  ],
  recoversFrom: ['all down', 'network outage'],
  runs: 7,
  ticks: 250,
  stress: { extended: true, build: reconciliationLoop },
  bounds: {
    recoveryTicks: ({ retryTicks }) => retryTicks + roundTripTicks + callTicks,
    failoverTicks: callTicks,
    starvationTicks: callTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'the autoscaler does not follow the drops of the load',
      at: 'always',
      holds(view) {
        const replicas = scaledIn(view).set?.replicas;
        if (replicas === undefined || !view.isLoaded) return true;
        view.memory.peak = Math.max(view.memory.peak, replicas);
        return replicas === view.memory.peak || `it went down to ${replicas}`;
      },
    },
    {
      name: 'the autoscaler has scaled up for the load, and down after it',
      at: 'rest',
      holds: (view) =>
        view.memory.peak === view.setting.maxReplicas &&
        scaledIn(view).set?.replicas === view.setting.minReplicas,
    },
    {
      name: 'the scaled set keeps reaching its desired state',
      withinTicks: (cluster) => 2 * convergenceTicks(cluster),
      holds: (view) => isStable(scaledIn(view)),
    },
    { name: 'every set is stable', at: 'rest', holds: (view) => unstable(objectsIn(view)) ?? true },
  ],
});
