/**
 * Advice after a violation: another initial state, object or outcome. Advice is given only if the
 * whole history was checked again with it and is linearizable.
 */

import {
  checkLinearizable,
  type History,
  type Operation,
  type Verdict,
  type Violation,
  vocabularies,
} from '../../harness/consistency/api.ts';
import { command } from '../command/output.ts';
import { fittedTo } from './fitted-object.ts';
import { initialObjects, parsedInitial } from './initial-objects.ts';

/** What `--budget` and `--seconds` leave for a search. */
export interface Limits {
  readonly stepsMax: number | undefined;
  readonly millisLeft: () => number;
}

/** The check that found the violation. */
interface Check {
  /** The value of `--object`. */
  readonly name: string;
  readonly history: History;
  readonly limits: Limits;
  readonly options: { readonly initial?: string };
}

/** Each round may find one more initial element or key. */
const roundsMax = 8;
/** A user would not type a longer initial state. */
const initialLengthMax = 60;

export function adviceFor(violation: Violation, check: Check): string | undefined {
  if (!Object.hasOwn(initialObjects, check.name)) return undefined;
  const hints = [optionHint(violation, check), timeoutHint(violation, check)];
  return hints.filter((hint) => hint !== undefined).join('\n\n') || undefined;
}

/** New clients often record a timeout as a failure. This tries all failures as timeouts. */
function timeoutHint({ stuck, impossible }: Violation, check: Check): string | undefined {
  const { history, options } = check;
  const explanationNamesFailure = impossible?.others?.some((index) => hasFailed(history[index]!));
  if (explanationNamesFailure) return undefined;
  const mayExplainViolation = (operation: Operation): boolean =>
    hasFailed(operation) && operation.invoke <= history[stuck]!.return;
  if (!history.some(mayExplainViolation)) return undefined;
  const withTimeouts = history.map((operation) =>
    hasFailed(operation) ? { ...operation, outcome: 'info' as const, return: Infinity } : operation,
  );
  const verdict = checkAgain({ ...check, history: withTimeouts }, parsedInitial(options.initial));
  if (verdict?.verdict !== 'ok') return undefined;
  return 'If operations that are recorded as :fail can have taken effect, this history is linearizable.\nA timeout must be recorded as :info.';
}

const hasFailed = ({ outcome }: Operation): boolean => outcome === 'fail';

/** Suggests another `--object`, or a value for `--initial`. */
function optionHint(violation: Violation, check: Check): string | undefined {
  const { name, options } = check;
  if (options.initial !== undefined) return undefined;
  if (name === 'lock' && checkAgain({ ...check, name: 'mutex' }, undefined)?.verdict === 'ok')
    return 'Only its holder can release a lock. As a mutex, which anybody may release, this history is\nlinearizable: --object mutex';
  const initially = violation.impossible?.initially;
  if (initially === undefined) return undefined;
  // A key-value store takes one value for all keys, which is simpler, or else a value for each key.
  const initial =
    name === 'kv'
      ? (searchInitial(violation, check, withElements, 1) ??
        searchInitial(violation, check, withValueOfKey, roundsMax))
      : searchInitial(violation, check, withElements, roundsMax);
  if (initial === undefined) return undefined;
  return `If ${initially.what}, this history is linearizable:\nadd ${command('--initial', initial)}`;
}

/** Adds the value that a violation suggests for one key to the initial state found so far. */
type Merge = (initial: unknown, suggested: unknown, key: string) => unknown;

const withValueOfKey: Merge = (initial, suggested, key) => ({
  ...(initial as object),
  [key]: suggested,
});

/** A list of elements is added to the earlier elements. Any other value replaces the state. */
const withElements: Merge = (initial, suggested) =>
  Array.isArray(suggested)
    ? [...new Set([...((initial ?? []) as unknown[]), ...suggested])]
    : suggested;

/**
 * Looks for an initial state with which the history is linearizable, and returns it as JSON. A
 * violation suggests a value that explains just one operation. So each round merges the suggestion
 * into the state, and checks the history again for the next violation.
 */
function searchInitial(
  violation: Violation,
  check: Check,
  merge: Merge,
  rounds: number,
): string | undefined {
  let verdict: Verdict | undefined = violation;
  let initial: unknown;
  const tried = new Set<string>();
  while (verdict?.verdict === 'violation' && tried.size < rounds) {
    const suggested: unknown = verdict.impossible?.initially?.value;
    if (suggested === undefined) return undefined;
    initial = merge(initial, suggested, verdict.partition);
    const text = JSON.stringify(initial);
    if (tried.has(text) || text.length > initialLengthMax) return undefined;
    tried.add(text);
    verdict = checkAgain(check, initial);
  }
  return verdict?.verdict === 'ok' ? JSON.stringify(initial) : undefined;
}

/**
 * Checks the history from another initial state. Returns `undefined` if that state is invalid or
 * the time is up. Advice is optional, so its search gets fewer steps than the search for a verdict.
 */
function checkAgain({ name, history, limits }: Check, initial: unknown): Verdict | undefined {
  const object = initialObjects[name]!.from(initial);
  if (object === undefined || limits.millisLeft() === 0) return undefined;
  const fitted = fittedTo(
    { object, vocabulary: vocabularies[name] },
    history,
    JSON.stringify(initial),
  );
  return checkLinearizable(history, fitted.object, {
    afterInfo: 'go on',
    stepsMax: limits.stepsMax ?? 2_000_000 + 100 * history.length,
    millisMax: limits.millisLeft(),
  });
}
