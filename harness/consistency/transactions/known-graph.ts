/**
 * Checks levels on a graph of known dependencies, and finds the violating cycle and the name of its
 * anomaly.
 */
import type { LevelName } from '../levels.ts';
import type { Forced } from './clocks.ts';
import { type Compiled, initial } from './compiled.ts';
import {
  anyCycle,
  type CyclicPart,
  cycleAfter,
  cycleWithOne,
  cyclicPart,
  type Step,
} from './cycles.ts';
import {
  addOverwrites,
  addReads,
  addRealTime,
  addSessions,
  addWrites,
  kinds,
  placesOf,
  slotOf,
  type VersionOrder,
} from './dependencies.ts';
import { directOrders } from './forced.ts';
import { Edges } from './graph.ts';
import { edgesOfLists, inferredEdges } from './inferred.ts';
import type { Saturated } from './saturation.ts';
import { shapes } from './shapes.ts';
import { type Witness, witnessOf } from './witness.ts';

export interface KnownGraph {
  /** Absent where only part of the order is known. */
  readonly order: VersionOrder | undefined;
  /** Transactions, and one node for each return. */
  readonly nodes: number;
  readonly edges: Edges;
  /**
   * Whether acyclicity of these edges proves a level that forbids every cycle. Always true if
   * `order` is set.
   */
  readonly whole: boolean;
  /** What the edges were inferred from, where the order is not known. */
  readonly forced: readonly Forced[];
  readonly cyclicParts: Map<number, CyclicPart | undefined>;
}

/**
 * Without `order`, uses the inferred dependencies (inferred.ts), including those from the level's
 * `inTime` order.
 */
export function knownGraph(
  compiled: Compiled,
  order: VersionOrder | undefined,
  inTime = 0,
): KnownGraph {
  const { edges, whole, forced } =
    order === undefined ? inferred(compiled, inTime) : { ...ordered(compiled, order), forced: [] };
  addSessions(compiled, edges);
  const times = addRealTime(compiled, edges);
  const nodes = compiled.committed.length + times;
  return { order, nodes, edges, whole, forced, cyclicParts: new Map() };
}

/** What saturation found, as a graph of its own. */
export function saturatedGraph({ nodes, edges, forced }: Saturated): KnownGraph {
  return { order: undefined, nodes, edges, whole: false, forced, cyclicParts: new Map() };
}

function inferred(compiled: Compiled, inTime: number) {
  if (compiled.model === 'list-append') return { ...edgesOfLists(compiled), forced: [] };
  const forced = directOrders(compiled, 'read-atomic');
  return { edges: inferredEdges(compiled, forced, inTime), whole: false, forced };
}

function ordered(compiled: Compiled, order: VersionOrder) {
  const edges = new Edges(compiled.reads.key.length * 2 + 1024);
  addReads(compiled, edges);
  addWrites(order, edges);
  addOverwrites(compiled, order, edges);
  return { edges, whole: true };
}

export function forbiddenCycle(
  compiled: Compiled,
  graph: KnownGraph,
  level: LevelName,
): Witness | undefined {
  const shape = shapes[level];
  const isOfConflicts = shape.forbids === 'conflicts';
  const found = cyclicPartOf(graph, isOfConflicts ? kinds.ww | kinds.wr : shape.edges);
  const steps = found === undefined ? undefined : shapeCycle(found, level);
  const missed = isOfConflicts && steps === undefined ? missedWriter(compiled, graph) : undefined;
  const cycle = steps ?? missed;
  if (cycle === undefined) return undefined;
  const witness = witnessOf(cycle, compiled.committed.length);
  const forced = graph.forced.filter(({ second }) => witness.transactions.includes(second));
  return forced.length === 0 ? witness : { ...witness, forced };
}

function cyclicPartOf(graph: KnownGraph, mask: number): CyclicPart | undefined {
  if (!graph.cyclicParts.has(mask))
    graph.cyclicParts.set(mask, cyclicPart(graph.nodes, graph.edges, mask));
  return graph.cyclicParts.get(mask);
}

function shapeCycle(found: CyclicPart, level: LevelName): Step[] | undefined {
  const shape = shapes[level];
  if (shape.forbids === 'after') return cycleAfter(found, shape.before!);
  if (shape.forbids === 'single') return cycleWithOne(found);
  return anyCycle(found);
}

/**
 * Update atomic needs only direct visibility: a transaction must not miss a writer that it reads
 * from or overwrites.
 */
function missedWriter(compiled: Compiled, { order }: KnownGraph): Step[] | undefined {
  if (order === undefined) return undefined;
  const { reads, writes, committed } = compiled;
  const places = placesOf(compiled, order);
  const placeIn = (t: number, key: number) => {
    const slot = slotOf(compiled, t, key);
    return slot === -1 ? -1 : places[slot]!;
  };
  for (let t = 0; t < committed.length; t++) {
    const readFrom = new Set(reads.from.subarray(reads.first[t]!, reads.first[t + 1]!));
    const own = writes.key.subarray(writes.first[t]!, writes.first[t + 1]!);
    for (let slot = reads.first[t]!; slot < reads.first[t + 1]!; slot++) {
      const key = reads.key[slot]!;
      const from = reads.from[slot]!;
      const writers = order[key]!;
      for (let at = from === initial ? 0 : placeIn(from, key) + 1; at < writers.length; at++) {
        const writer = writers[at]!;
        if (writer === t) continue;
        const overwrites = own.some((k) => {
          const place = placeIn(writer, k);
          return place !== -1 && place < placeIn(t, k);
        });
        if (!overwrites && !readFrom.has(writer)) continue;
        const kind = overwrites ? kinds.ww : kinds.wr;
        return [
          { from: t, to: writer, kind: kinds.rw },
          { from: writer, to: t, kind },
        ];
      }
    }
  }
  return undefined;
}
