/**
 * Liveness checking: searches the state graph for a fair behaviour that violates a property. Each
 * negated property and the specification's assumptions are split into cases (cases.ts), and each
 * case is searched in the product of the state graph and an automaton. A counterexample is replayed
 * before it is reported.
 */
import type { Entry } from '../compile/entry.ts';
import { compileProgram } from '../compile/program.ts';
import { predicatesOf } from '../explore/breadth-first.ts';
import type { FoundSteps } from '../explore/found-steps.ts';
import type { Scene } from '../explore/place.ts';
import type { StateTable } from '../explore/state-table.ts';
import type { Expr, Variable } from '../semantics/ir.ts';
import type { NamedFormula, Specification } from '../specification.ts';
import { automatonOf } from './automaton.ts';
import { type Case, casesOf } from './cases.ts';
import { type FairPart, findFairPart } from './fair.ts';
import {
  type Atom,
  AtomTable,
  type Fairness,
  fairnessFormula,
  junction,
  type Temporal,
} from './formula.ts';
import { edgesOf, StateGraph, type Steps, type Watch } from './graph.ts';
import { type Lasso, lassoIn } from './lasso.ts';
import { type Product, productOf } from './product.ts';
import { FormulaReader } from './reader.ts';
import { type FlawOf, lassoChecker, type Word } from './replay.ts';
import { shortened } from './shorten.ts';
import { unmerged } from './unmerged.ts';

export interface LivenessViolation extends Word {
  readonly name: string;
}

/**
 * The result. `vacuous`: no behaviour is fair, so every property holds. `merged`: a counterexample
 * through merged states that corresponds to no behaviour of the specification.
 */
export type LivenessResult =
  | { readonly kind: 'ok' }
  | { readonly kind: 'vacuous' }
  | { readonly kind: 'merged'; readonly name: string }
  | { readonly kind: 'violation'; readonly violation: LivenessViolation };

interface Question {
  readonly name: string;
  readonly negated: Temporal;
}

/** The translated temporal formulas of a specification. */
export interface LivenessPlan {
  readonly init: Expr;
  readonly next: Expr;
  readonly atoms: readonly Atom[];
  readonly variables: readonly Variable[];
  readonly fairness: readonly Fairness[];
  /** The atom `<<A>>_v` of every WF and SF in the assumptions, also of those inside `other`. */
  readonly fairSteps: readonly number[];
  /** The assumptions other than fairness. */
  readonly other: Temporal;
  readonly questions: readonly Question[];
}

/**
 * Returns `undefined` if there is nothing to check. Throws DiagnosticError for unsupported
 * formulas.
 */
export function planLiveness(spec: Specification, scene: Scene): LivenessPlan | undefined {
  const { init, next } = spec;
  if (spec.liveness.length === 0 || init === undefined || next === undefined) return undefined;
  const table = new AtomTable();
  const reader = new FormulaReader(table, scene);
  const { fairness, other } = reader.readAssumptions(spec.fairness);
  const fairSteps = [...reader.fairSteps];
  const questions = spec.liveness.map(
    ({ name, expr }): Question => ({ name, negated: reader.read(expr, true) }),
  );
  const { variables } = spec;
  return { init, next, atoms: table.atoms, variables, fairness, fairSteps, other, questions };
}

/** The result of a search. */
export interface Found {
  readonly table: StateTable;
  readonly initialStates: number;
  /** If the search is incomplete: how many of the first states to check. */
  readonly prefix?: number;
  /** If the edges were not recorded, they are generated again. */
  readonly steps?: FoundSteps | undefined;
  /**
   * Called before formulas are evaluated on a state, with its row; undefined for a state that has
   * none.
   */
  readonly onState?: (row: number | undefined) => void;
}

export function checkLiveness(
  spec: Specification,
  plan: LivenessPlan,
  found: Found,
  watch: Watch = () => undefined,
): LivenessResult {
  const search = new LivenessSearch(spec, plan, found, watch);
  for (const { name, negated } of plan.questions) {
    const word = search.find(junction('and', [plan.other, negated]), name);
    if (word === 'merged') return { kind: 'merged', name };
    if (word !== undefined) return { kind: 'violation', violation: { name, ...word } };
  }
  // A part of the graph may well have no fair behaviour.
  return {
    kind: found.prefix !== undefined || search.isSatisfiable(plan.other) ? 'ok' : 'vacuous',
  };
}

/** The integers stored per node by the component search and the product. */
const numbersPerNode = 10;

