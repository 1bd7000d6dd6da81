import fc from 'fast-check';
import { describe, expect, it, test } from 'vitest';
import { ednRecords, readEdn } from '../../../../harness/consistency/formats/edn.ts';
import { Unread } from '../../../../harness/consistency/formats/unread.ts';

const values = (text: string) => readEdn(text).map(({ value }) => value);

describe('readEdn', () => {
  it('reads every form that histories use', () => {
    expect(values(':a/b sym nil true false 1 -2 3N 1.5 2e3 "t\\"x\ny"')).toEqual([
      'a/b',
      'sym',
      null,
      true,
      false,
      1,
      -2,
      3,
      1.5,
      2000,
      't"x\ny',
    ]);
    expect(values('[1 (2 #{3})], {:k [nil], "t" 4, 5 6}')).toEqual([
      [1, [2, [3]]],
      { k: [null], t: 4, 5: 6 },
    ]);
  });

  it('skips comments, discards and tags', () => {
    expect(values('; all\n1 #_ [2 3] #inst "now" #jepsen.Op{:f :r}')).toEqual([
      1,
      'now',
      { f: 'r' },
    ]);
  });

  it('tells the line of each form', () => {
    expect(readEdn('1\n\n"a\nb" 2\n3').map(({ line }) => line)).toEqual([1, 3, 4, 5]);
  });

  it.each([
    ['1\n[2', 2, '[ is never closed'],
    ['"a', 1, 'a string is never closed'],
    ['{:a}', 1, 'a map has a key without a value'],
    ['\n\n)', 3, ') is not expected here'],
    ['#_', 1, '#_ has nothing to discard'],
    ['['.repeat(600), 1, 'nested too deeply'],
    [`${'#a '.repeat(600)}1`, 1, 'nested too deeply'],
    [`${'#_ '.repeat(600)}1`, 1, 'nested too deeply'],
  ])('refuses %j', (text, line, message) => {
    expect(() => readEdn(text)).toThrow(expect.objectContaining({ line, message }));
  });

  it.each([
    ['9007199254740993', '9007199254740993 is beyond 2^53'],
    ['0.12345678901234567890', expect.stringContaining('has more digits')],
    ['1/2', '1/2 is not a supported number format'],
    ['##Inf', '##Inf is not a number'],
    ['{[1] 2}', 'map keys must be names or numbers'],
    ['{nil 2}', 'map keys must be names or numbers'],
    ['#object[java.net.Socket 0x3a4b "closed"]', 'a Java object is not a valid history value'],
    ['#<Socket java.net.Socket@3a4b: a->b closed>', 'a Java object is not a valid history value'],
    ['#"a\\d+"', 'a regular expression is not a valid history value'],
  ])('keeps what it has no value for as it is written, and goes on: %s', (text, reason) => {
    const [first, second, ...others] = values(`${text} 7`);
    expect(first).toBeInstanceOf(Unread);
    expect(first).toMatchObject({ reason });
    expect([second, others]).toEqual([7, []]);
  });

  it('reads characters, and texts as Clojure escapes them', () => {
    expect(values('\\a \\newline \\( \\u00e9 :1 "\\07\\u0007\\n\\\\ \u0007"')).toEqual([
      'a',
      '\n',
      '(',
      'é',
      '1',
      '\u0007\u0007\n\\ \u0007',
    ]);
  });

  it('does not let a key reach a prototype', () => {
    const [value] = values('{"__proto__" {:polluted true}}') as [object];
    expect(Object.getPrototypeOf(value)).toBe(Object.prototype);
  });
});

it('tells apart keywords that share a prefix or a suffix', () => {
  const long = 'abcdefghijk';
  const names = [...long].flatMap((_, at) => [
    long.slice(at),
    long.slice(0, at),
    `z${long.slice(at)}`,
    `é${at}`,
  ]);
  expect(values([...names, ...names].map((name) => `:${name}`).join(' '))).toEqual([
    ...names,
    ...names,
  ]);
});

describe('ednRecords', () => {
  const body = '{:a "x\ny"\n :b [1\n2]} ; c\n#_\n{:gone\n1} #tag\n{:c #{3}}\n';
  const lines = (text: string) => text.split(/(?<=\n)/);

  it.each([body, `[${body}]\n`, `(${body})`])('reads the same from any pieces of %j', (text) => {
    expect([...ednRecords(lines(text))].flat()).toEqual(readEdn(body));
    expect([...ednRecords([text])].flat()).toEqual(readEdn(body));
  });

  it.each([`[${body}`, `${body}{:d "e\n`, `[${body}] []`])('refuses %j', (text) => {
    expect(() => [...ednRecords(lines(text))]).toThrow();
  });
});

test('events that follow one with the same keys are read like any other form', () => {
  const event = (value: string): string => `{:type :ok, :process 3, :value ${value}, :f :read}\n`;
  const pieces = [
    '7',
    '007',
    '1234567890123456789',
    '-1',
    '1.5',
    '2N',
    'nil',
    'nile',
    ':a',
    ':a:b',
    '::a',
    ':é',
    ':__proto__',
    '[',
    ']',
    '[]',
    ' ',
    ',',
    '}',
    '{',
    '"',
    '#_',
    ';',
    '\n',
  ];
  const atom = fc.constantFrom('7', 'nil', ':r', ':append', '[1 2]', '[[:r 1 nil] [:w 2 [3 4 5]]]');
  const value = fc.oneof(
    fc
      .array(fc.oneof(fc.constantFrom(...pieces), atom), { maxLength: 4 })
      .map((parts) => parts.join('')),
    fc
      .array(fc.oneof(atom, fc.constantFrom(...pieces)), { maxLength: 4 })
      .map((parts) => `[${parts.join(' ')}]`),
  );
  const outcomeOf = (read: () => unknown): unknown => {
    try {
      return read();
    } catch (error) {
      return String(error);
    }
  };
  for (const each of fc.sample(value, { numRuns: 2000, seed: 1 })) {
    const text = event('1') + event(each) + event('2');
    expect(
      outcomeOf(() => [...ednRecords([text])].flat()),
      text,
    ).toEqual(outcomeOf(() => readEdn(text)));
  }
});
