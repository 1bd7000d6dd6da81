/**
 * The soak: versions are published and read without end, while the control plane and the stores
 * fail.
 */
import { defineSoak, reboot, type SoakView } from 'lockstep/model';
import type { ControlPlane } from '../../impl/config-distribution/control-plane.ts';
import type { ProxyState } from '../../impl/config-distribution/proxy.ts';
import { effectiveConfigs } from './condition.ts';
import { stalenessTicks } from './properties.ts';
import { type Cluster, control, corrupt, protocolFor } from './scopes.ts';
import { drawCluster } from './settings.ts';
import { changesAfter, lagging } from './workload.ts';

const thinkTicks = 8;

/** An upload to each store, and a poll with its answer for each proxy. */
const backgroundRate = ({ stores, proxies, uploadTicks, pollTicks }: Cluster): number =>
  stores.length / uploadTicks + (2 * proxies.length) / pollTicks;

/** A measured interval may hold one more round. */
const rateMax = (cluster: Cluster): number => 1.2 * backgroundRate(cluster);

const infrastructure = ({ setting }: SoakView<Cluster>) => [control, ...setting.stores];

export const soak = defineSoak({
  draw: drawCluster,
  cluster: protocolFor,
  servers: ({ stores }) => [control, ...stores],
  condition: effectiveConfigs,
  thinkTicks: [2, thinkTicks],
  load({ client, setting, state, random, sequence }) {
    if (client !== control) return { type: 'read', keys: setting.keys };
    const { published } = state(control) as ControlPlane;
    const isStarting = setting.proxies.some((one) => state<ProxyState>(one)?.applied.version === 0);
    const changes = changesAfter(published, setting, sequence);
    // The second of them is always good.
    return { type: 'publish', changes: isStarting ? changes[1] : random.pick(changes) };
  },
  // An oversized publication is refused, as it should be.
  isSuccess: (outcome, { type }) => outcome.type === (type === 'read' ? 'ok' : outcome.type),
  finalReads: ({ client, setting }) =>
    client === control ? [] : [{ type: 'read', keys: setting.keys }],
  survives: [
    { name: 'control plane down', kind: 'node down', among: [control] },
    { name: 'store down', kind: 'node down', among: ({ setting }) => setting.stores },
    {
      name: 'mass restart with control plane and stores down',
      kind: 'all down',
      among: infrastructure,
      begin: (target, { setting }) => (target === control ? setting.proxies.flatMap(reboot) : []),
    },
    {
      name: 'corrupt snapshot',
      among: ({ setting }) => setting.stores,
      begin: (store) => [corrupt(store, 'version')],
    },
    'network outage',
  ],
  runs: 8,
  ticks: 150,
  stress: {
    extended: true,
    build: (options, { keys }) => protocolFor({ ...options, keys }),
    keptOptions: { entriesMax: 'it decides which versions are bad' },
  },
  bounds: {
    // Only the very first read waits for anything.
    recoveryTicks: (cluster) => stalenessTicks(cluster) + 2 * thinkTicks,
    failoverTicks: 2 * thinkTicks,
    starvationTicks: thinkTicks + 1,
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerTickAtRest: rateMax,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'every proxy has the latest version',
      at: 'rest',
      holds({ setting, state }) {
        const { published } = state(control) as ControlPlane;
        const problems = setting.proxies.map((proxy) =>
          lagging(state(proxy) as ProxyState, published, setting),
        );
        return problems.find((problem) => problem !== undefined) ?? true;
      },
    },
  ],
});