class LivenessSearch {
  private readonly spec: Specification;
  private readonly plan: LivenessPlan;
  private readonly table: StateTable;
  private readonly initialStates: number;
  private readonly watch: Watch;
  private readonly graph: StateGraph;
  /**
   * Keyed by the automaton's formula, because cases often differ only in their acceptance
   * conditions.
   */
  private readonly products = new Map<string, Product>();
  private readonly onState: NonNullable<Found['onState']>;
  /** Where the states of a counterexample are in the table. */
  private readonly rows = new WeakMap<Int32Array, number>();
  private checker: FlawOf | undefined;

  constructor(spec: Specification, plan: LivenessPlan, found: Found, watch: Watch) {
    const { table, initialStates, steps, prefix, onState = () => undefined } = found;
    this.watch = watch;
    this.spec = spec;
    this.plan = plan;
    this.table = table;
    this.onState = onState;
    const edges = steps?.digraph(prefix) ?? edgesOf(found, stepsOf(spec, plan), watch);
    this.graph = new StateGraph(table, edges, plan, onState);
    this.initialStates = Math.min(initialStates, this.graph.size);
  }

  /** A fair behaviour that satisfies the formula. */
  find(formula: Temporal, name: string): Word | 'merged' | undefined {
    for (const wanted of casesOf(formula, this.plan.fairness)) {
      const product = this.productFor(wanted.rest);
      const part = this.fairPart(product, wanted);
      if (part === undefined) continue;
      const lasso = lassoIn(product, part);
      if (this.table.hasMerged) return this.unmerged(lasso, formula);
      const word = { states: lasso.states.map((row) => this.row(row)), loop: lasso.loop };
      const flaw = this.flawOf(word, formula);
      if (flaw === undefined)
        return shortened(word, (shorter) => this.flawOf(shorter, formula) === undefined);
      throw new Error(
        `the counterexample to ${name} does not replay (${flaw}): this is a bug of the engine, not of the specification`,
      );
    }
    return undefined;
  }

  private unmerged(lasso: Lasso, formula: Temporal): Word | 'merged' {
    this.onState(undefined);
    const word = unmerged(lasso, this.table, stepsOf(this.spec, this.plan));
    for (const state of word?.states ?? []) this.rows.set(state, this.table.find(state));
    return word === undefined || this.flawOf(word, formula) !== undefined ? 'merged' : word;
  }

  isSatisfiable(formula: Temporal): boolean {
    return casesOf(formula, this.plan.fairness).some(
      (wanted) => this.fairPart(this.productFor(wanted.rest), wanted) !== undefined,
    );
  }

  private fairPart(product: Product, wanted: Case): FairPart | undefined {
    const { size, targets } = product;
    this.watch(
      this.graph.bytes + (targets.length + size * numbersPerNode) * 4,
      () => `before a search of ${size} nodes and ${targets.length} steps`,
    );
    return findFairPart(product, wanted);
  }

  private productFor(rest: Temporal): Product {
    const key = JSON.stringify(rest);
    const known = this.products.get(key);
    if (known !== undefined) return known;
    const product = productOf(this.graph, this.initialStates, automatonOf(rest), this.watch);
    this.products.clear();
    this.products.set(key, product);
    return product;
  }

  private row(state: number): Int32Array {
    const offset = this.table.offsetOf(state);
    const codes = this.table.chunkOf(state).slice(offset, offset + this.table.width);
    this.rows.set(codes, state);
    return codes;
  }

  /**
   * Why the word is not a fair behaviour that satisfies the formula, or `undefined` if it is one.
   */
  private flawOf(word: Word, formula: Temporal): string | undefined {
    const { plan } = this;
    const whole = junction('and', [
      ...plan.fairness.map((condition) => fairnessFormula(condition, false)),
      formula,
    ]);
    this.checker ??= lassoChecker(plan, plan, (state) => this.onState(this.rows.get(state)));
    return this.checker(word, whole);
  }
}

export function stepsOf(spec: Specification, plan: LivenessPlan): Steps {
  const entries: Entry[] = [];
  const add = (entry: Entry): number => entries.push(entry) - 1;
  const next = add({
    kind: 'action',
    expr: plan.next,
    parameters: [],
    initial: false,
    name: undefined,
  });
  const predicates = (formulas: readonly NamedFormula[], reading: 'next' | 'current') =>
    formulas.map(({ name, expr }) => ({
      name,
      entry: add({ kind: 'predicate', expr, reading, parameters: [] }),
    }));
  const limits = [
    ...predicates(spec.constraints, 'next'),
    ...predicates(spec.actionConstraints, 'current'),
  ];
  const program = compileProgram(entries, spec.variables);
  const { failing } = predicatesOf(program);
  return { program, next, brokenConstraint: () => failing(limits)?.name };
}
