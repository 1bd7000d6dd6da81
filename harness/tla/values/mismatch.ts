/** TLC's error messages for comparing values of incompatible types. */
import { show } from './print.ts';
import { Tag, type Value } from './value.ts';

export function mismatch(verb: 'compare' | 'check equality of', a: Value, b: Value): string {
  const left = show(a);
  const right = show(b);
  if (typeof a === 'boolean') {
    const words = verb === 'compare' ? 'compare' : 'compare equality of';
    return `Attempted to ${words} boolean ${left} with non-boolean:\n${right}`;
  }
  if (typeof a === 'number')
    return `Attempted to ${verb} integer ${left} with non-integer:\n${right}`;
  switch (a.tag) {
    case Tag.str:
      return `Attempted to ${verb} string ${left} with non-string:\n${right}`;
    case Tag.set:
    case Tag.lazySet:
      return `Attempted to ${verb} the set ${left} with the value:\n${right}`;
    case Tag.record:
      return `Attempted to ${verb} record:\n${left}\nwith non-record\n${right}`;
    default:
      return `Attempted to ${verb} the function ${left} with the value:\n${right}`;
  }
}
