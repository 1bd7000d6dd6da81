/** Divides the mutants of one protocol among several processes. */

/** One of `count` shares. `index` counts from 0. */
export interface Share {
  readonly index: number;
  readonly count: number;
}

/** The items are dealt out in turn. Without a share, all of them. */
export function inShare<T>(items: readonly T[], share?: Share): readonly T[] {
  return share === undefined ? items : items.filter((_, at) => at % share.count === share.index);
}

/** The items of all shares, in their original order. */
export function interleaved<T>(shares: readonly (readonly T[])[]): readonly T[] {
  const rounds = Math.max(0, ...shares.map(({ length }) => length));
  return Array.from({ length: rounds }, (_, at) =>
    shares.flatMap((share) => share.slice(at, at + 1)),
  ).flat();
}
