/** The sizes, timeouts and nodes of a blob store. */
import type { NodeId } from '../protocol.ts';

export interface Limits {
  /** The replicas of an extent; default 3. */
  readonly copies: number;
  /** The size of a block, and the number of blocks in an extent; default 65,536 and 64. */
  readonly blockBytes: number;
  readonly extentBlocks: number;
  /**
   * How often an operation tries a new extent or a new lookup, and how often a request to the
   * manager is sent; default 6.
   */
  readonly attemptsMax: number;
  /** How long a front end waits for an extent node; default 10. */
  readonly storageTicks: number;
  /**
   * How often the custodian scans; default 20. With `Infinity` it scans only on the input `scan`.
   */
  readonly scanTicks: number;
  /** How many extents one scan covers; default 256. */
  readonly scanExtents: number;
  /** After how many surveys without a report a node counts as dead; default 5. */
  readonly deadScans: number;
  /** In how many scans in a row an extent must be garbage before it is collected; default 30. */
  readonly graceScans: number;
}

export interface Config extends Limits {
  readonly managers: readonly NodeId[];
  readonly extentNodes: readonly NodeId[];
  /** Those of `extentNodes` that the store did not begin with. */
  readonly addedNodes?: readonly NodeId[];
}

export const defaultLimits: Limits = {
  copies: 3,
  blockBytes: 65_536,
  extentBlocks: 64,
  attemptsMax: 6,
  storageTicks: 10,
  scanTicks: 20,
  scanExtents: 256,
  deadScans: 5,
  graceScans: 30,
};
