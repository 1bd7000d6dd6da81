/** Options of the saga that cannot work. */
import { expect, test } from 'vitest';
import { type Parties, saga } from '../../../impl/saga/saga.ts';

const companies = new Map([['hotel', new Map([['room', 1]])]]);
const parties: Parties = { agency: 'agency', companies, clients: ['c'], sagasMax: 4 };

test.each<[Partial<Parties>, string]>([
  [{ compensation: 'Reverse' as never }, 'compensation must be one of: reverse, parallel'],
  [{ clients: ['hotel'] }, 'two nodes have one name: hotel'],
])('%j is refused', (options, reason) => {
  expect(() => saga({ ...parties, ...options })).toThrow(reason);
});
