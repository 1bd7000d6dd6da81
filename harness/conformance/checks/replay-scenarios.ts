/**
 * The scenarios of replay. As in a random history, a check of the model must fail again on the same
 * events.
 */
import { type ReportOptions, reportRun } from '../explain/failure.ts';
import { reportUnrepeatable, withStorability } from '../explain/unrepeatable.ts';
import type { Scenario } from '../model/scenario.ts';
import type { Failure } from '../result/result.ts';
import { type Failing, failingScenario } from '../run/play-scenario.ts';
import type { Run } from '../run/run.ts';
import { runAgain, statefulMapping } from '../run/run-twice.ts';
import type { Stage } from '../run/stage.ts';
import type { SearchOptions } from './replay-search.ts';

export function searchScenarios(
  stage: Stage,
  scenarios: readonly Scenario[] | undefined,
  onRun: (run: Run, name: string) => void,
  options: SearchOptions & ReportOptions,
): Failure | undefined {
  const { session, checks } = stage;
  for (const scenario of scenarios ?? []) {
    let hidden: Failure | undefined;
    const failing = failingScenario(session, checks, [scenario], (run) => {
      onRun(run, scenario.name);
      // This comes before the assertion, which may fail because of hidden state, or reorder the
      // steps.
      if (options.twice && run.found === undefined) hidden = runAgain(stage, run);
    });
    hidden ??= failing && unrepeatable(stage, scenario, failing, options);
    const where = `in the scenario '${scenario.name}'`;
    if (hidden !== undefined)
      return {
        ...hidden,
        summary: `${where}, ${hidden.summary}`,
        story: `${where}, ${hidden.story}`,
      };
    if (failing === undefined) continue;
    if (failing.found.kind === 'scenario') return reportRun(session, checks, failing, options);
    const failure = reportRun(session, checks, withStorability(stage, failing, options), options);
    const { outline } = failure;
    return outline
      ? { ...failure, outline: { ...outline, cause: [...outline.cause, `  ${where}`] } }
      : failure;
  }
  return undefined;
}

function unrepeatable(
  { session, checks }: Stage,
  scenario: Scenario,
  run: Failing,
  options: ReportOptions,
): Failure | undefined {
  // Moves and assertions may keep state, so only the events are repeated.
  if (run.found.kind === 'scenario') return undefined;
  const chosen = run.steps.slice(0, run.chosen).map(({ event }) => event);
  const events = run.endsWithSettling ? [...chosen, 'settle' as const] : chosen;
  const recorded = { ...scenario, events, wrong: () => undefined };
  const recurs = failingScenario(session, checks, [recorded])?.found.class === run.found.class;
  return recurs ? statefulMapping(session, run) : reportUnrepeatable(session, run, options);
}
