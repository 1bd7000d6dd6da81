/**
 * What a part of an action does to the variables, and how the summaries of parts combine. Branches
 * are never multiplied out, so a conjunction of twenty IFs costs twenty summaries.
 */
import type { Variable } from '../semantics/ir.ts';
import type { Span } from '../syntax/ast.ts';

/** A place in an action. */
export interface Branch {
  readonly action: string;
  readonly span: Span;
  /** Whether the place is the whole action, and not just one of its branches. */
  readonly isWhole: boolean;
  /** The conjuncts `x = e` of the branch, each of which may lack a prime. */
  readonly tests?: ReadonlyMap<Variable, Span>;
}

/** A conjunct that changes a variable, or that keeps it unchanged. */
export interface Effect extends Branch {
  /** Whether every branch of the summarised part has such a conjunct. */
  readonly isCertain: boolean;
}

type Effects = ReadonlyMap<Variable, Effect>;

export interface Summary {
  /** Set for a part without steps, such as FALSE or `Assert(FALSE, "...")`. */
  readonly isDead?: boolean;
  /** Set if the part is a call of a definition, whose name then locates its mistakes. */
  readonly isNamed?: boolean;
  /** The variables that some branch primes. */
  readonly primed: ReadonlySet<Variable>;
  /** The branches that do not prime the variable. */
  readonly gaps: (variable: Variable) => readonly Branch[];
  readonly changed: Effects;
  readonly unchanged: Effects;
  readonly tests?: ReadonlyMap<Variable, Span>;
}

/** A variable that one branch both changes and lists as UNCHANGED. */
export interface Conflict {
  readonly variable: Variable;
  readonly change: Effect;
  readonly unchanged: Effect;
}

const noEffects: Effects = new Map();

/** The summary of a part without branches. */
export function leaf(branch: Branch, variables: readonly Variable[] = []): Summary {
  const primed = new Set(variables);
  const gaps = (variable: Variable): readonly Branch[] => (primed.has(variable) ? [] : [branch]);
  return { primed, gaps, changed: noEffects, unchanged: noEffects };
}

export function dead(branch: Branch): Summary {
  return { ...leaf(branch), isDead: true };
}

function primedByAny(summaries: readonly Summary[]): ReadonlySet<Variable> {
  const primed = new Set<Variable>();
  for (const summary of summaries) for (const variable of summary.primed) primed.add(variable);
  return primed;
}

/**
 * Combines the alternatives of a disjunction, an IF or a CASE.
 *
 * - `chosen`: the caller's arguments choose the alternative, so only what holds for all counts.
 * - `actions`: a disjunction. `(A \/ B) /\ UNCHANGED x` may be meant to select the actions that
 *   keep x, so the effects of a single named action do not count.
 */
export function anyOf(
  alternatives: readonly Summary[],
  branch: Branch,
  kind: 'chosen' | 'actions' | 'cases',
): Summary {
  const live = alternatives.filter(({ isDead }) => !isDead);
  if (live.length === 0) return dead(branch);
  if (live.length === 1) return live[0] as Summary;
  const primed = primedByAny(live);
  if (primed.size === 0) return leaf(branch);
  const isNamed = kind === 'actions' && live.some((summary) => summary.isNamed);
  const merged = (key: 'changed' | 'unchanged'): Effects => {
    const effects = new Map<Variable, Effect>();
    for (const [variable, effect] of new Map(live.flatMap((summary) => [...summary[key]]))) {
      const isCertain = live.every((summary) => summary[key].get(variable)?.isCertain);
      if (isCertain || !(isNamed || kind === 'chosen'))
        effects.set(variable, { ...effect, isCertain });
    }
    return effects;
  };
  const gaps = (variable: Variable): readonly Branch[] => {
    // A variable that no alternative primes is missing once, and not in each of them.
    if (!primed.has(variable) && !isNamed) return [branch];
    const each = live.map((summary) => summary.gaps(variable));
    return kind === 'chosen' && each.some(({ length }) => length === 0) ? [] : each.flat();
  };
  return { primed, gaps, changed: merged('changed'), unchanged: merged('unchanged'), isNamed };
}

/** Combines conjuncts. */
export function allOf(conjuncts: readonly Summary[], place: Branch): Summary {
  if (conjuncts.some(({ isDead }) => isDead)) return dead(place);
  const tests = new Map(conjuncts.flatMap((summary) => [...(summary.tests ?? [])]));
  const branch = { ...place, tests };
  const acting = conjuncts.filter(({ primed }) => primed.size > 0);
  // In `guard /\ Act`, what is missing is missing from Act, unless the conjunction has a name too.
  const only = acting.length === 1 && acting[0]?.isNamed ? acting[0] : undefined;
  const merged = (key: 'changed' | 'unchanged'): Effects => {
    const effects = new Map<Variable, Effect>();
    for (const [variable, effect] of acting.flatMap((summary) => [...summary[key]]))
      if (!effects.get(variable)?.isCertain) effects.set(variable, effect);
    return effects;
  };
  const gaps = (variable: Variable): readonly Branch[] => {
    const priming = acting.filter(({ primed }) => primed.has(variable));
    // Two conjuncts that each prime the variable in some branch may complement each other.
    if (priming.length > 1) return [];
    return (priming[0] ?? (place.isWhole ? undefined : only))?.gaps(variable) ?? [branch];
  };
  const effects = { changed: merged('changed'), unchanged: merged('unchanged') };
  return { primed: primedByAny(acting), gaps, ...effects, tests, isNamed: only !== undefined };
}

/**
 * The variables that one conjunct changes and another keeps. If both do so only in some branches,
 * those branches may exclude each other, and nothing is reported.
 */
export function conflictsAmong(conjuncts: readonly Summary[]): Conflict[] {
  if (conjuncts.some(({ isDead }) => isDead)) return [];
  const changing = conjuncts.filter(({ changed }) => changed.size > 0);
  return conjuncts.flatMap((keeper) =>
    [...keeper.unchanged].flatMap(([variable, unchanged]) => {
      const change = changing
        .map((other) => (other === keeper ? undefined : other.changed.get(variable)))
        .find((effect) => effect && (effect.isCertain || unchanged.isCertain));
      return change === undefined ? [] : [{ variable, change, unchanged }];
    }),
  );
}
