/** The ledger with more accounts and keys than a built-in map holds. */
import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import {
  balanceOf,
  change,
  emptyDatabase,
  keyCountOf,
} from '../../../impl/idempotency-keys/ledger.ts';
import type { Change } from '../../../impl/idempotency-keys/message.ts';

const keyed = (account: string, name: string) => ({
  key: { account, name, until: 1 },
  fingerprint: '',
});

/**
 * Accounts that are prefixes of each other, with the characters that delimit the parts of an id.
 */
const account = fc.string({ unit: fc.constantFrom('a', '"', ',', ' '), maxLength: 2 });

test.prop([fc.array(account, { maxLength: 100, size: 'max' }), account])(
  'the keys of an account are counted exactly',
  (accounts, wanted) => {
    const changes = accounts.map(
      (one, index): Change => ({ type: 'started', ...keyed(one, `${index}`) }),
    );
    const expected = accounts.filter((one) => one === wanted).length;
    expect(keyCountOf(changes.reduce(change, emptyDatabase), wanted)).toBe(expected);
  },
);

test('a stored account that is not a string does not hide the balances of others', () => {
  const accounts = Array.from({ length: 200 }, (_, index) => `account ${(index * 37) % 200}`);
  const charges = accounts
    .flatMap((one, index) => [one, index as unknown as string])
    .map((one): Change => ({ type: 'charged', amount: 1, ...keyed(one, 'key') }));
  const ledger = charges.reduce(change, emptyDatabase);
  expect(accounts.filter((one) => balanceOf(ledger, one) !== 1)).toEqual([]);
});
