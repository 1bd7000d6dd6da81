/** Compiles references to names: variables in either state, parameters, bound names and LET definitions. */
import type { Local } from '../semantics/ir.ts';
import {
  type Context,
  fail,
  forget,
  isReadAlike,
  type Meaning,
  meaningOf,
  usedIn,
} from './context.ts';

export function readVariable(index: number, context: Context): string {
  if (context.reading === 'current') return `s${index}`;
  // A definition does not know what is assigned at its call site. An unassigned register is undefined.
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
      return readElsewhere(meaning, context);
    case 'byName':
      return `${closureOf(meaning, context)}()`;
    case 'function':
    case 'operator':
    case 'operatorArgument':
      return fail('an operator was used as a value', context);
  }
}

/** Under a mere prime, and where an action has assigned what it reads, a value is faster expanded in place. */
function readElsewhere(meaning: Extract<Meaning, { kind: 'named' }>, context: Context): string {
  const assigned = meaning.level >= 2 || context.reading === 'next' ? context.assigned : undefined;
  const isInPlace = context.shifts === meaning.context.shifts || assigned !== undefined;
  if (meaning.variant === undefined || (isInPlace && !meaning.isSelf))
    return context.builder.expr(meaning.expr, usedIn(context, meaning.context));
  forget(context, assigned ?? []);
  return `${meaning.variant(context)}()`;
}

const otherOwner =
  'an argument of a RECURSIVE operator cannot refer to the next state of an ENABLED in an instance that substitutes expressions for its variables';

/** The closure for this reading. Its primed variables are those of the instance for which it was compiled. */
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
