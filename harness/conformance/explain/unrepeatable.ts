/**
 * A failure that does not recur when its events are run again. If the code reaches other states,
 * the code is not deterministic. If it reaches the same states, a check of the model has changed
 * its answer, and the code is not to blame.
 */

import { isJson } from '../../simulation/strict.ts';
import { type Finding, summaryOf } from '../mapping/finding.ts';
import type { Session } from '../mapping/session.ts';
import type { Failure } from '../result/result.ts';
import type { Run } from '../run/run.ts';
import { eventListOf, runEvents } from '../run/run.ts';
import { hiddenNondeterminism } from '../run/run-twice.ts';
import type { Stage } from '../run/stage.ts';
import { eventLines } from './event-table.ts';
import type { FailingRun, ReportOptions } from './failure.ts';
import { functionFinder } from './function-of-action.ts';

/** Code that uses random numbers may repeat itself once by luck. */
const repetitions = 8;

export function reportUnrepeatable(session: Session, run: Run, options: ReportOptions): Failure {
  const found = run.found as Finding;
  const events = eventListOf(run);
  if (found.kind === 'exception' && found.thrower === 'implementation') {
    const summary = `the code is not deterministic: in only one of two runs of the same events, ${summaryOf(found)}`;
    return { kind: 'nondeterminism', summary, story: summary, events };
  }
  for (let i = 0; i < repetitions; i++) {
    const inCode = hiddenNondeterminism(session.scope, session.initial, run.steps);
    if (inCode !== undefined) return inCode;
  }
  const summary = `a check of the model gave different results for the same events; the first was: ${summaryOf(found)}`;
  const reason =
    'the code reached the same states in every repetition. Look for a condition, mapping or workload that keeps state ' +
    'between runs, or that compares messages by identity (===) and not by content';
  const functionOf = functionFinder(options.sources, session);
  const report = [
    `${summary}.`,
    `The code is not at fault: ${reason}.`,
    ...(found.kind === 'condition' ? [found.words] : []),
    eventLines(session, run, { functionOf, isWhole: false }).join('\n'),
  ].join('\n\n');
  const blame = { party: 'undecided', reason } as const;
  return {
    kind: 'inconsistent check',
    name: found.name,
    summary,
    story: report,
    events,
    guilty: blame,
  };
}

/**
 * Marks a run whose events would pass if they were saved: JSON loses `-0` and `undefined`, and a
 * scenario may leave the scope.
 */
export function withStorability(
  { session, checks }: Stage,
  run: FailingRun,
  options: ReportOptions,
): FailingRun {
  const events = eventListOf(run);
  if (options.buildsReport === false || !isJson(events)) return run;
  const { found } = runEvents(session, checks, JSON.parse(JSON.stringify(events)));
  return found === undefined ? { ...run, unstorable: true } : run;
}
