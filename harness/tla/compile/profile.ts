/** The counters of TLC's `-coverage`. They are one list of numbers, which a checkpoint can hold. */
import type { Expr, Local } from '../semantics/ir.ts';

/** One of TLC's actions, or a conjunct of the initial predicate. Each field numbers a counter. */
export interface Row {
  /** The states that it generated. */
  readonly generated: number;
  /** Those among them that were new. */
  readonly distinct: number;
  /** The complete initial states that a later conjunct rejected. */
  readonly rejected: number;
  readonly probes: Map<Expr, Probe>;
}

/** A part of an action. Each number is that of a counter. */
export interface Probe {
  readonly expr: Expr;
  readonly row: Row | undefined;
  /** How often it was evaluated as an action. */
  readonly reached: number;
  /** How often it held, and the rest of the action then gave a successor. */
  readonly succeeded: number;
  /** How often it was evaluated as a value, because all variables had been assigned. */
  readonly tested: number;
  readonly parts: Map<Expr, Probe>;
  isAssignment: boolean;
}

export class Profile {
  readonly counts: number[] = [];
  /** The number of states generated so far, by which a part sees whether it gave a successor. */
  readonly generated = this.counter();
  /** The row that is being evaluated. */
  current: Row | undefined;
  /** False if the search was resumed from a checkpoint without these counts. */
  isWhole = true;
  private readonly rows = new Map<Expr, Row>();
  private readonly letNames = new Set<Local>();

  counter(): number {
    return this.counts.push(0) - 1;
  }

  add(counter: number | undefined, amount = 1): void {
    if (counter !== undefined) this.counts[counter] = this.count(counter) + amount;
  }

  count(counter: number): number {
    return this.counts[counter] as number;
  }

  /** A row that begins at each of these expressions. Rows are added before the compilation. */
  addRow(starts: readonly Expr[]): Row {
    const row = {
      generated: this.counter(),
      distinct: this.counter(),
      rejected: this.counter(),
      probes: new Map(),
    };
    for (const start of starts) this.rows.set(start, row);
    return row;
  }

  /** `outer`: the enclosing part. A row has the same probes however it is reached. */
  probe(expr: Expr, outer: Probe): Probe {
    const row = outer.row ?? this.rows.get(expr);
    const siblings = row === undefined || row === outer.row ? outer.parts : row.probes;
    const probe = siblings.get(expr) ?? this.newProbe(expr, row);
    siblings.set(expr, probe);
    if (expr.kind === 'let') for (const { local } of expr.definitions) this.letNames.add(local);
    return probe;
  }

  /** Without a row, the probe encloses a whole entry of the program. */
  newProbe(expr: Expr, row?: Row): Probe {
    return {
      expr,
      row,
      reached: this.counter(),
      succeeded: this.counter(),
      tested: this.counter(),
      parts: new Map(),
      isAssignment: false,
    };
  }

  /** TLC counts an argument where it is written, and the body of a LET name where it is used. */
  isLetName(local: Local): boolean {
    return this.letNames.has(local);
  }

  resume(counts: readonly number[] | undefined): void {
    this.isWhole = counts?.length === this.counts.length;
    if (this.isWhole) Object.assign(this.counts, counts);
  }
}
