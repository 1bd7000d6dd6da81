/**
 * The results of module resolution, and the interfaces that its parts share. Each module is
 * unfolded once for the root, and once more for each instance, with its declarations substituted.
 */
import type { Diagnostic } from '../diagnostic.ts';
import type { NativeModule } from '../modules/native.ts';
import type { Declaration, Expression, Module, Span } from '../syntax/ast.ts';
import type { Resolver } from './context.ts';
import type { Constant, Definition, Expr, Local, Replaced, Variable } from './ir.ts';
import type { Substitution } from './level-check.ts';
import type { ModuleSource } from './module-source.ts';
import type { Arrival } from './name-clashes.ts';
import type { Entity, NestedModule, Scope } from './scope.ts';

export interface Assumption {
  readonly name: string | undefined;
  /** Set for AXIOM, which is not checked. */
  readonly isAxiom: boolean;
  readonly body: Expr;
  readonly span: Span;
}

/** The root module, resolved. */
export interface ResolvedModule {
  readonly name: string;
  readonly scope: Scope;
  readonly variables: readonly Variable[];
  readonly constants: readonly Constant[];
  readonly assumptions: readonly Assumption[];
  readonly definitions: readonly Definition[];
  readonly diagnostics: readonly Diagnostic[];
  /** Whether the module is top-level and not nested. */
  isFile(module: string): boolean;
  /** A module's definitions whose names the configuration mentions. */
  contents(module: string): readonly Definition[];
  /** Resolves an expression in the scope at the end of the root module. */
  resolveHere(expression: Expression): { body: Expr; diagnostics: readonly Diagnostic[] };
}

/** One unfolding of a family of modules: the root's, or an instance's. */
export interface Unfolding {
  /** Scopes of the modules that are part of it, so that a module extended twice is there once. */
  readonly scopes: Map<Module, Scope>;
  /** How the root names what is inside: `''` or `Abs!`. */
  readonly prefix: string;
  /** The parameters of the enclosing instances, which come first in every definition. */
  readonly leading: readonly Local[];
  /**
   * The substitution for a declaration. Absent for the root, whose declarations are not
   * substituted.
   */
  readonly substitute?: (declaration: Declaration) => Entity | undefined;
  /** The enclosing instance's variable that stands in for a variable that WITH does not mention. */
  readonly outerVariable?: (name: string) => Replaced | undefined;
  readonly assumptions: boolean;
}

/** The resolver of units, as instances and LET use it. */
export interface Unfolder extends Resolver {
  readonly source: ModuleSource;
  /** The names that the configuration overrides. */
  readonly configured: ReadonlySet<string>;
  readonly definitions: Definition[];
  /** Level-checked once all names are resolved. */
  readonly substitutions: (() => Substitution)[];
  unfold(module: Module, unfolding: Unfolding, nested: NestedModule | undefined): Scope;
  /** Enters a name; false if it was there already. */
  declare(scope: Scope, name: string, entity: Entity, span: Span, how: Arrival): boolean;
  bringInNative(module: NativeModule, span: Span, scope: Scope): void;
  unknownModule(name: string, span: Span): void;
}
