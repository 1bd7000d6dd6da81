/**
 * Compiles calls of actions: definitions, parameters, LET definitions, and applied functions
 * `[x \in S |-> A]`.
 */
import type { Argument, Definition, Expr, Local } from '../semantics/ir.ts';
import { levelOf } from '../semantics/levels.ts';
import { resolveOverride } from '../semantics/override.ts';
import { isCheap } from './analysis.ts';
import { test } from './assignment.ts';
import { bind, block, type Context, type Continuation, meaningOf, type Path } from './context.ts';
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
  const label = path.open
    ? { definition: expr.definition, args: labelArguments(definition, expr.args, context) }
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
    let inner: Context = { ...context, bindings: meaning.context.bindings };
    for (const [i, parameter] of meaning.parameters.entries()) {
      const argument = expr.args[i] as Argument;
      if (!('span' in argument))
        inner = bind(inner, parameter, { kind: 'operatorArgument', argument, context });
      else if (argument.kind === 'local')
        inner = bind(inner, parameter, meaningOf(context, argument.local));
      else {
        // A constant is computed once, if it is needed at all.
        const isConstant = levelHere(argument, context) === 0;
        const current = isConstant ? nameOnce(argument, context) : undefined;
        inner = bind(inner, parameter, named(argument, context, current));
      }
    }
    return context.builder.action(meaning.body, inner, path, back);
  }
  if (expr.kind === 'callLocal' && meaning.kind === 'operatorArgument') {
    const { argument } = meaning;
    if (argument.kind === 'operatorBuiltin') {
      const args = expr.args as readonly Expr[];
      const applied: Expr = { kind: 'builtin', name: argument.name, args, span: expr.span };
      return context.builder.action(applied, context, path, back);
    }
    if (argument.kind === 'operatorDefinition') {
      return callAction(
        {
          kind: 'call',
          definition: argument.definition,
          args: [...argument.leading, ...expr.args],
          span: expr.span,
        },
        context,
        path,
        back,
      );
    }
    if (argument.kind === 'operatorLocal') {
      // An alias of a LET definition or a parameter.
      const { local } = argument;
      const inner = bind(context, local, meaningOf(meaning.context, local));
      return localAction({ ...expr, local }, inner, path, back);
    }
    if (argument.kind === 'lambda' && splits(argument.body, context.initial)) {
      const bindings = bindingsInside(meaning.context, argument.parameters, expr.args, context);
      return context.builder.action(argument.body, { ...context, bindings }, path, back);
    }
  }
  return test(expr, context, path, then);
}
