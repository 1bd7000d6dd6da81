/**
 * Withdraws a verdict that is TLC's, but that does not answer what the user has asked. Where a text
 * has a second reading, a second search tries it. The counts stay those of the first search.
 */
import { assignmentMistakes } from './assignments/assignments.ts';
import { isRandom } from './compile/purity.ts';
import { guessRemark } from './modules/apalache.ts';
import { missingCsvRemark } from './modules/csv.ts';
import type { CheckOutcome, Untimed } from './outcomes.ts';
import { place } from './report.ts';
import type { Expr } from './semantics/ir.ts';
import { levelOf } from './semantics/levels.ts';
import type { NamedFormula, Specification } from './specification.ts';

export interface FirstSearch {
  /** What the operators remarked on their input. */
  readonly remarks: ReadonlySet<string>;
  readonly unsound: boolean;
  /** Searches another reading in the same way, and without any output. */
  readonly search: (reading: Specification) => CheckOutcome;
}

export function afterSecondReading(
  spec: Specification,
  outcome: Untimed,
  first: FirstSearch,
): Untimed {
  const unknown = (limit: string | undefined): Untimed =>
    limit === undefined ? outcome : { ...outcome, verdict: 'unknown', exitCode: 2, limit };
  if (outcome.verdict === 'violation') return unknown(forbiddenStates(spec, outcome, first));
  if (outcome.verdict !== 'ok') return outcome;
  const [mistake] = assignmentMistakes(spec);
  if (mistake !== undefined) {
    const limit = `no violation was found, but the search lacks the steps that the mistake in ${mistake.action} prevents (${place(mistake.span)})`;
    return { ...outcome, verdict: 'vacuous', exitCode: 3, limit };
  }
  return unknown(missingInput(spec, first) ?? laterFalse(spec, first));
}

function missingInput({ next }: Specification, first: FirstSearch): string | undefined {
  if ([...first.remarks].some((remark) => remark.startsWith(missingCsvRemark)))
    return 'no violation was found, but a CSV file is missing. If it is meant to be empty, create it';
  if (first.remarks.has(guessRemark) && !first.unsound)
    return 'no violation was found, but the other elements of a Guess were not tried: choose with \\E instead (--unsound accepts the first, as TLC does)';
  if (next !== undefined && isRandom(next) && !first.unsound)
    return 'no violation was found, but the next-state relation draws random values, and the other values were not tried: choose with \\E instead (--unsound accepts the sample, as TLC does)';
  return undefined;
}

/** A state predicate under PROPERTY means "at first", but was probably meant as an invariant. */
function laterFalse(spec: Specification, { search }: FirstSearch): string | undefined {
  const invariants = spec.initialProperties.filter(({ name }) =>
    spec.likelyInvariants?.includes(name),
  );
  if (invariants.length === 0) return undefined;
  const other = search({
    ...safetyOnly(spec),
    invariants,
    actionProperties: [],
    checkDeadlock: false,
  });
  if (other.verdict === 'ok') return undefined;
  const isFalse = other.violation?.kind === 'invariant';
  const name = isFalse ? other.violation?.name : invariants[0]?.name;
  return `PROPERTY ${name} holds in the initial states, but ${isFalse ? 'is false in' : 'could not be checked in'} a later state. Write INVARIANT ${name}; or, if only the initial states are meant, check the invariant Init => ${name}`;
}

/**
 * The search ignores a conjunct `[]P` of the specification, and may find a state that it forbids.
 */
function forbiddenStates(
  spec: Specification,
  { violation }: Untimed,
  { search }: FirstSearch,
): string | undefined {
  const required = spec.fairness.flatMap((expr) =>
    expr.kind === 'builtin' && expr.name === '[]' && levelOf(expr.args[0] as Expr) <= 1
      ? (expr.args as readonly Expr[])
      : [],
  );
  const [{ span } = { span: undefined }] = required;
  const isOfSearch = ['invariant', 'initial', 'action', 'deadlock'].includes(violation?.kind ?? '');
  if (span === undefined || !isOfSearch) return undefined;
  const allowed: Expr = { kind: 'and', items: required, span };
  const allowedNext: Expr = { kind: 'builtin', name: "'", args: [allowed], span };
  // Properties are checked on the states just outside of a constraint too.
  const onlyIf = (condition: Expr, formulas: readonly NamedFormula[]): NamedFormula[] =>
    formulas.map(({ name, expr }) => ({
      name,
      expr: { kind: 'builtin', name: '=>', args: [condition, expr], span: expr.span },
    }));
  const other = search({
    ...safetyOnly(spec),
    constraints: [...spec.constraints, { name: 'SPECIFICATION', expr: allowed }],
    invariants: onlyIf(allowed, spec.invariants),
    initialProperties: onlyIf(allowed, spec.initialProperties),
    actionProperties: onlyIf(allowedNext, spec.actionProperties),
  });
  if (other.verdict === 'violation') return undefined;
  return `no counterexample was found among the states that the specification allows (${place(span)}). To search only those states, put that condition into the initial predicate and the actions`;
}

function safetyOnly(spec: Specification): Specification {
  return { ...spec, liveness: [], fairness: [], postconditions: [], possible: [] };
}
