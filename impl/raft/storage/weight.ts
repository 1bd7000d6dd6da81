/**
 * Weights: a cheap estimate of how large entries and stores are, by which batches, chunks and files
 * are bounded. A weight counts the UTF-16 code units of the strings and a constant for the rest, so
 * it never reads a string. The encoding of an item has at most `bytesPerWeight` times as many
 * bytes; for long ASCII strings, weight and bytes are about equal.
 */
import type { Entry } from '../command.ts';

export const bytesPerWeight = 3;

/** The UTF-16 code units of all strings in a value, field names aside. */
function textOf(value: unknown): number {
  if (typeof value === 'string') return value.length;
  return typeof value === 'object' && value !== null
    ? totalWeight(Object.values(value), textOf)
    : 0;
}

/** Field names, and a constant for each field or item. */
function structureOf(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0;
  let sum = 0;
  if (Array.isArray(value)) for (const item of value) sum += 4 + structureOf(item);
  else for (const name in value) sum += 4 + name.length + structureOf(Reflect.get(value, name));
  return sum;
}

/** The constant 32 covers the numbers of an entry and an operation of up to four short fields. */
export function entryWeight({ term, command, configuration }: Entry): number {
  if (configuration) return entryWeight({ term, command }) + pairWeight(['', configuration]);
  if (command === 'NoOp') return 4;
  const { client, operation } = command;
  return Math.max(32, 3 + structureOf(operation)) + client.length + textOf(operation);
}

export function pairWeight([key, value]: readonly [string, unknown]): number {
  return 8 + key.length + textOf(value) + structureOf(value);
}

export function totalWeight<T>(items: Iterable<T>, weigh: (item: T) => number): number {
  let sum = 0;
  for (const item of items) sum += weigh(item);
  return sum;
}

/**
 * The first items that together weigh at most `max`. The very first one is always included, so that
 * there is progress.
 */
export function firstWithin<T>(
  items: Iterable<T>,
  weigh: (item: T) => number,
  max: number,
): readonly T[] {
  const taken: T[] = [];
  let sum = 0;
  for (const item of items) {
    sum += weigh(item);
    if (sum > max && taken.length > 0) break;
    taken.push(item);
  }
  return taken;
}

/** Stops at the first item beyond `max`. */
export function weighsMore<T>(
  items: Iterable<T>,
  weigh: (item: T) => number,
  max: number,
): boolean {
  let sum = 0;
  for (const item of items) {
    sum += weigh(item);
    if (sum > max) return true;
  }
  return false;
}
