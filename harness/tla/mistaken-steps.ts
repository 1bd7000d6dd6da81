/**
 * The steps of the next-state relation, together with those that code would take if it made one
 * mistake (explore/mistakes.ts). For reports only: a variant that has no value gives no steps.
 */
import { compileProgram } from './compile/program.ts';
import { EvaluationError, orError } from './diagnostic.ts';
import type { LoadedSpec } from './engine.ts';
import { alternativesOf } from './explore/alternatives.ts';
import { type IgnoredCondition, ignoredIn } from './explore/ignored-condition.ts';
import { type MistakeKind, variantsOf } from './explore/mistakes.ts';
import { withAllArguments } from './explore/near-misses.ts';
import { placeOf } from './explore/place.ts';
import { RelationRewriter } from './explore/relation-variant.ts';
import { nothing } from './outline.ts';
import type { Expr } from './semantics/ir.ts';
import { sourceText } from './source-text.ts';
import type { Falsehood, Spec, State, Successor } from './spec.ts';
import { codeOf } from './values/intern.ts';
import type { Value } from './values/value.ts';
import { activate } from './variants.ts';

/** A step with all the arguments of its action. */
export interface MistakenStep extends Successor {
  /** The definitions on the way from Next to the action, which is the last. */
  readonly names: readonly string[];
  /** Undefined for a step that the specification allows. */
  readonly mistake: MistakeKind | undefined;
  readonly ignored: () => IgnoredCondition | undefined;
}

export interface Candidates {
  /** The values that stand for Nat and Int. They are also tried outside the set of an `\E`. */
  readonly integers: readonly number[];
  /** Further values to try outside the set of an `\E`, in groups of one type. */
  readonly others: readonly (readonly Value[])[];
  /** Selects the alternatives of Next by the `names` of their steps. */
  readonly isWanted: (names: readonly string[]) => boolean;
}

/** The most steps that one variant gives in one state. */
const stepsMax = 1000;

/** Compiles the variants, and returns a function that lists their steps. */
export function mistakenSteps(
  givenSpec: Spec,
  { integers, others, isWanted }: Candidates,
): (state: State) => readonly MistakenStep[] {
  const spec = givenSpec as LoadedSpec;
  activate(spec);
  const { next = nothing, texts, variables } = spec.specification;
  const textOf = sourceText(texts);
  const { expr: relation, parameter } = new RelationRewriter(next, { textOf });
  const sets = [integers.filter((n) => n >= 0), integers, []];
  const given = spec.toValue(sets.map((numbers) => new Set(numbers)));
  const witnesses = [integers, ...others].flatMap((values) =>
    values.length === 0 ? [] : [spec.toValue(new Set<unknown>(values))],
  );

  const ignoredBy = (
    expr: Expr,
    from: State,
    { state: to, args }: Successor,
  ): IgnoredCondition | undefined => {
    activate(spec);
    const before = Int32Array.from(from, codeOf);
    const after = Int32Array.from(to, codeOf);
    const scene = { variables, before, after, reading: 'current', textOf } as const;
    const place = placeOf(scene, [{ kind: 'value', local: parameter, value: given }]);
    const found = ignoredIn(expr, place, scene, args);
    return found && { ...found, falsehood: asWritten(found.falsehood, given) };
  };

  const steppers = alternativesOf(relation, withAllArguments).flatMap((alternative) => {
    const names = alternative.definitions.map(({ name }) => name);
    if (!isWanted(names)) return [];
    const allowed = { kind: undefined, expr: alternative.expr };
    return [allowed, ...variantsOf(alternative.expr, witnesses)].map(({ kind: mistake, expr }) => {
      const entry = { expr, parameters: [parameter], initial: false, name: undefined };
      const program = orError(() =>
        compileProgram([{ kind: 'action', ...entry }], variables, { withArguments: true }),
      );
      return (from: State): readonly MistakenStep[] => {
        if (program instanceof EvaluationError) return [];
        const steps = orError(() => spec.generate(program, from, [given], stepsMax));
        return (steps instanceof EvaluationError ? [] : steps).map(({ action, args, state }) => ({
          action,
          args: args.filter((value) => value !== given),
          state,
          names,
          mistake,
          ignored: () => ignoredBy(expr, from, { action, args, state }),
        }));
      };
    });
  });
  return (state) => steppers.flatMap((stepper) => stepper(state));
}

/** Leaves out the names and the calls that only the rewriting of the relation has added. */
function asWritten(falsehood: Falsehood, integers: Value): Falsehood {
  const { bindings, path } = falsehood;
  const isShadowed = (name: string, at: number): boolean =>
    bindings.slice(at + 1).some((later) => later.name === name);
  return {
    ...falsehood,
    bindings: bindings.filter(({ name, value }, at) => value !== integers && !isShadowed(name, at)),
    path: path.filter(({ name }, at) => path[at + 1]?.name !== name),
  };
}
