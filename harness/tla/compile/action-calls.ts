/**
 * Compiles calls of actions: definitions, parameters, LET definitions, and applied functions
 * `[x \in S |-> A]`.
 */
import type { Argument, Definition, Expr, Local } from '../semantics/ir.ts';
import { levelOf } from '../semantics/levels.ts';
import { resolveOverride } from '../semantics/override.ts';
import { isCheap } from './analysis.ts';
import { test } from './assignment.ts';
import {
  bind,
  block,
  type Context,
  type Continuation,
  type Meaning,
  meaningOf,
  type Path,
} from './context.ts';
import { levelHere, named } from './level-here.ts';
import { bindArguments, bindingsInside, nameOnce } from './parameters.ts';
import { callRecursive, isTest } from './recursion.ts';
import { splits } from './splits.ts';

export function callAction(
  expr: Extract<Expr, { kind: 'call' }>,
  context: Context,
  path: Path,
  then: Continuation,
): void {
  const definition = resolveOverride(expr.definition);
  if ('value' in definition || definition.native !== undefined) {
    return test(expr, context, path, then);
  }
  const isKept = expr.isLabel === true;
  const label =
    path.open || isKept
      ? {
          definition: expr.definition,
          args: labelArguments(definition, expr.args, context),
          isKept,
        }
      : path.label;
  const back: Continuation = {
    small: then.small,
    emit: (deeper, next) => then.emit({ ...deeper, bindings: context.bindings }, next),
  };
  if (definition.recursive) {
    const { parameters, id } = definition;
    const call = {
      id: `d${id}`,
      parameters,
      body: definition.body(),
      defining: { ...context, bindings: undefined, recursions: undefined },
      args: expr.args,
    };
    if (isTest(call)) return test(expr, context, path, then);
    return callRecursive(call, context, { ...path, label }, back);
  }
  const inner = bindArguments(definition.parameters, expr.args, context);
  context.builder.action(definition.body(), inner, { ...path, label }, back);
}

/**
 * The arguments of a named action as JavaScript, for traces. Only constant-level ones are shown.
 */
function labelArguments(
  definition: Definition,
  args: readonly Argument[],
  context: Context,
): string[] {
  return definition.parameters.map((_, i) => {
    const argument = args[i];
    if (argument === undefined || !('span' in argument)) return 'undefined';
    if (argument.kind === 'local') {
      const meaning = meaningOf(context, argument.local);
      if (meaning.kind === 'js') return meaning.js;
      if (meaning.kind === 'named')
        return (
          labelArguments(
            { ...definition, parameters: [definition.parameters[0] as Local] },
            [meaning.expr],
            meaning.context,
          )[0] ?? 'undefined'
        );
      return 'undefined';
    }
    if (isCheap(argument) && levelOf(argument) === 0)
      return context.builder.expr(argument, block(context));
    return 'undefined';
  });
}

/** A parameter or a LET that stands for an action. */
export function localAction(
  expr: Extract<Expr, { kind: 'local' | 'callLocal' }>,
  context: Context,
  path: Path,
  then: Continuation,
): void {
  const meaning = meaningOf(context, expr.local);
  const back: Continuation = {
    small: then.small,
    emit: (deeper, next) => then.emit({ ...deeper, bindings: context.bindings }, next),
  };
  if (expr.kind === 'local' && meaning.kind === 'named' && splits(meaning.expr, context.initial)) {
    return context.builder.action(
      meaning.expr,
      { ...context, bindings: meaning.context.bindings },
      path,
      back,
    );
  }
  if (expr.kind === 'callLocal' && meaning.kind === 'operator' && meaning.recursive) {
    const { js, parameters, body } = meaning;
    const call = { id: js, parameters, body, defining: meaning.context, args: expr.args };
    if (isTest(call) || !splits(body, context.initial)) return test(expr, context, path, then);
    return callRecursive(call, context, path, back);
  }
  if (
    expr.kind === 'callLocal' &&
    meaning.kind === 'operator' &&
    splits(meaning.body, context.initial)
  ) {
    const inner = withArguments(meaning, expr.args, context);
    return context.builder.action(meaning.body, inner, path, back);
  }
  if (expr.kind === 'callLocal' && meaning.kind === 'operatorArgument') {
    const { argument } = meaning;
    const isTestOnly =
      argument.kind === 'operatorConstant' ||
      (argument.kind === 'lambda' && !splits(argument.body, context.initial));
    if (!isTestOnly) return callOperatorArgument(expr, meaning, context, path, back);
  }
  return test(expr, context, path, then);
}

/** The context for the body of a LET operator, with its parameters bound to a call's arguments. */
function withArguments(
  operator: Extract<Meaning, { kind: 'operator' }>,
  args: readonly Argument[],
  caller: Context,
): Context {
  let inner: Context = { ...caller, bindings: operator.context.bindings };
  for (const [i, parameter] of operator.parameters.entries())
    inner = bind(inner, parameter, meaningOfArgument(args[i] as Argument, caller));
  return inner;
}

function meaningOfArgument(argument: Argument, caller: Context): Meaning {
  if (!('span' in argument)) return { kind: 'operatorArgument', argument, context: caller };
  if (argument.kind === 'local') return meaningOf(caller, argument.local);
  // A constant is computed once, if it is needed at all.
  const isConstant = levelHere(argument, caller) === 0;
  return named(argument, caller, isConstant ? nameOnce(argument, caller) : undefined);
}

/** Compiles the call of a parameter as a call of the operator that was passed for it. */
function callOperatorArgument(
  call: Extract<Expr, { kind: 'callLocal' }>,
  passed: Extract<Meaning, { kind: 'operatorArgument' }>,
  context: Context,
  path: Path,
  then: Continuation,
): void {
  const { argument } = passed;
  const { span } = call;
  if (argument.kind === 'operatorBuiltin') {
    const args = call.args as readonly Expr[];
    context.builder.action(
      { kind: 'builtin', name: argument.name, args, span },
      context,
      path,
      then,
    );
  } else if (argument.kind === 'operatorDefinition') {
    const args = [...argument.leading, ...call.args];
    callAction({ kind: 'call', definition: argument.definition, args, span }, context, path, then);
  } else if (argument.kind === 'operatorLocal') {
    // The argument is an alias of a LET definition or of another parameter.
    const { local } = argument;
    const inner = bind(context, local, meaningOf(passed.context, local));
    localAction({ ...call, local }, inner, path, then);
  } else if (argument.kind === 'lambda') {
    const bindings = bindingsInside(passed.context, argument.parameters, call.args, context);
    context.builder.action(argument.body, { ...context, bindings }, path, then);
  }
}
