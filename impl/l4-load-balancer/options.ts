/** The options of the layer 4 load balancer. Durations are in ticks. */
import { checkPositive } from '../lib/validation/options.ts';
import type { NodeId } from '../protocol.ts';

interface Limits {
  /** The size of the Maglev table: a prime, and ideally 100 times the number of backends. */
  readonly slots: number;
  /**
   * The limit on a balancer's established connections. Further ones are forwarded by hash alone.
   */
  readonly trackedMax: number;
  /** The limit on a balancer's connections that have sent only a SYN. The oldest is evicted. */
  readonly halfOpenMax: number;
  /** A balancer forgets a connection that has sent no data for this long. */
  readonly idleTicks: number;
  /** The period in which a balancer announces its route and polls for the pool. */
  readonly announceTicks: number;
  /** The router withdraws a route that was not announced for this long, like BGP's hold timer. */
  readonly holdTicks: number;
  /** The period of health checks. */
  readonly probeTicks: number;
  /**
   * A backend that has passed no health check for this long, in whole rounds of probes, leaves the
   * pool.
   */
  readonly unhealthyTicks: number;
  /** The period of a client's retransmissions. */
  readonly retryTicks: number;
  /** A client abandons a connection if a call takes this long. */
  readonly timeoutTicks: number;
}

export interface Options extends Partial<Limits> {
  readonly clients: readonly NodeId[];
  readonly balancers: readonly NodeId[];
  readonly backends: readonly NodeId[];
  /** The backends of the first pool. Default: all. */
  readonly active?: readonly NodeId[];
  /**
   * Whether a backend passes a packet of an unknown connection to the previous owner, as in Beamer.
   * Default: true.
   */
  readonly daisyChaining?: boolean;
}

export type Settings = Required<Options>;

const defaults = {
  slots: 1009,
  trackedMax: 65_536,
  halfOpenMax: 256,
  idleTicks: 6_000,
  announceTicks: 20,
  holdTicks: 70,
  probeTicks: 25,
  unhealthyTicks: 90,
  retryTicks: 15,
  timeoutTicks: 150,
} satisfies Limits;

/** Throws RangeError if an option is out of range. */
export function settingsOf(options: Options): Settings {
  const settings = { ...defaults, active: options.backends, daisyChaining: true, ...options };
  const { clients: _, daisyChaining: __, balancers, backends, active, ...limits } = settings;
  checkPositive({ ...limits, balancers: balancers.length, active: active.length });
  const rules = {
    'slots must be a prime, and at least the number of backends':
      isPrime(limits.slots) && limits.slots >= backends.length,
    'active must name only backends': active.every((name) => backends.includes(name)),
    'holdTicks must exceed announceTicks': limits.holdTicks > limits.announceTicks,
    'unhealthyTicks must exceed probeTicks': limits.unhealthyTicks > limits.probeTicks,
  } satisfies object;
  for (const [rule, holds] of Object.entries(rules)) if (!holds) throw new RangeError(rule);
  return settings;
}

function isPrime(count: number): boolean {
  const factors = Array.from({ length: Math.floor(Math.sqrt(count)) - 1 }, (_, at) => at + 2);
  return count >= 2 && factors.every((factor) => count % factor !== 0);
}
