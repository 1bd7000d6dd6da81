/**
 * The dependencies between transactions for a given version order (Adya 1999, section 3.1): ww to a
 * key's next writer, wr to a reader, rw from a reader to the next writer, plus session and
 * real-time order. Only adjacent versions get edges; the rest follows along ww edges.
 *
 * Real-time edges would be quadratic in number. Instead, the returns form a chain of extra nodes.
 * Each transaction has an edge to its own return, and an edge from the last return before its
 * invocation.
 */
import { type Compiled, initial } from './compiled.ts';
import type { Edges } from './graph.ts';

/**
 * Edge kinds as bit flags. `forced`: an order between two writers that a reader forces (forced.ts).
 * `follows`: the second transaction's session had read from the first (session-guarantees.ts).
 */
export const kinds = {
  ww: 1,
  wr: 2,
  rw: 4,
  session: 8,
  realTime: 16,
  forced: 32,
  follows: 64,
} as const;

/** For each key, all writers of its versions in order, without the initial one. */
export type VersionOrder = readonly (readonly number[])[];

/** Each write's index in its key's version order, by slot of `compiled.writes`. */
export function placesOf({ writes, committed }: Compiled, order: VersionOrder): Int32Array {
  const places = new Int32Array(writes.key.length).fill(-1);
  for (let key = 0; key < order.length; key++) {
    const writers = order[key]!;
    for (let at = 0; at < writers.length; at++) {
      const writer = writers[at]!;
      if (committed[writer] === 0) continue;
      for (let slot = writes.first[writer]!; slot < writes.first[writer + 1]!; slot++)
        if (writes.key[slot] === key) places[slot] = at;
    }
  }
  return places;
}

/** The slot in which the transaction writes the key, or -1. */
export function slotOf({ writes }: Compiled, transaction: number, key: number): number {
  for (let slot = writes.first[transaction]!; slot < writes.first[transaction + 1]!; slot++)
    if (writes.key[slot] === key) return slot;
  return -1;
}

/** Adds wr edges, which do not depend on the version order. */
export function addReads({ reads, committed }: Compiled, edges: Edges): void {
  for (let t = 0; t < committed.length; t++)
    for (let slot = reads.first[t]!; slot < reads.first[t + 1]!; slot++)
      if (reads.from[slot] !== initial) edges.add(reads.from[slot]!, t, kinds.wr);
}

/**
 * Adds ww edges between adjacent versions. `open`: each key's writers that follow its whole known
 * order.
 */
export function addWrites(order: VersionOrder, edges: Edges, open: VersionOrder = []): void {
  order.forEach((writers, key) => {
    for (let at = 1; at < writers.length; at++) edges.add(writers[at - 1]!, writers[at]!, kinds.ww);
    const last = writers.at(-1);
    if (last !== undefined) for (const writer of open[key] ?? []) edges.add(last, writer, kinds.ww);
  });
}

/**
 * Adds rw edges from each reader of a version to the next writer, or to all `open` writers after
 * the last version.
 */
export function addOverwrites(
  compiled: Compiled,
  order: VersionOrder,
  edges: Edges,
  open: VersionOrder = [],
): void {
  const { reads, committed } = compiled;
  const places = placesOf(compiled, order);
  for (let t = 0; t < committed.length; t++) {
    for (let slot = reads.first[t]!; slot < reads.first[t + 1]!; slot++) {
      const key = reads.key[slot]!;
      const from = reads.from[slot]!;
      const at = from === initial ? -1 : places[slotOf(compiled, from, key)]!;
      const next = order[key]![at + 1];
      if (next === undefined) addAll(t, open[key] ?? [], edges);
      else if (next !== t) edges.add(t, next, kinds.rw);
    }
  }
}

function addAll(reader: number, writers: readonly number[], edges: Edges): void {
  for (const writer of writers) if (writer !== reader) edges.add(reader, writer, kinds.rw);
}

/**
 * Adds an edge from each committed transaction to its process's next one. No edge leaves an
 * indeterminate transaction.
 */
export function addSessions({ times, committed }: Compiled, edges: Edges): void {
  const { end, process } = times;
  const last = new Int32Array(committed.length).fill(-1);
  for (let t = 0; t < committed.length; t++) {
    if (committed[t] === 0) continue;
    const id = process[t]!;
    if (last[id] !== -1) edges.add(last[id]!, t, kinds.session);
    if (end[t] !== Number.POSITIVE_INFINITY) last[id] = t;
  }
}

/** Adds the chain of return nodes, numbered after the transactions. Returns their count. */
export function addRealTime({ times, committed }: Compiled, edges: Edges): number {
  const { invoke, end } = times;
  const count = committed.length;
  const returned = byReturn(end, committed);
  for (let at = 0; at < returned.length; at++) {
    edges.add(returned[at]!, count + at, kinds.realTime);
    if (at > 0) edges.add(count + at - 1, count + at, kinds.realTime);
  }
  // Transactions come in the order of their invocations, so the last return before each only moves
  // forward.
  let passed = 0;
  for (let t = 0; t < count; t++) {
    while (passed < returned.length && end[returned[passed]!]! < invoke[t]!) passed++;
    if (committed[t] === 1 && passed > 0) edges.add(count + passed - 1, t, kinds.realTime);
  }
  return returned.length;
}

/** The committed transactions with a finite return time, in return order. */
function byReturn(end: Float64Array, committed: Uint8Array): ArrayLike<number> {
  const { length } = end;
  const returned: number[] = [];
  let isExact = true;
  for (let t = 0; t < length; t++) {
    if (committed[t] === 0 || end[t] === Number.POSITIVE_INFINITY) continue;
    isExact &&= Number.isInteger(end[t]) && Number.isSafeInteger((end[t]! + 1) * length);
    returned.push(t);
  }
  if (!isExact) return returned.sort((a, b) => end[a]! - end[b]!);
  // Pack each integer time with its transaction into one number, which sorts many times faster.
  const both = Float64Array.from(returned, (t) => end[t]! * length + t).sort();
  return both.map((one) => one - length * Math.floor(one / length));
}
