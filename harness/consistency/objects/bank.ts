/**
 * A bank: transfers between accounts, and a read of all balances. The total is constant, and no
 * transfer may overdraw.
 */
import type { Answer, SequentialObject } from '../history.ts';
import { contentKey } from '../plain.ts';
import { totalOf, wrongRead } from './lost-money.ts';
import { phrase } from './value.ts';

export type BankInput =
  | {
      readonly type: 'transfer';
      readonly from: string;
      readonly to: string;
      readonly amount: number;
    }
  | { readonly type: 'balances' };

/**
 * transfer: whether it succeeded (it fails on insufficient funds). balances: all balances by
 * account.
 */
export type BankOutput = boolean | Balances;

export type Balances = Readonly<Record<string, number>>;

/**
 * The sequential specification of a bank. Its inputs are `{ type: 'transfer', from, to, amount }`,
 * which returns whether the funds sufficed, and `{ type: 'balances' }`, which returns all balances.
 *
 * @param initial The opening balance of each account.
 * @throws TypeError during checking, for a transfer that names an account not in `initial`.
 * @example
 * checkLinearizable(history, bank({ alice: 100, bob: 0 }));
 */
export function bank(initial: Balances): SequentialObject<Balances, BankInput, BankOutput> {
  return {
    name: 'bank',
    initial,
    apply: (state, input) => [answer(state, input)],
    key: contentKey,
    isRead: (input, output) => input.type === 'balances' || output === false,
    additive: {
      amounts: (balances) => balances,
      adds: (input, output) =>
        input.type === 'balances' || output === false || input.from === input.to
          ? {}
          : { [input.from]: -input.amount, [input.to]: input.amount },
      shows: (input, output) =>
        input.type === 'balances' ? (Object(output) as Balances) : undefined,
    },
    impossible: (history, first) => wrongRead(history, totalOf(first), { opening: first }),
    describe(input, output, outcome) {
      if (input.type === 'balances') return phrase(['balances'], { output, outcome, tells: true });
      const words = ['transfer', input.amount, input.from, 'to', input.to];
      return phrase(words, { output, outcome, tells: true });
    },
  };
}

function answer(state: Balances, input: BankInput): Answer<Balances, BankOutput> {
  if (input.type === 'balances') return { state, output: state };
  const from = balance(state, input.from);
  const to = balance(state, input.to);
  if (from < input.amount) return { state, output: false };
  if (input.from === input.to) return { state, output: true };
  const next = { ...state, [input.from]: from - input.amount, [input.to]: to + input.amount };
  return { state: next, output: true };
}

function balance(state: Balances, account: string): number {
  if (!Object.hasOwn(state, account)) throw new TypeError(`bank: there is no account ${account}`);
  return state[account]!;
}
