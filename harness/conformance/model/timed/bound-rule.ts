/** The arguments of `within` and `notBefore`. */
import type { NodeId } from '../../../../impl/protocol.ts';
import type { TimedStep } from './timed-property.ts';

/**
 * The keys of obligations: none (`false`, `undefined`), the node's only one (`true`), one key, or
 * several.
 */
export type Keys = boolean | undefined | string | number | Iterable<string | number>;

/**
 * What `within` and `notBefore` share. An obligation belongs to a node and a key, and opens by
 * `pending` or `opens`.
 */
export interface BoundRule<State> {
  /** Selects the nodes, by their state or their name. Default: all. */
  readonly appliesTo?: (state: State, node: NodeId) => boolean;
  /** An obligation is open for as long as the node's state has its key. */
  readonly pending?: (state: State, node: NodeId) => Keys;
  /** The obligations that a step opens. */
  readonly opens?: (step: TimedStep<State>) => Keys;
  /** The obligations that a step ends without a verdict. */
  readonly cancels?: (step: TimedStep<State>) => Keys;
  /** The duration on the node's clock. A function gets the state after the opening step. */
  readonly ticks: number | ((state: State, key: string) => number);
  /** Keys are shared, so one node's step can end an obligation that another node opened. */
  readonly acrossNodes?: boolean;
  /**
   * The bound holds only while all nodes run and all messages arrive on time. A disturbance
   * restarts the duration of `within`, and cancels the wait of `notBefore`. With a list, only these
   * nodes and the links among them count.
   */
  readonly needsNetwork?: boolean | readonly NodeId[];
  /**
   * The protocol measures this duration on the wall clock, so its jumps are tolerated. Default:
   * `monotonic`.
   */
  readonly clock?: 'monotonic' | 'wall';
}

/** The rule of `within`. Opening an obligation that is open already does not move its deadline. */
export interface WithinRule<State> extends BoundRule<State> {
  /** The obligations that a step meets. If such a key is still pending, a new obligation opens. */
  readonly closes?: (step: TimedStep<State>) => Keys;
}

/** The rule of `notBefore`. Opening a wait that is open already extends it. */
export interface NotBeforeRule<State> extends BoundRule<State> {
  /** The keys whose wait must be over at this step. Default: those that stop being pending. */
  readonly forbids?: (step: TimedStep<State>) => Keys;
  /** The wait outlasts a crash of the node that opened it, as a granted lease does. */
  readonly survivesCrash?: boolean;
}
