/**
 * Finds all behaviours of a specification that explain a trace. The search is breadth-first over
 * (cut, state) pairs and visits each pair once. A cut is the set of events so far (event-order.ts),
 * and its size is the position. While the frontier (the candidates at one position) stays bounded,
 * it takes linear time and constant memory.
 */
import type { Candidate, Moves } from './moves.ts';

export interface Searched {
  /**
   * The candidates at the last position that has any. Undefined if a frontier exceeded the limit.
   */
  readonly layer: readonly Candidate[] | undefined;
  /** The number of pairs that lead to that layer. */
  readonly surviving: number;
}

/** The number of pairs after which the links to them are cut. */
const rememberedMax = 50_000;

export function searchAll(moves: Moves, first: readonly Candidate[]): Searched {
  const { counts, limit } = moves;
  const total = moves.trace.events.length;
  let layer = first;
  let surviving = 0;
  let remembered = 0;
  for (let position = 0; ; position++) {
    if (position < total) layer = moves.withUnlogged(layer);
    counts.explained = Math.max(counts.explained, position);
    counts.states += layer.length;
    counts.widest = Math.max(counts.widest, layer.length);
    if (position === total) break;
    const next = layer.length > limit ? layer : moves.after(layer);
    if (next.length > limit) return { layer: undefined, surviving: 0 };
    if (next.length === 0) break;
    remembered += layer.length;
    layer = next;
    if (moves.renew(() => next) || remembered > rememberedMax) {
      surviving += ancestorCount(layer) - layer.length;
      for (const candidate of layer) candidate.from = [];
      remembered = 0;
    }
  }
  return { layer, surviving: surviving + ancestorCount(layer) };
}

/** The layer itself counts too. */
function ancestorCount(layer: readonly Candidate[]): number {
  const found = new Set(layer);
  for (const { from } of found) for (const earlier of from) found.add(earlier);
  return found.size;
}
