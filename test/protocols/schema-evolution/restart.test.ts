/**
 * A restart: its work, counted in insertions into built-in sets, and records from before inputs
 * were validated.
 */

import { expect, test } from 'vitest';
import { storeProgram } from '../../../impl/schema-evolution/store.ts';
import { type Batch, emptyTable, entriesOf } from '../../../impl/schema-evolution/table.ts';

function insertionsDuring(act: () => void): number {
  const { add } = Set.prototype;
  let count = 0;
  Set.prototype.add = function (this: Set<unknown>, element: unknown) {
    count += 1;
    return add.call(this, element);
  };
  try {
    act();
  } finally {
    Set.prototype.add = add;
  }
  return count;
}

test('a restart does not copy the keys of a value for each row that has it', () => {
  const rows = Array.from({ length: 2000 }, (_, n) => [`k${n}`, 'open'] as const);
  const records: readonly Batch[] = [
    ...rows.map((row) => ({ rows: [row], add: [row] })),
    ...rows.slice(1000).map((row) => ({ rows: [[row[0], null] as const], drop: [row] })),
  ];
  const start = () => storeProgram.start('store', records, new Map()).state;
  expect(insertionsDuring(start)).toBeLessThan(records.length);
  expect(entriesOf(start()).flat().sort()).toEqual(rows.slice(0, 1000).sort());
});

test.each(['delete-only', undefined])(
  'a schema with an unknown goal and the stage %s is recovered',
  (newest) => {
    const record = { schema: { ...emptyTable.schema, newest, goal: 'private' as string } } as Batch;
    const { schema } = storeProgram.start('store', [record], new Map()).state;
    expect(schema).toMatchObject({ newest: newest ?? 'absent', goal: 'absent' });
  },
);
