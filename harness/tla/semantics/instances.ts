/**
 * INSTANCE unfolds a module again, replacing its declarations by the WITH substitutions or by the
 * same names in the current scope.
 */
import type { Declaration, Expression, Instance, Module, Span } from '../syntax/ast.ts';
import { declaresVariable, isConstantModule } from './constant-module.ts';
import { type Context, report, within } from './context.ts';
import { declareWeak } from './declare.ts';
import { type Definition, type Expr, makeLocal, nextDefinitionId } from './ir.ts';
import { arityOf, isCommunity } from './name-clashes.ts';
import { type ExportingInstance, exportedScope } from './override-keys.ts';
import { type Entity, Scope } from './scope.ts';
import type { Unfolder, Unfolding } from './unfolding.ts';

/**
 * Unfolds an instance. The definitions of a named instance are qualified by its name; those of an
 * unnamed one are imported directly.
 */
export function instantiate(
  self: Unfolder,
  instance: Instance,
  name: string | undefined,
  declared: readonly Declaration[],
  local: boolean,
  context: Context,
  around: Unfolding,
): void {
  const { scope, order } = context;
  const nested = scope.findModule(instance.module.name);
  const module = nested?.module ?? self.source.modules.get(instance.module.name);
  if (module === undefined) {
    nativeInstance(self, instance, name, local, scope);
    return;
  }
  const parameters = declared.map((p) => makeLocal(p.name, p.arity, p.span));
  const outer = within(context, parameters).scope;
  const leading = [...around.leading, ...parameters];
  const given = new Map(instance.substitutions.map((each) => [each.name.name, each]));
  const site: Site = { instance, module, context, outer, hasParameters: leading.length > 0 };
  const used = new Set<string>();
  const unfolding: Unfolding = {
    scopes: new Map(),
    prefix: name === undefined ? around.prefix : `${around.prefix}${name}!`,
    leading,
    assumptions: false,
    outerVariable: (variable) => (given.has(variable) ? undefined : outer.replaced(variable)),
    substitute: (declaration) => {
      const explicit = given.get(declaration.name);
      if (explicit === undefined) return implicitSubstitution(declaration, site);
      used.add(declaration.name);
      return explicitSubstitution(self, declaration, explicit.value, site);
    },
  };
  const unfolded = self.unfold(module, unfolding, nested);
  const by: ExportingInstance = {
    span: instance.span,
    isNamed: name !== undefined,
    isLocal: local,
    isInFree: hasNoDeclarations(scope),
    isFree: (part) =>
      [...unfolding.scopes].some(
        ([{ name: of }, inner]) => of === part && hasNoDeclarations(inner),
      ),
  };
  const inside = exportedScope(unfolded, by, self.configured, self.definitions);
  for (const [key, { name: target }] of given) {
    if (!used.has(key))
      report(context, 'TLA208', `module ${module.name} declares no ${key}`, target.span);
  }
  if (name === undefined) return importDefinitions(self, inside, local, site);
  if (local) scope.hidden.add(name);
  const entity: Entity = {
    kind: 'instanceEntity',
    name,
    arity: parameters.length,
    parameters,
    leading: around.leading,
    scope: inside,
    order,
  };
  self.declare(scope, name, entity, instance.span, 'defined');
}

/** The place at which a module is instantiated. */
interface Site {
  readonly instance: Instance;
  readonly module: Module;
  readonly context: Context;
  /** The scope of the substitutions: that of `context`, with the instance's own parameters. */
  readonly outer: Scope;
  /** Whether this instance, or one that encloses it, has parameters. */
  readonly hasParameters: boolean;
}

/** What a declaration stands for if WITH mentions it. */
function explicitSubstitution(
  self: Unfolder,
  declaration: Declaration,
  expression: Expression,
  { instance, module, context, outer, hasParameters }: Site,
): Entity | undefined {
  const { name, arity } = declaration;
  refuseShadowed(declaration, context, instance.span);
  const inOuter = { ...context, scope: outer };
  limitSubstitution(self, declaration, expression, module, inOuter, instance.span);
  // Without parameters the expression means the same at every use, so all uses share a definition.
  if (arity === 0 && !hasParameters)
    return substitutionDefinition(self, declaration, expression, context, instance.span);
  const { order } = context;
  return { kind: 'substitutionEntity', name, arity, expression, scope: outer, order };
}

/** A declaration that WITH does not mention stands for whatever has its name at the site. */
function implicitSubstitution({ name }: Declaration, site: Site): Entity | undefined {
  const entity = site.outer.find(name);
  if (entity === undefined) {
    const message = `INSTANCE ${site.module.name} needs a substitution for ${name}, and no ${name} is in scope here`;
    report(site.context, 'TLA207', message, site.instance.span);
  }
  return entity;
}

