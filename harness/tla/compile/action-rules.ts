/**
 * Compiles `[x \in S |-> A][e]`, where A is an action or has disjuncts. TLC evaluates the body as
 * an action unless it has already tabulated the function (splits.ts). A recursive function is
 * treated like a recursive operator.
 */
import { type Expr, type Local, makeLocal } from '../semantics/ir.ts';
import { resolveOverride } from '../semantics/override.ts';
import { test } from './assignment.ts';
import {
  bindJs,
  type Context,
  type Continuation,
  deferred,
  fail,
  forget,
  meaningOf,
  type OwnRule,
  type Path,
} from './context.ts';
import { readMeaning } from './names.ts';
import { bindArguments, thunk } from './parameters.ts';
import { callRecursive, isTest } from './recursion.ts';
import { type FunctionRule, ruleOf, splits } from './splits.ts';

type Application = Extract<Expr, { kind: 'index' }>;

export function applyRule(
  expr: Application,
  context: Context,
  path: Path,
  then: Continuation,
): void {
  const { ownRule } = context;
  if (ownRule !== undefined && expr.function.kind === 'local') {
    if (expr.function.local === ownRule.self) return callRule(ownRule, expr, context, path, then);
  }
  const [applied, defining] = meant(expr.function, context);
  const rule = ruleOf(applied, context.initial);
  const parameter = rule === undefined ? undefined : parameterOf(rule);
  if (rule === undefined || parameter === undefined || !splits(rule.body, context.initial))
    return test(expr, context, path, then);
  const inside = { ...context, bindings: bindingsOf(applied, defining) };
  const domain = context.builder.fresh('x');
  const sets = rule.bindings.map(({ set }) => context.builder.expr(set, inside));
  context.out.push(
    `const ${domain} = ${sets.length === 1 ? sets[0] : `product([${sets.join(', ')}])`};`,
  );
  const body = bodyOn(parameter, rule);
  if (rule.self === undefined) {
    const argument = nameArgument(expr.argument, domain, context);
    const inner = bindJs(inside, parameter, argument);
    context.builder.action(body, inner, { ...path, open: false }, backTo(context, then));
    return;
  }
  if (isTest({ args: [expr.argument], body, defining: inside }))
    return test(expr, context, path, then);
  const withSelf = bindJs(inside, rule.self, asValue(rule, domain, inside, path));
  const own: OwnRule = { self: rule.self, parameter, body, domain, defining: withSelf };
  callRule(own, expr, { ...context, ownRule: own }, path, then);
}

/**
 * The function where its body uses it as a value. As in TLC, it sees only the variables that are
 * assigned by now.
 */
function asValue(rule: FunctionRule, domain: string, context: Context, path: Path): string {
  const { builder, out } = context;
  const lazy = builder.fresh('v');
  const name = builder.fresh('v');
  const inner = deferred(context);
  out.push(`let ${lazy} = ${thunk(builder.expr(rule, inner), inner.out)};`);
  forget(context, path.assigned);
  const apply = `(x) => applyFunction(${readMeaning({ kind: 'lazy', js: lazy }, context)}, x)`;
  out.push(
    `const ${name} = new Rule(asDomain(${domain}), pinned(${apply}, allRegisters, setRegisters));`,
  );
  return name;
}

/**
 * The bindings in scope at the function, including the parameters of the operator that returns it.
 */
function bindingsOf(applied: Expr, defining: Context): Context['bindings'] {
  if (applied.kind !== 'call') return defining.bindings;
  const definition = resolveOverride(applied.definition);
  if ('value' in definition) return defining.bindings;
  return bindArguments(definition.parameters, applied.args, defining).bindings;
}

function callRule(
  rule: OwnRule,
  expr: Application,
  context: Context,
  path: Path,
  then: Continuation,
): void {
  const argument = nameArgument(expr.argument, rule.domain, context);
  const local = makeLocal('argument', 0, expr.argument.span);
  const call = {
    id: `f${rule.self.id}`,
    parameters: [rule.parameter],
    body: rule.body,
    defining: rule.defining,
    args: [{ kind: 'local', local, span: local.span } as const],
  };
  callRecursive(call, bindJs(context, local, argument), path, backTo(context, then));
}

/** Resolves a LET name or a parameter to its expression. */
function meant(applied: Expr, context: Context): readonly [Expr, Context] {
  let at = applied;
  let defining = context;
  while (at.kind === 'local') {
    const meaning = meaningOf(defining, at.local);
    if (meaning.kind !== 'named') break;
    at = meaning.expr;
    defining = meaning.context;
  }
  return [at, defining];
}

/** A single parameter for the argument, which is a tuple if the function has several. */
function parameterOf({ bindings }: FunctionRule): Local | undefined {
  const [first] = bindings;
  const local = first?.names[0];
  if (bindings.length === 1 && first?.tuple === false) return local;
  const isPlain = bindings.length === 1 || bindings.every(({ tuple }) => !tuple);
  return isPlain && local !== undefined ? makeLocal('argument', 0, local.span) : undefined;
}

/**
 * The body in terms of that parameter. A tuple destructures in only one way, so the \E adds no
 * branches.
 */
function bodyOn(parameter: Local, { bindings, body, span }: FunctionRule): Expr {
  if (bindings.length === 1 && bindings[0]?.tuple === false) return body;
  const names = bindings.flatMap((binding) => binding.names);
  const set: Expr = { kind: 'set', items: [{ kind: 'local', local: parameter, span }], span };
  return {
    kind: 'quantifier',
    quantifier: '\\E',
    bindings: [{ names, tuple: true, set }],
    body,
    span,
  };
}

function nameArgument(expr: Expr, domain: string, context: Context): string {
  const name = context.builder.fresh('v');
  const outside = fail('a function was applied to an argument outside its domain', context);
  context.out.push(
    `const ${name} = ${context.builder.expr(expr, context)};`,
    `if (!member(${name}, ${domain})) ${outside};`,
  );
  return name;
}

function backTo({ bindings, ownRule }: Context, then: Continuation): Continuation {
  const around = ownRule === undefined ? {} : { ownRule };
  return {
    small: then.small,
    emit: (deeper, next) => {
      const { ownRule: _, ...rest } = deeper;
      then.emit({ ...rest, ...around, bindings }, next);
    },
  };
}
