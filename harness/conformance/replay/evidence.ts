/**
 * The statistics of a replay: its size, the spec actions covered, the effective faults and the
 * operations checked. A replay below the model's minimums proves nothing, and its verdict is
 * `vacuous`.
 */

import type { FaultTallies } from '../../simulation/effective-faults.ts';
import type { Event } from '../../simulation/event.ts';
import { type Fault, faultKinds } from '../../simulation/fault.ts';
import type { Spec } from '../../tla/spec.ts';
import { activate } from '../../tla/variants.ts';
import { checkedActions } from '../mapping/explained.ts';
import type { Session } from '../mapping/session.ts';
import { edgesTaken } from '../mapping/session.ts';
import type { Model } from '../model/model.ts';
import type { FaultCount, ReplayResult } from '../result/result.ts';
import { outcomeCounts, toHistory } from '../run/operations.ts';
import type { Run } from '../run/run.ts';
import { faultCountsOf } from '../run/run-counts.ts';
import { addTimedRun, noTimedFigures, timedShortfalls } from './timed-evidence.ts';

export type Measures = Pick<
  ReplayResult,
  | 'histories'
  | 'events'
  | 'eventsByType'
  | 'offers'
  | 'faults'
  | 'operations'
  | 'outcomes'
  | 'actions'
  | 'edges'
  | 'timed'
>;

export interface Meter {
  /**
   * `refused` has the workload events that the programs refused. A run in a variation has its own
   * session and model.
   */
  add(run: Run, refused?: readonly Event[], played?: Session, varied?: Model): void;
  total(): Measures;
  /** The names of the timed properties of the model and of its variations. */
  timedNames(): readonly string[];
  /** The most informative run that is short enough for a diagram, if there is one. */
  sample(): Run | undefined;
}

/**
 * Accumulates statistics over runs. Operations count only if the model has an object or a condition
 * that checks them.
 */
export function createMeter(model: Model, session: Session): Meter {
  let histories = 0;
  let events = 0;
  let timed = noTimedFigures;
  const timedNames = new Set(model.timed?.map(({ name }) => name));
  const allowed = new Set(model.replay.faults);
  const eventsByType: Record<string, number> = {};
  const actions: Record<string, number> = {};
  const offers: Offers = {};
  for (const name of session.spec.steps) actions[name] = 0;
  const edges = new Set<string>();
  /** State IDs are local to a specification, and each setting may have its own. */
  const specs = new WeakMap<Spec, number>();
  let specCount = 0;
  const injected = new Map<Fault, number>();
  const effective = new Map<Fault, number>();
  const outcomes = { ok: 0, fail: 0, info: 0 };
  let sample: { readonly run: Run; readonly score: number } | undefined;
  return {
    add(run, refused = [], played = session, varied = model) {
      for (const { name } of varied.timed ?? []) timedNames.add(name);
      for (const fault of varied.replay.faults) allowed.add(fault);
      activate(played.spec);
      if (!specs.has(played.spec)) specs.set(played.spec, specCount++);
      countOffers(offers, run, refused);
      histories += 1;
      // The exception may be that of a timed property, which would throw again.
      if (run.found?.kind !== 'exception') timed = addTimedRun(timed, varied, run.steps);
      events += run.steps.length;
      for (const { event } of run.steps)
        eventsByType[event.type] = (eventsByType[event.type] ?? 0) + 1;
      for (const answer of run.explained) {
        for (const { name } of checkedActions(answer)) actions[name] = (actions[name] ?? 0) + 1;
        if (answer.kind !== 'actions') continue;
        for (const { source, key } of edgesTaken(played, answer)) {
          edges.add(`${specs.get(played.spec)}:${played.states.idOf(source)}:${key}`);
        }
      }
      const faults = faultCountsOf(run.steps);
      addFaultCounts(faults, injected, effective);
      const score = sampleScore(run, faults);
      if (played === session && score > (sample?.score ?? 0)) sample = { run, score };
      const isJudged = varied.object !== undefined || varied.condition !== undefined;
      if (!isJudged || run.unjudged !== undefined) return;
      const counts = outcomeCounts(toHistory(run.world.history));
      for (const outcome of ['ok', 'fail', 'info'] as const) outcomes[outcome] += counts[outcome];
    },
    total() {
      const operations = outcomes.ok + outcomes.fail + outcomes.info;
      const faults = faultsOf(allowed, injected, effective);
      return {
        histories,
        events,
        eventsByType,
        offers,
        faults,
        operations,
        outcomes,
        actions,
        edges: edges.size,
        ...(model.replay.clock === undefined && timed.histories === 0 ? {} : { timed }),
      };
    },
    timedNames: () => [...timedNames],
    sample: () => sample?.run,
  };
}

type ByFault = ReadonlyMap<Fault, number>;

