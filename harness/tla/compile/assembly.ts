/**
 * A program under construction: its functions, its constant table, and its supply of fresh names.
 */
import type { Replaced, Variable } from '../semantics/ir.ts';

export class Assembly {
  readonly variables: readonly Variable[];
  readonly withArguments: boolean;
  readonly coverage: boolean;
  readonly functions: string[] = [];
  readonly table: unknown[] = [];
  private readonly constants = new Map<unknown, string>();
  private names = 0;
  /**
   * Instance variables that have their own primed value inside an ENABLED. Their registers follow
   * the others.
   */
  private readonly owned: Replaced[] = [];

  constructor(
    variables: readonly Variable[],
    options: { readonly withArguments?: boolean; readonly coverage?: boolean },
  ) {
    this.variables = variables;
    this.withArguments = options.withArguments ?? false;
    this.coverage = options.coverage ?? false;
  }

  /** The number of registers for one state. */
  get width(): number {
    return this.variables.length + this.owned.length;
  }

  ownIndex(variable: Replaced): number {
    const known = this.owned.indexOf(variable);
    return this.variables.length + (known >= 0 ? known : this.owned.push(variable) - 1);
  }

  nameOf(index: number): string {
    return (this.variables[index] ?? this.owned[index - this.variables.length])?.name ?? '';
  }

  fresh(prefix: string): string {
    return `${prefix}_${++this.names}`;
  }

  constant(value: unknown): string {
    const name = this.constants.get(value) ?? this.ownConstant(value);
    this.constants.set(value, name);
    return name;
  }

  /** A new entry of the table, even if an equal value has one. */
  ownConstant(value: unknown): string {
    return `k${this.table.push(value) - 1}`;
  }
}
