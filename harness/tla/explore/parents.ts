/** The tree of a search: for each row, the row from which it was first reached. */
import type { IntList, StateTable } from './state-table.ts';

/** An initial state has the parent -1. */
export type Parents = Pick<IntList, 'push' | 'at' | 'bytes'>;

/** The states from an initial one to this row, followed by `last`. */
export function traceTo(
  table: StateTable,
  parents: Parents,
  row: number,
  last: Int32Array | undefined,
): Int32Array[] {
  const trace: Int32Array[] = last === undefined ? [] : [last];
  for (let at = row; at >= 0; at = parents.at(at)) {
    const offset = table.offsetOf(at);
    trace.push(table.chunkOf(at).slice(offset, offset + table.width));
  }
  return trace.reverse();
}

/** The level of each of the first `size` rows: 1 for an initial state. */
export function levelsOf(parents: Parents | undefined, size: number): Int32Array {
  const levels = new Int32Array(size);
  const parentOf = (row: number): number => parents?.at(row) ?? -1;
  for (let row = 0; row < size; row++) {
    // A bounded depth-first search may have given the row a parent that was found after it.
    const path: number[] = [];
    for (let at = row; at >= 0 && levels[at] === 0; at = parentOf(at)) path.push(at);
    for (const at of path.reverse()) levels[at] = (levels[parentOf(at)] ?? 0) + 1;
  }
  return levels;
}
