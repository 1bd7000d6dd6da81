/**
 * Finds out from the text of a specification what its steps depend on. A history variable is only
 * read to compute other history variables, so two states that differ in nothing else have the same
 * future. Whatever is not understood counts as a guard, which influences everything.
 */
import { readsOf } from './compile/reads.ts';
import type { LoadedSpec } from './engine.ts';
import { operandsOf, plainDefinition } from './explore/relation-variant.ts';
import type { Local } from './semantics/ir.ts';
import { type Argument, type Definition, type Expr, isOperatorArgument } from './semantics/ir.ts';
import { levelOf } from './semantics/levels.ts';
import { resolveOverride } from './semantics/override.ts';
import { parts } from './semantics/walk.ts';
import type { Spec } from './spec.ts';

/** The names of variables, and of record fields with a leading dot. */
type Names = ReadonlySet<string>;
type Scope = ReadonlyMap<Local, Names>;

/** The variables and `.fields` that can influence a guard, or one of the `observed` variables. */
export function influentialNames(spec: Spec, observed: readonly string[]): Names {
  const { next } = (spec as LoadedSpec).specification;
  const reader = new InfluenceReader();
  if (next !== undefined) reader.action(next, new Map());
  const found = new Set([...observed, ...reader.guards]);
  for (const name of found) for (const source of reader.sources.get(name) ?? []) found.add(source);
  return found;
}

/** The variables that each invariant and action property of the configuration reads. */
export function variablesOfProperties(spec: Spec): ReadonlyMap<string, readonly string[]> {
  const { invariants, actionProperties } = (spec as LoadedSpec).specification;
  const found = new Map<string, readonly string[]>();
  for (const { name, expr } of [...invariants, ...actionProperties]) {
    const { current, next } = readsOf([expr], 'current');
    const read = spec.variables.filter((_, index) => current.has(index) || next.has(index));
    found.set(name, [...new Set([...(found.get(name) ?? []), ...read])]);
  }
  return found;
}

class InfluenceReader {
  readonly guards = new Set<string>();
  /** What the new values of each variable are computed from. */
  readonly sources = new Map<string, Names>();
  readonly #ofDefinitions = new Map<Definition, Names>();

  action(expr: Expr, scope: Scope): void {
    const items = operandsOf(expr, 'and') ?? operandsOf(expr, 'or');
    const definition = expr.kind === 'call' ? plainDefinition(expr) : undefined;
    if (levelOf(expr) < 2) this.#guard(expr, scope);
    else if (items !== undefined) for (const item of items) this.action(item, scope);
    else if (expr.kind === 'let') this.action(expr.body, this.#inLet(expr, scope));
    else if (expr.kind === 'quantifier' || expr.kind === 'if' || expr.kind === 'case')
      for (const part of parts(expr)) this.action(part, scope);
    else if (expr.kind === 'call' && definition !== undefined) {
      const passed = expr.args.map((argument) => this.#argument(argument, scope));
      const inner = definition.parameters.map((local, i) => [local, passed[i] as Names] as const);
      this.action(definition.body(), new Map(inner));
    } else if (!this.#isAssignment(expr, scope)) this.#guard(expr, scope);
  }

  #isAssignment(expr: Expr, scope: Scope): boolean {
    if (expr.kind !== 'builtin') return false;
    if (expr.name === 'UNCHANGED') return true;
    const [left, right] = expr.args;
    const target = left?.kind === 'builtin' && left.name === "'" ? left.args[0] : undefined;
    if (expr.name !== '=' || target?.kind !== 'variable' || right === undefined) return false;
    const { name } = target.variable;
    this.sources.set(
      name,
      new Set([...(this.sources.get(name) ?? []), ...this.#reads(right, scope)]),
    );
    return true;
  }

  #guard(expr: Expr, scope: Scope): void {
    for (const name of this.#reads(expr, scope)) this.guards.add(name);
  }

  #inLet({ definitions }: Extract<Expr, { kind: 'let' }>, scope: Scope): Scope {
    const inner = new Map(scope);
    for (const { local, body } of definitions) inner.set(local, this.#reads(body, inner));
    return inner;
  }

  #reads(expr: Expr, scope: Scope): Names {
    if (expr.kind === 'variable') return new Set([expr.variable.name]);
    const inner = 'args' in expr ? expr.args : parts(expr);
    const found = new Set(inner.flatMap((part) => [...this.#argument(part, scope)]));
    for (const name of this.#ownReads(expr, scope)) found.add(name);
    return found;
  }

  #ownReads(expr: Expr, scope: Scope): Iterable<string> {
    if (expr.kind === 'field') return [`.${expr.name}`];
    if (expr.kind === 'local' || expr.kind === 'callLocal') return scope.get(expr.local) ?? [];
    if (expr.kind === 'call') return this.#definition(expr.definition);
    if (expr.kind !== 'constant' || expr.constant.definition === undefined) return [];
    return this.#definition(expr.constant.definition);
  }

  #argument(argument: Argument, scope: Scope): Names {
    if (!isOperatorArgument(argument)) return this.#reads(argument, scope);
    if (argument.kind === 'lambda') return this.#reads(argument.body, scope);
    if (argument.kind === 'operatorDefinition') return this.#definition(argument.definition);
    return (argument.kind === 'operatorLocal' && scope.get(argument.local)) || new Set();
  }

  #definition(called: Definition): Names {
    const definition = resolveOverride(called);
    if ('value' in definition || definition.native !== undefined) return new Set();
    if (!this.#ofDefinitions.has(definition)) {
      // The empty entry ends a recursion.
      this.#ofDefinitions.set(definition, new Set());
      this.#ofDefinitions.set(definition, this.#reads(definition.body(), new Map()));
    }
    return this.#ofDefinitions.get(definition) as Names;
  }
}
