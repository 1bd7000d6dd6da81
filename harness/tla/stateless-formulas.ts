/** Evaluates the formulas that need no state: assumptions, postconditions and `_PERIODIC`. */
import { compileProgram } from './compile/program.ts';
import { EvaluationError, evaluationFailure } from './diagnostic.ts';
import { explainFalse } from './explore/explain.ts';
import { locateError } from './explore/locate.ts';
import type { Scene } from './explore/place.ts';
import { because, sceneOf, type Violation } from './explore/violation.ts';
import { AccessError } from './modules/file-access.ts';
import { atLevel, host, withHost, withoutWrites } from './modules/host.ts';
import { levelOf } from './semantics/levels.ts';
import type { NamedFormula, Specification } from './specification.ts';
import { makeSet, recordOf } from './values/make.ts';
import type { Value } from './values/value.ts';

type Kind = 'assumption' | 'invariant' | 'postcondition';

export function statelessScene(spec: Specification, reading: Scene['reading'] = 'current'): Scene {
  return sceneOf(spec, undefined, new Int32Array(spec.variables.length), reading);
}

export function brokenAssumption(spec: Specification): Violation | undefined {
  for (const { isAxiom, name: given, span, body: expr } of spec.resolved.assumptions) {
    if (isAxiom) continue;
    const name = given ?? `the assumption at line ${span.line}`;
    // `ASSUME PrintT(x)` passes the level check, because PrintT is TRUE whatever it prints, but it
    // still needs a state.
    if (levelOf(expr) > 0) {
      const error = new EvaluationError('it refers to variables, but is evaluated without a state');
      const message = `${name} has no value: ${error.message}`;
      return { kind: 'assumption', name, message, error, span: expr.span };
    }
    const violation = firstBroken(spec, [{ name, expr }], 'assumption');
    if (violation !== undefined) return violation;
  }
  return undefined;
}

/** `unwitnessed`: the predicates of `_POSSIBLE` that were never true. */
export function brokenPostcondition(
  spec: Specification,
  unwitnessed: ReadonlySet<NamedFormula>,
): Violation | undefined {
  const none = (): Value => recordOf({ action: makeSet([]), state: makeSet([]) });
  const { counterexample = none } = host();
  // There is no current state, which TLC calls level 0.
  const violation = withHost({ counterexample }, () =>
    atLevel(0, () => firstBroken(spec, spec.postconditions, 'postcondition')),
  );
  const [first] = unwitnessed;
  if (violation !== undefined || first === undefined) return violation;
  const names = [...unwitnessed].map(({ name }) => name).join(', ');
  const message = `_POSSIBLE is violated: no state or step of the search satisfies ${names}`;
  return { kind: 'postcondition', name: first.name, message, span: first.expr.span };
}

/** As often as TLC reports its progress. */
const periodMilliseconds = 60_000;

export interface PeriodicCheck {
  /** Evaluates `_PERIODIC` if it is due. To be called between two states. */
  readonly hasFailed: () => boolean;
  readonly violation: () => Violation | undefined;
}

export function periodicCheck(spec: Specification, clock: () => number): PeriodicCheck {
  const { periodic } = spec;
  let due = clock() + periodMilliseconds;
  let violation: Violation | undefined;
  return {
    hasFailed() {
      if (periodic !== undefined && violation === undefined && clock() >= due) {
        violation = firstBroken(spec, [periodic], 'assumption');
        due = clock() + periodMilliseconds;
      }
      return violation !== undefined;
    },
    violation: () => violation,
  };
}

/** The first formula that is false or has no value. */
export function firstBroken(
  spec: Specification,
  formulas: readonly NamedFormula[],
  kind: Kind,
): Violation | undefined {
  const scene = statelessScene(spec, 'next');
  // An explanation evaluates parts of the formula again.
  const quietly = <Result>(action: () => Result): Result =>
    withoutWrites(() => withHost({ print: () => undefined }, action));
  for (const { name, expr } of formulas) {
    try {
      const program = compileProgram(
        [{ kind: 'predicate', expr, reading: 'current', parameters: [] }],
        spec.variables,
      );
      if ((program.entries[0] as () => boolean)()) continue;
      const falsehood = quietly(() => explainFalse(expr, scene));
      return { kind, name, message: `${name} is false`, ...because(falsehood, expr.span) };
    } catch (thrown) {
      const error = evaluationFailure(thrown);
      const located = quietly(() => locateError(expr, scene, 'value', error));
      const message = `${name} has no value: ${error.message}`;
      const found = { name, message, ...located, ...because(undefined, located.error.span) };
      return { kind: error instanceof AccessError ? 'evaluation' : kind, ...found };
    }
  }
  return undefined;
}
