/**
 * Eventual consistency of grow-only sets and of counters, judged from their replies alone, as
 * Maelstrom does. Final reads stand for "eventually": the last read of each process, if it began
 * after all updates and the process attempted no later one. If the history marks some reads as
 * final, only those count.
 *
 * A final read must reflect every acknowledged update, and any subset of those with an unknown
 * outcome. No read of a set, final or not, may return an element that was not added.
 */
import type { Fault } from '../faults.ts';
import type { History, Operation } from '../history.ts';
import { countUpTo } from '../impossible/sums.ts';
import { counter } from '../objects/counter.ts';
import { snapshotSet } from '../objects/set.ts';
import type { Value } from '../objects/value.ts';
import { contentKey, mapKey } from '../plain.ts';
import { listOperations, wrapped } from '../report-text.ts';
import { problemText, validateHistory } from '../validate.ts';
import { faultsBetween } from '../whereabouts.ts';

/**
 * The result of a check that needs no search. `operations` are the indices of those that `words`
 * mentions.
 */
export type Finding =
  | { readonly verdict: 'ok' }
  | { readonly verdict: 'unknown'; readonly reason: string }
  | {
      readonly verdict: 'violation';
      readonly words: string;
      readonly operations: readonly number[];
    };

/** The result of `checkConvergence`. */
export type Convergence = Finding & {
  /** The updates that were acknowledged. */
  readonly acknowledged: number;
  /** For a set: the acknowledged elements that a final read lacks. */
  readonly lost?: number;
  /** For a set: the other elements that a read lacked after their acknowledgement. */
  readonly late?: number;
};

interface Input {
  readonly type: string;
  readonly key?: unknown;
  readonly value?: Value;
  readonly amount?: number;
}

/** The operations of one key, as indices into the history, in invocation order. */
interface Part {
  readonly history: History<Input>;
  /** Those that did not fail. */
  readonly updates: readonly number[];
  readonly reads: readonly number[];
  readonly finalReads: readonly number[];
  violation(sentence: string, ...operations: number[]): Finding;
}

/**
 * Checks that a grow-only set or a counter converges on all acknowledged updates.
 *
 * @param history `add` and `members` of a set, or `add` and `read` of a counter. Inputs with a
 * `key` are checked key by key.
 * @param options `initial` is a list of elements or a count; `faults` are shown in the explanation.
 * @returns `unknown` if no successful read began after the last update, or the history has other
 * operations.
 * @example
 * const { verdict, lost, late } = checkConvergence(history, 'set');
 */
export function checkConvergence(
  history: History,
  type: 'set' | 'counter',
  options: { readonly initial?: unknown; readonly faults?: readonly Fault[] } = {},
): Convergence {
  const typed = history as History<Input>;
  const allowed = ['add', type === 'set' ? 'members' : 'read'];
  const other = typed.find(({ input }) => !allowed.includes(input.type));
  const reason =
    other === undefined
      ? problemText(validateHistory(history, { afterInfo: 'go on' }))
      : `eventual consistency of a ${type} is checked for ${allowed.join(' and ')} only, and the history has ${other.input.type}`;
  if (reason !== '') return { verdict: 'unknown', reason, acknowledged: 0 };
  const { initial, faults = [] } = options;
  const results = partsOf(typed, type, faults).map((part): Convergence => {
    const found =
      type === 'set'
        ? ofSet(part, (initial ?? []) as Value[])
        : ofCounter(part, Number(initial ?? 0));
    if (found.verdict !== 'ok' || part.finalReads.length > 0 || found.acknowledged === 0)
      return found;
    return {
      ...found,
      verdict: 'unknown',
      reason: 'no successful read began after the last update had ended',
    };
  });
  const sum = (name: 'acknowledged' | 'lost' | 'late'): number =>
    results.reduce((total, one) => total + (one[name] ?? 0), 0);
  const decisive: Finding = results.find(({ verdict }) => verdict === 'violation') ??
    results.find(({ verdict }) => verdict === 'unknown') ?? { verdict: 'ok' };
  const counts = type === 'set' ? { lost: sum('lost'), late: sum('late') } : {};
  return { ...decisive, acknowledged: sum('acknowledged'), ...counts };
}

function partsOf(
  history: History<Input>,
  type: 'set' | 'counter',
  faults: readonly Fault[],
): Part[] {
  const object = type === 'set' ? snapshotSet : counter;
  const describe = ({ input, output, outcome }: Operation): string =>
    object.describe(input as never, output as never, outcome);
  const violation = (sentence: string, ...operations: number[]): Finding => {
    const shown = operations.map((index) => history[index]!);
    const during = faultsBetween(faults, shown[0]!.invoke, shown.at(-1)!.return);
    const lines = [
      ...wrapped(`${type}: ${sentence}`),
      '',
      ...listOperations(shown, describe, faults),
    ];
    if (during !== '') lines.push('', `Meanwhile: ${during}.`);
    return { verdict: 'violation', words: lines.join('\n'), operations };
  };
  const groups = new Map<unknown, number[]>();
  for (const [index, { input }] of history.entries())
    groups.get(input.key)?.push(index) ?? groups.set(input.key, [index]);
  const hasMarks = history.some(({ isFinal }) => isFinal === true);
  return [...groups.values()].map((indices) => {
    const [updates, reads]: [number[], number[]] = [[], []];
    const lastReads = new Map<string, number>();
    let quietFrom = -Infinity;
    for (const index of indices.sort((a, b) => history[a]!.invoke - history[b]!.invoke)) {
      const { input, outcome, process, invoke, isFinal, return: end } = history[index]!;
      if (input.type !== 'add') {
        if (outcome === 'ok') reads.push(index);
        if (!hasMarks || (isFinal === true && outcome === 'ok')) lastReads.set(process, index);
      } else if (outcome !== 'fail') {
        updates.push(index);
        quietFrom = Math.max(quietFrom, outcome === 'ok' ? end : invoke);
      }
    }
    const finalReads = [...lastReads.values()].filter(
      (index) => history[index]!.outcome === 'ok' && history[index]!.invoke > quietFrom,
    );
    return { history, updates, reads, finalReads, violation };
  });
}

