/** Evaluates the postconditions after a violation or a simulation, as TLC does. */
import { withHost } from './modules/host.ts';
import { failure, type Untimed } from './outcomes.ts';
import type { Specification } from './specification.ts';
import { brokenPostcondition } from './stateless-formulas.ts';
import { counterexampleValue } from './trace/tlc-counterexample.ts';

/**
 * After a violation, a postcondition serves to print or save `CounterExample`. The violation stays
 * the result, and a postcondition that fails becomes a remark.
 */
export function afterViolation(spec: Specification, outcome: Untimed): Untimed {
  const { violation, trace, remarks = [] } = outcome;
  if (violation === undefined || violation.error !== undefined || trace.length === 0)
    return outcome;
  const counterexample = () => counterexampleValue(spec, outcome);
  const broken = withHost({ counterexample }, () => brokenPostcondition(spec, new Set()));
  if (broken === undefined) return outcome;
  return {
    ...outcome,
    remarks: [...remarks, `after the violation, POSTCONDITION ${broken.message}`],
  };
}

/** A simulation has no verdict, unless it finds a violation or a postcondition fails. */
export function afterSimulation(spec: Specification, outcome: Untimed): Untimed {
  if (outcome.verdict !== 'unknown') return afterViolation(spec, outcome);
  const broken = brokenPostcondition(spec, new Set());
  const { limit: _, overBudget: __, ...counts } = outcome;
  return broken === undefined ? outcome : { ...counts, ...failure(broken) };
}