/** Declares the definitions of an unnamed instance in the module that instantiates it. */
function importDefinitions(self: Unfolder, inside: Scope, local: boolean, site: Site): void {
  const { scope, order } = site.context;
  for (const [key, entity] of inside.entries()) {
    const exported = entity.kind === 'definitionEntity' || entity.kind === 'instanceEntity';
    if (!exported || inside.hidden.has(key) || inside.substituted.has(key)) continue;
    const isNew = self.declare(
      scope,
      key,
      { ...entity, order },
      site.instance.span,
      'instantiated',
    );
    if (local && isNew) scope.hidden.add(key);
  }
}

/**
 * SANY first substitutes the outer entity of the same name, and only then applies WITH. So it
 * rejects `WITH Value <- e` beside an outer `Value(a, b)` or an instance named Value.
 */
function refuseShadowed({ name, arity }: Declaration, context: Context, span: Span): void {
  const outer = context.scope.find(name);
  if (arity > 0 || outer === undefined || outer.kind === 'local' || isCommunity(outer)) return;
  if ('order' in outer && outer.order >= context.order) return;
  const isInstance = outer.kind === 'instanceEntity';
  if (!isInstance && arityOf(outer) === 0) return;
  const what = isInstance ? 'an instance' : 'an operator with arguments';
  const message = `WITH cannot substitute for ${name}, because ${name} is ${what} here`;
  report(context, 'TLA302', message, span, `TLC rejects this: rename the outer ${name}`);
}

/**
 * Whether the scope has no CONSTANT or VARIABLE so far, including extended and substituted ones.
 */
function hasNoDeclarations(scope: Scope): boolean {
  if (scope.substituted.size > 0) return false;
  return [...scope.entries()].every(([, { kind }]) => kind !== 'constant' && kind !== 'variable');
}

/**
 * In a non-constant module, constants need constant-level substitutions and variables at most
 * state-level ones.
 */
function limitSubstitution(
  self: Unfolder,
  declaration: Declaration,
  value: Expression,
  module: Module,
  context: Context,
  span: Span,
): void {
  if (isConstantModule(module, self.source.modules)) return;
  const { name, arity } = declaration;
  const isVariable = declaresVariable(module, name, self.source.modules);
  self.substitutions.push(() => ({
    name,
    module: module.name,
    value: arity === 0 ? self.resolve(value, context) : self.resolveOperator(value, arity, context),
    max: isVariable ? 1 : 0,
    span,
  }));
}

/**
 * Wraps a WITH substitution in a definition, so that it is evaluated once per state however often
 * it is used.
 */
function substitutionDefinition(
  self: Unfolder,
  declaration: Declaration,
  value: Expression,
  context: Context,
  span: Span,
): Entity {
  let resolved: Expr | undefined;
  const definition: Definition = {
    kind: 'definition',
    id: nextDefinitionId(),
    name: declaration.name,
    module: '',
    qualifiedName: declaration.name,
    parameters: [],
    leading: 0,
    span,
    recursive: false,
    native: undefined,
    body: () => {
      resolved ??= self.resolve(value, context);
      return resolved;
    },
    override: undefined,
    level: undefined,
  };
  self.definitions.push(definition);
  return { kind: 'definitionEntity', definition, leading: [], order: 0 };
}

/** `INSTANCE Naturals`, `LOCAL INSTANCE TLC`, `N == INSTANCE Naturals`. */
function nativeInstance(
  self: Unfolder,
  instance: Instance,
  name: string | undefined,
  local: boolean,
  scope: Scope,
): void {
  const native = self.source.natives.get(instance.module.name);
  if (native === undefined) {
    self.unknownModule(instance.module.name, instance.module.span);
    return;
  }
  const brought = new Scope();
  self.bringInNative(native, instance.span, brought);
  const by: ExportingInstance = {
    span: instance.span,
    isNamed: name !== undefined,
    isLocal: local,
    isInFree: true,
    isFree: () => true,
  };
  const inside = exportedScope(brought, by, self.configured, self.definitions);
  if (name === undefined) {
    for (const [key, entity] of inside.entries()) {
      const isNew = scope.own(key) === undefined;
      if (inside.weak.has(key)) declareWeak(scope, key, entity);
      else self.declare(scope, key, entity, instance.span, 'extended');
      if (local && isNew) scope.hidden.add(key);
    }
    return;
  }
  if (local) scope.hidden.add(name);
  self.declare(
    scope,
    name,
    {
      kind: 'instanceEntity',
      name,
      arity: 0,
      parameters: [],
      leading: [],
      scope: inside,
      order: 0,
    },
    instance.span,
    'defined',
  );
}
