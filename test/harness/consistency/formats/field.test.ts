/** Histories as Jepsen, Elle and their users write them, each with what it means. */

import { describe, expect, it } from 'vitest';
import { parseJepsenTransactions } from '../../../../harness/consistency/formats/jepsen-transactions.ts';
import { withoutPrefixes } from '../../../../harness/consistency/formats/log-prefix.ts';
import {
  detectFormat,
  meaningOf,
  readFaults,
  readHistory,
} from '../../../../harness/consistency/formats/read-history.ts';
import { vocabularies } from '../../../../harness/consistency/formats/vocabulary.ts';
import { fail, info, ok } from '../operations.ts';
import { withoutOrigins } from './without-origins.ts';

function parse(text: string, name: string) {
  const format = detectFormat(text)!;
  return withoutOrigins(readHistory(text, format, meaningOf(vocabularies[name]!, format)));
}

function read(text: string, name: string) {
  const parsed = parse(text, name);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.value;
}

function errorText(text: string, name: string) {
  const parsed = parse(text, name);
  return parsed.ok ? undefined : parsed.problems[0];
}

const asked = (f: string, value: string) =>
  `{:type :invoke, :process 0, :f :${f}, :value ${value}}\n`;
const told = (f: string, value: string, type = 'ok') =>
  `{:type :${type}, :process 0, :f :${f}, :value ${value}}\n`;

describe('an operation that failed', () => {
  it.each([
    ['cas-register', 'cas', '[1 2]', { type: 'cas', from: 1, to: 2 }],
    ['kv', 'cas', '[7 [1 2]]', { type: 'cas', key: '7', from: 1, to: 2 }],
    ['lock', 'acquire', 'nil', { type: 'acquire', owner: '0' }],
    ['queue', 'dequeue', 'nil', { type: 'dequeue' }],
    ['set', 'add', '4', { type: 'add', value: 4 }],
  ])('did not happen, on a %s', (name, f, value, input) => {
    expect(read(asked(f, value) + told(f, value, 'fail'), name)).toEqual([
      fail('0', [0, 1], input),
    ]);
  });

  const cas = { type: 'cas', from: 1, to: 2 };
  const released = `{:process "c1", :type :invoke, :f :cas, :value [1 2]}
{:process "c1", :type :fail, :f :cas, :value [1 2]}
`;

  it('was answered no in a file that the first release wrote', () => {
    const json = `{"process":"c1","type":"invoke","f":"cas","value":[1,2]}
{"process":"c1","type":"fail","f":"cas","value":[1,2]}
`;
    for (const text of [released, json, released.replaceAll('\n', '\r\n')])
      expect(parse(text, 'cas-register')).toEqual({
        ok: true,
        value: [ok('c1', [0, 1], cas, false)],
      });
  });

  it.each([
    ['an error', released.replace('[1 2]}\n{', '[1 2], :error :timeout}\n{')],
    ['a nemesis', `${released}{:process :nemesis, :type :info, :f :start, :value nil}\n`],
    ['an unfinished operation', `${released}{:process 1, :type :invoke, :f :read, :value nil}\n`],
    ['brackets around it', `[${released}]`],
    ['numbers for processes, as Knossos has them', released.replaceAll('"c1"', '1')],
  ])('did not happen in a file with %s', (_, text) => {
    const [operation] = read(text, 'cas-register');
    expect(operation).toEqual(fail(operation?.process ?? '', [0, 1], cas));
  });

  it('was answered no in the log of the etcd test, unless an error is told', () => {
    const line = (type: string, error = '') =>
      `INFO  jepsen.util - 0\t:${type}\t:cas\t[1 2]${error}\n`;
    expect(read(line('invoke') + line('fail'), 'cas-register')).toEqual([
      ok('0', [0, 1], cas, false),
    ]);
    expect(read(line('invoke') + line('fail', '\t:no-leader'), 'cas-register')).toEqual([
      fail('0', [0, 1], cas),
    ]);
    const ofKey = (type: string) => line(type).replace('[1 2]', '["k]" [1 2]]');
    expect(read(ofKey('invoke') + ofKey('fail'), 'cas-register')).toEqual([
      ok('0', [0, 1], { ...cas, key: 'k]' }, false),
    ]);
  });
});

