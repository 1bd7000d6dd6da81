/**
 * The conditions of Jepsen's bank workload, which concern one read at a time: its accounts, its
 * total, and no overdraft.
 */
import type { Amounts, History, Impossible } from '../history.ts';
import { contentKey } from '../plain.ts';

interface Rules {
  /** The opening balances, if they are known. */
  readonly opening?: Amounts | undefined;
  readonly allowsNegative?: boolean;
}

/** Checks one bank. The default `total` is the one that most reads have. */
export function wrongRead(
  history: History,
  total?: number,
  rules: Rules = {},
): Impossible | undefined {
  return lostMoney(history, total) ?? wrongBalance(history, rules);
}

/** The indices of the successful reads. */
export function readsIn(history: History): readonly number[] {
  return [...history.keys()].filter(
    (index) =>
      history[index]!.outcome === 'ok' &&
      (history[index]!.input as { type?: unknown }).type === 'balances',
  );
}

/** Of equally frequent values, the first. */
function mostFrequent(values: readonly number[]): number {
  const counts = new Map<number, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return [...counts].reduce((best, each) => (each[1] > best[1] ? each : best))[0];
}

/**
 * Money that a transfer lost stays lost in all later reads, so only those before the first transfer
 * vote, if there are any.
 */
function votingReads(history: History, reads: readonly number[]): readonly number[] {
  const opening = openingReads(history);
  return opening.length > 0 ? opening : reads;
}

/** The reads that returned before any transfer began. */
export function openingReads(history: History): readonly number[] {
  const transfers = history.filter(
    ({ input }) => (input as { type?: unknown }).type === 'transfer',
  );
  const start = transfers.reduce((least, { invoke }) => Math.min(least, invoke), Infinity);
  return readsIn(history).filter((index) => history[index]!.return < start);
}

function lostMoney(history: History, total: number | undefined): Impossible | undefined {
  const reads = readsIn(history);
  const sumOf = (index: number) => totalOf(history[index]!.output);
  if (reads.length === 0) return undefined;
  const expected = total ?? mostFrequent(votingReads(history, reads).map(sumOf));
  const wrong = reads.filter((index) => sumOf(index) !== expected);
  const [operation] = wrong;
  if (operation === undefined) return undefined;
  return {
    operation,
    together:
      total === undefined ? reads.filter((index) => sumOf(index) === expected).slice(0, 1) : [],
    why: `the balances add up to ${sumOf(operation)}, but transfers preserve a total of ${expected}`,
    extent: `Reads with a wrong total: ${wrong.length} of ${reads.length}.${total === undefined ? ' The right total is inferred from the reads.' : ''}`,
  };
}

function wrongBalance(
  history: History,
  { opening: initial, allowsNegative }: Rules,
): Impossible | undefined {
  for (const [operation, { input, outcome, output }] of history.entries()) {
    if (outcome !== 'ok' || (input as { type?: unknown }).type !== 'balances') continue;
    if (typeof output !== 'object' || output === null)
      return { operation, why: 'it has no balances' };
    for (const [account, balance] of Object.entries(output)) {
      if (initial !== undefined && !Object.hasOwn(initial, account))
        return { operation, why: `there is no account ${account}` };
      if (typeof balance !== 'number')
        return { operation, why: `the balance of account ${account} is ${contentKey(balance)}` };
      // An account may have been opened with a debt.
      if (!allowsNegative && balance < Math.min(0, initial?.[account] ?? 0))
        return {
          operation,
          why: `account ${account} is at ${balance}, and no transfer may overdraw`,
        };
    }
  }
  return undefined;
}

export function totalOf(balances: unknown): number {
  if (typeof balances !== 'object' || balances === null) return 0;
  return Object.values(balances).reduce<number>((sum, amount) => sum + Number(amount), 0);
}
