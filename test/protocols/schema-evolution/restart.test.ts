/** The work of a restart, counted in insertions into built-in sets. */
import { expect, test } from 'vitest';
import { storeProgram } from '../../../impl/schema-evolution/store.ts';
import { type Batch, entriesOf } from '../../../impl/schema-evolution/table.ts';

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
