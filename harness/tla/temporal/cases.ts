/**
 * Splits a formula into cases in disjunctive normal form. Each case separates its acceptance
 * conditions ([]<>P, <>[]P, and SF's pairs <>[]P \/ []<>Q) from the part that needs an automaton.
 * Otherwise n fairness conditions would give an automaton of 2^n nodes.
 */
import { type Fairness, fairnessFormula, junction, type Temporal } from './formula.ts';
import { isPropositional, persisting, recurring, simplified } from './simplify.ts';

/** <>[]persistent \/ []<>recurrent, a Streett condition. Both are evaluated on steps. */
export interface Pair {
  readonly persistent: Temporal;
  readonly recurrent: Temporal;
}

export interface Case {
  /** For the automaton. */
  readonly rest: Temporal;
  /** Each must hold on infinitely many steps. */
  readonly recurrent: readonly Temporal[];
  /** Must be true of all steps from some position on. */
  readonly persistent: Temporal;
  readonly pairs: readonly Pair[];
}

/**
 * The maximum number of cases searched separately. Beyond it, the disjunction goes into the
 * automaton.
 */
const casesMax = 512;

/**
 * A behaviour satisfies the formula and the fairness conditions if and only if it satisfies one of
 * the cases.
 */
export function casesOf(formula: Temporal, fairness: readonly Fairness[]): Case[] {
  const conditions = fairness.map((condition) => simplified(fairnessFormula(condition, false)));
  return alternatives(simplified(formula)).map((items) => caseOf([...items, ...conditions]));
}

/** Disjunctive normal form: for each alternative its conjuncts. */
function alternatives(formula: Temporal): readonly (readonly Temporal[])[] {
  if (formula.kind === 'false') return [];
  if (formula.kind === 'and') {
    let product: readonly (readonly Temporal[])[] = [[]];
    for (const item of formula.items) {
      const choices = alternatives(item);
      product =
        product.length * choices.length > casesMax
          ? product.map((items) => [...items, item])
          : product.flatMap((items) => choices.map((more) => [...items, ...more]));
    }
    return product;
  }
  if (formula.kind !== 'or' || isPropositional(formula) || pairOf(formula) !== undefined)
    return [[formula]];
  const all = formula.items.flatMap(alternatives);
  return all.length > casesMax ? [[formula]] : all;
}

function caseOf(items: readonly Temporal[]): Case {
  const rest: Temporal[] = [];
  const recurrent: Temporal[] = [];
  const persistent: Temporal[] = [];
  const pairs: Pair[] = [];
  for (const item of items) {
    const again = recurring(item);
    const finally_ = persisting(item);
    const pair = pairOf(item);
    if (again !== undefined) recurrent.push(again);
    else if (finally_ !== undefined) persistent.push(finally_);
    else if (pair !== undefined) pairs.push(pair);
    else rest.push(item);
  }
  return {
    rest: junction('and', rest),
    recurrent,
    persistent: junction('and', persistent),
    pairs,
  };
}

/** A disjunction of one <>[]P and any number of []<>Q. */
function pairOf(formula: Temporal): Pair | undefined {
  if (formula.kind !== 'or') return undefined;
  const settled = formula.items.map(persisting).filter((each) => each !== undefined);
  const again = formula.items.map(recurring).filter((each) => each !== undefined);
  if (settled.length > 1 || settled.length + again.length < formula.items.length) return undefined;
  return {
    persistent: settled[0] ?? { kind: 'false' },
    recurrent: junction('or', again),
  };
}
