/**
 * The entities that names refer to, and scopes. A scope is a chain of tables, and the innermost one
 * wins.
 */
import type { Expression, Module, Span } from '../syntax/ast.ts';
import type { Constant, Definition, Local, Owner, Replaced, Variable } from './ir.ts';

/**
 * A definition as seen from inside its module. In a parametrised instance `I(n)`, every definition
 * takes the instance's parameters first, and `leading` are their names here.
 */
export interface DefinitionEntity {
  readonly kind: 'definitionEntity';
  readonly definition: Definition;
  readonly leading: readonly Local[];
  /**
   * The position in source order. A name is visible only after its definition or RECURSIVE
   * declaration.
   */
  readonly order: number;
}

/** `I(n) == INSTANCE M WITH …`: the scope of the definitions of M, unfolded. */
export interface InstanceEntity {
  readonly kind: 'instanceEntity';
  readonly name: string;
  readonly arity: number;
  readonly parameters: readonly Local[];
  readonly leading: readonly Local[];
  readonly scope: Scope;
  readonly order: number;
}

/** A declaration of an instantiated module: its WITH substitution, and the scope of the WITH. */
export interface SubstitutionEntity {
  readonly kind: 'substitutionEntity';
  readonly name: string;
  readonly arity: number;
  readonly expression: Expression;
  readonly scope: Scope;
  /** The order that applies to names in `expression`. */
  readonly order: number;
}

export type Entity =
  | Variable
  | Constant
  | Local
  | DefinitionEntity
  | InstanceEntity
  | SubstitutionEntity;

/** A nested module, its enclosing scope, and the names declared before it. */
export interface NestedModule {
  readonly module: Module;
  readonly scope: Scope;
  readonly seen: ReadonlySet<string>;
}

export class Scope {
  private readonly table = new Map<string, Entity>();
  private readonly parent: Scope | undefined;
  /** Names declared LOCAL, which EXTENDS and INSTANCE do not pass on. */
  readonly hidden = new Set<string>();
  /** The substituted declarations of an instantiated module. They are not visible outside it. */
  readonly substituted = new Set<string>();
  /** Those of them that are variables. */
  readonly variables = new Map<string, Replaced>();
  private owned: Owner | undefined;
  /**
   * Names imported only through a community module's own EXTENDS. Any other entity of the same name
   * replaces them.
   */
  readonly weak = new Set<string>();
  readonly modules = new Map<string, NestedModule>();
  /** The names of the parent scope that a nested module can see: those declared before it. */
  private readonly seen: ReadonlySet<string> | undefined;

  constructor(parent?: Scope, seen?: ReadonlySet<string>) {
    this.parent = parent;
    this.seen = seen;
  }

  find(name: string): Entity | undefined {
    return this.table.get(name) ?? (this.sees(name) ? this.parent?.find(name) : undefined);
  }

  /** The declared variable of an instantiated module that a name means here. */
  replaced(name: string): Replaced | undefined {
    if (this.table.has(name)) return this.variables.get(name);
    return this.sees(name) ? this.parent?.replaced(name) : undefined;
  }

  /** The enclosing instance, or `undefined` if no enclosing instance substitutes for variables. */
  get owner(): Owner | undefined {
    if (this.variables.size === 0) return this.parent?.owner;
    const own = this.variables;
    const outside = this.parent?.owner;
    this.owned ??= {
      get replaced() {
        return [...own.values(), ...(outside?.replaced ?? [])];
      },
    };
    return this.owned;
  }

  private sees(name: string): boolean {
    return this.seen?.has(name) ?? true;
  }

  findModule(name: string): NestedModule | undefined {
    return this.modules.get(name) ?? this.parent?.findModule(name);
  }

  /** The entity of this table alone. */
  own(name: string): Entity | undefined {
    return this.table.get(name);
  }

  set(name: string, entity: Entity): void {
    this.table.set(name, entity);
  }

  /** A copy of the scope. Later additions to one do not affect the other. */
  copy(): Scope {
    const copy = new Scope(this.parent, this.seen);
    for (const [name, entity] of this.table) copy.table.set(name, entity);
    for (const name of this.hidden) copy.hidden.add(name);
    for (const name of this.substituted) copy.substituted.add(name);
    for (const [name, variable] of this.variables) copy.variables.set(name, variable);
    for (const name of this.weak) copy.weak.add(name);
    for (const [name, module] of this.modules) copy.modules.set(name, module);
    return copy;
  }

  entries(): IterableIterator<[string, Entity]> {
    return this.table.entries();
  }

  /** Every name that can be used here, for `did you mean`. */
  names(): string[] {
    const around = this.parent?.names().filter((name) => this.sees(name)) ?? [];
    return [...this.table.keys(), ...around];
  }
}

export function spanOf(entity: Entity): Span | undefined {
  switch (entity.kind) {
    case 'definitionEntity':
      return entity.definition.native === undefined ? entity.definition.span : undefined;
    case 'instanceEntity':
      return undefined;
    case 'substitutionEntity':
      return entity.expression.span;
    default:
      return entity.span;
  }
}
