/**
 * Causal contexts: sets of dots (Almeida, Shoker and Baquero, Delta state replicated data types,
 * JPDC 2018, section 7.1). A replica sees the events of every actor without gaps, so its context is
 * a version vector. A dot that was seen while its value is not in the state was removed: this
 * replaces tombstones.
 */
import { countOf, type VersionVector, withCount } from '../lib/version-vector.ts';
import { type Actor, type Dot, dotOf, partsOf } from './dot.ts';

/** actor -> n: dots 1 to n of the actor are in the set. */
export type CausalContext = VersionVector;

export function contains(context: CausalContext, dot: Dot): boolean {
  const { actor, n } = partsOf(dot);
  return n <= countOf(context, actor);
}

/** The set and the next event of an actor. */
export function withDot(context: CausalContext, dot: Dot): CausalContext {
  const { actor, n } = partsOf(dot);
  return withCount(context, actor, n);
}

/** The n of the actor's next event, in a context that has seen all of the actor's events. */
export function nextOf(context: CausalContext, actor: Actor): number {
  return countOf(context, actor) + 1;
}

/**
 * The number of dots. For a causally closed set this is a Lamport clock: a replica that has seen an
 * event has also seen its causal past.
 */
export function sizeOf(context: CausalContext): number {
  return Object.values(context).reduce((size, n) => size + n, 0);
}

/** The dots of a that are not in b; of one actor in their order. */
export function missingFrom(a: CausalContext, b: CausalContext): readonly Dot[] {
  const dots: Dot[] = [];
  for (const [actor, n] of Object.entries(a))
    for (let next = nextOf(b, actor); next <= n; next++) dots.push(dotOf(actor, next));
  return dots;
}
