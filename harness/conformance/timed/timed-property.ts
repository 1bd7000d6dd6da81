/** Timed properties: bounds on durations, checked in runs that have a clock. */
import type { Effect, NodeId } from '../../../impl/protocol.ts';
import type { Event } from '../../simulation/event.ts';

/** One step of one node, with its time. A crash and a restart are steps too. */
export interface NodeStep<State = unknown> {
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
  step(step: NodeStep): string | undefined;
  /** Time has advanced to `now`, and every earlier step has been reported. */
  advance(now: number): string | undefined;
}

/** A property of durations, given in the model's `timed`. */
export interface TimedProperty {
  readonly name: string;
  /** Starts to observe a run, given the first state of each node. */
  readonly observe: (initial: ReadonlyMap<NodeId, unknown>) => TimedObserver;
}
