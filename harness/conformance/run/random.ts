/**
 * The random choices of a soak. Each run has separate streams, so that dropping a fault leaves the
 * load's choices alone.
 */
import { seededRandom } from '../../lib/random.ts';
import type { Duration, SoakRandom } from '../model/soak-scope.ts';

export interface Random extends SoakRandom {
  ticks(duration: Duration): number;
  shuffled<T>(items: readonly T[]): T[];
}

/**
 * Times are multiples of this. It is a power of two, so sums and differences of times are exact.
 */
const resolution = 1 / 64;

const streams = ['setting', 'network', 'load', 'model', 'transient', 'lasting'] as const;

export function seedOf(seed: number, run: number, stream: (typeof streams)[number]): number {
  const parts = [seed, Math.floor(seed / 2 ** 32), run, streams.indexOf(stream)];
  return parts.reduce((mixed, part) => Math.floor(seededRandom(mixed ^ part)() * 2 ** 31), 0);
}

export function createRandom(seed: number): Random {
  const next = seededRandom(seed);
  const below = (count: number): number => Math.floor(next() * count);
  return {
    below,
    chance: (probability) => next() < probability,
    pick: <T>(items: readonly T[]) => items[below(items.length)] as T,
    ticks(duration) {
      const ticks =
        typeof duration === 'number'
          ? duration
          : duration[0] + next() * (duration[1] - duration[0]);
      return Math.ceil(ticks / resolution) * resolution;
    },
    shuffled: (items) =>
      items
        .map((item) => ({ item, rank: next() }))
        .sort((a, b) => a.rank - b.rank)
        .map(({ item }) => item),
  };
}

/** Draws once for each key. */
export function remembered<Message, T>(
  keyOf: (message: Message) => unknown,
  draw: (message: Message) => T,
): (message: Message) => T {
  const drawn = new Map<unknown, T>();
  return (message) => {
    const key = keyOf(message);
    if (!drawn.has(key)) drawn.set(key, draw(message));
    return drawn.get(key) as T;
  };
}
