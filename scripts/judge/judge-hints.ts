/**
 * Advice after a violation: another initial state, object or outcome. Advice is given only if the
 * whole history was checked again with it and is linearizable.
 */

import {
  checkLinearizable,
  type History,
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

interface Asked {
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

export function adviceFor(violation: Violation, asked: Asked): string | undefined {
  if (!Object.hasOwn(initialObjects, asked.name)) return undefined;
  const hints = [otherSetting(violation, asked), otherOutcomes(violation, asked)];
  return hints.filter((hint) => hint !== undefined).join('\n\n') || undefined;
}

/** New clients often record a timeout as a failure. */
function otherOutcomes({ stuck, impossible }: Violation, asked: Asked): string | undefined {
  const { history, options } = asked;
  // The explanation names the failed operation already.
  if (impossible?.others?.some((index) => history[index]!.outcome === 'fail')) return undefined;
  if (!history.some((one) => one.outcome === 'fail' && one.invoke <= history[stuck]!.return))
    return undefined;
  const relaxed = history.map((one) =>
    one.outcome === 'fail' ? { ...one, outcome: 'info' as const, return: Infinity } : one,
  );
  const verdict = retried({ ...asked, history: relaxed }, parsedInitial(options.initial));
  if (verdict?.verdict !== 'ok') return undefined;
  return 'If operations that are recorded as :fail can have taken effect, this history is linearizable.\nA timeout must be recorded as :info.';
}

function otherSetting(violation: Violation, asked: Asked): string | undefined {
  const { name, options } = asked;
  if (options.initial !== undefined) return undefined;
  if (name === 'lock' && retried({ ...asked, name: 'mutex' }, undefined)?.verdict === 'ok')
    return 'Only its holder can release a lock. As a mutex, which anybody may release, this history is\nlinearizable: --object mutex';
  const initially = violation.impossible?.initially;
  if (initially === undefined) return undefined;
  const initial =
    workingInitial(violation, asked, name === 'kv' ? 'same' : 'merged') ??
    (name === 'kv' ? workingInitial(violation, asked, 'merged') : undefined);
  if (initial === undefined) return undefined;
  return `If ${initially.what}, this history is linearizable:\nadd ${command('--initial', initial)}`;
}

/**
 * `same`: the first suggestion as it is. `merged`: the suggestions of several rounds, for several
 * elements or keys.
 */
function workingInitial(
  violation: Violation,
  asked: Asked,
  how: 'same' | 'merged',
): string | undefined {
  let verdict: Verdict | undefined = violation;
  let initial: unknown;
  const tried = new Set<string>();
  while (verdict?.verdict === 'violation' && tried.size < (how === 'same' ? 1 : roundsMax)) {
    const value: unknown = verdict.impossible?.initially?.value;
    if (value === undefined) return undefined;
    if (asked.name === 'kv' && how === 'merged')
      initial = { ...(initial as object), [verdict.partition]: value };
    else if (Array.isArray(value))
      initial = [...new Set([...((initial ?? []) as unknown[]), ...value])];
    else initial = value;
    const text = JSON.stringify(initial);
    if (tried.has(text) || text.length > initialLengthMax) return undefined;
    tried.add(text);
    verdict = retried(asked, initial);
  }
  return verdict?.verdict === 'ok' ? JSON.stringify(initial) : undefined;
}

/**
 * `undefined` if the initial state is invalid. Advice is optional, so its search gets fewer steps
 * than a verdict's.
 */
function retried({ name, history, limits }: Asked, initial: unknown): Verdict | undefined {
  const object = initialObjects[name]!.from(initial);
  if (object === undefined || limits.millisLeft() === 0) return undefined;
  const judged = fittedTo(
    { object, vocabulary: vocabularies[name] },
    history,
    JSON.stringify(initial),
  );
  return checkLinearizable(history, judged.object, {
    afterInfo: 'go on',
    stepsMax: limits.stepsMax ?? 2_000_000 + 100 * history.length,
    millisMax: limits.millisLeft(),
  });
}
