/** The sequential object that the clients' histories must be linearizable against. */
import type { SequentialObject } from 'lockstep/model';
import type { Charge, Operation, Receipt } from '../../impl/idempotency-keys/message.ts';
import { nameOf } from './mapping.ts';
import { prices } from './scopes.ts';

interface Accounts {
  readonly charges: number;
  readonly balances: ReadonlyMap<string, number>;
  readonly done: ReadonlyMap<string, { readonly body: string; readonly receipt: Receipt }>;
}

/**
 * One ledger without servers, crashes or retries. A key that was used gives its receipt again, and
 * changes nothing. A charge that no client learned of shows in the balance and in the number of the
 * next receipt.
 */
export const chargedOnce = (
  creditMax: number,
): SequentialObject<Accounts, Operation, Receipt | number | 'refused'> => ({
  name: 'charged once',
  initial: { charges: 0, balances: new Map(), done: new Map() },
  apply(state, operation) {
    if (operation.type === 'balance')
      return [{ state, output: state.balances.get(operation.account) ?? 0 }];
    const { key, body } = operation;
    const before = state.done.get(nameOf(key));
    if (before === undefined) return [chargedTo(state, operation, creditMax)];
    return [{ state, output: before.body === body ? before.receipt : 'refused' }];
  },
  key: (state) => keyOf(state, () => true),
  // A receipt depends on the order of all earlier charges, but matters only if a client has seen
  // it.
  keyFor(history) {
    const seen = new Set(
      history.flatMap(({ input, output }) =>
        input.type === 'charge' ? [`${nameOf(input.key)} ${showOutput(output)}`] : [],
      ),
    );
    return (state) => keyOf(state, (name, receipt) => seen.has(`${name} ${showOutput(receipt)}`));
  },
  isRead: ({ type }) => type === 'balance',
  describe(operation, output, outcome) {
    const result = outcome === 'ok' ? showOutput(output) : outcome;
    if (operation.type === 'balance') return `balance of ${operation.account} -> ${result}`;
    const { key, body } = operation;
    return `charge ${key.account} ${body} with ${key.name}, valid until ${key.until} -> ${result}`;
  },
});

function keyOf(
  { balances, done }: Accounts,
  matters: (name: string, receipt: Receipt) => boolean,
): string {
  const charges = [...done].map(([name, { body, receipt }]) =>
    JSON.stringify([name, body, matters(name, receipt) && receipt]),
  );
  return JSON.stringify([
    charges.sort(),
    [...balances].map((entry) => JSON.stringify(entry)).sort(),
  ]);
}

function chargedTo(state: Accounts, { key, body }: Charge, creditMax: number) {
  const before = state.balances.get(key.account) ?? 0;
  const after = before + (prices.get(body) ?? 0);
  const isPaid = after <= creditMax;
  const receipt: Receipt = {
    status: isPaid ? 'paid' : 'declined',
    number: state.charges + 1,
    balance: isPaid ? after : before,
  };
  return {
    state: {
      charges: receipt.number,
      balances: new Map(state.balances).set(key.account, receipt.balance),
      done: new Map(state.done).set(nameOf(key), { body, receipt }),
    },
    output: receipt,
  };
}

/**
 * `3`, or `paid 2, balance 4`: the status, the number of the charge, and what is owed afterwards.
 */
export function showOutput(output: Receipt | number | string | undefined): string {
  if (typeof output !== 'object') return String(output);
  return `${output.status} ${output.number}, balance ${output.balance}`;
}