describe('events of Jepsen', () => {
  const wrote = ok('0', [0, 1], { type: 'write', value: 3 }, null);

  it('are read one a line with the tag of their record', () => {
    const text = `#jepsen.history.Op{:index 0, :process 0, :type :invoke, :f :write, :value 3}
#jepsen.history.Op{:index 1, :process 0, :type :ok, :f :write, :value 3}`;
    expect(read(text, 'register')).toEqual([wrote]);
  });

  it('are read from history.txt and from logs', () => {
    const text = `0\t:invoke\t:write\t3
:nemesis\t:info\t:start\tnil
0\t:ok\t:write\t3
1\t:invoke\t:read\tnil
1\t:info\t:read\tnil\t[:timeout "no } reply"]
`;
    const log = text.replaceAll(/^/gm, 'INFO [jepsen worker 1] jepsen.util: ');
    for (const each of [text, `starting\n${log}`]) {
      expect(read(each, 'register')).toEqual([wrote, info('1', 2, { type: 'read' })]);
      expect(readFaults(each, 'jepsen-txt')).toEqual([{ label: 'start', from: 0.5, to: null }]);
    }
    expect(errorText('0\t:begin\t:write\t3\n0\t:ok\t:write\t3', 'register')).toMatchObject({
      line: 1,
    });
  });

  it('are in the order of :index, where the file is in another', () => {
    const at = (index: number, event: string) => event.replace('{', `{:index ${index}, `);
    const text = at(1, told('write', '3')) + at(0, asked('write', '3'));
    expect(read(text, 'register')).toEqual([wrote]);
    expect(errorText(text.replace(':index 1', ':index 0'), 'register')).toMatchObject({ line: 1 });
  });

  it('may have anything in fields that nobody uses', () => {
    const odd = [
      ':time 1764563000123456789',
      ':skew ##Inf',
      ':node :1',
      ':debug {[0 1] 2, nil 3}',
      ':debug \\\\a',
      ':latency 22/7',
      ':error [:socket #object[java.net.SocketException 0x3a4b "closed"]]',
    ];
    for (const field of odd)
      expect(read(asked('write', '3') + told('write', `3, ${field}`), 'register')).toEqual([wrote]);
    expect(errorText(asked('write', '22/7'), 'register')).toEqual({
      line: 1,
      message: '22/7 is not a supported number format',
    });
  });

  it('of whoever only informs are those of a nemesis', () => {
    const text = `{:type :info, :process :clock, :f :bump}\n${asked('write', '3')}${told('write', '3')}`;
    expect(read(text, 'register')).toEqual([wrote]);
    expect(readFaults(text, 'jepsen-edn')).toEqual([{ label: 'bump', from: -0.5, to: null }]);
  });

  it('may have a logger in front of them', () => {
    const text = `app-1 | ready\napp-1 | 12:00 ${asked('write', '3')}app-1 | 12:01 ${told('write', '3')}`;
    expect(read(withoutPrefixes(text), 'register')).toEqual([wrote]);
    for (const plain of [asked('write', '3'), '# {:type 1}\n', 'INFO  jepsen.util - 0 :ok :a nil'])
      expect(withoutPrefixes(plain)).toBe(plain);
  });
});

