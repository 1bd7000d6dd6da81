/**
 * An immutable map whose keys are hashed into 256 numbered pieces, for protocols that copy or
 * compare their data piece by piece. For any other map of many keys, use sorted-map.ts.
 */
import { withEntry, without } from './sorted-map.ts';

export type LargeMap<T> = ReadonlyMap<number, ReadonlyMap<string, T>>;

export const pieces = 256;

/** Any function of the key would do that spreads keys well. */
export function pieceOf(key: string): number {
  // Records written before operations were validated may have other keys.
  if (typeof key !== 'string') return 0;
  let sum = 0;
  for (let at = 0; at < key.length; at++) sum = (sum * 31 + key.charCodeAt(at)) % pieces;
  return sum;
}

export function valueAt<T>(map: LargeMap<T>, key: string): T | undefined {
  return map.get(pieceOf(key))?.get(key);
}

export function withValue<T>(map: LargeMap<T>, key: string, value: T): LargeMap<T> {
  const index = pieceOf(key);
  return new Map(map).set(index, withEntry(map.get(index) ?? new Map(), key, value));
}

export function withoutKey<T>(map: LargeMap<T>, key: string): LargeMap<T> {
  const index = pieceOf(key);
  return new Map(map).set(index, without(map.get(index) ?? new Map(), key));
}
