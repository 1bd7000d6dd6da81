/**
 * Explains an anomaly as Elle does: the transactions involved, then why each precedes the next and
 * the last precedes the first, which is a contradiction. The result has several lines and no final
 * newline.
 */
import type { Fault } from '../faults.ts';
import { faultsBetween, whereabouts } from '../whereabouts.ts';
import { type AnomalyName, anomalies } from './anomalies.ts';
import { type Compiled, initial } from './compiled.ts';
import { forcedReason, reasonOf, transactionText } from './reasons.ts';
import type { Transaction, TransactionalHistory } from './transactions.ts';
import type { Witness } from './witness.ts';

/**
 * Explains an anomaly that `judgeTransactions` found. In the text, `T3` is the fourth transaction
 * to be invoked.
 *
 * @param history The history that was checked.
 * @param compiled The `compiled` field of the result.
 * @param witness The `witness` of a violated level.
 * @param faults Injected faults to show beside the transactions.
 * @returns Several lines of text, without a final newline.
 */
export function explainWitness(
  { transactions }: TransactionalHistory,
  compiled: Compiled,
  witness: Witness,
  faults: readonly Fault[] = [],
): string {
  const because = contradiction(compiled, witness);
  // A reason may name a transaction outside the cycle, such as the reader that reveals a list's
  // order.
  const named = [...because.join(' ').matchAll(/(?<!process |")\bT(\d+)\b/g)].map(([, t]) =>
    Number(t),
  );
  const steps = explainSteps(transactions, [...witness.transactions, ...named], because, faults);
  return `${headline(witness.anomaly)}\n${steps}`;
}

const involvedMax = 20;

/**
 * A violation without a single cycle: the search found a forbidden cycle in every version order.
 */
export function explainFailedSearch(
  transactions: readonly Transaction[],
  involved: readonly number[],
  faults: readonly Fault[],
): string {
  const sentence = 'Every possible version order contains a cycle.';
  if (involved.length === 0) return sentence;
  const listed = explainSteps(transactions, involved.slice(0, involvedMax), [], faults);
  const more =
    involved.length > involvedMax ? `\n    and ${involved.length - involvedMax} more` : '';
  return `${sentence} The conflict is among these transactions:\n${listed}${more}`;
}

/**
 * Lists the transactions that are shown, then the lines of an argument about them, then the faults
 * of that period.
 */
export function explainSteps(
  transactions: readonly Transaction[],
  shown: readonly number[],
  argument: readonly string[],
  faults: readonly Fault[],
): string {
  const known = [...new Set(shown)]
    .filter((t) => transactions[t] !== undefined)
    .sort((a, b) => a - b);
  const width = `${known.at(-1)}`.length;
  const lines = known.map(
    (t) => `    T${`${t}`.padEnd(width)} = ${transactionText(transactions[t]!, faults)}`,
  );
  const between = faultsAmong(
    known.map((t) => transactions[t]!),
    faults,
  );
  const meanwhile = between === '' ? [] : [`  Meanwhile: ${between}.`];
  const body = argument.length === 0 ? lines : ['  Let', ...lines, '  Then', ...argument];
  return [...body, ...meanwhile].join('\n');
}

/**
 * The faults between the first and the last of these transactions that were active during none of
 * them.
 */
export function faultsAmong(shown: readonly Transaction[], faults: readonly Fault[]): string {
  if (shown.length < 2) return '';
  const others = faults.filter((fault) =>
    shown.every((one) => whereabouts(one, [fault]) === whereabouts(one)),
  );
  return faultsBetween(others, shown[0]!.invoke, shown.at(-1)!.invoke);
}

const headline = (anomaly: AnomalyName) => `${anomaly}: ${anomalies[anomaly].meaning}`;

function contradiction(compiled: Compiled, witness: Witness): string[] {
  if (witness.words !== undefined) return [`    ${witness.words}.`];
  const forced = witness.forced ?? [];
  const missed = forced.find(({ second }) => second === initial);
  if (witness.cycle === undefined)
    return missed === undefined ? [] : [`    ${forcedReason(compiled, missed)}: a contradiction.`];
  const last = witness.cycle.length - 1;
  return witness.cycle.map((step, at) => {
    const order = `T${step.from} comes before T${step.to}, because ${reasonOf(compiled, step, forced)}`;
    if (last === 0) return `    ${order}: a contradiction.`;
    return at === last ? `    yet ${order}: a contradiction.` : `    ${order};`;
  });
}
