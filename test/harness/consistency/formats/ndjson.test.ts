import { test } from '@fast-check/vitest';
import fc from 'fast-check';
import { describe, expect } from 'vitest';
import { isExact, parseExactJson } from '../../../../harness/consistency/formats/exact-json.ts';
import { acceptor } from '../../../../harness/consistency/formats/interpret.ts';
import {
  formatNdjson,
  parseNdjson,
  readNdjsonFaults,
} from '../../../../harness/consistency/formats/ndjson.ts';
import { vocabularies } from '../../../../harness/consistency/formats/vocabulary.ts';
import { histories } from '../histories.ts';
import { fail, info, ok } from '../operations.ts';
import { shapes } from '../shapes.ts';
import { withoutOrigins } from './without-origins.ts';

const parse: typeof parseNdjson = (text, accept) => withoutOrigins(parseNdjson(text, accept));

describe('ndjson', () => {
  test('is one line for each operation', () => {
    const history = [
      ok('c1', [0, 3], { type: 'get', key: 'x' }, 1),
      info('c2', 1, 'w'),
      fail('c3', [1, 2], []),
    ];
    expect(formatNdjson(history)).toBe(
      `{"process":"c1","input":{"type":"get","key":"x"},"invoke":0,"return":3,"outcome":"ok","output":1}
{"process":"c2","input":"w","invoke":1,"outcome":"info"}
{"process":"c3","input":[],"invoke":1,"return":2,"outcome":"fail"}
`,
    );
  });

  test.prop([fc.constantFrom(...shapes).chain(histories)], { numRuns: 200, seed: 6 })(
    'reads what it wrote',
    (history) => {
      const parsed = parse(formatNdjson(history));
      expect(parsed).toEqual({ ok: true, value: history });
    },
  );

  test('skips blank lines and comments, and counts them', () => {
    const text = '# a comment\n\n{"process":"c1"}\r\nnonsense\n[1]\n';
    const parsed = parse(text);
    expect(parsed).toMatchObject({ ok: false });
    const problems = parsed.ok ? [] : parsed.problems.map(({ line, message }) => [line, message]);
    expect(problems).toEqual([
      [3, 'input is missing'],
      [4, expect.stringContaining('not JSON')],
      [5, 'not a JSON object'],
    ]);
  });

  test.each([
    ['{"process":1,"input":0,"invoke":0,"outcome":"info"}', 'process must be a string, not 1'],
    ['{"process":"a","input":0,"invoke":"0","outcome":"info"}', 'invoke must be a number, not "0"'],
    [
      '{"process":"a","input":0,"invoke":0,"outcome":"done"}',
      'outcome must be "ok", "fail" or "info", not "done"',
    ],
    ['{"process":"a","input":0,"invoke":0,"outcome":"ok"}', 'return must be a number, not missing'],
    [
      '{"process":"a","input":0,"invoke":0,"outcome":"info","return":1}',
      'an operation of unknown outcome must not have a return',
    ],
    [
      '{"process":"a","input":0,"invoke":0,"outcome":"info","output":1}',
      'an operation with outcome info must not have an output',
    ],
    [
      '{"process":"a","input":0,"invoke":0,"outcome":"info","ouput":1}',
      'there is no field "ouput"',
    ],
    [
      '{"process":"a","input":1764563000123456789,"invoke":0,"outcome":"info"}',
      expect.stringContaining('1764563000123456789 has more digits'),
    ],
  ])('refuses %s', (line, message) => {
    expect(parse(line)).toEqual({ ok: false, problems: [{ line: 1, message }] });
  });

  const operation = '{"process":"a","input":"r","invoke":1,"return":2,"outcome":"ok","output":3}';
  const one = [ok('a', [1, 2], 'r', 3)];

  test.each([
    ['a comma behind each', `${operation},\n${operation},\n`, 2],
    ['each over several lines', JSON.stringify(JSON.parse(operation), null, 2).repeat(2), 2],
    ['one list', `[\n${operation},\n${operation}\n]`, 2],
    ['one list on one line', ` [${operation}, ${operation}]`, 2],
    ['a byte-order mark', `\ufeff${operation}`, 1],
  ])('may be written with %s', (_, text, count) => {
    expect(parse(text)).toEqual({ ok: true, value: Array(count).fill(one[0]) });
  });

  test('knows a fault by its field, wherever it stands', () => {
    for (const fault of ['{ "fault": "crash", "from": 1.5}', '{"from":1.5,"fault":"crash"}'])
      for (const text of [`${fault}\n${operation}`, `[${operation},\n${fault}]`]) {
        expect(parse(text)).toEqual({ ok: true, value: one });
        expect(readNdjsonFaults(text)).toEqual([{ label: 'crash', from: 1.5, to: null }]);
      }
  });

  test('counts times with too many digits from the first one, those of faults too', () => {
    const at = (time: string) => `1700000000${time}`;
    const text = operation
      .replace('"invoke":1', `"invoke":${at('000000001')}`)
      .replace('"return":2', `"return":${at('000000005')}`);
    const fault = `{"fault":"crash","from":${at('000000003')},"to":${at('000000009')}}`;
    expect(parse(`${text}\n${fault}`)).toEqual({
      ok: true,
      value: [ok('a', [0, 4], 'r', 3)],
    });
    expect(readNdjsonFaults(`${text}\n${fault}`)).toEqual([{ label: 'crash', from: 2, to: 8 }]);
    const seconds = text.replaceAll('1700000000000', '1700000000.000');
    expect(parse(seconds)).toEqual({ ok: true, value: [ok('a', [0, 4e-9], 'r', 3)] });
    expect(parse(`${text}\n${operation}`)).toEqual({
      ok: false,
      problems: [{ line: 1, message: expect.stringContaining('one unit') }],
    });
  });

  test.each([
    [`${operation}\n{"process":"b","inp`, 2, 'is the file truncated?'],
    [`[${operation},\n${operation}`, 2, 'is the file truncated?'],
    [operation.replace('3}', `${'['.repeat(600)}${']'.repeat(600)}}`), 1, 'nested more than 500'],
    [`${operation}\n${operation.replace('"r"', 'r')}`, 2, '(column 24)'],
  ])('says where it is no JSON', (text, line, message) => {
    expect(parse(text)).toEqual({
      ok: false,
      problems: [{ line, message: expect.stringContaining(message) }],
    });
  });

  test('takes a number as it is written or not at all, so that no two become one', () => {
    const digits = fc.array(fc.nat(9), { minLength: 15, maxLength: 19 });
    fc.assert(
      fc.property(digits, fc.nat(20), fc.nat(9), (all, point, last) => {
        const write = (list: readonly number[]) =>
          `1${list.slice(0, point).join('')}.${list.slice(point).join('')}0`;
        const a = write(all);
        const b = write([...all.slice(0, -1), last]);
        const isOne = Number(a) === Number(b) && all.at(-1) !== last;
        expect(isExact(a) && isExact(b) && isOne).toBe(false);
      }),
      { seed: 6 },
    );
    fc.assert(
      fc.property(fc.double({ noNaN: true, noDefaultInfinity: true }), (x) => isExact(`${x}`)),
    );
    expect(parseExactJson('{"id":"9007199254740993"}')).toEqual({ id: '9007199254740993' });
  });

  test('is taken by an object with what it means: members in any order, an answer of yes or no', () => {
    const accept = acceptor(vocabularies['snapshot-set']!);
    const members = ok('a', [0, 1], { type: 'members' }, ['b', 'a']);
    expect(parse(formatNdjson([members]), accept)).toEqual({
      ok: true,
      value: [{ ...members, output: ['a', 'b'] }],
    });
    const empty = ok('a', [0, 1], { type: 'members' }, null);
    expect(parse(formatNdjson([empty]), accept)).toEqual({
      ok: true,
      value: [{ ...empty, output: [] }],
    });
    const lines = formatNdjson([ok('a', [0, 1], { type: 'acquire', owner: 'a' }, null)]);
    const message = 'the result of acquire must be true or false, not null';
    expect(parse(lines, acceptor(vocabularies.lock!))).toEqual({
      ok: false,
      problems: [{ line: 1, message }],
    });
  });

  test.each([Number.NaN, Infinity, 1n, new Map(), () => 0])(
    'does not write what JSON would lose: %s',
    (value) => {
      expect(() => formatNdjson([ok('a', [0, 1], { value }, null)])).toThrow(TypeError);
    },
  );
});
