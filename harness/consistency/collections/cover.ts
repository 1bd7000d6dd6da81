/**
 * The core of a value is the open interval from the return of its insertion to the invocation of
 * its removal: the value is present there in every linearization. A removal that found the
 * collection empty needs a linearization point outside all cores. In a priority queue, the removal
 * of a value needs one outside the cores of smaller values. Points are never uncovered again, so
 * union-find gives the next uncovered point.
 */
import type { ValueLifetime } from './collection.ts';

export class Cover {
  readonly #points: Float64Array;
  /**
   * Union-find parents: for each point, a point at or after it on the way to the next uncovered
   * one.
   */
  readonly #next: Int32Array;

  /**
   * `points`: every argument that `next` will get, and every end of a core. Infinity is added, and
   * is never covered.
   */
  constructor(points: readonly number[]) {
    const sorted = Float64Array.from(points).sort();
    let count = 0;
    for (const point of sorted)
      if (count === 0 || sorted[count - 1] !== point) sorted[count++] = point;
    if (count === 0 || sorted[count - 1] !== Number.POSITIVE_INFINITY) {
      this.#points = new Float64Array(count + 1);
      this.#points.set(sorted.subarray(0, count));
      this.#points[count] = Number.POSITIVE_INFINITY;
    } else this.#points = sorted.subarray(0, count);
    this.#next = Int32Array.from(this.#points, (_, index) => index);
  }

  cover({ insertReturn, removeInvoke }: ValueLifetime): void {
    if (insertReturn >= removeInvoke) return;
    const end = lowerBound(this.#points, removeInvoke);
    const start = lowerBound(this.#points, insertReturn);
    let at = this.#find(this.#points[start] === insertReturn ? start + 1 : start);
    while (at < end) {
      this.#next[at] = at + 1;
      at = this.#find(at);
    }
  }

  /** The first uncovered point at or after this one. */
  next(point: number): number {
    return this.#points[this.#find(lowerBound(this.#points, point))]!;
  }

  #find(from: number): number {
    const next = this.#next;
    let root = from;
    while (next[root] !== root) root = next[root]!;
    for (let at = from; at !== root; ) {
      const after = next[at]!;
      next[at] = root;
      at = after;
    }
    return root;
  }
}

/** The first index in an ascending list whose element is not below `value`. */
export function lowerBound(sorted: ArrayLike<number>, value: number): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle]! < value) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * A short chain of values whose cores cover [from, to], or the open interval if `open` is set. Such
 * a chain must exist.
 */
export function coveringChain(
  values: readonly ValueLifetime[],
  { from, to, open = false }: { from: number; to: number; open?: boolean },
): ValueLifetime[] {
  const sorted = values.toSorted((a, b) => a.insertReturn - b.insertReturn);
  const chain: ValueLifetime[] = [];
  let reached = from;
  let best: ValueLifetime | undefined;
  for (let at = 0; ; ) {
    const isStart = open && chain.length === 0;
    for (; at < sorted.length; at++) {
      const { insertReturn, removeInvoke } = sorted[at]!;
      if (insertReturn > reached || (insertReturn === reached && !isStart)) break;
      if (best === undefined || removeInvoke > best.removeInvoke) best = sorted[at];
    }
    if (best === undefined || best.removeInvoke <= reached)
      throw new Error('unreachable: the cores do not cover what they were found to cover');
    chain.push(best);
    reached = best.removeInvoke;
    if (reached > to || (open && reached >= to)) return chain;
  }
}
