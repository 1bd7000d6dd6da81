/** The tree of a breadth-first search: for each row, the row from which it was first reached. */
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
