/**
 * The interface of the six types: a join-semilattice whose elements grow (Shapiro, Preguica,
 * Baquero and Zawirski, Conflict-free replicated data types, SSS 2011), with delta-mutators: an
 * update does not change the state, it makes a small element, its delta, which every replica joins
 * to what it has (Almeida, Shoker and Baquero, JPDC 2018). Elements are joined together with their
 * causal contexts, which distinguish removed items from unknown ones.
 */
import type { Actor, Dot } from './dot.ts';

/** The dot and the clocks of an update. */
export interface UpdateEvent {
  /** The name of this event, and the actor in it. */
  readonly dot: Dot;
  readonly actor: Actor;
  /** A Lamport clock: one more than the number of updates that the replica has seen. */
  readonly lamport: number;
  /** The local timestamp, in any unit. It may be arbitrarily wrong. */
  readonly clock: number;
}

/**
 * One update as a lattice element: `state` is what it adds, `covers` are the dots of what it
 * replaces.
 */
export interface Mutation<State> {
  readonly state: State;
  readonly covers: readonly Dot[];
}

/** An element, and whether its owner has seen an event. */
export interface Seen<State> {
  readonly state: State;
  readonly saw: (dot: Dot) => boolean;
}

export interface Crdt<State, Update, Value> {
  readonly bottom: State;
  /** The least upper bound: commutative, associative, idempotent. */
  join(a: Seen<State>, b: Seen<State>): State;
  /**
   * The result of `join` for a delta that the owner of `state` has not seen, without reading the
   * whole state. Types with small states omit it. Undefined means that this delta needs `join`.
   */
  joinDelta?(state: State, delta: Mutation<State>): State | undefined;
  /**
   * The delta of an update in this state; undefined if it is invalid, such as the deletion of an
   * absent element.
   */
  mutate(state: State, update: Update, event: UpdateEvent): Mutation<State> | undefined;
  /** The value that a read returns. */
  value(state: State): Value;
}
