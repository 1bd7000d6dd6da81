/** Counts the attempts to race each pair, so that the suite's later requests do not repeat them. */
import { nameOf } from './describe-race.ts';
import type { Member } from './write.ts';

/** How often two shapes are tried, if their requests cannot be raced from the saved rows. */
const attemptsMax = 3;
/** How often a route is raced against itself, each time with another shape. */
const variantsMax = 3;

export type Members = readonly [Member, Member];

export const areTwins = ([first, second]: Members): boolean => first === second;

/** A key that is equal for pairs whose requests have the same shapes, in either order. */
const shapesOf = (members: Members): string =>
  String([...new Set(members)].map(({ write }) => write.shape).sort());

function increment(counts: Map<string, number>, key: string): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

export class Attempts {
  /** The attempts to race each pair of shapes, by `shapesOf`. */
  readonly #counts = new Map<string, number>();
  /** The pairs of shapes that have been raced, by `shapesOf`. */
  readonly #racedShapes = new Set<string>();
  /** The number of variants that have been raced, by the name of the pair. */
  readonly #variants = new Map<string, number>();
  /** The shapes that have waited for a worker. Each attempt with a partner would take seconds. */
  readonly #waitingShapes = new Set<string>();

  noteAttempt(members: Members): void {
    increment(this.#counts, shapesOf(members));
  }

  /** Must be called once the pair has a state from which it can be raced. */
  noteRaced(members: Members): void {
    this.#racedShapes.add(shapesOf(members));
    increment(this.#variants, nameOf(members));
    // The worker may only have held a lock that the request needs.
    for (const { write } of members) this.#waitingShapes.delete(write.shape);
  }

  noteWaitForWorker(members: Members): void {
    if (areTwins(members)) this.#waitingShapes.add(members[0].write.shape);
  }

  areLeft(members: Members): boolean {
    const mayWait = members.some(({ write }) => this.#waitingShapes.has(write.shape));
    if (mayWait && !areTwins(members)) return false;
    const shapes = shapesOf(members);
    const variants = this.#variants.get(nameOf(members)) ?? 0;
    return (
      (this.#counts.get(shapes) ?? 0) < attemptsMax &&
      variants < (areTwins(members) ? variantsMax : 1) &&
      !this.#racedShapes.has(shapes)
    );
  }
}
