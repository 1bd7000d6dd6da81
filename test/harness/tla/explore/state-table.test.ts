import { expect, test } from 'vitest';
import { StateTable } from '../../../../harness/tla/explore/state-table.ts';

// Enough for several doublings, with full buckets in each.
const size = 100_000;

test.each([
  ['small codes', (n: number) => Int32Array.of(n % 7, Math.floor(n / 7) % 50, Math.floor(n / 350))],
  ['codes that differ in high bits', (n: number) => Int32Array.of(n << 23, (n >> 9) << 23)],
  ['one negative code', (n: number) => Int32Array.of(-n)],
])('states with %s keep their rows while the table grows', (_, codesOf) => {
  const states = Array.from({ length: size }, (_, n) => codesOf(n));
  const table = new StateTable(codesOf(0).length);
  expect(states.findIndex((codes, row) => !table.add(codes) || table.row !== row)).toBe(-1);
  expect(states.findIndex((codes, row) => table.add(codes) || table.row !== row)).toBe(-1);
  const end = size / 2;
  const found = (codes: Int32Array): number => table.findBefore(codes, table.hashOf(codes), end);
  expect(states.findIndex((codes, row) => found(codes) !== (row < end ? row : -1))).toBe(-1);
});
