/**
 * What the checks of a model may return. In every check, `true` passes, and `false` or a text
 * fails. Anything else, such as a promise, says nothing about the protocol, so these functions
 * throw InvalidModelError.
 */
import type { History, SequentialObject } from '../../consistency/history.ts';
import { InvalidModelError } from '../../invalid-model.ts';
import { supervised } from '../../lib/supervised.ts';
import type { Condition, ConditionVerdict, FinishedRun } from './condition.ts';

/** The description of a failure for which the check gives none. */
const noReason = 'it does not hold';

/**
 * The failure that a predicate reports. `undefined` is refused, because it may be a missing
 * `return`.
 */
export function failureOf(result: unknown, check: string): string | undefined {
  if (result === true) return undefined;
  if (result === false || typeof result === 'string') return result || noReason;
  throw refusal(result, check, 'true, false or a text');
}

/** The same for a check that looks for a problem, and may return `undefined` if it finds none. */
export function problemOf(result: unknown, check: string): string | undefined {
  return result === undefined ? undefined : failureOf(result, check);
}

/**
 * The result of `mayCrash` or of a predicate of `sometimes`. The accounts show one that is never
 * true.
 */
export function isTrue(result: unknown, check: string): boolean {
  if (result === true || !result) return result === true;
  throw refusal(result, check, 'true or false');
}

export function conditionVerdict(
  condition: Condition<unknown> | undefined,
  run: FinishedRun,
): ConditionVerdict {
  if (condition === undefined) return { verdict: 'ok' };
  const { name } = condition;
  const result = condition.judge(run);
  if (typeof result === 'boolean' || typeof result === 'string') {
    const words = failureOf(result, name);
    return words === undefined ? { verdict: 'ok' } : { verdict: 'violation', broken: name, words };
  }
  const { verdict, broken, words, reason } = Object(result);
  if (verdict === 'ok') return { verdict };
  if (verdict === 'unknown') return { verdict, reason: String(reason || `'${name}' is undecided`) };
  if (verdict === 'violation')
    return { verdict, broken: String(broken ?? name), words: String(words ?? noReason) };
  throw refusal(result, name, "true, false, a text or { verdict: 'ok' | 'violation' | 'unknown' }");
}

/** The object with a supervised `apply`, after a trial on the first completed operation. */
export function triedObject(given: SequentialObject, history: History): SequentialObject {
  const apply: SequentialObject['apply'] = (state, input, observed) =>
    supervised(() => given.apply(state, input, observed));
  const object: SequentialObject = Object.setPrototypeOf({ ...given, apply }, given);
  const first = history.find(({ outcome }) => outcome === 'ok');
  if (first === undefined) return object;
  const answers: unknown = object.apply(object.initial, first.input, first);
  if (Array.isArray(answers) && answers.every((answer) => 'state' in Object(answer))) return object;
  throw refusal(answers, 'object.apply', 'a list of { state, output }');
}

/** For a selector or a normaliser, which may return any value but a promise. */
export function synchronous<Result>(result: Result, check: string): Result {
  if (result instanceof Promise) throw refusal(result, check, 'its result at once');
  return result;
}

function refusal(result: unknown, check: string, wanted: string): InvalidModelError {
  // A rejection that nobody handles would end the process before the message is printed.
  if (result instanceof Promise) result.catch(() => {});
  return new InvalidModelError(`the check '${check}'`, [
    `returned ${described(result)}; it must return ${wanted}`,
  ]);
}

function described(result: unknown): string {
  if (result instanceof Promise) return 'a promise';
  if (typeof result === 'function') return 'a function';
  if (typeof result !== 'object' || result === null) return String(result);
  return Array.isArray(result) ? 'a list' : 'an object';
}
