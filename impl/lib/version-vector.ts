/**
 * Version vectors (Parker et al., 1983): for each actor, how many of its events are known. They are
 * plain data and can travel in messages. An actor that is absent counts as 0, and may have any
 * name, `constructor` included.
 *
 * For a fixed group, vector-clock.ts has the same operations on arrays.
 */
export type VersionVector = Readonly<Record<Actor, number>>;

/** Whatever numbers its own events: a node, or one incarnation of a node. */
export type Actor = string;

export function countOf(vector: VersionVector, actor: Actor): number {
  return Object.hasOwn(vector, actor) ? (vector[actor] as number) : 0;
}

/** The vector in which the actor has exactly this count. */
export function withCount(vector: VersionVector, actor: Actor, count: number): VersionVector {
  return { ...vector, [actor]: count };
}

/** The events that either vector has: the pointwise maximum. */
export function joinVectors(one: VersionVector, other: VersionVector): VersionVector {
  const newer = Object.entries(other).map(([actor, n]) => [
    actor,
    Math.max(n, countOf(one, actor)),
  ]);
  return { ...one, ...Object.fromEntries(newer) };
}

/** The events that both vectors have: the pointwise minimum, listed for the actors of `one`. */
export function meetVectors(one: VersionVector, other: VersionVector): VersionVector {
  return Object.fromEntries(
    Object.entries(one).map(([actor, count]) => [actor, Math.min(count, countOf(other, actor))]),
  );
}

/**
 * Whether `other` has every event of `one`. If this holds in neither direction, the two are
 * concurrent.
 */
export function isWithin(one: VersionVector, other: VersionVector): boolean {
  return Object.entries(one).every(([actor, count]) => count <= countOf(other, actor));
}
