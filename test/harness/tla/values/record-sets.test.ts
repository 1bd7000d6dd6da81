import { expect, test } from 'vitest';
import { intern } from '../../../../harness/tla/values/intern.ts';
import { makeRecord, makeSet, str } from '../../../../harness/tla/values/make.ts';
import { interval } from '../../../../harness/tla/values/numbers.ts';
import { member, recordSet } from '../../../../harness/tla/values/sets.ts';

test('a set of records that is asked many times answers as it did at first', () => {
  const names = [str('a'), str('b')];
  const set = recordSet(names, [interval(0, 99), interval(0, 49)]);
  const wrong: string[] = [];
  for (let i = 0; i < 30_000; i++) {
    const a = i % 100;
    const b = Math.floor(i / 100) % 100;
    const record = makeRecord(names, [a, b]);
    for (const asked of [record, intern(record)])
      if (member(asked, set) !== b < 50) wrong.push(`${a} ${b}`);
  }
  expect(wrong).toEqual([]);
});

test('a new record is in a listed set exactly if an equal one is', () => {
  const record = (name: string, value: number) => makeRecord([str(name)], [value]);
  const set = makeSet([record('a', 1), record('b', 2)]);
  const asked = [record('a', 1), record('a', 2), record('b', 1), record('b', 2), record('c', 1)];
  expect(asked.map((each) => member(each, set))).toEqual([true, false, false, true, false]);
});
