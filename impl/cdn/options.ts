/** The layout of a CDN, and its limits and timeouts. */
import { checkPositive } from '../lib/validation/options.ts';
import type { NodeId } from '../protocol.ts';
import { unreachable } from './message.ts';

export interface Layout {
  readonly origin: NodeId;
  readonly shield: NodeId;
  /** The edges of each point of presence (PoP). */
  readonly pops: readonly (readonly NodeId[])[];
  /** The n-th client is closest to the n-th PoP, counted cyclically. */
  readonly clients: readonly NodeId[];
}

export interface Tuning {
  /** The number of pages in each cache. */
  readonly capacity: number;
  /** How long the shield waits for the origin. */
  readonly originTicks: number;
  /** How long an edge waits for the shield. */
  readonly shieldTicks: number;
  /** How long a client waits for one edge. */
  readonly edgeTicks: number;
  /** The number of edges that a client tries. */
  readonly attemptsMax: number;
  /**
   * How long a purge waits for all edges before it is answered with 504. It still takes effect
   * later.
   */
  readonly purgeTicks: number;
  /** The first wait for the acknowledgement of a purge batch. It doubles twice. */
  readonly retryTicks: number;
  /**
   * The number of purges that the shield retains. An edge that is further behind drops all its
   * pages.
   */
  readonly logMax: number;
  /** The number of purges in one message. */
  readonly batchMax: number;
  /**
   * The period of probes and route updates. A probe is lost if the next one is due before its
   * reply.
   */
  readonly probeTicks: number;
  /** A link is down after this many lost probes in a row. */
  readonly lossesMax: number;
  /** A route is replaced only by one that is shorter by more than this. */
  readonly hysteresisTicks: number;
}

export type CdnSettings = Layout & Tuning;

export const defaultTuning: Tuning = {
  capacity: 1000,
  originTicks: 100,
  shieldTicks: 250,
  edgeTicks: 300,
  attemptsMax: 3,
  purgeTicks: 200,
  retryTicks: 20,
  logMax: 1024,
  batchMax: 64,
  probeTicks: 50,
  lossesMax: 3,
  hysteresisTicks: 2,
};

/** The nodes of the overlay network. */
export function serversOf({ shield, pops }: Layout): readonly NodeId[] {
  return [shield, ...pops.flat()];
}

/** Throws RangeError, naming the option, if the settings cannot work. */
export function checkSettings(settings: CdnSettings): void {
  const { origin, shield: _, pops, clients, ...tuning } = settings;
  checkPositive(tuning);
  const servers = serversOf(settings);
  const nodes = [origin, ...servers, ...clients];
  if (new Set(nodes).size < nodes.length) throw new RangeError('node names must be distinct');
  if (pops.length === 0 || pops.some((edges) => edges.length === 0))
    throw new RangeError('pops must have at least one PoP, and each PoP an edge');
  if (servers.length * tuning.probeTicks + tuning.hysteresisTicks >= unreachable)
    throw new RangeError(`probeTicks times the number of caches must be below ${unreachable}`);
}
