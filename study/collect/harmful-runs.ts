/**
 * Plays a bug to its harm. A check usually notices it at a refused step, long before a client could. From there the
 * faulty code goes on: to the end of its scenario, until it settles, and in random continuations. All searches are
 * bounded by a number of events, so the same sources give the same runs.
 */
import fc from 'fast-check';
import type { Model } from '../../harness/conformance/model.ts';
import { chosenEvents } from '../../harness/conformance/replay/choices.ts';
import { Coverage } from '../../harness/conformance/replay/coverage.ts';
import { plans } from '../../harness/conformance/replay/plan.ts';
import {
  type Checks,
  checksOf,
  type Run,
  runOnce,
  startRun,
} from '../../harness/conformance/replay/run.ts';
import { shrink } from '../../harness/conformance/replay/shrink.ts';
import { shrinkersOf } from '../../harness/conformance/replay/shrink-simplify.ts';
import type { Applied } from '../../harness/simulation/apply.ts';
import type { Event } from '../../harness/simulation/event.ts';
import type { Script } from '../player/data.ts';
import { clientsIn } from '../player/frames.ts';
import {
  type Bound,
  clientChecks,
  type Located,
  namedSeverity,
  observeBeside,
  severityOf,
  worstOf,
} from '../player/observe.ts';
import { boundFor } from '../player/player.ts';
import { type SpecOf, wholeScenario } from './failing-runs.ts';

export interface Harmful {
  readonly script: Script;
  readonly worst: Located;
}

export interface Versions {
  readonly faulty: Model;
  readonly correct: Model;
  readonly specOf: SpecOf;
}

/** The events that the random continuations may take in all, and those of runs from the initial state. */
const continuedMax = 1_000;
const freshMax = 4_000;
/** A run keeps this many events after a violated property, which a README's diagram may still show. */
const aftermathMax = 150;
const shrinkTriesMax = 60;

/**
 * The run with the most severe finding, starting from `first`. Undefined if no run has a finding. With `isThorough`, other
 * runs are tried too if no continuation shows a harm.
 */
export function harmfulRun(
  { faulty, correct, specOf }: Versions,
  first: Script,
  isThorough: boolean,
): Harmful | undefined {
  let best: Harmful | undefined;
  const severity = (): number => (best === undefined ? -1 : severityOf(best.worst));
  const consider = (script: Script | undefined): void => {
    if (script === undefined || script.events.length === 0) return;
    const [bad, good] = [boundFor(faulty, script, specOf), boundFor(correct, script, specOf)];
    const worst = worstOf(observeBeside(bad, good, script).findings);
    if (worst === undefined || severityOf(worst) <= severity()) return;
    const isEnded = worst.kind === 'clients' || script.settles === true;
    const events = isEnded ? script.events : script.events.slice(0, worst.index + aftermathMax);
    best = { script: { ...script, events }, worst };
  };
  const bound = boundFor(faulty, first, specOf);
  const settled = (checks: Checks) =>
    scriptOf(bound, checks, first, runOnce(bound.session, checks, first.events, true, 'scripted'));
  consider(first);
  const atRest = best?.worst.kind === 'clients' ? undefined : settled(clientChecks(bound.model));
  if (atRest?.settles !== true || severity() < namedSeverity) consider(atRest);
  // A violated type invariant would end every run before any harm.
  const invariants = best?.worst.found.name !== 'TypeOK';
  const checksIn = ({ model }: Bound): Checks => ({ ...checksOf(model), steps: false, invariants });
  function* further(): Generator<Script | undefined> {
    yield settled(checksIn(bound));
    const { steps } = runOnce(
      bound.session,
      checksOf(bound.model),
      first.events,
      false,
      'scripted',
    );
    yield* continued(bound, checksIn(bound), { first, from: steps, eventsMax: continuedMax });
    if (!isThorough) return;
    const fixed = boundFor(faulty, { events: [] }, specOf);
    for (const scenario of faulty.scenarios ?? []) {
      const events = wholeScenario(fixed, scenario) ?? [];
      const { found } = runOnce(fixed.session, checksIn(fixed), events, false, 'scripted');
      if (found !== undefined) yield { events };
    }
    const start = first.scope === 'refine' ? { events: [] } : first;
    const fresh = boundFor(faulty, start, specOf);
    yield* continued(fresh, checksIn(fresh), { first: start, from: [], eventsMax: freshMax });
  }
  if (severity() >= namedSeverity) return best;
  for (const script of further()) {
    consider(script);
    if (severity() >= namedSeverity) break;
  }
  return best;
}

