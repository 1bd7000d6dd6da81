/**
 * Compiles references to names: variables in either state, parameters, bound names and LET
 * definitions.
 */
import type { Local } from '../semantics/ir.ts';
import { type Context, fail, isReadAlike, type Meaning, meaningOf, usedIn } from './context.ts';

export function readVariable(index: number, context: Context): string {
  if (context.reading === 'current') return `s${index}`;
  // A definition does not know what is assigned at its call site. An unassigned register is
  // undefined.
  if (context.assigned === undefined) return `(p${index} ?? unassigned(${index}, sn))`;
  return context.assigned[index] === 'no' ? `unassigned(${index}, sn)` : `p${index}`;
}

export function readLocal(local: Local, context: Context): string {
  return readMeaning(meaningOf(context, local), context);
}

export function readMeaning(meaning: Meaning, context: Context): string {
  switch (meaning.kind) {
    case 'js':
      return meaning.js;
    case 'lazy':
      return force(meaning.js);
    case 'named':
      if (meaning.current !== undefined && isReadAlike(meaning, context))
        return readMeaning(meaning.current, context);
      if (meaning.variant !== undefined && usesVariant(meaning, context))
        return `${meaning.variant(context)}()`;
      return context.builder.expr(meaning.expr, usedIn(context, meaning.context));
    case 'byName':
      return `${closureOf(meaning, context)}()`;
    case 'function':
    case 'operator':
    case 'operatorArgument':
      return fail('an operator was used as a value', context);
  }
}

/**
 * A function cannot see which next-state registers an action has assigned. Under a mere prime,
 * expanding in place is faster.
 */
function usesVariant(meaning: Extract<Meaning, { kind: 'named' }>, context: Context): boolean {
  if (context.shifts === meaning.context.shifts) return false;
  return context.assigned === undefined || (meaning.level < 2 && context.reading === 'current');
}

const otherOwner =
  'an argument of a RECURSIVE operator cannot refer to the next state of an ENABLED in an instance that substitutes expressions for its variables';

/**
 * The closure for this reading. Its primed variables are those of the instance for which it was
 * compiled.
 */
export function closureOf(
  { js, owner }: Extract<Meaning, { kind: 'byName' }>,
  context: Context,
): string {
  const closure = `${js}.${context.reading}`;
  if (owner === context.owner) return closure;
  return `(${js}.level < ${context.reading === 'next' ? 1 : 2} ? ${closure} : ${fail(otherOwner, context)})`;
}

/** Reads a variable that holds a value or a thunk. */
export function force(js: string): string {
  return `(typeof ${js} === 'function' ? (${js} = ${js}()) : ${js})`;
}
