/**
 * Finds a total order that satisfies clauses of the form "a before b, or c before d, ...", or
 * proves that none exists. This is conflict-driven clause learning (Marques-Silva and Sakallah
 * 1999) with acyclicity as its theory.
 *
 * There are far too many clauses to list, so the caller supplies only those that the current order
 * violates. A clause that the current order satisfies needs no decision. The work therefore depends
 * on how wrong the first order is, and hardly on its length.
 */
import type { Budget } from '../budget.ts';
import type { IncrementalOrder } from './incremental-order.ts';

/** The first node comes before the second. They are different nodes. */
export type Precedence = readonly [number, number];

/** At least one of these must hold. They are tried from first to last. */
export type Clause = readonly Precedence[];

/** `core`: clauses that no order satisfies together. */
export type SearchResult = 'ok' | 'unknown' | { readonly core: readonly Clause[] };

/**
 * One step of the budget pays for one decision or conflict, or for visiting this many nodes, edges
 * or clauses.
 */
const workPerStep = 256;

/** Pays for the work done on the order since the last call. False once the budget is exhausted. */
export function chargeWork(order: IncrementalOrder, budget: Budget): boolean {
  for (; order.work >= workPerStep; order.work -= workPerStep) budget.spend();
  return budget.exhausted === undefined;
}

/**
 * `violated` returns clauses that `order` violates, and none only if it is a solution. After `ok`,
 * `order` is one.
 */
export function solveOrder(
  order: IncrementalOrder,
  violated: () => readonly Clause[],
  budget: Budget,
): SearchResult {
  const solver = new Solver(order, budget);
  for (let clauses = violated(); clauses.length > 0; clauses = violated()) {
    for (const clause of clauses) solver.add(clause);
    const result = solver.satisfyAll();
    if (result !== 'ok') return result;
  }
  return 'ok';
}

/** A literal is a numbered precedence. `literal ^ 1` is the opposite one, and so its negation. */
type Literals = readonly number[];

/**
 * The clauses from which another was learned, and the literals of decision level 0 that were used
 * as well.
 */
interface Derivation {
  readonly clauses: Literals[];
  readonly facts: number[];
}

const unassigned = -1;

class Solver {
  readonly #order: IncrementalOrder;
  readonly #budget: Budget;
  readonly #clauses: Literals[] = [];
  readonly #given = new Map<Literals, Clause>();
  readonly #derivations = new Map<Literals, Derivation>();
  readonly #literalOfPair = new Map<number, number>();
  /**
   * By literal: its earlier node, the clauses that contain it, the decision level at which it
   * became true, and why.
   */
  readonly #earlier: number[] = [];
  readonly #occurrences: Literals[][] = [];
  readonly #level: number[] = [];
  readonly #reason: (Literals | undefined)[] = [];
  /** The true literals, oldest first. The first `#propagated` of them are edges of the order. */
  readonly #trail: number[] = [];
  #propagated = 0;
  #decisions = 0;

  constructor(order: IncrementalOrder, budget: Budget) {
    this.#order = order;
    this.#budget = budget;
  }

