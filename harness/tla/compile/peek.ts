/**
 * Early evaluation of lazy arguments. An argument such as `m.stamp` or `clock[p] + 1` costs less
 * than its thunk, and only a value can be part of a memo key. It is evaluated by functions that
 * have no effects and return undefined instead of failing. The thunk is then passed after all, so
 * an unused argument may still be undefined.
 */
import type { Expr } from '../semantics/ir.ts';
import { resolveOverride } from '../semantics/override.ts';
import { str } from '../values/make.ts';
import { isClosedConstant, isHoistable } from './analysis.ts';
import { block, type Context, isReadAlike, type Meaning, meaningOf } from './context.ts';

const peekedNatives: ReadonlyMap<string, string> = new Map([
  ['Naturals!+', 'peekSum'],
  ['Naturals!-', 'peekDifference'],
  ['Sequences!Head', 'peekHead'],
]);

/**
 * JavaScript that yields the expression's value or undefined, or `undefined` if there is none.
 * `readsState` allows variables: the callee must not change the registers before it uses the
 * argument.
 */
export function peek(expr: Expr, context: Context, readsState: boolean): string | undefined {
  // Inside an instance's ENABLED, any expression can stand for a variable.
  if (context.owner !== undefined) return undefined;
  const applied = (name: string, args: readonly Expr[], ...more: string[]): string | undefined => {
    const peeked = args.map((argument) => peek(argument, context, readsState));
    return peeked.includes(undefined) ? undefined : `${name}(${[...peeked, ...more].join(', ')})`;
  };
  if (isHoistable(expr) || (expr.kind === 'call' && isClosedConstant(expr)))
    return cachedConstant(context.builder.expr(expr, block(context)));
  switch (expr.kind) {
    case 'value':
      return context.builder.value(expr.value);
    case 'constant':
      return expr.constant.definition === undefined && expr.constant.value !== undefined
        ? context.builder.value(expr.constant.value)
        : undefined;
    case 'variable': {
      const { index } = expr.variable;
      if (!readsState) return undefined;
      if (context.reading === 'current') return `s${index}`;
      return context.assigned?.[index] === 'no' ? undefined : `p${index}`;
    }
    case 'local':
      return peekMeaning(meaningOf(context, expr.local), context);
    case 'field':
      return applied('peekField', [expr.record], context.builder.value(str(expr.name)));
    case 'index':
      return applied('peekImage', [expr.function, expr.argument]);
    case 'call': {
      const definition = resolveOverride(expr.definition);
      if ('value' in definition || definition.native === undefined) return undefined;
      const name = peekedNatives.get(`${definition.module}!${definition.name}`);
      return name === undefined ? undefined : applied(name, expr.args as readonly Expr[]);
    }
    default:
      return undefined;
  }
}

function peekMeaning(meaning: Meaning, context: Context): string | undefined {
  switch (meaning.kind) {
    case 'js':
      return meaning.js.endsWith('()') ? cachedConstant(meaning.js) : meaning.js;
    case 'lazy':
      return `(typeof ${meaning.js} === 'function' ? undefined : ${meaning.js})`;
    case 'named':
      return meaning.current !== undefined && isReadAlike(meaning, context)
        ? peekMeaning(meaning.current, context)
        : undefined;
    default:
      return undefined;
  }
}

/**
 * The variable that holds a constant once it has been evaluated (`Definitions.pushOnce`), given the
 * constant's call.
 */
function cachedConstant(js: string): string | undefined {
  if (js === 'emptySet' || js === 'emptyTuple') return js;
  return /^[dh]_\d+\(\)$/.test(js) ? `${js.slice(0, -2)}_kept` : undefined;
}
