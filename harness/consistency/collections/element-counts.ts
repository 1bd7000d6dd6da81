/** What the checks share that count the elements of a collection by their fate, key by key. */
import type { Fault } from '../faults.ts';
import type { History, Operation } from '../history.ts';
import type { AnyObject } from '../linearizability/steps.ts';
import type { Finding } from '../replicated/convergence.ts';
import { listOperations, wrapped } from '../report-text.ts';
import { problemText, validateHistory } from '../validate.ts';

export interface ElementInput {
  readonly type: string;
  readonly key?: unknown;
  readonly value?: unknown;
}

type Counts = Readonly<Record<string, number>>;

export type Counted = Finding & { readonly counts: Counts };

/** The result for one key. The operations of `problem` are indices into that key's history. */
export interface Judged {
  readonly counts: Counts;
  readonly problem?: readonly [sentence: string, ...operations: number[]];
  readonly doubt?: string;
}

interface Setting {
  readonly object: AnyObject;
  /** The operations that the check understands. */
  readonly types: readonly string[];
  readonly faults: readonly Fault[];
}

export function judgeByKey(
  history: History,
  setting: Setting,
  judge: (part: History<ElementInput>) => Judged,
): Counted {
  const typed = history as History<ElementInput>;
  const other = typed.find(({ input }) => !setting.types.includes(input.type));
  const reason =
    other === undefined
      ? problemText(validateHistory(history, { afterInfo: 'go on' }))
      : `this level is checked for ${setting.types.join(' and ')} only, and the history has ${other.input.type}`;
  if (reason !== '') return { verdict: 'unknown', reason, counts: {} };
  const groups = new Map<unknown, number[]>();
  for (const [index, { input }] of typed.entries())
    groups.get(input.key)?.push(index) ?? groups.set(input.key, [index]);
  const counts: Record<string, number> = {};
  let found: Finding = { verdict: 'ok' };
  for (const [key, indices] of groups) {
    const { counts: own, problem, doubt } = judge(indices.map((index) => typed[index]!));
    for (const [name, count] of Object.entries(own)) counts[name] = (counts[name] ?? 0) + count;
    if (found.verdict === 'violation') continue;
    if (doubt !== undefined) found = { verdict: 'unknown', reason: doubt };
    if (problem === undefined) continue;
    const [sentence, ...shown] = problem;
    const operations = shown.map((at) => indices[at]!);
    const text = key === undefined ? sentence : `key ${key}: ${sentence}`;
    const rows = rowsOf(
      operations.map((index) => history[index]!),
      setting,
    );
    found = { verdict: 'violation', words: [...wrapped(text), '', ...rows].join('\n'), operations };
  }
  return { ...found, counts };
}

function rowsOf(operations: History, { object, faults }: Setting): string[] {
  const describe = ({ input, output, outcome }: Operation): string =>
    object.describe(input, output, outcome);
  return listOperations(operations, describe, faults);
}