interface Element {
  /** When the first addition began. */
  readonly since: number;
  /** The addition that was acknowledged first. */
  adder?: number;
  /** How many reads began after that and returned it. */
  seen: number;
}

function ofSet(part: Part, initial: readonly Value[]): Convergence {
  const { history, updates, reads, finalReads, violation } = part;
  const elements = new Map<unknown, Element>();
  for (const value of initial) elements.set(mapKey(value), { since: -Infinity, seen: 0 });
  for (const index of updates) {
    const { input, invoke, outcome, return: end } = history[index]!;
    const element = elements.get(mapKey(input.value)) ?? { since: invoke, seen: 0 };
    elements.set(mapKey(input.value), element);
    const isFirst = element.adder === undefined || end < history[element.adder]!.return;
    if (outcome === 'ok' && isFirst) element.adder = index;
  }
  const sure = [...elements].filter(([, { adder }]) => adder !== undefined);
  const acknowledged = sure.length;
  const finals = new Map(finalReads.map((index) => [index, new Set<unknown>()]));
  for (const index of reads) {
    const { output, invoke, return: end } = history[index]!;
    if (!Array.isArray(output))
      return { acknowledged, ...violation('a read returned no list of elements.', index) };
    for (const value of new Set(output)) {
      const element = elements.get(mapKey(value));
      if (element === undefined || element.since > end) {
        const sentence = `a read returned ${contentKey(value)}, which no operation had added.`;
        return { acknowledged, ...violation(sentence, index) };
      }
      finals.get(index)?.add(mapKey(value));
      if (element.adder !== undefined && history[element.adder]!.return < invoke) element.seen++;
    }
  }
  const lacking = (key: unknown) => finalReads.find((index) => !finals.get(index)!.has(key));
  const lost = sure.filter(([key]) => lacking(key) !== undefined);
  const starts = Float64Array.from(reads, (index) => history[index]!.invoke);
  const late = sure.filter(
    ([key, { adder, seen }]) =>
      lacking(key) === undefined &&
      seen < reads.length - countUpTo(starts, history[adder!]!.return, true),
  );
  const counts = { acknowledged, lost: lost.length, late: late.length };
  if (lost.length > 0) {
    const [key, { adder }] = lost[0]!;
    const sentence = `${lost.length} of ${acknowledged} acknowledged elements are lost: a final read lacks them. The first is ${contentKey(history[adder!]!.input.value)}.`;
    return { ...counts, ...violation(sentence, adder!, lacking(key)!) };
  }
  const gone = initial.find((value) => lacking(mapKey(value)) !== undefined);
  if (gone === undefined) return { ...counts, verdict: 'ok' };
  const sentence = `a final read lacks the initial element ${contentKey(gone)}.`;
  return { ...counts, ...violation(sentence, lacking(mapKey(gone))!) };
}

/** Limits the number of amounts times their total: the cost of finding all their sums. */
const sumsWorkMax = 2 ** 34;
const sumsRangeMax = 2 ** 26;

function ofCounter(
  { history, updates, finalReads, violation }: Part,
  initial: number,
): Convergence {
  const amountsOf = (wanted: string): number[] =>
    updates.flatMap((at) => (history[at]!.outcome === wanted ? [history[at]!.input.amount!] : []));
  const sure = amountsOf('ok');
  const unsure = amountsOf('info');
  const acknowledged = sure.length;
  const due = sure.reduce((sum, amount) => sum + amount, initial);
  const least = unsure.reduce((sum, amount) => sum + Math.min(amount, 0), due);
  const range = unsure.reduce((sum, amount) => sum + Math.abs(amount), 0);
  // Bit n is set if the count can be `least + n`.
  const sums =
    range > sumsRangeMax || range * unsure.length > sumsWorkMax
      ? undefined
      : unsure.reduce((bits, amount) => bits | (bits << BigInt(Math.abs(amount))), 1n);
  const wrong = finalReads.find((index) => {
    const { output } = history[index]!;
    const above = Number.isSafeInteger(output) ? (output as number) - least : -1;
    return (
      above < 0 || above > range || (sums !== undefined && ((sums >> BigInt(above)) & 1n) === 0n)
    );
  });
  if (wrong !== undefined) {
    const others =
      unsure.length === 0
        ? ''
        : ` No subset of the ${unsure.length} with an unknown outcome explains the difference.`;
    const sentence = `a final read returned ${contentKey(history[wrong]!.output)}, but the acknowledged additions come to ${due}.${others}`;
    return { acknowledged, ...violation(sentence, wrong) };
  }
  if (sums !== undefined || finalReads.every((index) => history[index]!.output === due))
    return { acknowledged, verdict: 'ok' };
  const reason = 'the additions with an unknown outcome have too many possible sums';
  return { acknowledged, verdict: 'unknown', reason };
}