function faultsOf(
  allowed: ReadonlySet<Fault>,
  injected: ByFault,
  effective: ByFault,
): Measures['faults'] {
  const countOf = (fault: Fault): FaultCount => ({
    injected: injected.get(fault) ?? 0,
    bitten: effective.get(fault) ?? 0,
  });
  const kinds = faultKinds.filter((fault) => allowed.has(fault));
  return Object.fromEntries(kinds.map((fault) => [fault, countOf(fault)]));
}

export type Offers = Record<string, { taken: number; refused: number; ok: number }>;

export function countOffers(
  offers: Offers,
  { steps, world }: Run,
  refused: readonly Event[],
): void {
  const entry = (event: Event) => {
    const kind = offerOf(event);
    if (kind === undefined) return undefined;
    offers[kind] ??= { taken: 0, refused: 0, ok: 0 };
    return offers[kind];
  };
  for (const { event } of steps) {
    const known = entry(event);
    if (known !== undefined) known.taken += 1;
  }
  for (const event of refused) {
    const known = entry(event);
    if (known !== undefined) known.refused += 1;
  }
  for (const { process: node, operation, outcome } of world.history) {
    if (outcome?.type !== 'ok') continue;
    const known = entry({ type: 'call', node, operation });
    if (known !== undefined) known.ok += 1;
  }
}

/** The label of a workload event, with its type if it has one: `call commit`, `input give up`. */
function offerOf(event: Event): string | undefined {
  if (event.type !== 'call' && event.type !== 'input') return undefined;
  const content: unknown = event.type === 'call' ? event.operation : event.input;
  const type = typeof content === 'object' ? (content as { type?: unknown } | null)?.type : content;
  return typeof type === 'string' ? `${event.type} ${type}` : event.type;
}

/**
 * Lists workload events that were offered repeatedly and never accepted, and calls that never
 * returned ok. In both cases the workload asks for something that the code cannot do.
 */
export function neverAccepted(offers: Measures['offers']): readonly string[] {
  return Object.entries(offers).flatMap(([kind, { taken, refused, ok }]) => {
    if (taken === 0 && refused >= attemptsMin)
      return [`${kind} was offered ${refused} times and never accepted`];
    const neverSucceeds = ok === 0 && taken >= attemptsMin && kind.startsWith('call');
    return neverSucceeds ? [`${kind} was accepted ${taken} times and never returned ok`] : [];
  });
}
const attemptsMin = 10;

/** Lists the actions that the model requires and no history covered. */
export function untakenActions(
  { evidence }: Model,
  actions: Measures['actions'],
): readonly string[] {
  const { untaken } = evidence;
  if (untaken === undefined) return [];
  const missed = Object.keys(actions).filter((name) => actions[name] === 0 && !(name in untaken));
  return missed.map((name) => `no history covered ${name}`);
}

/** The largest number of events in a readable diagram. */
const drawnMax = 45;

/**
 * Ranks a run as a sample: first by its kinds of effective faults, then by its successful
 * operations.
 */
function sampleScore({ steps, world, found }: Run, counts: FaultTallies): number {
  if (found !== undefined || steps.length > drawnMax) return 0;
  const kinds = faultKinds.filter((fault) => counts[fault].effective > 0).length;
  const answers = world.history.filter(({ outcome }) => outcome?.type === 'ok').length;
  return 10 * kinds + Math.min(9, answers);
}

// Every injection counts, but effective faults count once for each history: many in one history are
// one piece of evidence.
function addFaultCounts(
  counts: FaultTallies,
  injected: Map<Fault, number>,
  effective: Map<Fault, number>,
): void {
  for (const fault of faultKinds) {
    injected.set(fault, (injected.get(fault) ?? 0) + counts[fault].injected);
    if (counts[fault].effective > 0) effective.set(fault, (effective.get(fault) ?? 0) + 1);
  }
}

/**
 * Describes each minimum of the model that was missed. Empty if the replay is sufficient evidence.
 */
export function shortfallsOf(
  model: Model,
  measures: Measures,
  timedNames?: readonly string[],
): readonly string[] {
  const { operations, effectiveFaults } = model.evidence;
  const missed = [...neverAccepted(measures.offers), ...untakenActions(model, measures.actions)];
  missed.push(...timedShortfalls(model, measures.timed ?? noTimedFigures, timedNames));
  if (measures.events === 0) missed.push('no events occurred');
  // An operation with an unknown outcome is consistent with every history, so it does not count.
  const answered = measures.outcomes.ok + measures.outcomes.fail;
  if (answered < operations)
    missed.push(`${answered} operations completed, at least ${operations} required`);
  for (const [fault, wanted] of Object.entries(effectiveFaults) as [Fault, number][]) {
    const count = measures.faults[fault]?.bitten ?? 0;
    if (count < wanted)
      missed.push(`${fault} was effective in ${count} histories, at least ${wanted} required`);
  }
  return missed;
}
