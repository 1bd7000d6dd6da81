import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { truncated, wrapText } from '../../../harness/lib/text.ts';

const texts = fc.string({ unit: fc.constantFrom('a', 'bc', 'defghij', ' '), maxLength: 60 });
const widths = fc.integer({ min: 8, max: 40 });
const seeded = { seed: 1 };

test.prop([texts, widths], seeded)('wrapped lines fit, and lose only spaces', (text, width) => {
  const lines = wrapText(text, width, { indent: '  ' });
  expect(lines.filter((line) => line.length > width)).toEqual([]);
  expect(lines.join('').replaceAll(' ', '')).toBe(text.replaceAll(' ', ''));
});

test('a word is broken only if it does not fit on a line of its own', () => {
  expect(wrapText('a 0123456789 b', 10)).toEqual(['a', '0123456789', 'b']);
  expect(wrapText('a 0123456789x', 10)).toEqual(['a 01234567', '89x']);
});

test('the last line that is allowed is truncated', () => {
  expect(wrapText('one two three four five', 10, { linesMax: 2 })).toEqual([
    'one two',
    'three f...',
  ]);
});

test('truncation does not split a surrogate pair', () => {
  expect(truncated('ab\u{1f600}cdef', 6)).toBe('ab...');
});
