/**
 * Sets that are only run through have no limit of size. Each is larger than what is kept as a list.
 */
import { describe, expect, it } from 'vitest';
import { isWhole } from '../../../effort.ts';
import { counts, run } from '../run.ts';

const head = 'EXTENDS Naturals, FiniteSets\nBig == 0..1000200\nPairs == (0..1000) \\X (0..1000)\n';

describe('a set of more than a million elements', () => {
  it.each([
    ['a quantifier', '\\A n \\in Big : n >= 0'],
    ['CHOOSE', '(CHOOSE n \\in Big : n > 1000100) = 1000101'],
    ['a filter', '{n \\in Big : n < 2} = {0, 1}'],
    ['a difference and an intersection', '(Big \\ (1..2000000)) \\cup (Big \\cap {3}) = {0, 3}'],
    ['records and functions', '\\E r \\in [a : Big, b : {1}] : r.a = 7 /\\ r.b = 1'],
    ...(isWhole
      ? [
          ['a quantifier inside another', '\\A m \\in {1, 2} : \\E n \\in Big : n = 1000200'],
          ['a filter of pairs', '{p \\in Pairs : p[1] + p[2] = 2000} = {<<1000, 1000>>}'],
          [
            'Cardinality',
            'Cardinality(Pairs) = 1002001 /\\ Cardinality({n \\in Big : n # 5}) = 1000200',
          ],
          ['a union', '\\A n \\in Big \\cup {7, 2000000} : n # 1500000'],
          ['a filter that keeps almost all', '\\A n \\in {m \\in Pairs : m[1] # 3} : n[1] # 3'],
        ]
      : []),
  ])('is run through by %s', (_, formula) => {
    expect(run(`${head}ASSUME ${formula}`, '').verdict).toBe('ok');
  });

  it('gives initial states and successors', () => {
    const body = `${head}VARIABLE x\nInit == x \\in {p \\in Pairs : p[1] + p[2] >= 1999}\nNext == x' = x`;
    expect(counts(run(body, 'INIT Init NEXT Next'))).toBe('3 6 1');
  });

  it('is refused where it has to be listed, with what to do', () => {
    const { violation } = run(`${head}ASSUME {Big} # {Pairs}`, '');
    expect(violation?.message).toMatch(
      /more than the limit of 1000000\. .* choose smaller constants/s,
    );
  });
});
