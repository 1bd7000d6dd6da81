/**
 * The orchestrator's state, and what follows from it: the version that each host should run, and
 * the gate's verdict.
 */
import type { NodeId } from '../protocol.ts';
import { type Counts, compare, pooled, type Verdict } from './canary.ts';
import type { Plan, Version } from './message.ts';

export interface RolloutSetting {
  readonly orchestrator: NodeId;
  /** The hosts of each wave. The first wave is the canary, typically one host. */
  readonly waves: readonly (readonly NodeId[])[];
  /** The number of hosts that may be out of service at once. */
  readonly spare: number;
  /** The absolute limit on the error rate of a host with the new version. */
  readonly errorPercentMax: number;
  /**
   * The errors that a host needs to exceed that limit before the bake time has ended; default 1.
   */
  readonly errorsMin?: number;
  /** The bake time: how long a wave runs the new version before the gate evaluates it. */
  readonly bakeTicks: number;
  /** The timeout after which a rollout without progress is rolled back. */
  readonly patienceTicks: number;
  /** The build that every host has at first. */
  readonly first: string;
  /** Whether hosts that do not answer a health check count against `spare`; default: true. */
  readonly checksHealth?: boolean;
}

export interface Orchestrator {
  readonly setting: RolloutSetting;
  readonly plan: Plan;
  /** The hosts that have obeyed their last order, as far as is known. */
  readonly done: ReadonlySet<NodeId>;
  /** The hosts that have reported healthy since the bake time ended. */
  readonly healthy: ReadonlySet<NodeId>;
  /** For canary analysis: the last counts that each host has reported since the bake time ended. */
  readonly samples: ReadonlyMap<NodeId, Counts>;
  /**
   * The hosts that have answered a health check, with the number of timer periods for which that
   * still counts.
   */
  readonly serving: ReadonlyMap<NodeId, number>;
}

export const isForward = ({ phase }: Plan): boolean => phase !== 'steady' && phase !== 'back';
export const hostsOf = ({ setting }: Orchestrator): readonly NodeId[] => setting.waves.flat();
export const isBusy = ({ plan, done }: Orchestrator, host: NodeId): boolean =>
  plan.orders.has(host) && !done.has(host);

/**
 * A rollback checks no health: a host that is down and has no open order must not keep a bad
 * version on the others.
 */
export const checksHealth = ({ setting, plan }: Orchestrator): boolean =>
  setting.checksHealth !== false && plan.phase === 'install';

export const isOutOfService = (state: Orchestrator, host: NodeId): boolean =>
  isBusy(state, host) || (checksHealth(state) && !state.serving.has(host));

/** The hosts of this wave and of those before it. */
export function reachedBy({ setting, plan }: Orchestrator): readonly NodeId[] {
  return setting.waves.slice(0, plan.wave).flat();
}

/**
 * The hosts of the later waves, if the release is compared with them. The last wave has no
 * baseline.
 */
export function baselineOf({ setting, plan }: Orchestrator): readonly NodeId[] {
  return plan.canary === undefined ? [] : setting.waves.slice(plan.wave).flat();
}

/**
 * Each canary is compared on its own, so that healthy hosts cannot hide it. A silent host adds
 * nothing to the baseline.
 */
export function canaryVerdict(state: Orchestrator): Verdict {
  const { canary } = state.plan;
  const hosts = baselineOf(state);
  if (canary === undefined || hosts.length === 0) return 'pass';
  const countsOf = (some: readonly NodeId[]) =>
    pooled(some.flatMap((host) => state.samples.get(host) ?? []));
  const baseline = countsOf(hosts);
  const verdicts = reachedBy(state).map((host) => compare(countsOf([host]), baseline, canary));
  if (verdicts.includes('fail')) return 'fail';
  return verdicts.includes('inconclusive') ? 'inconclusive' : 'pass';
}

export function wantedOf(state: Orchestrator, host: NodeId): Version {
  const { plan } = state;
  return isForward(plan) && reachedBy(state).includes(host) ? plan.newest : plan.good;
}

/** The version that the host still has to be ordered to run, if any. */
export function missingAt(state: Orchestrator, host: NodeId): Version | undefined {
  const wanted = wantedOf(state, host);
  const ordered = state.plan.orders.get(host)?.version.number ?? 0;
  return ordered === wanted.number ? undefined : wanted;
}

export function isConverged(state: Orchestrator): boolean {
  return hostsOf(state).every(
    (host) => missingAt(state, host) === undefined && !isBusy(state, host),
  );
}

/** Missing data is not healthy. No host counts as healthy before the bake time has ended. */
export function isHealthy(state: Orchestrator): boolean {
  return state.plan.phase === 'judge' && reachedBy(state).every((host) => state.healthy.has(host));
}
