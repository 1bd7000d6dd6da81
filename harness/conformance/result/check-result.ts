/**
 * Converts the model checker's outcome to the plain result that is printed, cached and drawn:
 * names, counts, the counterexample and its source locations.
 */
import type { CheckOutcome } from '../../tla/outcomes.ts';
import { describeOutcome } from '../../tla/report.ts';
import type { Specification } from '../../tla/specification.ts';
import type { Span } from '../../tla/syntax/ast.ts';
import { show } from '../../tla/values/print.ts';
import type { CheckResult } from './result.ts';
import type { Place } from './scene.ts';

/** The outcome of a run, or the error that kept the specification from loading. */
export type CheckRun =
  | { readonly specification: Specification; readonly outcome: CheckOutcome }
  | { readonly error: string; readonly exitCode: number };

/** `config` is the name of the configuration file, and `module` the name of the root module. */
export function checkResult(run: CheckRun, config: string, module: string): CheckResult {
  if ('error' in run) {
    return { ...nothing, config, module, exitCode: run.exitCode, error: run.error };
  }
  return { config, module, ...plainOutcome(run.specification, run.outcome) };
}

const nothing = {
  verdict: 'unknown',
  distinct: 0,
  generated: 0,
  depth: 0,
  seconds: 0,
  properties: [],
} as const;

function plainOutcome(
  specification: Specification,
  outcome: CheckOutcome,
): Omit<CheckResult, 'config' | 'module'> {
  const { verdict, exitCode, distinct, generated, depth, seconds, properties } = outcome;
  const { violation, trace, limit, overBudget } = outcome;
  return {
    verdict,
    exitCode,
    distinct,
    generated,
    depth,
    seconds,
    properties,
    // An evaluation error belongs to no property. TLC does not name one either.
    ...(violation === undefined || violation.kind === 'evaluation' || violation.kind === 'assert'
      ? {}
      : { violated: violation.kind === 'assumption' ? 'Assumption' : violation.name }),
    ...(trace.length === 0 ? {} : { traceLength: trace.length }),
    ...(violation === undefined ? {} : { story: describeOutcome(specification, outcome) }),
    ...flowOf(specification, outcome),
    ...(limit === undefined ? {} : { error: limit }),
    ...(overBudget && { overBudget }),
  };
}

/**
 * The location of the false formula, and the action that led to each state of the counterexample.
 */
function flowOf(
  specification: Specification,
  { violation, trace }: CheckOutcome,
): Pick<CheckResult, 'at' | 'flow'> {
  const span = violation?.falsehood?.span ?? violation?.span;
  const flow = trace.map(({ action, args }) => {
    const text = args.length === 0 ? action : `${action}(${args.map(show).join(', ')})`;
    const entity = specification.resolved.scope.find(action);
    const at = entity?.kind === 'definitionEntity' ? placeOf(entity.definition.span) : undefined;
    return { text, ...(at === undefined ? {} : { at }) };
  });
  return {
    ...(span === undefined ? {} : { at: placeOf(span) }),
    ...(flow.length === 0 ? {} : { flow }),
  };
}

function placeOf({ file, line, column }: Span): Place {
  return { file, line, column };
}
