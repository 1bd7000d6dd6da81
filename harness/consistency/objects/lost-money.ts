/** The conditions of Jepsen's bank workload, which concern one read at a time: its accounts, its total, and no overdraft. */
import type { Amounts, History, Impossible } from '../history.ts';
import { contentKey } from '../plain.ts';

/** Checks one bank. The default `total` is that of the first read. `initial`: the opening balances, if they are known. */
export function wrongRead(
  history: History,
  total?: number,
  initial?: Amounts,
): Impossible | undefined {
  return lostMoney(history, total) ?? wrongBalance(history, initial);
}

function lostMoney(history: History, total: number | undefined): Impossible | undefined {
  const reads = [...history.keys()].filter(
    (index) =>
      history[index]!.outcome === 'ok' &&
      (history[index]!.input as { type?: unknown }).type === 'balances',
  );
  const sumOf = (index: number) => totalOf(history[index]!.output);
  if (reads.length === 0) return undefined;
  const expected = total ?? sumOf(reads[0]!);
  const wrong = reads.filter((index) => sumOf(index) !== expected);
  const [operation] = wrong;
  if (operation === undefined) return undefined;
  return {
    operation,
    together: total === undefined ? [reads[0]!] : [],
    why: `the balances add up to ${sumOf(operation)}, but transfers preserve a total of ${expected}`,
    extent: `Reads with a wrong total: ${wrong.length} of ${reads.length}.`,
  };
}

function wrongBalance(history: History, initial: Amounts | undefined): Impossible | undefined {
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
      if (balance < Math.min(0, initial?.[account] ?? 0))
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