describe('a key', () => {
  it.each([
    ['register', 'write', '[7 3]', { type: 'write', key: '7', value: 3 }, null],
    ['cas-register', 'cas', '[7 [1 2]]', { type: 'cas', key: '7', from: 1, to: 2 }, true],
    ['set', 'add', '[7 3]', { type: 'add', key: '7', value: 3 }, null],
    ['counter', 'add', '[7 3]', { type: 'add', key: '7', amount: 3 }, null],
    ['lock', 'acquire', '[7 nil]', { type: 'acquire', key: '7', owner: '0' }, true],
    ['register', 'write', '3, :key 7', { type: 'write', key: '7', value: 3 }, null],
  ])('may stand before the value of a %s: %s %s', (name, f, value, input, output) => {
    expect(read(asked(f, value) + told(f, value), name)).toEqual([ok('0', [0, 1], input, output)]);
  });

  it('is missing where others have one', () => {
    const text = asked('write', '[7 3]') + told('write', '[7 3]') + asked('write', '3');
    expect(errorText(text, 'register')).toEqual({
      line: 3,
      message: 'a write has no key: its value is 3, not [key value]',
    });
  });

  it('is not guessed to be the same as a text or a number', () => {
    const edn = `${asked('put', '1, :key 1')}${told('put', '1, :key 1')}${asked('get', 'nil, :key "1"')}`;
    const line = (key: unknown) =>
      JSON.stringify({ process: 'a', input: { type: 'get', key }, invoke: 0, outcome: 'info' });
    const message =
      'its key is "1", and 1 elsewhere: if they are the same key, write them the same way';
    expect(errorText(edn, 'kv')).toEqual({ line: 3, message });
    expect(errorText(`${line(1)}\n${line('1')}`, 'kv')).toEqual({ line: 2, message });
  });
});

describe('collections', () => {
  it('a set is read as a whole, in any order; nil is the empty set', () => {
    const text =
      asked('read', 'nil') + told('read', '#{4 1}') + asked('read', 'nil') + told('read', 'nil');
    expect(read(text, 'set')).toEqual([
      ok('0', [0, 1], { type: 'members' }, [1, 4]),
      ok('0', [2, 3], { type: 'members' }, []),
    ]);
  });

  it('a drained queue gives its values one after another, or at any time where others are at work', () => {
    const dequeue = { type: 'dequeue' };
    expect(read(asked('drain', 'nil') + told('drain', '[5]'), 'queue')).toEqual([
      ok('0', [0, 0.25], dequeue, 5),
      ok('0', [0.5, 0.75], dequeue, null),
    ]);
    const other = '{:type :invoke, :process 1, :f :dequeue}\n';
    expect(read(asked('drain', 'nil') + other + told('drain', '[5 6]'), 'queue')).toEqual([
      ok('0 (1)', [0, 2], dequeue, 5),
      ok('0 (2)', [0, 2], dequeue, 6),
      ok('0 (3)', [0, 2], dequeue, null),
      info('1', 1, dequeue),
    ]);
    expect(read(asked('drain', 'nil') + told('drain', 'nil', 'fail'), 'queue')).toMatchObject([
      { input: dequeue, outcome: 'fail' },
    ]);
    expect(errorText(asked('drain', 'nil'), 'queue')?.message).toMatch('incomplete drain');
  });
});

describe('transactions', () => {
  const accesses = [
    { type: 'append', key: 'a', value: 1 },
    { type: 'read', key: 'b', value: [2] },
  ];

  it('are known by their accesses, whatever :f is', () => {
    const text = `{:type :invoke, :process 0, :value [[:append :a 1] [:read :b nil]]}
{:type :ok, :process 0, :value [[:append :a 1] [:read :b [2]]]}`;
    expect(parseJepsenTransactions(text)).toMatchObject({
      ok: true,
      value: {
        model: 'list-append',
        transactions: [{ process: '0', invoke: 0, return: 1, accesses }],
      },
    });
  });

  it('without invocations or processes say nothing of real time', () => {
    const completion = '{:type :ok, :process 0, :value [[:append :a 1] [:r :b [2]]]}';
    const nobodys =
      '{:type :invoke, :value [[:append :a 1] [:r :b nil]]}\n{:type :ok, :value [[:append :a 1] [:r :b [2]]]}';
    for (const text of [completion, nobodys]) {
      const parsed = parseJepsenTransactions(text);
      expect(parsed).toMatchObject({
        ok: true,
        value: { isUntimed: true, transactions: [{ outcome: 'ok', accesses }] },
      });
      expect(parsed.ok && parsed.value.transactions).toHaveLength(1);
    }
  });
});
