/**
 * Searches for the consequences of a forbidden step. The code continues from that step, or starts
 * afresh, in many random runs that are not compared with the spec's actions. The other checks still
 * apply: client history, settling and scenarios, then the invariants. The search is bounded, so
 * finding nothing proves nothing.
 */
import fc from 'fast-check';
import type { Applied } from '../../simulation/apply.ts';
import type { Event } from '../../simulation/event.ts';
import { createWorld } from '../../simulation/start.ts';
import type { Session } from '../mapping/session.ts';
import type { Model } from '../model/model.ts';
import { withChecksOf } from '../model/setup-checks.ts';
import { chosenEvents } from '../replay/choices.ts';
import { Coverage } from '../replay/coverage.ts';
import { plans } from '../replay/plan.ts';
import { failingScenario } from '../run/play-scenario.ts';
import { type Checks, checksOf, type Run, startRun } from '../run/run.ts';
import { type IsOver, until } from '../shrink/investigation.ts';
import { shrink } from '../shrink/shrink.ts';
import { shrinkersOf } from '../shrink/shrink-simplify.ts';

/** A run of the code that fails a check other than the comparison with the spec's actions. */
export interface Consequence {
  readonly run: Run;
  /** The number of steps shared with the failing run; 0 for a separate run. */
  readonly start: number;
}

/** The number of runs that continue from the failing step, and of runs from the initial world. */
const continuations = 60;
const freshRuns = 240;
const triesMax = 2_000;

/**
 * The client history is checked first: it is stronger evidence than an invariant, and cheaper to
 * check.
 */
export function findConsequence(
  session: Session,
  checks: Checks,
  failing: Run,
  isOver: IsOver,
): Consequence | undefined {
  const from = failing.steps;
  const clients: Checks = { ...checks, steps: false, invariants: false };
  return (
    searchRuns(session, clients, { from, numRuns: continuations, isOver }) ??
    findInSeparateRun(session, checks.model, isOver) ??
    searchRuns(session, { ...clients, invariants: true }, { from, numRuns: continuations, isOver })
  );
}

/**
 * Runs the code from its initial world, always in the replay scope. A failure here cannot be the
 * spec's fault.
 */
export function findInSeparateRun(
  session: Session,
  model: Model,
  isOver: IsOver,
): Consequence | undefined {
  const { replay: scope, scenarios = [] } = model;
  // The model may have the checks of another scope, whose options differ.
  const replayed = withChecksOf(model, scope.protocol, 'optional');
  const checks: Checks = { ...checksOf(replayed), steps: false, invariants: false };
  const initial = createWorld(scope.protocol, scope.options);
  const alone: Session = { ...session, scope, initial };
  const failed = failingScenario(alone, checks, until(isOver, scenarios));
  return failed === undefined
    ? searchRuns(alone, checks, { from: [], numRuns: freshRuns, isOver })
    : { run: failed, start: 0 };
}

interface Runs {
  /** The steps with which each run begins. */
  readonly from: readonly Applied[];
  readonly numRuns: number;
  readonly isOver: IsOver;
}

function searchRuns(session: Session, checks: Checks, runs: Runs): Consequence | undefined {
  const { from, numRuns, isOver } = runs;
  if (isOver()) return undefined;
  const { scope } = session;
  const coverage = new Coverage();
  for (const plan of until(
    isOver,
    fc.sample(plans(scope, checks.eventsMax), { seed: 1, numRuns }),
  )) {
    const further = startRun(session, checks, from);
    for (const event of chosenEvents(scope, plan, further, coverage)) further.take(event);
    const run = further.finish(true);
    if (run.found !== undefined)
      return { run: shorten(session, checks, runs, run), start: from.length };
  }
  return undefined;
}

function shorten(session: Session, checks: Checks, { from, isOver }: Runs, ended: Run): Run {
  const settles = ended.found?.kind === 'settled';
  const rerun = (events: readonly Event[]): Run => {
    const further = startRun(session, checks, from);
    for (const event of events) if (further.found === undefined) further.take(event);
    return further.finish(settles);
  };
  const added = ({ steps, chosen }: Run) =>
    steps.slice(from.length, settles ? chosen : steps.length).map(({ event }) => event);
  const again = (events: readonly Event[]) => {
    const next = rerun(events);
    return next.found?.class === ended.found?.class ? added(next) : undefined;
  };
  const first = again(added(ended));
  if (first === undefined) return ended;
  const shrinkers = shrinkersOf(
    session,
    from.map(({ event }) => event),
  );
  return rerun(shrink(first, again, shrinkers, triesMax, isOver).events);
}

/** Describes the consequence, as the reason for blaming the code. */
export function describeConsequence({ run: { found }, start }: Consequence): string {
  const when = start === 0 ? 'in a separate run, ' : 'if the run continues, ';
  switch (found?.kind) {
    case 'invariant':
      return `${when}the code violates the invariant ${found.name}`;
    case 'property':
      return `${when}${found.summary}`;
    case 'consistency':
      return `${when}the client history is not linearizable as a ${found.name}`;
    case 'condition':
      return `${when}the client history violates the condition "${found.broken}"`;
    case 'settled':
      return `${when}the code does not settle: ${found.message}`;
    case 'scenario':
      return `${when}the code fails the scenario '${found.name}'`;
    default:
      return `${when}the code throws`;
  }
}
