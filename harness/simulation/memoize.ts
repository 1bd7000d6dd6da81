/**
 * Memoizes the steps of a node, if the world's options enable it. A step depends only on the node
 * and its input, and a search meets the same few nodes in many worlds.
 */
import type { NodeWorld, World } from './world.ts';

const results = new WeakMap<NodeWorld, Map<unknown, unknown>>();

/**
 * Computes `compute` once for each node and key. The key is a string or a unique object. Exceptions
 * are not cached.
 */
export function memoized<T>(
  { options, clock }: World,
  node: NodeWorld,
  key: unknown,
  compute: () => T,
): T {
  // On a clock, a step also depends on the true time.
  if (options.remembers !== true || clock !== undefined) return compute();
  let known = results.get(node);
  if (known === undefined) {
    known = new Map();
    results.set(node, known);
  }
  const found = known.get(key);
  if (found !== undefined || known.has(key)) return found as T;
  const made = compute();
  known.set(key, made);
  return made;
}
