/** Compiles calls of definitions, constants, built-in operators and operator parameters. */
import {
  type Argument,
  type Definition,
  type Expr,
  isOperatorArgument,
  type Local,
  localArgument,
  makeLocal,
} from '../semantics/ir.ts';
import { definitionLevel } from '../semantics/levels.ts';
import { resolveOverride } from '../semantics/override.ts';
import type { Span } from '../syntax/ast.ts';
import { lazyParameters } from './analysis.ts';
import { passByName, passEach } from './by-name.ts';
import {
  bind,
  block,
  type Context,
  fail,
  forget,
  isReadAlike,
  type Meaning,
  meaningOf,
  usedIn,
} from './context.ts';
import { argumentsByName, definitionOf, inlinedIn, isPriming, mustInline } from './inlining.ts';
import { closureOf } from './names.ts';
import {
  bindArguments,
  bindingsInside,
  bindParameter,
  passAll,
  passArgument,
} from './parameters.ts';
import { isPure } from './purity.ts';

export function compileConstant(
  expr: Extract<Expr, { kind: 'constant' }>,
  context: Context,
): string {
  const { constant, args } = expr;
  if (constant.definition !== undefined) return compileCall(constant.definition, args, context);
  if (constant.value !== undefined && args.length === 0)
    return context.builder.value(constant.value);
  return fail(`the constant ${constant.name} has no value`, context);
}

export function compileCall(
  called: Definition,
  args: readonly Argument[],
  context: Context,
): string {
  const { builder } = context;
  const definition = resolveOverride(called);
  if ('value' in definition) return builder.value(definition.value);
  if (definition.native !== undefined) {
    const { native } = definition;
    const values = native.isDeferred
      ? []
      : args.map((argument) => builder.argument(argument, context));
    const direct = directNatives.get(`${definition.module}!${definition.name}`);
    const apply = (context.reading === 'next' && native.applyNext) || native.apply;
    return `${direct ?? builder.constant(apply)}(${values.join(', ')})`;
  }
  if (mustInline(definition)) return inlineCall(definition, args, context);
  const lazy = lazyParameters(definition);
  const callee = { body: definition.body(), context, recursive: definition.recursive, lazy };
  const byName = argumentsByName(callee, args, context);
  if (byName.length > 0) {
    const inlined = definition.recursive ? undefined : inlinedIn(context);
    if (inlined !== undefined) return inlineCall(definition, args, inlined);
  }
  const keepsState = lazy.includes(true) && !changesRegisters(definition, args);
  const passed = args.map((argument, i) =>
    byName[i] === undefined
      ? passArgument(argument, lazy[i] ?? false, context, keepsState)
      : passByName(argument, definition.parameters[i] as Local, context),
  );
  return `${builder.definition(definition, context, byName)}(${passed.join(', ')})`;
}

/** Whether the call may evaluate an argument in another state, as a composition of actions does. */
function changesRegisters(definition: Definition, args: readonly Argument[]): boolean {
  return (
    args.some(isOperatorArgument) || definitionLevel(definition) > 1 || !isPure(definition.body())
  );
}

/** Built-in operators that the generated code calls directly, so that V8 can inline them. */
const directNatives: ReadonlyMap<string, string> = new Map([
  ['Naturals!+', 'add'],
  ['Naturals!-', 'subtract'],
  ['Naturals!*', 'multiply'],
  ['Naturals!<', 'less'],
  ['Naturals!>', 'greater'],
  ['Naturals!<=', 'lessEqual'],
  ['Naturals!>=', 'greaterEqual'],
  ['Naturals!..', 'interval'],
]);

export function inlineCall(
  definition: Definition,
  args: readonly Argument[],
  context: Context,
): string {
  return context.builder.expr(
    definition.body(),
    bindArguments(definition.parameters, args, context),
  );
}

