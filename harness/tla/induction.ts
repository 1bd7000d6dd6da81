/**
 * Checks by enumeration that an invariant is inductive. Each obligation is an ordinary search of a
 * derived specification. In that of `Inv /\ Next => Inv'`, every state that satisfies Inv is
 * initial, so a counterexample has two states.
 */
import { type CheckOptions, check } from './check.ts';
import { enumerationOf } from './enumeration.ts';
import type { CheckOutcome } from './outcomes.ts';
import { qualified } from './qualified-verdict.ts';
import type { Expr } from './semantics/ir.ts';
import type { NamedFormula, Specification } from './specification.ts';

/** Names of invariants of the specification: the inductive one, and those that it must imply. */
export interface Induction {
  readonly invariant: string;
  readonly implied: readonly string[];
}

/** Returns the outcome of the first obligation that fails, or else that of the inductive step. */
export function checkInductive(
  spec: Specification,
  { invariant: name, implied }: Induction,
  options: CheckOptions,
): CheckOutcome {
  const named = (wanted: string) =>
    spec.invariants.find((each) => each.name === wanted) as NamedFormula;
  const invariant = named(name);
  const bare = withOnly(spec, [name, ...implied]);
  const never: Expr = { kind: 'value', value: false, span: invariant.expr.span };
  const fromInvariant = searchFrom(invariant.expr, options);
  const implies = (invariants: readonly NamedFormula[]): CheckOutcome =>
    fromInvariant({ ...bare, next: never, invariants });
  const obligations: readonly (readonly [string, () => CheckOutcome])[] = [
    [`Init => ${name}`, () => check({ ...bare, next: never, invariants: [invariant] }, options)],
    [`${name} /\\ Next => ${name}'`, () => fromInvariant({ ...bare, invariants: [invariant] })],
    ...implied.map((other) => [`${name} => ${other}`, () => implies([named(other)])] as const),
  ];
  const remarks = new Set(bare.remarks);
  const outcomes: CheckOutcome[] = [];
  for (const [formula, search] of obligations) {
    const outcome = search();
    for (const remark of outcome.remarks ?? []) remarks.add(remark);
    remarks.add(`${formula} ${describeResult(outcome, outcomes.length > 0 ? name : undefined)}`);
    outcomes.push(outcome);
    if (outcome.verdict !== 'ok') break;
  }
  const shown = (outcomes.find(({ verdict }) => verdict !== 'ok') ?? outcomes[1]) as CheckOutcome;
  const configured = spec.invariants.filter((each) => !bare.properties.includes(each.name));
  const unimplied =
    shown.verdict === 'ok' && configured.length > 0 ? implies(configured).violation : undefined;
  if (unimplied?.kind === 'invariant')
    remarks.add(
      `${name} does not imply ${unimplied.name} of the configuration: --inv ${unimplied.name} shows a state`,
    );
  const seconds = outcomes.reduce((sum, each) => sum + each.seconds, 0);
  return qualified(spec, { ...shown, seconds, remarks: [...remarks] });
}

/**
 * Returns a search whose initial states are those of the predicate. A conjunct that was moved
 * before its guard may have no value, so after such an error an order closer to the text is tried.
 */
function searchFrom(predicate: Expr, options: CheckOptions): (spec: Specification) => CheckOutcome {
  const orders = [
    enumerationOf(predicate, 'earliest'),
    enumerationOf(predicate, 'written'),
    predicate,
  ];
  return (spec) => {
    const failures: CheckOutcome[] = [];
    for (const init of orders) {
      const outcome = check({ ...spec, init }, options);
      if (!failsInEnumeration(outcome)) return outcome;
      failures.push(outcome);
    }
    return failures[1] as CheckOutcome;
  };
}

function failsInEnumeration({ violation, trace }: CheckOutcome): boolean {
  return (violation?.kind === 'evaluation' || violation?.kind === 'assert') && trace.length === 0;
}

/**
 * Removes the other properties, and everything that would hide a state or step from the
 * enumeration.
 */
function withOnly(
  { view, symmetry, ...spec }: Specification,
  properties: readonly string[],
): Specification {
  return {
    ...spec,
    properties,
    stale: [],
    constraints: [],
    actionConstraints: [],
    initialProperties: [],
    actionProperties: [],
    liveness: [],
    postconditions: [],
    possible: [],
    checkDeadlock: false,
  };
}

/** `enumerated`: the invariant whose states were the initial ones. */
function describeResult(
  { verdict, violation, trace }: CheckOutcome,
  enumerated: string | undefined,
): string {
  if (verdict === 'ok') return 'holds';
  if (verdict === 'vacuous') return 'holds vacuously';
  if (violation?.kind === 'invariant')
    return trace.length > 1
      ? 'is false: this is a counterexample to induction, whose first state may be unreachable'
      : 'is false';
  if (violation?.kind !== 'evaluation' || trace.length > 0 || enumerated === undefined)
    return 'was not decided';
  return `was not decided: ${enumerated} is enumerated, so its conjuncts must give each variable a finite range with =, \\in or \\subseteq`;
}
