/** For scenarios that bound a node's disk: compaction that keeps every record is correct, but useless. */
import type { FinishedRun } from 'lockstep/model';

/** The number of the node's records before and after compaction, as `3 records compact to 1`. */
export function compactedCount(node: string): (run: FinishedRun) => string {
  return ({ world }) => {
    const records = world.nodes.get(node)?.records ?? [];
    const kept = world.protocol.program(node).compacted?.(node, records) ?? records;
    return `${records.length} records compact to ${kept.length}`;
  };
}
