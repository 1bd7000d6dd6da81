/** Read uncommitted to causal, and the session guarantees: exact, and in near-linear time. */
import type { LevelName } from '../levels.ts';
import type { AnomalyName } from './anomalies.ts';
import type { Forced } from './clocks.ts';
import { type Compiled, initial } from './compiled.ts';
import { anyCycle, cyclicPart, type Step } from './cycles.ts';
import { addReads, addRealTime, addSessions, addWrites, kinds } from './dependencies.ts';
import { addForced, type ForcedLevel, forcedOrders } from './forced.ts';
import { Edges } from './graph.ts';
import {
  type SessionLevel,
  sessionCycle,
  sessionLevels,
  sessionOrders,
} from './session-guarantees.ts';
import { type Witness, witnessOf } from './witness.ts';

export type WeakResult = 'ok' | 'unknown' | Witness;

const anomalyOf: Readonly<Record<ForcedLevel | SessionLevel, AnomalyName>> = {
  'read-your-writes': 'missed-own-write',
  'monotonic-reads': 'non-monotonic-read',
  'monotonic-writes': 'non-monotonic-write',
  'writes-follow-reads': 'write-before-its-cause',
  pram: 'session-violation',
  'monotonic-atomic-view': 'G-monotonic',
  'read-atomic': 'fractured-read',
  causal: 'causality-violation',
};

function hasOwnAnomaly(level: LevelName): level is ForcedLevel | SessionLevel {
  return Object.hasOwn(anomalyOf, level);
}

function isOfSessions(level: LevelName): level is SessionLevel {
  return (sessionLevels as readonly string[]).includes(level);
}

function isForced(level: LevelName): level is ForcedLevel {
  return hasOwnAnomaly(level) && !isOfSessions(level);
}

/** Assumes that there are no findings against the level (compiled.ts). */
export function weakLevel(compiled: Compiled, level: LevelName): WeakResult {
  const edges = knownEdges(compiled, level);
  if (level === 'causal') addSessions(compiled, edges);
  const forced = ordersOf(compiled, level);
  if (forced === 'unknown') return 'unknown';
  const missed = forced.find(({ second }) => second === initial);
  if (missed !== undefined && hasOwnAnomaly(level)) {
    const transactions = [missed.first, missed.reader];
    return { anomaly: anomalyOf[level], transactions, forced: [missed] };
  }
  const cycle = isOfSessions(level)
    ? sessionCycle(compiled, level, { base: edges, forced })
    : forcedCycle(compiled, edges, forced);
  return cycle === undefined ? 'ok' : weakWitness(compiled, { cycle, forced, level });
}

/**
 * Read uncommitted or read committed, with session or real-time order (`kinds`) as further edges.
 * Returns a cycle.
 */
export function orderedLevel(
  compiled: Compiled,
  level: LevelName,
  order: number,
): Witness | undefined {
  const edges = knownEdges(compiled, level);
  const { length } = compiled.committed;
  if (order === kinds.session) addSessions(compiled, edges);
  const returns = order === kinds.realTime ? addRealTime(compiled, edges) : 0;
  const found = cyclicPart(length + returns, edges, -1);
  return found && witnessOf(anyCycle(found)!, length);
}

function knownEdges(compiled: Compiled, level: LevelName): Edges {
  const edges = new Edges();
  addWrites(compiled.known, edges, compiled.open);
  if (level !== 'read-uncommitted') addReads(compiled, edges);
  return edges;
}

function ordersOf(compiled: Compiled, level: LevelName): Forced[] | 'unknown' {
  if (isOfSessions(level)) return sessionOrders(compiled, level);
  return isForced(level) ? forcedOrders(compiled, level) : [];
}

function forcedCycle(compiled: Compiled, edges: Edges, forced: readonly Forced[]) {
  addForced(forced, edges);
  const found = cyclicPart(compiled.committed.length, edges, -1);
  return found === undefined ? undefined : anyCycle(found);
}

interface Found {
  readonly cycle: readonly Step[];
  readonly forced: readonly Forced[];
  readonly level: LevelName;
}

function weakWitness({ committed }: Compiled, { cycle, forced, level }: Found): Witness {
  const used = cycle
    .filter(({ kind }) => kind === kinds.forced)
    .map(({ from, to }) => forced.find(({ first, second }) => first === from && second === to)!);
  const witness = witnessOf(cycle, committed.length);
  const isPlain = used.length === 0 && !isOfSessions(level);
  if (isPlain || !hasOwnAnomaly(level)) return witness;
  const readers = used.map(({ reader }) => reader);
  const transactions = [...new Set([...witness.transactions, ...readers])];
  return { ...witness, anomaly: anomalyOf[level], transactions, forced: used };
}
