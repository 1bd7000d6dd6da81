/**
 * A bank whose opening balances were not recorded, as in Jepsen's histories. The first read
 * determines them: earlier transfers preserved the total, and each was refused exactly if its
 * account had insufficient funds.
 */
import type { Answer, History, SequentialObject } from '../history.ts';
import { contentKey } from '../plain.ts';
import { type Balances, type BankInput, type BankOutput, bank } from './bank.ts';
import { totalOf, wrongRead } from './lost-money.ts';

/** Before the first read. */
interface Moved {
  /** The net effect of transfers on each account. */
  readonly net: Balances;
  /** Lower bounds on the opening balances, from successful transfers. */
  readonly least: Balances;
  /** Exclusive upper bounds on the opening balances, from refused transfers. */
  readonly below: Balances;
}

type State = Moved | { readonly balances: Balances };
type Replies = readonly Answer<State, BankOutput>[];

/** `total`: the sum of all balances, if it is known. */
export function unopenedBank(
  history: History,
  total?: number,
): SequentialObject<State, BankInput, BankOutput> {
  const seen = new Map<string, Balances>();
  for (const { input, output } of history)
    if ((input as BankInput).type === 'balances' && isBalances(output))
      if (total === undefined || totalOf(output) === total) seen.set(contentKey(output), output);
  const open = bank({});
  return {
    name: 'bank',
    initial: { net: {}, least: {}, below: {} },
    apply(state, input) {
      if ('balances' in state) return opened(state.balances, input);
      if (input.type === 'transfer') return moved(state, input);
      return [...seen.values()]
        .filter((balances) => isPossible(state, balances))
        .map((balances) => ({ state: { balances }, output: balances }));
    },
    key: contentKey,
    additive: {
      ...open.additive!,
      amounts: (state) => ('balances' in state ? state.balances : undefined),
    },
    impossible: (part) => wrongRead(part, total),
    describe: open.describe,
  };
}

const isBalances = (output: unknown): output is Balances =>
  typeof output === 'object' &&
  output !== null &&
  Object.values(output).every((amount) => Number.isSafeInteger(amount) && amount >= 0);

function opened(balances: Balances, input: BankInput): Replies {
  if (input.type === 'transfer')
    for (const account of [input.from, input.to]) if (!Object.hasOwn(balances, account)) return [];
  return bank(balances)
    .apply(balances, input)
    .map(({ state, output }) => ({ state: { balances: state }, output }));
}

/** A transfer either succeeded, or the account had insufficient funds. */
function moved(state: Moved, { from, to, amount }: BankInput & { type: 'transfer' }): Replies {
  const { least, below } = state;
  const net = { ...state.net, [from]: state.net[from] ?? 0, [to]: state.net[to] ?? 0 };
  const needed = amount - net[from]!;
  const paid = { ...net, [from]: net[from]! - amount };
  paid[to] = paid[to]! + amount;
  const enough = { ...least, [from]: Math.max(least[from] ?? 0, needed) };
  const short = { ...below, [from]: Math.min(below[from] ?? Infinity, needed) };
  const replies = [
    { state: { net: paid, least: enough, below }, output: true },
    { state: { net, least, below: short }, output: false },
  ];
  return replies.filter(({ state: next }) => isWithin(next, from, next.least[from] ?? 0));
}

/** Whether this can be the account's opening balance. */
const isWithin = ({ least, below }: Moved, account: string, balance: number) =>
  balance >= (least[account] ?? 0) && balance < (below[account] ?? Infinity);

function isPossible(state: Moved, balances: Balances): boolean {
  return Object.entries(state.net).every(
    ([account, net]) =>
      Object.hasOwn(balances, account) && isWithin(state, account, balances[account]! - net),
  );
}
