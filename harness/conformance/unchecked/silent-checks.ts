/**
 * Finds the checks that cannot return a failure. `settled` and the checks of a scenario pass by
 * returning nothing, so one that lacks its `return` passes in every run. No run can tell such a
 * check from a correct one, so its source is read. That search of the text errs in one direction:
 * a check that may return a value or throw is taken to do so.
 */
import type { Model } from '../model/model.ts';
import { checksIn } from '../model/scenario.ts';
import { withoutComments } from './source-uses.ts';

const nothing = String.raw`(?:undefined|void 0)\s*(?:[;}]|$)`;
const returnsValue = new RegExp(String.raw`\breturn\b(?!\s*(?:[;}]|${nothing}))`);
const mayThrow = /\bthrow\b|assert|expect|\[native code\]/i;
/** The body of an arrow function that is an expression, but has no value. */
const emptyExpression = new RegExp(String.raw`^(?:${nothing}|void |[^?&|]*\.forEach\(\)$)`);

/** Whether the function neither returns a value nor visibly throws. */
export function isSilent(check: (...args: never[]) => unknown): boolean {
  const source = withoutComments(String(check));
  if (mayThrow.test(source)) return false;
  // A `return` inside `forEach` is lost.
  const code = withoutArguments(source, '.forEach(').trim();
  const afterParameters = /^[\w$]+\s*=>/.test(code)
    ? code.slice(code.indexOf('=>'))
    : code.slice(closingOf(code, code.indexOf('(')) + 1);
  const body = afterParameters.replace(/^\s*(?:=>)?\s*/, '');
  return body.startsWith('{') ? !returnsValue.test(body) : emptyExpression.test(body);
}

/** `call` ends with the opening parenthesis. */
function withoutArguments(code: string, call: string): string {
  const at = code.indexOf(call);
  if (at < 0) return code;
  const opening = at + call.length - 1;
  const rest = code.slice(closingOf(code, opening));
  return code.slice(0, opening + 1) + withoutArguments(rest, call);
}

/** The position of the matching parenthesis, or the end of the code. */
function closingOf(code: string, opening: number): number {
  let depth = 0;
  for (let at = opening; at < code.length; at++) {
    if (code[at] === '(') depth++;
    else if (code[at] === ')' && --depth === 0) return at;
  }
  return code.length;
}

export const settledName = '`settled`';

/** The checks of a model that cannot return a failure, as a report names them. */
export function silentChecks(model: Model): readonly string[] {
  const scenarios = (model.scenarios ?? []).filter(({ wrong }) => checksIn(wrong).some(isSilent));
  const { settled } = model.replay;
  return [
    // A `settled` without parameters only waives the default, so it is no mistake.
    ...(settled !== undefined && settled.length > 0 && isSilent(settled) ? [settledName] : []),
    ...scenarios.map(({ name }) => `a check of the scenario '${name}'`),
  ];
}
