/** The options of DNS load balancing. The defaults are for ticks of 10 ms. */
import { checkPositive } from '../lib/validation/options.ts';
import type { NodeId } from '../protocol.ts';

export interface Cluster {
  readonly planner: NodeId;
  readonly enactors: readonly NodeId[];
  /** The authoritative name server. */
  readonly nameServer: NodeId;
  /** The address of each server of the service. */
  readonly endpoints: ReadonlyMap<NodeId, string>;
  readonly clients: readonly NodeId[];
  /** The names of the service. They share one plan, and are changed one by one. */
  readonly names: readonly string[];
}

export interface Limits {
  /** The interval of health checks. */
  readonly checkTicks: number;
  /** An endpoint is unhealthy after this many unanswered checks in a row. */
  readonly missesMax: number;
  /** The interval at which an enactor compares the zone with its plan. */
  readonly pollTicks: number;
  /** A plan is deleted once it is this many generations old. */
  readonly plansKept: number;
  readonly ttlSeconds: number;
  readonly secondTicks: number;
  /** A client repeats its query, or tries the next address, after this long. */
  readonly attemptTicks: number;
  /** A client's operation fails after this long. */
  readonly deadlineTicks: number;
}

export type Settings = Cluster & Limits;

const defaults = {
  checkTicks: 50,
  missesMax: 3,
  pollTicks: 40,
  plansKept: 4,
  ttlSeconds: 5,
  secondTicks: 100,
  attemptTicks: 25,
  deadlineTicks: 200,
} satisfies Limits;

/** Throws RangeError if an option is out of range. */
export function settingsOf(options: Cluster & Partial<Limits>): Settings {
  const settings = { ...defaults, ...options };
  const { planner, enactors, nameServer, endpoints, clients, names, ...limits } = settings;
  checkPositive({
    ...limits,
    'the number of enactors': enactors.length,
    'the number of endpoints': endpoints.size,
    'the number of names': names.length,
  });
  if (new Set(endpoints.values()).size < endpoints.size)
    throw new RangeError('two endpoints have the same address');
  return settings;
}
