/** `verify --shard i/n`: divides the protocols among several machines. */
import { InvalidArgumentError } from 'commander';

/** `index` counts from 1. */
export interface Shard {
  readonly index: number;
  readonly count: number;
}

export function parseShard(text: string): Shard {
  const [index = 0, count = 0] = /^(\d{1,6})\/(\d{1,6})$/.exec(text)?.slice(1).map(Number) ?? [];
  if (index < 1 || index > count)
    throw new InvalidArgumentError('It must be i/n with 1 <= i <= n, for example 2/4.');
  return { index, count };
}

/**
 * Deals out the sorted names in turn. So the order of the arguments does not matter, and sizes
 * differ by at most one.
 */
export function namesInShard(names: readonly string[], { index, count }: Shard): readonly string[] {
  return names.toSorted().filter((_, position) => position % count === index - 1);
}
