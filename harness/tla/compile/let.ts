/** Compiles LET. */

import type { Expr, LetDefinition, Level, Local } from '../semantics/ir.ts';
import { ranksInLet } from '../semantics/levels.ts';
import { freeLocals, isCheap, strictLocals } from './analysis.ts';
import { declarationsIn, namedInAnyState } from './any-state.ts';
import { operatorFunction } from './by-name.ts';
import {
  type ByName,
  bind,
  bindJs,
  type Context,
  deferred,
  fail,
  forget,
  inAnyState,
  type Meaning,
} from './context.ts';
import { levelHere, named, ranksIn } from './level-here.ts';
import { thunk } from './parameters.ts';

/**
 * Values are lazy unless the body certainly needs them. Operators become JavaScript functions.
 * `isAction`: the body may assign.
 */
export function compileLet<T>(
  expr: { readonly definitions: readonly LetDefinition[]; readonly body: Expr | undefined },
  context: Context,
  body: (inner: Context) => T,
  isAction = false,
): T {
  let inner: Context = context;
  const strict = expr.body === undefined ? new Set<Local>() : strictLocals(expr.body);
  for (const { local, recursive } of expr.definitions) {
    if (!recursive || local.arity > 0) continue;
    const message = `recursion through ${local.name}, which has no parameters, is not supported in a LET`;
    inner = bindJs(inner, local, fail(message, context));
  }
  const ahead = operatorsUsedAhead(expr.definitions, context);
  for (const [local, operator] of ahead) inner = bind(inner, local, operator);
  // All names are bound before any is compiled, because a definition may use a later RECURSIVE one.
  const statements: (() => string)[] = [];
  for (const definition of expr.definitions) {
    const { local } = definition;
    const defining = inner;
    if (local.arity === 0) {
      if (isCheap(definition.body)) {
        inner = bind(inner, local, named(definition.body, defining, undefined));
        continue;
      }
      const name = context.builder.fresh('v');
      // A definition that can be an action is evaluated where it is used. In Init, any formula on
      // variables can be one.
      const level = levelHere(definition.body, defining);
      const isActive = defining.assigned !== undefined && level >= (defining.initial ? 1 : 2);
      const isNeeded = strict.has(local) && level < 2 && !isActive && ahead.size === 0;
      statements.push(() => {
        const computed = isNeeded ? defining : deferred(defining);
        const js = context.builder.expr(definition.body, computed);
        return isNeeded ? `const ${name} = ${js};` : `let ${name} = ${thunk(js, computed.out)};`;
      });
      const current: Meaning = { kind: isNeeded ? 'js' : 'lazy', js: name };
      inner = bind(
        inner,
        local,
        namedInAnyState(definition.body, defining, isActive ? undefined : current),
      );
      continue;
    }
    const operator =
      ahead.get(local) ?? operatorOf(definition, levelHere(definition.body, defining), defining);
    const { js: name, level } = operator;
    inner = bind(inner, local, operator);
    if (definition.recursive) Object.assign(operator, { context: inner });
    statements.push(() => {
      // An operator may read a variable that is assigned only by the time of the call, so it checks
      // the registers then.
      if (isAction && level >= (context.initial ? 1 : 2)) forget(context, context.assigned ?? []);
      const within = isAction ? deferred(operator.context) : operator.context;
      return `const ${name} = ${operatorFunction(definition, [], within)};`;
    });
  }
  for (const statement of statements) context.out.push(statement());
  return body(inner);
}

type Operator = Extract<Meaning, { kind: 'operator' }>;

function operatorOf(
  { parameters, body, recursive }: LetDefinition,
  level: Level,
  context: Context,
): Operator {
  const declare = declarationsIn(context);
  const variant = ({ reading, owner }: Context, byName: ByName): string =>
    declare({ reading, owner }, String(byName), () =>
      operatorFunction(operator, byName, { ...inAnyState(operator.context), reading, owner }),
    );
  const js = context.builder.fresh('f');
  const operator: Operator = {
    kind: 'operator',
    js,
    parameters,
    body,
    context,
    level,
    recursive,
    variant,
  };
  return operator;
}

/**
 * The RECURSIVE operators that an earlier definition mentions. No value may be computed before they
 * are defined.
 */
function operatorsUsedAhead(
  definitions: readonly LetDefinition[],
  context: Context,
): ReadonlyMap<Local, Operator> {
  const operators = new Map<Local, Operator>();
  for (const [index, definition] of definitions.entries()) {
    const { local, recursive } = definition;
    if (!recursive || local.arity === 0) continue;
    if (!definitions.slice(0, index).some(({ body }) => freeLocals(body).has(local))) continue;
    const level = ranksInLet(definitions, ranksIn(context))(local)?.level ?? 0;
    operators.set(local, operatorOf(definition, level, context));
  }
  return operators;
}
