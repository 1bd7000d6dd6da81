import { describe, expect, test } from 'vitest';
import { findAlgorithm } from '../../../../harness/tla/pluscal/algorithm.ts';
import { checksum } from '../../../../harness/tla/pluscal/checksum.ts';

const module = (...lines: string[]) => ['---- MODULE Samovar ----', ...lines, '===='].join('\n');

describe('an algorithm is found', () => {
  test.each([
    ['(* --algorithm boil\nvariable heat = 1;\nbegin A: skip; end algorithm *)', false],
    ['(* --algorithm boil { variable heat = 1; { A: skip; } } *)', false],
    [
      '(***************\n--fair algorithm boil\nbegin A: skip;\nend algorithm;\n****************)',
      true,
    ],
    [
      '(* --fair\n algorithm boil (* of water *) \\* and tea\n begin A: skip; end algorithm *)',
      true,
    ],
  ])('%j', (text, isFair) => {
    expect(findAlgorithm(module('', text))).toMatchObject({ name: 'boil', isFair });
  });

  test.each([
    '(* Below this comes an --algorithm of my own. *)',
    '(* --algorithm is how PlusCal begins, and end algorithm how it ends. *)',
    '\\* see --fair algorithm',
    'x == "--algorithm" \\o "boil"',
  ])('and words about one are none: %s', (text) => {
    expect(findAlgorithm(module(text))).toBeUndefined();
  });
});

describe('a translation', () => {
  const algorithm = '(* --algorithm boil begin A: skip; end algorithm *)';
  const found = (...lines: string[]) => findAlgorithm(module(algorithm, ...lines))?.translation;

  test('is there where something stands between its marks', () => {
    expect(found()).toBeUndefined();
    expect(found('\\* BEGIN TRANSLATION', '', '\\* END TRANSLATION')).toBeUndefined();
    const old = found('\\** BEGIN TRANSLATION', 'VARIABLE pc', '\\** END TRANSLATION');
    expect(old).toMatchObject({ line: 3, text: 'VARIABLE pc', isEdited: false });
  });

  // Both sums are the official translator's.
  test('is known as edited by its checksum, whatever ends its lines', () => {
    const lines = [
      '\\* BEGIN TRANSLATION (chksum(pcal) = "1" /\\ chksum(tla) = "8e5a1a9")',
      'VARIABLE heat',
      '\\* END TRANSLATION ',
    ];
    const sum = checksum('VARIABLE heat');
    const signed = lines.map((line) => line.replace('8e5a1a9', sum));
    expect(found(...signed)?.isEdited).toBe(false);
    expect(
      findAlgorithm(module(algorithm, ...signed).replaceAll('\n', '\r\n'))?.translation,
    ).toMatchObject({ isEdited: false });
    expect(found(...signed.map((line) => line.replace('heat', 'cold')))?.isEdited).toBe(true);
    expect(checksum('123456789')).toBe('cbf43926');
  });
});
