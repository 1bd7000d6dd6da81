/**
 * Checks by enumeration that an invariant is inductive. Each obligation is an ordinary search of a derived
 * specification. In that of `Inv /\ Next => Inv'`, every state that satisfies Inv is initial, so a counterexample has
 * two states.
 */
import { type CheckOptions, type CheckOutcome, check } from './check.ts';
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
  const obligations: readonly (readonly [string, Partial<Specification>])[] = [
    [`Init => ${name}`, { next: never }],
    [`${name} /\\ Next => ${name}'`, { init: invariant.expr }],
    ...implied.map(
      (other) =>
        [
          `${name} => ${other}`,
          { init: invariant.expr, next: never, invariants: [named(other)] },
        ] as const,
    ),
  ];
  const remarks = new Set(bare.remarks);
  const outcomes: CheckOutcome[] = [];
  for (const [formula, parts] of obligations) {
    const outcome = check({ ...bare, invariants: [invariant], ...parts }, options);
    outcomes.push(outcome);
    for (const remark of outcome.remarks ?? []) remarks.add(remark);
    remarks.add(`${formula} ${describeResult(outcome, parts.init && name)}`);
    if (outcome.verdict !== 'ok') break;
  }
  const shown = (outcomes.find(({ verdict }) => verdict !== 'ok') ?? outcomes[1]) as CheckOutcome;
  const seconds = outcomes.reduce((sum, each) => sum + each.seconds, 0);
  const result = { ...shown, seconds, remarks: [...remarks] };
  return shown.verdict === 'ok' && shown.distinct === 0
    ? { ...result, verdict: 'vacuous', exitCode: 3 }
    : result;
}

/** Removes the other properties, and everything that would hide a state or step from the enumeration. */
function withOnly(
  { view, symmetry, ...spec }: Specification,
  properties: readonly string[],
): Specification {
  const { constraints, actionConstraints, postconditions, possible } = spec;
  const others = [
    view ?? [],
    symmetry ?? [],
    constraints,
    actionConstraints,
    postconditions,
    possible,
  ].flat();
  const unused = [
    ...spec.properties.filter((name) => !properties.includes(name)),
    ...others.map(({ name }) => name),
  ];
  const remark = `the induction does not use or check ${unused.join(', ')} of the configuration`;
  return {
    ...spec,
    properties,
    constraints: [],
    actionConstraints: [],
    initialProperties: [],
    actionProperties: [],
    liveness: [],
    postconditions: [],
    possible: [],
    checkDeadlock: false,
    remarks: unused.length === 0 ? spec.remarks : [...spec.remarks, remark],
  };
}

/** `enumerated`: the invariant whose states were the initial ones. */
function describeResult(
  { verdict, violation, trace }: CheckOutcome,
  enumerated: string | undefined,
): string {
  if (verdict === 'ok') return 'holds';
  if (violation?.kind === 'invariant')
    return trace.length > 1
      ? 'is false: this is a counterexample to induction, whose first state may be unreachable'
      : 'is false';
  if (violation?.kind !== 'evaluation' || trace.length > 0 || enumerated === undefined)
    return 'was not decided';
  return `was not decided: ${enumerated} is enumerated like an initial predicate, so it must first give each variable a finite range with =, \\in or \\subseteq`;
}