/** An argument as a JavaScript value, or as a JavaScript function when it is an operator. */
export function compileArgument(argument: Argument, context: Context): string {
  const { builder } = context;
  switch (argument.kind) {
    case 'lambda': {
      const names = argument.parameters.map((parameter) => `v${parameter.id}`);
      let inner: Context = block(context);
      for (const [i, parameter] of argument.parameters.entries())
        inner = bindParameter(inner, parameter, names[i] as string);
      const js = builder.expr(argument.body, inner);
      return `((${names.join(', ')}) => { ${inner.out.join('\n')} return ${js}; })`;
    }
    case 'operatorDefinition': {
      const own = argument.definition.parameters.slice(argument.leading.length);
      return closure(own, context, (inner, args) =>
        compileCall(argument.definition, [...argument.leading, ...args], inner),
      );
    }
    case 'operatorLocal': {
      const meaning = meaningOf(context, argument.local);
      if (
        meaning.kind === 'byName' ||
        (meaning.kind === 'operator' && !isReadAlike(meaning, context))
      ) {
        const { arity, span } = argument.local;
        const parameters = Array.from({ length: arity }, () => makeLocal('', 0, span));
        return closure(parameters, context, (inner, args) =>
          compileCallLocal(argument.local, args, inner),
        );
      }
      if (meaning.kind === 'function' || meaning.kind === 'operator') return meaning.js;
      if (meaning.kind === 'operatorArgument')
        return compileArgument(meaning.argument, usedIn(context, meaning.context));
      return fail('a value was used as an operator', context);
    }
    case 'operatorConstant': {
      const { definition } = argument.constant;
      if (definition === undefined)
        return fail(`the constant ${argument.constant.name} has no definition`, context);
      return closure(definition.parameters, context, (inner, args) =>
        compileCall(definition, args, inner),
      );
    }
    case 'operatorBuiltin': {
      const span = { file: '', line: 0, column: 0, endLine: 0, endColumn: 0 };
      const locals = Array.from(
        { length: argument.arity },
        (_, i): Local => ({ kind: 'local', name: '', arity: 0, span, id: -1 - i }),
      );
      return closure(locals, context, (inner, args) =>
        builder.expr({ kind: 'builtin', name: argument.name, args: args as Expr[], span }, inner),
      );
    }
    default:
      return builder.expr(argument, context);
  }
}

function closure(
  parameters: readonly Local[],
  context: Context,
  body: (inner: Context, args: Argument[]) => string,
): string {
  let inner: Context = block(context);
  const names: string[] = [];
  const args: Argument[] = [];
  for (const parameter of parameters) {
    const name = context.builder.fresh('a');
    const local: Local = { ...parameter, id: -1 };
    names.push(name);
    if (parameter.arity === 0) {
      inner = bindParameter(inner, local, name);
      args.push({ kind: 'local', local, span: parameter.span });
    } else {
      inner = bind(inner, local, { kind: 'function', js: name });
      args.push({ kind: 'operatorLocal', local });
    }
  }
  const js = body(inner, args);
  return `((${names.join(', ')}) => { ${inner.out.join('\n')} return ${js}; })`;
}

export function compileCallLocal(
  local: Local,
  args: readonly Argument[],
  context: Context,
): string {
  const meaning = meaningOf(context, local);
  switch (meaning.kind) {
    case 'function':
      return `${meaning.js}(${passAll(args, context)})`;
    case 'byName':
      return `${closureOf(meaning, context)}(${args.map((each) => passByName(each, local, context))})`;
    case 'operator':
      return callOperator(meaning, args, context);
    case 'operatorArgument':
      return applyArgument(meaning, args, context, local.span);
    default:
      return fail(`${local.name} is not an operator`, context);
  }
}

function callOperator(
  operator: Extract<Meaning, { kind: 'operator' }>,
  args: readonly Argument[],
  context: Context,
): string {
  const { parameters, body, level, recursive } = operator;
  const primes = !recursive && isPriming(operator);
  const byName = argumentsByName({ ...operator, primes }, args, context);
  if (!primes && byName.length === 0 && isReadAlike(operator, context))
    return `${operator.js}(${passAll(args, context)})`;
  const inlined = recursive ? undefined : inlinedIn(context);
  if (inlined !== undefined) {
    const bindings = bindingsInside(operator.context, parameters, args, inlined);
    return context.builder.expr(body, { ...inlined, bindings });
  }
  if (context.assigned !== undefined && (level >= 2 || context.reading === 'next'))
    forget(context, context.assigned);
  return `${operator.variant(context, byName)}(${passEach(parameters, args, byName, context)})`;
}

/** Applies an operator argument that is known statically. */
function applyArgument(
  meaning: Extract<Meaning, { kind: 'operatorArgument' }>,
  args: readonly Argument[],
  context: Context,
  span: Span,
): string {
  const { argument } = meaning;
  if (argument.kind !== 'operatorLocal' && !isPriming(meaning)) {
    const defining = usedIn(context, meaning.context);
    return `${compileArgument(argument, defining)}(${passAll(args, context)})`;
  }
  if (argument.kind === 'operatorBuiltin')
    return context.builder.expr(
      { kind: 'builtin', name: argument.name, args: args as Expr[], span },
      context,
    );
  // The arguments belong to the caller's context, the operator to its own.
  const inside = (parameters: readonly Local[]): Context => ({
    ...context,
    bindings: bindingsInside(meaning.context, parameters, args, context),
  });
  if (argument.kind === 'lambda')
    return context.builder.expr(argument.body, inside(argument.parameters));
  const names = args.map((part) => makeLocal('', isOperatorArgument(part) ? 1 : 0, span));
  const passed = names.map((local) => localArgument(local, span));
  const inner = inside(names);
  if (argument.kind === 'operatorLocal') return compileCallLocal(argument.local, passed, inner);
  const leading = argument.kind === 'operatorDefinition' ? argument.leading : [];
  return compileCall(definitionOf(argument) as Definition, [...leading, ...passed], inner);
}
