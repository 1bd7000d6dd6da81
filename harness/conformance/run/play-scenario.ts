/**
 * Runs the scenarios of a model. A scenario gets the checks of every run, and then its own
 * assertion. If it ends with `'settle'`, it also gets the checks of a settled run.
 */

import { describeEvent } from '../../simulation/describe.ts';
import type { Event } from '../../simulation/event.ts';
import { NondeterminismError, ProgramError } from '../../simulation/program-error.ts';
import { type Settled, settle } from '../../simulation/settle.ts';
import { callModel, ModelError } from '../mapping/dictionary.ts';
import { type Finding, thrown } from '../mapping/finding.ts';
import type { Session } from '../mapping/session.ts';
import { problemOf } from '../model/check-results.ts';
import type { Model } from '../model/model.ts';
import { missingMessage } from '../model/moves.ts';
import type { Scenario } from '../model/scenario.ts';
import { type Checks, type OpenRun, type Run, startRun } from './run.ts';

export type Failing = Run & { readonly found: Finding; readonly endsWithSettling?: boolean };

/** The first scenario that fails. */
export function failingScenario(
  session: Session,
  checks: Checks,
  scenarios: Iterable<Scenario> = [],
  onRun?: (run: Run, scenario: Scenario) => void,
): Failing | undefined {
  for (const scenario of scenarios) {
    const run = startRun(session, checks);
    const settles = scenario.events.at(-1) === 'settle';
    const settlings: Settled[] = [];
    const playProblem = problemIn(scenario, () =>
      play(run, scenario.events.slice(0, settles ? -1 : undefined), settlings),
    );
    const eventsMax = Math.max(settlingMax, checks.model.replay.settleEventsMax ?? 0);
    const endsWithSettling = settles && playProblem === undefined;
    const finished = run.finish(endsWithSettling, { eventsMax });
    onRun?.({ ...finished, settlings: settlings.concat(finished.settlings ?? []) }, scenario);
    if (finished.found !== undefined)
      return { ...finished, found: finished.found, endsWithSettling };
    const problem =
      playProblem ??
      problemIn(scenario, () =>
        callModel('its assertion', () => problemOf(scenario.wrong(finished), scenario.name)),
      );
    if (problem !== undefined) return { ...finished, found: problem };
  }
  return undefined;
}

/**
 * Yields the run of each scenario, passing or not, for callers that record what the code executes.
 */
export function* scenarioRuns(
  session: Session,
  checks: Checks,
  { scenarios = [] }: Pick<Model, 'scenarios'>,
): Generator<Run> {
  for (const { events } of scenarios) {
    const run = startRun(session, checks);
    play(run, events);
    yield run.finish(false);
  }
}

/** An error of the code or the model fails the scenario. Any other is a bug in the harness. */
function problemIn({ name }: Scenario, part: () => string | undefined): Finding | undefined {
  const found = { kind: 'scenario', name, class: `scenario|${name}` } as const;
  try {
    const message = part();
    return message === undefined ? undefined : { ...found, message };
  } catch (error) {
    if (error instanceof NondeterminismError) return thrown(error, 'implementation');
    if (error instanceof ProgramError) return { ...found, message: error.message, error };
    if (error instanceof ModelError)
      return { ...found, message: error.message, hasThrown: true, error };
    throw error;
  }
}

const settlingMax = 1_000;

/**
 * Takes the scenario's events until the run has a finding. Returns a message if an event is not
 * enabled. Each period of settling is appended to `settlings`.
 */
function play(
  run: OpenRun,
  moves: Scenario['events'],
  settlings: Settled[] = [],
): string | undefined {
  for (const move of moves) {
    for (const event of eventsOfMove(run, move, settlings)) {
      if (run.found !== undefined) return undefined;
      const wasTaken = run.take(event, 'scripted');
      if (!wasTaken && move !== 'settle')
        return missingMessage(event) ?? `${describeEvent(event)} is not enabled`;
    }
  }
  return undefined;
}

/** An entry of a scenario is an event, a function from the world to events, or `'settle'`. */
function eventsOfMove(
  { world }: OpenRun,
  move: Scenario['events'][number],
  settlings: Settled[],
): readonly Event[] {
  if (move === 'settle') {
    const settled = settle(world, { eventsMax: settlingMax });
    settlings.push(settled);
    return settled.events;
  }
  return typeof move === 'function' ? callModel('a move', () => move(world)) : [move];
}
