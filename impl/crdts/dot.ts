/**
 * A dot names the n-th update of an actor, and an actor is one incarnation of a replica: `a#2.5` is
 * the fifth update of a's second incarnation. A restarted replica never continues an old
 * incarnation. Its disk may be an old backup, and it would reuse dots.
 */
import type { NodeId } from '../protocol.ts';

/** `a#2`. The order of these texts breaks ties between equal timestamps. */
export type Actor = string;
/** `a#2.5` */
export type Dot = string;

export function actorOf(replica: NodeId, incarnation: number): Actor {
  return `${replica}#${incarnation}`;
}

export function dotOf(actor: Actor, n: number): Dot {
  return `${actor}.${n}`;
}

/**
 * The actor and the counter of a dot. The last `.` separates them, so that a replica may have any
 * name.
 */
export function partsOf(dot: Dot): { readonly actor: Actor; readonly n: number } {
  const point = dot.lastIndexOf('.');
  return { actor: dot.slice(0, point), n: Number(dot.slice(point + 1)) };
}
