/**
 * Infers part of a register's version order without a search, as Elle does. The initial version is
 * first. A transaction that reads a version and writes the key follows that version. A writer that
 * a reader must see precedes the one that it read from (forced.ts), and a writer that another
 * writer must see precedes it (timed-writers.ts). The inference is sound but incomplete: a cycle is
 * a violation, and no cycle proves nothing.
 */
import type { Forced } from './clocks.ts';
import { type Compiled, initial } from './compiled.ts';
import { addOverwrites, addReads, addWrites, kinds, slotOf } from './dependencies.ts';
import { Edges } from './graph.ts';
import { timedWriters } from './timed-writers.ts';

/** A history with more edges than this is left to the heuristic and the search. */
const edgesMax = 20_000_000;

/**
 * The edges of a list-append history. Unobserved appends follow all observed ones and have no
 * readers, so if these edges are acyclic, ordering those appends topologically adds no cycle. The
 * edges are then `whole`: they decide each level that forbids every cycle.
 */
export function edgesOfLists(compiled: Compiled): { edges: Edges; whole: boolean } {
  const edges = new Edges(compiled.reads.key.length * 2 + 1024);
  const { known, open, reads } = compiled;
  let count = 0;
  for (const key of reads.key) count += open[key]!.length;
  const whole = count < edgesMax;
  addReads(compiled, edges);
  addWrites(known, edges, open);
  addOverwrites(compiled, known, edges, whole ? open : []);
  return { edges, whole };
}

/**
 * The ww, wr and rw edges common to all version orders of a register history. `inTime` is the edge
 * kind (session or real time) that the level includes in visibility, or 0.
 */
export function inferredEdges(
  compiled: Compiled,
  forced: readonly Forced[],
  inTime: number,
): Edges {
  const edges = new Edges();
  addReads(compiled, edges);
  const { reads, committed } = compiled;
  const readers = readersBySlot(compiled);
  const overwrite = (key: number, first: number, second: number) => {
    if (first !== initial) edges.add(first, second, kinds.ww);
    const slot = first === initial ? -1 - key : slotOf(compiled, first, key);
    for (const reader of readers.get(slot) ?? [])
      if (reader !== second) edges.add(reader, second, kinds.rw);
  };
  compiled.open.forEach((open, key) => {
    const last = compiled.known[key]!.at(-1) ?? initial;
    for (const writer of open) if (edges.count < edgesMax) overwrite(key, last, writer);
  });
  for (const { first, second, key } of forced)
    if (second !== initial && edges.count < edgesMax) overwrite(key, first, second);
  if (inTime !== 0)
    for (const { key, first, second } of timedWriters(compiled, inTime))
      if (edges.count < edgesMax) overwrite(key, first, second);
  for (let t = 0; t < committed.length; t++)
    for (let slot = reads.first[t]!; slot < reads.first[t + 1]!; slot++)
      if (slotOf(compiled, t, reads.key[slot]!) !== -1 && edges.count < edgesMax)
        overwrite(reads.key[slot]!, reads.from[slot]!, t);
  return edges;
}

/**
 * Readers keyed by the slot of the write that they read. The initial version of key k has slot -1 -
 * k.
 */
function readersBySlot(compiled: Compiled): Map<number, number[]> {
  const { reads, committed } = compiled;
  const readers = new Map<number, number[]>();
  for (let t = 0; t < committed.length; t++)
    for (let at = reads.first[t]!; at < reads.first[t + 1]!; at++) {
      const key = reads.key[at]!;
      const from = reads.from[at]!;
      const slot = from === initial ? -1 - key : slotOf(compiled, from, key);
      const list = readers.get(slot);
      if (list === undefined) readers.set(slot, [t]);
      else list.push(t);
    }
  return readers;
}
