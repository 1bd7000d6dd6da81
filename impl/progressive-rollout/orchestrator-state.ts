/** What the orchestrator knows, and what follows from it: who should have which version, and who has it. */
import type { NodeId } from '../protocol.ts';
import type { Plan, Version } from './message.ts';

export interface RolloutSetting {
  readonly orchestrator: NodeId;
  /** The hosts of each wave. The first wave is one host, and the last ones are large. */
  readonly waves: readonly (readonly NodeId[])[];
  /** So many hosts may be out of service at once. */
  readonly spare: number;
  /** Of the pages that a host with the new version makes, so many may be errors. */
  readonly errorPercentMax: number;
  /** How long a wave has the new version before the next one begins. */
  readonly bakeTicks: number;
  /** After so long without news a version is rolled back. */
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
  /** The hosts that are well, by what they said since the wave has baked. */
  readonly well: ReadonlySet<NodeId>;
  /** The hosts that have answered a health check, with the number of beats for which that still counts. */
  readonly serving: ReadonlyMap<NodeId, number>;
}

export const isForward = ({ phase }: Plan): boolean => phase !== 'steady' && phase !== 'back';
export const hostsOf = ({ setting }: Orchestrator): readonly NodeId[] => setting.waves.flat();
export const isBusy = ({ plan, done }: Orchestrator, host: NodeId): boolean =>
  plan.orders.has(host) && !done.has(host);

/** A rollback checks no health: a host that is down must not keep a bad version on the others. */
export const checksHealth = ({ setting, plan }: Orchestrator): boolean =>
  setting.checksHealth !== false && plan.phase === 'install';

export const isOutOfService = (state: Orchestrator, host: NodeId): boolean =>
  isBusy(state, host) || (checksHealth(state) && !state.serving.has(host));

/** The hosts of this wave and of those before it. */
export function reachedBy({ setting, plan }: Orchestrator): readonly NodeId[] {
  return setting.waves.slice(0, plan.wave).flat();
}

export function wantedOf(state: Orchestrator, host: NodeId): Version {
  const { plan } = state;
  return isForward(plan) && reachedBy(state).includes(host) ? plan.newest : plan.good;
}

/** Undefined if it is there already. */
export function missingAt(state: Orchestrator, host: NodeId): Version | undefined {
  const wanted = wantedOf(state, host);
  const told = state.plan.orders.get(host)?.version.number ?? 0;
  return told === wanted.number ? undefined : wanted;
}

export function isObeyed(state: Orchestrator): boolean {
  return hostsOf(state).every(
    (host) => missingAt(state, host) === undefined && !isBusy(state, host),
  );
}

/** A host that has not answered is not well. Before the wave has baked, none is. */
export function isWell(state: Orchestrator): boolean {
  return reachedBy(state).every((host) => state.well.has(host));
}
