/**
 * The level of a formula in its context. A definition's level counts its parameters as constants,
 * but here their arguments are known, so `F` in `Eventually(F) == <>F` has the level of its
 * argument.
 */
import type { Surrounding } from '../compile/entry.ts';
import type { Argument, Expr, LetDefinition, Level, Local } from '../semantics/ir.ts';
import { argumentRank, levelOf, type Rank, type Ranks, ranksInLet } from '../semantics/levels.ts';

type Bound =
  | Argument
  | {
      readonly kind: 'letDefinition';
      readonly parameters: readonly Local[];
      readonly body: Expr;
      readonly recursive: boolean;
    };

/** A local's binding and that binding's context, or `undefined` for a quantified variable. */
export function bindingOf(
  local: Local,
  around: readonly Surrounding[],
):
  | {
      readonly argument: Bound;
      readonly outside: readonly Surrounding[];
      readonly step: Surrounding;
    }
  | undefined {
  for (let i = around.length - 1; i >= 0; i--) {
    const step = around[i] as Surrounding;
    if (step.kind === 'value') {
      if (step.local === local) return undefined;
    } else if (step.kind === 'arguments') {
      const argument = step.args[step.parameters.indexOf(local)];
      if (argument !== undefined) return { argument, outside: around.slice(0, i), step };
    } else {
      const found = step.definitions.find((definition) => definition.local === local);
      if (found !== undefined)
        return { argument: letBound(found), outside: around.slice(0, i + 1), step };
    }
  }
  return undefined;
}

function letBound({ parameters, body, recursive }: LetDefinition): Bound {
  return { kind: 'letDefinition', parameters, body, recursive };
}

export function levelAt(expr: Expr, around: readonly Surrounding[]): Level {
  return levelOf(expr, ranksAt(around));
}

export function isConstantOperator(operator: Argument, around: readonly Surrounding[]): boolean {
  return argumentRank(operator, ranksAt(around)).level === 0;
}

/** Caches ranks by the binding step, so that each is computed once however often it is used. */
const measured = new WeakMap<Surrounding, Map<Local, Rank>>();

function ranksAt(around: readonly Surrounding[]): Ranks {
  return (local) => {
    const found = bindingOf(local, around);
    if (found === undefined) return undefined;
    const { argument, outside, step } = found;
    const ranks = measured.get(step) ?? new Map<Local, Rank>();
    measured.set(step, ranks);
    const known = ranks.get(local);
    if (known !== undefined) return known;
    // A recursive definition adds nothing to itself.
    ranks.set(local, { level: 0 });
    const rank =
      step.kind === 'let'
        ? ranksInLet(step.definitions, ranksAt(outside))(local)
        : argumentRank(argument as Argument, ranksAt(outside));
    ranks.set(local, rank ?? { level: 0 });
    return rank;
  };
}
