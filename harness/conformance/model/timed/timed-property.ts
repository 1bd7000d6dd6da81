/** Timed properties: bounds on durations, checked in runs that have a clock. */
import type { Effect, NodeId } from '../../../../impl/protocol.ts';
import type { Event } from '../../../simulation/event.ts';

/**
 * One step of one node, with its time. A crash, a restart, a drift, a jump and a pause are steps
 * too.
 *
 * @example
 * const isTimeout = ({ event }: TimedStep): boolean => event.type === 'timer';
 */
export interface TimedStep<State = unknown> {
  /** The true time in ticks since the start of the run. */
  readonly at: number;
  readonly node: NodeId;
  readonly event: Event;
  /** The effects that were carried out, in order. */
  readonly effects: readonly Effect[];
  /** The node's state around the step. Undefined while the node is down. */
  readonly before: State | undefined;
  readonly after: State | undefined;
}

/** Follows one run. Both methods return a description of the violation, or undefined. */
export interface TimedObserver {
  step(step: TimedStep): string | undefined;
  /** Time has advanced to `now`, and every earlier step has been reported. */
  advance(now: number): string | undefined;
  /**
   * Up to `at`, a message was lost or late, a link was blocked, or a node was down or paused. It is
   * called before the `step` or `advance` of the same moment. `nodes` has that node, or the two
   * ends of the link.
   */
  disturbed?(at: number, nodes: readonly NodeId[]): void;
  counts?(): TimedCounts;
}

/**
 * How many obligations a property opened, and how many of them were met or violated instead of
 * cancelled or left open.
 */
export interface TimedCounts {
  readonly triggered: number;
  readonly decided: number;
}

/** What an observer must know about the driver of its run. */
export interface ObservedDriver {
  /** The driver calls `disturbed`. Otherwise properties that need the network are not checked. */
  readonly reportsDisturbances?: boolean;
  /** A bound on drift that the driver does not report as steps. */
  readonly drift?: number;
}

/** A property of durations, given in the model's `timed`. */
export interface TimedProperty {
  readonly name: string;
  /** It is checked only by a driver that reports disturbances. Replay and the soak do. */
  readonly needsNetwork?: boolean;
  /** Starts to observe a run, given the first state of each node. */
  readonly observe: (
    initial: ReadonlyMap<NodeId, unknown>,
    driver?: ObservedDriver,
  ) => TimedObserver;
}
