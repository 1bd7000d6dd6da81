/** The definition of the placement, without ring.ts, which the properties check against it. */
import type { Owners, Setting, View } from '../../impl/consistent-hashing/view.ts';
import { murmur3 } from '../../impl/lib/hash/murmur3.ts';
import { cached } from '../lib/cached.ts';

/** The servers by the clockwise distance from the key to their nearest virtual node. */
export function walkOf(
  servers: readonly string[],
  placesEach: number,
  key: string,
): readonly string[] {
  const point = murmur3(key);
  const distance = (node: string): number =>
    Math.min(...Array.from({ length: placesEach }, (_, n) => (murmur3(node, n) - point) >>> 0));
  const distances = new Map(servers.map((node) => [node, distance(node)]));
  return servers.toSorted(
    (one, other) => Number(distances.get(one)) - Number(distances.get(other)),
  );
}

const walksOf = cached((_: Setting) => new Map<string, readonly string[]>());

export function ownersOf(setting: Setting, view: View, key: string): Owners {
  const { servers, ring, copies } = setting;
  const walk = walksOf(setting).get(key) ?? walkOf(servers, ring.length / servers.length, key);
  walksOf(setting).set(key, walk);
  const among = (members: readonly string[]): readonly string[] =>
    walk.filter((node) => members.includes(node)).slice(0, copies);
  return { old: among(view.old), new: among(view.new) };
}
