/**
 * The soak of the rollout: users open pages while good, failing and crashing builds are released,
 * and flags are raised.
 */
import {
  crash,
  defineSoak,
  type Event,
  type NodeId,
  nodeNames,
  restart,
  type SoakView,
  withSetup,
} from 'lockstep/model';
import type { Host } from '../../impl/progressive-rollout/host-state.ts';
import type { Plan } from '../../impl/progressive-rollout/message.ts';
import type { Orchestrator } from '../../impl/progressive-rollout/orchestrator-state.ts';
import { progressiveRollout } from '../../impl/progressive-rollout/progressive-rollout.ts';
import { type Fleet, fleet, protocolFor } from './scopes.ts';
import { release, showTo, turnOff } from './workload.ts';

interface Setting {
  readonly hosts: number;
  readonly spare: number;
}

interface Memory {
  /** The hosts that the crashing build has taken down, with the time of their restart. */
  readonly restartAt: Map<NodeId, number>;
  /** For each version, how often it crashed the canary before the end of the first bake. */
  readonly crashes: Map<number, number>;
}

type View = SoakView<Setting, Memory>;

const builds = ['fine', 'crashes', 'v fails for dave', 'v fails at h2', 'fine', 'v fails at h1'];
/** The time allowed for a restarted host to serve, and for a client to try the next host. */
const rejoinTicks = 20;
const retryTicks = 15;
const flags = ['cart', 'cart.2'];
const canary = { pagesMin: 4, marginPercent: 10, z: 1 };
const hostsOf = ({ hosts }: Setting): readonly NodeId[] => nodeNames('h', hosts);
const planOf = ({ state }: View): Plan | undefined => state<Orchestrator>('orchestrator')?.plan;

/**
 * The build `crashes` takes its host down on every request of a user. A supervisor restarts the
 * host.
 */
function crashLoop(view: View, host: NodeId): readonly Event[] {
  const { memory, now, state } = view;
  if (now >= (memory.restartAt.get(host) ?? Number.POSITIVE_INFINITY)) {
    memory.restartAt.delete(host);
    return view.faulty.includes(host) ? [] : [restart(host)];
  }
  const running = state<Host>(host);
  if (running?.memory.runs.version.build !== 'crashes' || running.work.size === 0) return [];
  if (view.faulty.includes(host)) return [];
  const plan = planOf(view);
  const { number } = running.memory.runs.version;
  if (plan?.wave === 1 && plan.phase === 'bake')
    memory.crashes.set(number, (memory.crashes.get(number) ?? 0) + 1);
  memory.restartAt.set(host, now + 3);
  return [crash(host)];
}

function operator(view: View): readonly Event[] {
  const { setting, now, isLoaded, random } = view;
  const events = hostsOf(setting).flatMap((host) => crashLoop(view, host));
  const plan = planOf(view);
  if (!isLoaded || now % 10 !== 0) return events;
  if (plan?.phase === 'steady')
    events.push(
      release(
        builds[plan.newest.number % builds.length] as string,
        plan.newest.number === 1 ? undefined : canary,
      ),
    );
  events.push(showTo(Math.min(100, Math.ceil(now / 15)), random.pick(flags)));
  return now === 700 ? [...events, turnOff()] : events;
}

/** A client tries one host after another. It may miss each of them once. */
const roundTicks = ({ hosts }: Setting): number => (hosts + 1) * retryTicks;

function fleetFor(setting: Setting): Fleet {
  const hosts = hostsOf(setting);
  return {
    ...fleet,
    waves: [hosts.slice(0, 1), hosts.slice(1)],
    spare: setting.spare,
    bakeTicks: 80,
    errorsMin: setting.hosts - 3,
  };
}

export const soak = defineSoak<Setting, Memory>({
  draw: (fc) => fc.record({ hosts: fc.constantFrom(4, 5), spare: fc.constantFrom(1, 1, 2) }),
  memory: () => ({ restartAt: new Map(), crashes: new Map() }),
  cluster: (setting) => protocolFor(fleetFor(setting)),
  servers: hostsOf,
  load(view) {
    // Erin's pages fail with every build. That may stop a good one by chance, so she comes after
    // the first.
    const users = [view.client, 'dave', planOf(view)?.good.number ? 'erin' : ''];
    return { user: view.random.pick(users), flag: view.random.pick(flags) };
  },
  thinkTicks: [0, 6],
  operator,
  operatorTicks: 1,
  survives: [
    'node down',
    'node isolated',
    { name: 'the orchestrator is down', kind: 'node down', among: ['orchestrator'] },
  ],
  recoversFrom: ['all down'],
  runs: 5,
  ticks: 200,
  settleTicks: 400,
  stress: {
    extended: true,
    build: (options, setting) => withSetup(progressiveRollout(options), fleetFor(setting)),
  },
  bounds: {
    recoveryTicks: (setting) => rejoinTicks + roundTicks(setting),
    failoverTicks: (setting) => 2 * roundTicks(setting),
    // A client may meet each host during its upgrade, and again during its rollback.
    starvationTicks: (setting) => 2 * roundTicks(setting),
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  condition: true,
  checks: [
    {
      name: 'a build that keeps crashing its canary reaches no later wave',
      at: 'always',
      holds(view) {
        const plan = planOf(view);
        const crashes = view.memory.crashes.get(plan?.newest.number ?? 0) ?? 0;
        return plan?.wave !== 2 || crashes < 2 || `it crashed ${crashes} times`;
      },
    },
    {
      name: 'a good build was accepted, and all hosts run the last accepted one',
      at: 'rest',
      holds(view) {
        const { phase, good } = planOf(view) as Plan;
        const runs = (host: NodeId) => view.state<Host>(host)?.memory.runs.version.number;
        const isEverywhere = hostsOf(view.setting).every((host) => runs(host) === good.number);
        return phase === 'steady' && good.number > 0 && isEverywhere;
      },
    },
  ],
});
