/** Explains briefly why the specification does not allow a step, with the offending value. */
import { placesApart } from '../../harness/conformance/mapping/difference.ts';
import type { Falsehood } from '../../harness/tla/spec.ts';
import { guardAdvice } from '../../harness/tla/syntax/javascript-advice.ts';
import { show } from '../../harness/tla/values/print.ts';
import { code, listed, value, type Words } from './words.ts';

/**
 * `phase[TM] = "collecting" is false, as phase[TM] is "aborted"`. `action`: the requested action,
 * without the definitions that enclose it.
 */
export function refusal(falsehood: Falsehood, action: string): Words {
  if (falsehood.inNext === 'missing')
    return [code(falsehood.text), ' has no disjunct for ', code(action)];
  const own = falsehood.path.findIndex(({ name }) => name === action);
  const named = own < 0 ? undefined : falsehood.path[own + 1];
  const text = falsehood.text.replace(/\s+/g, ' ');
  const [, name, set] = /^\\E (\w+) \\in (.+?) ?:/.exec(text) ?? [];
  if (name !== undefined && set !== undefined)
    return ['there is no ', code(name), ' in ', value(set)];
  // A guard's name is more informative than its expansion.
  if (named !== undefined && !text.includes("'")) {
    const args =
      named.args === undefined || named.args.length === 0
        ? ''
        : `(${named.args.map(whole).join(', ')})`;
    return [value(`${named.name}${args}`), ' is false'];
  }
  const { left } = falsehood;
  if (left === undefined || left.text === text) return [value(text), ' is false'];
  if (text.startsWith('UNCHANGED'))
    return [value(text), ', but the code changes it to ', value(show(left.value))];
  return [value(text), ' is false, as ', value(left.text), ' is ', value(show(left.value))];
}

/**
 * The false guard of an action in a reader's module, with advice if it was meant as an assignment.
 */
export function whyNotEnabled(guard: Falsehood, action: string): Words {
  const advice = guardAdvice(guard.text);
  const bound = new Map(guard.bindings.map((each) => [each.name, show(each.value)]));
  const where = [...bound].map(([name, text]) => value(`${name} = ${text}`));
  return [
    ...(where.length === 0 ? [] : ['for ', ...listed(where), ', ']),
    ...refusal(guard, action),
    ...(advice === undefined ? [] : [`; ${advice}`]),
  ];
}

/** The engine cuts a long argument short. Half a value explains nothing, so it is left out. */
const whole = (argument: string): string => (argument.endsWith('...') ? '…' : argument);

/**
 * For a step that the code took: the value that the specification requires, and the value in the
 * code.
 */
export function contradiction(falsehood: Falsehood, action: string): Words {
  const { left, right, text } = falsehood;
  const [name] = /^\s*\w+(?=')/.exec(text) ?? [];
  if (left === undefined || right === undefined || name === undefined)
    return refusal(falsehood, action);
  const places = placesApart(left.value, right.value).slice(0, 3);
  if (places.length === 0) return refusal(falsehood, action);
  return places.flatMap(({ path, values: [has = '', wanted = ''] }, index) => [
    ...(index === 0 ? [] : ['; ']),
    code(`${name.trim()}${path}`),
    ' should be ',
    value(wanted.replace(/^[+-] /, '')),
    ', and the code has ',
    value(has),
  ]);
}
