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
import { isBoolean, lazyParameters } from './analysis.ts';
import {
  bind,
  block,
  type Context,
  fail,
  isReadAlike,
  type Meaning,
  meaningOf,
  usedIn,
} from './context.ts';
import {
  argumentsForEnabled,
  definitionOf,
  givesPriming,
  isPriming,
  mustInline,
} from './inlining.ts';
import {
  bindArguments,
  bindingsInside,
  bindParameter,
  passAll,
  passArgument,
} from './parameters.ts';
import { isPure } from './purity.ts';

/** A recursive LET operator is compiled once for each state in which it is read. */
const shiftsMax = 8;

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
    return `${direct ?? builder.constant(native.apply)}(${values.join(', ')})`;
  }
  const callee = { parameters: definition.parameters, body: definition.body(), context };
  const actions = argumentsForEnabled(callee, args, context);
  if (definition.recursive && actions.some(isFormula)) return refuseAction(definition, context);
  const isInPlace =
    mustInline(definition) ||
    (!definition.recursive && (actions.length > 0 || givesPriming(args, context)));
  if (isInPlace) return inlineCall(definition, args, context);
  const lazy = lazyParameters(definition);
  const keepsState = lazy.includes(true) && !changesRegisters(definition, args);
  const passed = args.map((argument, i) =>
    passArgument(argument, lazy[i] ?? false, context, keepsState),
  );
  return `${builder.definition(definition, context)}(${passed.join(', ')})`;
}

function isFormula(argument: Argument): boolean {
  return !isOperatorArgument(argument) && isBoolean(argument);
}

function refuseAction({ name }: Definition | Local, context: Context): string {
  return fail(
    `an action as an argument of ${name}, which is recursive and uses ENABLED, is not supported`,
    context,
  );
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
      if (meaning.kind === 'operator' && !isReadAlike(meaning, context))
        return closure(meaning.parameters, context, (inner, args) =>
          compileCallLocal(argument.local, args, inner),
        );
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
    case 'operator': {
      const actions = argumentsForEnabled(meaning, args, context);
      if (meaning.recursive && actions.some(isFormula)) return refuseAction(local, context);
      if (
        isReadAlike(meaning, context) &&
        (meaning.recursive ||
          !(actions.length > 0 || isPriming(meaning) || givesPriming(args, context)))
      ) {
        return `${meaning.js}(${passAll(args, context)})`;
      }
      if (meaning.redefine !== undefined) {
        if ((context.shifts ?? 0) > shiftsMax)
          return fail(
            `the recursion of ${local.name} looks more than ${shiftsMax} steps ahead`,
            context,
          );
        const again = meaningOf(meaning.redefine(context), local);
        return compileCallLocal(local, args, bind(context, local, again));
      }
      return context.builder.expr(meaning.body, {
        ...context,
        bindings: bindingsInside(meaning.context, meaning.parameters, args, context),
      });
    }
    case 'operatorArgument':
      return applyArgument(meaning, args, context, local.span);
    default:
      return fail(`${local.name} is not an operator`, context);
  }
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