  add(clause: Clause): void {
    const literals = [...new Set(clause.map((precedence) => this.#literalOf(precedence)))];
    this.#given.set(literals, clause);
    this.#store(literals);
  }

  satisfyAll(): SearchResult {
    for (let changed = true; changed; ) {
      changed = false;
      this.#order.work += this.#clauses.length;
      for (const clause of this.#clauses)
        while (!clause.some((literal) => this.#holdsInOrder(literal))) {
          changed = true;
          const result = this.#repair(clause);
          if (result !== 'ok') return result;
        }
    }
    return 'ok';
  }

  #literalOf([first, second]: Precedence): number {
    const [low, high] = first < second ? [first, second] : [second, first];
    const pair = low * this.#order.position.length + high;
    let literal = this.#literalOfPair.get(pair);
    if (literal === undefined) {
      literal = this.#earlier.length;
      this.#literalOfPair.set(pair, literal);
      this.#earlier.push(low, high);
      this.#occurrences.push([], []);
      this.#level.push(unassigned, unassigned);
      this.#reason.push(undefined, undefined);
    }
    return first < second ? literal : literal ^ 1;
  }

  #store(clause: Literals): void {
    this.#clauses.push(clause);
    for (const literal of clause) this.#occurrences[literal]!.push(clause);
  }

  #holdsInOrder(literal: number): boolean {
    const { position } = this.#order;
    return position[this.#earlier[literal]!]! < position[this.#earlier[literal ^ 1]!]!;
  }

  #notFalse(clause: Literals): Literals {
    return clause.filter((literal) => this.#level[literal ^ 1] === unassigned);
  }

  /** Makes one literal of a violated clause true, and learns from every conflict that follows. */
  #repair(clause: Literals): SearchResult {
    const open = this.#notFalse(clause);
    if (open.length > 1) this.#decisions++;
    if (open.length > 0) this.#assign(open[0]!, open.length > 1 ? undefined : clause);
    let conflict = open.length === 0 ? clause : this.#propagate();
    for (
      ;
      chargeWork(this.#order, this.#budget) && this.#budget.spend();
      conflict = this.#propagate()
    ) {
      if (conflict === undefined) return 'ok';
      if (!this.#learn(conflict)) return { core: this.#core(conflict) };
    }
    return 'unknown';
  }

  #assign(literal: number, reason: Literals | undefined): void {
    this.#level[literal] = this.#decisions;
    this.#reason[literal] = reason;
    this.#trail.push(literal);
  }

  /**
   * Turns new literals into edges, with unit propagation. Returns a clause whose literals are all
   * false, if one arises.
   */
  #propagate(): Literals | undefined {
    while (this.#propagated < this.#trail.length) {
      const literal = this.#trail[this.#propagated]!;
      const cycle = this.#order.add(this.#earlier[literal]!, this.#earlier[literal ^ 1]!, literal);
      if (cycle !== undefined) return [literal, ...cycle].map((edge) => edge ^ 1);
      this.#propagated++;
      for (const clause of this.#occurrences[literal ^ 1]!) {
        this.#order.work += clause.length;
        const open = this.#notFalse(clause);
        if (open.length === 0) return clause;
        if (open.length === 1 && this.#level[open[0]!] === unassigned)
          this.#assign(open[0]!, clause);
      }
    }
    return undefined;
  }

  /**
   * Learns the clause of the first unique implication point, and backjumps. False if the conflict
   * needs no decision.
   */
  #learn(conflict: Literals): boolean {
    const levelOf = (falseLiteral: number) => this.#level[falseLiteral ^ 1]!;
    const highest = (literals: Literals) => literals.reduce((a, b) => Math.max(a, levelOf(b)), 0);
    const level = highest(conflict);
    if (level === 0) return false;
    const current = new Set<number>();
    const older = new Set<number>();
    const derivation: Derivation = { clauses: [], facts: [] };
    const resolve = (clause: Literals, implied?: number) => {
      derivation.clauses.push(clause);
      for (const literal of clause) {
        if (literal === implied) continue;
        if (levelOf(literal) === 0) derivation.facts.push(literal ^ 1);
        else (levelOf(literal) === level ? current : older).add(literal);
      }
    };
    resolve(conflict);
    for (let at = this.#trail.length - 1; current.size > 1; at--) {
      const literal = this.#trail[at]!;
      if (current.delete(literal ^ 1)) resolve(this.#reason[literal]!, literal);
    }
    const learned = [...current, ...older];
    this.#backjump(highest([...older]));
    this.#store(learned);
    this.#derivations.set(learned, derivation);
    this.#assign(learned[0]!, learned);
    return true;
  }

  /** The given clauses on which a conflict without decisions rests. */
  #core(conflict: Literals): Clause[] {
    const used = new Set<Literals | number>([conflict, ...conflict.map((literal) => literal ^ 1)]);
    const core: Clause[] = [];
    for (const item of used) {
      if (typeof item === 'number') {
        const reason = this.#reason[item]!;
        used.add(reason);
        for (const literal of reason) if (literal !== item) used.add(literal ^ 1);
        continue;
      }
      const { clauses = [], facts = [] } = this.#derivations.get(item) ?? {};
      for (const source of [...clauses, ...facts]) used.add(source);
      if (this.#given.has(item)) core.push(this.#given.get(item)!);
    }
    return core;
  }

  #backjump(level: number): void {
    while (this.#trail.length > 0 && this.#level[this.#trail.at(-1)!]! > level) {
      const literal = this.#trail.pop()!;
      this.#level[literal] = unassigned;
      if (this.#trail.length < this.#propagated)
        this.#order.removeLastInto(this.#earlier[literal ^ 1]!);
    }
    this.#propagated = Math.min(this.#propagated, this.#trail.length);
    this.#decisions = level;
  }
}
