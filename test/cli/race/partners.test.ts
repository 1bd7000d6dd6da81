/** Two different requests are raced if the rows that they change share an id. */
import { expect, test } from 'vitest';
import { partnersOf, type Write } from '../../../concurrent/race/write.ts';

function writeOf(route: string, rows: readonly object[], key: readonly string[]): Write {
  const write: Partial<Write> = {
    id: 'agent.1',
    route: `POST /${route}`,
    path: `/${route}`,
    before: { tables: {}, keys: new Map([['orders', key]]) },
    changes: new Map([['orders', rows]]),
    texts: ['update orders set n = ?'],
    indirectSql: [],
  };
  return write as Write;
}

const arePartners = (one: object[], other: object[], key = ['code']): boolean =>
  partnersOf(writeOf('pay', one, key), [writeOf('cancel', other, key)]).length > 0;

function sharing(column: string, value: unknown): boolean {
  return arePartners([{ code: 'a', [column]: value }], [{ code: 'b', [column]: value }]);
}

test.each(['id', '_id', 'user_id', 'userId', 'userID', 'USER_ID', 'userid', 'uuid', 'ownerUuid'])(
  'the column %s holds an id',
  (column) => expect(sharing(column, 1)).toBe(true),
);

test.each(['paid', 'valid', 'is_paid', 'isValid', 'AMOUNT_PAID', 'invalid', 'highest_bid'])(
  'the column %s holds none',
  (column) => expect(sharing(column, 1)).toBe(false),
);

test('null and a Boolean are no ids', () => {
  expect([sharing('user_id', null), sharing('has_id', true)]).toEqual([false, false]);
});

test('the key of every changed row counts, wherever its column is', () => {
  const rows = (...codes: string[]) => codes.map((code) => ({ n: 0, code }));
  expect(arePartners(rows('a', 'c'), rows('b', 'c'))).toBe(true);
  expect(arePartners(rows('a', 'c'), rows('b', 'd'))).toBe(false);
});

test('the first column stands in for a missing key', () => {
  expect(arePartners([{ code: 'a' }, { code: 'c' }], [{ code: 'c' }], [])).toBe(true);
});

test('an id that is a document is compared by its content', () => {
  const rows = (day: number) => [{ _id: { day } }];
  expect([1, 2].map((day) => arePartners(rows(1), rows(day), []))).toEqual([true, false]);
});

test('dynamic SQL may use any table, but known conflicts come first', () => {
  const dynamic = (route: string, table: string): Write => ({
    ...writeOf(route, [], []),
    changes: new Map([[table, [{ id: 1 }]]]),
    texts: [`update ${table} set n = ?`],
    indirectSql: ['execute'],
  });
  const earlier = [dynamic('cancel', 'orders'), dynamic('rename', 'users')];
  const partners = partnersOf(dynamic('pay', 'orders'), earlier);
  expect(partners.map(({ write }) => write.path)).toEqual(['/cancel', '/rename']);
});