interface Search {
  /** Its scope and setting apply. */
  readonly first: Script;
  readonly from: readonly Applied[];
  readonly eventsMax: number;
}

/** Random continuations of `from` that fail, shortened. */
function* continued(bound: Bound, checks: Checks, { first, from, eventsMax }: Search) {
  const { session } = bound;
  const coverage = new Coverage();
  const classes = new Set<string>();
  const added = ({ steps, chosen }: Run) =>
    steps.slice(from.length, chosen).map(({ event }) => event);
  const rerun = (events: readonly Event[]): Run => {
    const open = startRun(session, checks, from);
    for (const event of events) if (open.found === undefined) open.take(event);
    return open.finish(true);
  };
  let used = 0;
  for (const plan of fc.sample(plans(session.scope, checks.eventsMax), { seed: 1, numRuns: 100 })) {
    if (used > eventsMax) return;
    const open = startRun(session, checks, from);
    for (const event of chosenEvents(session.scope, plan, open, coverage)) open.take(event);
    const run = open.finish(true);
    used += run.steps.length - from.length;
    if (run.found === undefined || classes.has(run.found.class)) continue;
    classes.add(run.found.class);
    const again = (events: readonly Event[]) => {
      const next = rerun(events);
      return next.found?.class === run.found?.class ? added(next) : undefined;
    };
    const shrinkers = shrinkersOf(
      session,
      from.map(({ event }) => event),
    );
    const { events } = shrink(added(run), again, shrinkers, shrinkTriesMax);
    yield scriptOf(bound, checks, first, rerun(events));
  }
}

/** A failing run that has settled, with only as much of the settling as the failure needs. */
function scriptOf({ session }: Bound, checks: Checks, first: Script, run: Run): Script | undefined {
  const { found, steps, chosen } = run;
  if (found === undefined) return undefined;
  const all = steps.map(({ event }) => event);
  if (found.kind === 'settled') return { ...first, events: all.slice(0, chosen), settles: true };
  const fails = (length: number): boolean =>
    startRun(session, checks, steps.slice(0, length)).finish(false).found?.class === found.class;
  let [low, high] = [Math.max(1, chosen), all.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (fails(middle)) high = middle;
    else low = middle + 1;
  }
  return { ...first, events: all.slice(0, high), settles: false };
}

/** The first call that the correct code answers differently in the same run. It is a bug's harm if no check has found one. */
export function differentOutcome(
  { faulty, correct, specOf }: Versions,
  script: Script,
): string | undefined {
  const [bad, good] = [boundFor(faulty, script, specOf), boundFor(correct, script, specOf)];
  const { run, counterpart } = observeBeside(bad, good, { ...script, settles: false });
  const expected = clientsIn(counterpart.run.world);
  for (const [index, { client, operation, outcome }] of clientsIn(run.world).entries()) {
    const right = expected[index];
    if (right?.client !== client || right.operation !== operation) return undefined;
    if (right.outcome !== '' && right.outcome !== outcome)
      return `${client} calls ${operation}, and gets ${outcome || 'no answer'} in place of ${right.outcome}`;
  }
  return undefined;
}

/** Whether clients end up with anything else than the correct code gives them, an open call included. */
export function clientsDiverge({ faulty, correct, specOf }: Versions, script: Script): boolean {
  const [bad, good] = [boundFor(faulty, script, specOf), boundFor(correct, script, specOf)];
  const { run, counterpart } = observeBeside(bad, good, script);
  return JSON.stringify(clientsIn(run.world)) !== JSON.stringify(clientsIn(counterpart.run.world));
}
