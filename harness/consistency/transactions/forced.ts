/**
 * Checks the weak levels in near-linear time (Biswas and Enea 2019; Moldrup and Pavlogiannis,
 * "AWDIT", PLDI 2025). For monotonic atomic view, read atomic and causal it suffices to consider
 * the writers that a reader must see: if T reads key x from V and must see U, which also writes x,
 * then U precedes V. The level holds if these orders and the known dependencies are acyclic.
 */
import type { LevelName } from '../levels.ts';
import { type Forced, ordersByClock } from './clocks.ts';
import { type Compiled, initial } from './compiled.ts';
import { kinds, slotOf } from './dependencies.ts';
import type { Edges } from './graph.ts';

export type ForcedLevel = Extract<LevelName, 'monotonic-atomic-view' | 'read-atomic' | 'causal'>;

/**
 * Returns `unknown` if the clocks for causal consistency (transactions times sessions) exceed the
 * memory limit.
 */
export function forcedOrders(compiled: Compiled, level: ForcedLevel): Forced[] | 'unknown' {
  return level === 'causal' ? ordersByClock(compiled, 'causal') : directOrders(compiled, level);
}

/** The orders that each transaction forces by its own reads. */
export function directOrders(
  compiled: Compiled,
  level: 'monotonic-atomic-view' | 'read-atomic',
): Forced[] {
  const forced: Forced[] = [];
  for (let t = 0; t < compiled.committed.length; t++) ordersOfReader(compiled, t, level, forced);
  return forced;
}

function ordersOfReader(
  compiled: Compiled,
  t: number,
  level: 'monotonic-atomic-view' | 'read-atomic',
  forced: Forced[],
): void {
  const { reads } = compiled;
  const begin = reads.first[t]!;
  const end = reads.first[t + 1]!;
  if (end - begin < 2) return;
  const looked = new Set<number>();
  for (let slot = begin; slot < end; slot++) {
    const seen = reads.from[slot]!;
    if (seen === initial || looked.has(seen)) continue;
    looked.add(seen);
    // Monotonic atomic view constrains only the reads after the writer was first seen.
    const from = level === 'monotonic-atomic-view' ? slot + 1 : begin;
    writesThatMatter(compiled, seen, { from, end }, (at) => {
      const second = reads.from[at]!;
      if (second !== seen) forced.push({ first: seen, second, reader: t, key: reads.key[at]! });
    });
  }
}

/**
 * Calls `visit` for each read in the range whose key `writer` writes, iterating over the shorter of
 * the two lists.
 */
function writesThatMatter(
  compiled: Compiled,
  writer: number,
  { from, end }: { from: number; end: number },
  visit: (slot: number) => void,
): void {
  const { reads, writes } = compiled;
  if (writes.first[writer + 1]! - writes.first[writer]! <= 1 && end - from <= 1) {
    if (from < end && reads.key[from] === writes.key[writes.first[writer]!]) visit(from);
    return;
  }
  for (let at = from; at < end; at++)
    if (slotOf(compiled, writer, reads.key[at]!) !== -1) visit(at);
}

/** The forced orders as edges of their own kind; those against the initial version are left out. */
export function addForced(forced: readonly Forced[], edges: Edges): void {
  for (const { first, second } of forced)
    if (second !== initial) edges.add(first, second, kinds.forced);
}
