/** `validate` on a .tla file and the logs of a service, beginning with the manual's example. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { parseTime } from '../../harness/validation/logs/timestamps.ts';
import { root } from '../../scripts/repository.ts';
import { OwnFolder } from './own-folder.ts';

const manual = readFileSync(join(root, 'docs/recorded-traces.md'), 'utf8');
const blocks = (language: string): string[] =>
  [...manual.matchAll(new RegExp(`\`\`\`${language}\\n(.*?)\`\`\``, 'gs'))].map(
    ([, text = '']) => text,
  );
const config = /`Lease.cfg` is\s`(.*?)`/.exec(manual)?.[1] ?? '';
const rules = ['--event', 'got=Acquire(node)', '--event', 'left=Release(node)'];

let own: OwnFolder;
const write = (file: string, ...lines: unknown[]) =>
  writeFileSync(
    join(own.path, file),
    lines.map((line) => (typeof line === 'string' ? line : `${JSON.stringify(line)}\n`)).join(''),
  );
const at = (time: number | string, msg: string, more = {}) => ({ time, msg, ...more });
const run = (...words: string[]) => own.run('validate', 'Lease.tla', ...words);
const result = async (...words: string[]) => JSON.parse((await run(...words, '--json')).stdout);
const merged = (...words: string[]) => result('n1.log', 'n2.log', ...rules, ...words);

beforeEach(() => {
  own = new OwnFolder();
  write('Lease.tla', blocks('tla')[0]);
  write('Lease.cfg', config);
  write('n1.log', blocks('text')[0]);
  write('n2.log', blocks('text')[1]);
  write('lease.json', blocks('json')[0]);
});
afterEach(() => own.remove());

describe("the manual's example", () => {
  const typed = (blocks('sh')[0]?.match(/'[^']*'|\S+/g) ?? [])
    .slice(4)
    .map((word) => word.replaceAll("'", ''));

  test('passes without a remark, and a message without a rule gets one', async () => {
    const resultOf = async (words: readonly string[]) =>
      JSON.parse((await run(...words, '--skew', '20', '--json')).stdout);
    expect(await resultOf(typed)).toMatchObject({ verdict: 'ok', skipped: 1, remarks: [] });
    const { remarks } = await resultOf(typed.toSpliced(typed.indexOf('listening=_') - 1, 2));
    expect(remarks).toEqual(['skipped lines: "listening" (1)']);
  });

  test('is shown in the merged order, and its verdict depends on the skew', async () => {
    const { status, stdout } = await run(...typed);
    expect(status).toBe(2);
    expect(stdout).toContain('add --skew 20 if they can, or --skew 0 if they agree');
    expect((await run(...typed, '--skew', '0')).status).toBe(12);
    expect(stdout).toContain('explains n2.log:1, Acquire(n2)');
    expect(stdout).toMatch(/n1.log:2 +1798291060535 +Acquire\(n1\)\n> +n2.log:1/);
    expect(stdout).toContain("--event 'lease released=Release(node)'");
    expect((await run(...typed, '--skew', '15')).status).toBe(12);
    expect((await run(...typed, '--skew', '20')).status).toBe(0);
  });

  test('lists messages and actions if there is no rule', async () => {
    const { status, stderr } = await run('n1.log', 'n2.log');
    expect(status).toBe(64);
    expect(stderr).toContain('"lease acquired" (2)');
    expect(stderr).toContain('Acquire(n), Release(n)');
  });

  test('compares logged values through the mapping file', async () => {
    const mapped = () => result('n1.log', 'n2.log', '--map', 'lease.json', '--skew', '20');
    expect(await mapped()).toMatchObject({ verdict: 'ok', events: 4, skipped: 1 });
    own.change('n2.log', '"token":2', '"token":1');
    const { failure } = await mapped();
    expect(failure).toMatchObject({ file: 'n2.log', line: 1 });
    expect(failure.story).toContain('token = 2, logged 1');
    own.change('n2.log', '"token":1', '"token":null');
    expect((await mapped()).verdict).toBe('ok');
  });
});

describe('a trace file', () => {
  const header = { trace: 'lockstep', version: 1 };
  const step = (action: string, node: string, time?: number) => ({ action, args: [node], time });

  test('needs no model, and may name constants', async () => {
    const lines = [step('Acquire', 'n3'), step('Acquire', 'n1')];
    write('run', { ...header, constants: { Node: '{n1, n3}' } }, ...lines);
    expect(await result('run')).toMatchObject({ exitCode: 12, failure: { line: 3 } });
  });

  test('keeps its order, and reports time that runs backwards and half a last line', async () => {
    write(
      'run',
      header,
      step('Acquire', 'n1', 9),
      'app | ',
      step('Release', 'n1', 4),
      '{"action":"Ac',
    );
    const { verdict, events, remarks } = await result('run');
    expect([verdict, events]).toEqual(['ok', 2]);
    expect(remarks).toEqual([
      expect.stringContaining('the last line, run:4, is cut off'),
      expect.stringContaining('time runs backwards at run:3, from 9 to 4'),
    ]);
  });

  test('is refused if a line in the middle is damaged', async () => {
    write('run', header, '{"action":"Ac\n', step('Acquire', 'n1'));
    expect((await run('run')).stderr).toContain('run:2: not JSON');
  });
});

describe('order', () => {
  type Log = ReturnType<typeof at>[];

  test('logs are accepted exactly if an order that their times allow is a behaviour', async () => {
    const allows = ([one, two]: [Log, Log], skew: number, holder?: number): boolean => {
      const take = (own: Log, other: Log, node: number): boolean => {
        const [first, ...rest] = own;
        if (
          first === undefined ||
          other.some(({ time }) => Number(time) + skew < Number(first.time))
        )
          return false;
        if (holder !== (first.msg === 'got' ? undefined : node)) return false;
        return allows(
          node === 1 ? [rest, two] : [one, rest],
          skew,
          first.msg === 'got' ? node : undefined,
        );
      };
      return one.length + two.length === 0 || take(one, two, 1) || take(two, one, 2);
    };
    const log = fc
      .array(fc.nat(9), { minLength: 1, maxLength: 4 })
      .map((times) => times.sort().map((time, i) => at(time, i % 2 === 0 ? 'got' : 'left')));
    const verdicts = [];
    for (const [one, two, skew] of fc.sample(fc.tuple(log, log, fc.nat(4)), {
      seed: 5,
      numRuns: 60,
    })) {
      write('n1.log', ...one);
      write('n2.log', ...two);
      const { verdict } = await merged('--skew', String(skew));
      expect(verdict, JSON.stringify([one, two, skew])).toBe(
        allows([one, two], skew) ? 'ok' : 'violation',
      );
      verdicts.push(verdict);
    }
    expect(new Set(verdicts).size).toBe(2);
  });

  test('whole seconds cannot be ordered within their second, in any time zone', async () => {
    write('n1.log', at('2030-01-31T12:00:01Z', 'got'), at('2030-01-31T12:00:03Z', 'left'));
    write('n2.log', at('2030-01-31T13:00:02.999+01:00', 'got'));
    expect((await merged('--skew', '0')).verdict).toBe('violation');
    write('n1.log', at('2030-01-31T12:00:03Z', 'got'));
    write(
      'n2.log',
      at('2030-01-31T13:00:02.000+01:00', 'got'),
      at('2030-01-31T13:00:03.700+01:00', 'left'),
    );
    expect((await merged()).verdict).toBe('ok');
    own.change('n1.log', '03Z', '03.000Z');
    expect((await merged('--skew', '0')).verdict).toBe('violation');
  });

  test('concatenated logs are merged by their node field', async () => {
    const n1 = { node: 'n1' };
    const n2 = { node: 'n2' };
    write('all.log', at(1, 'got', n1), at(9, 'left', n1), at(3, 'got', n2), at(4, 'left', n2));
    expect((await result('all.log', ...rules)).failure).toMatchObject({ file: 'all.log', line: 3 });
  });

  test("a clock that is set back is reported, and the node's own order holds", async () => {
    write('n1.log', at(50, 'got'), at(10, 'left'), at(60, 'got'));
    write('n2.log', at(20, 'got'), at(30, 'left'));
    const { verdict, remarks } = await merged();
    expect(verdict).toBe('ok');
    expect(remarks).toEqual([expect.stringContaining('time runs backwards at n1.log:2')]);
  });

  test('a false invariant is a violation only if every order has one', async () => {
    own.change('Lease.tla', '====', 'FirstInv == token = 1 => holder # "n2"\n====');
    write(
      'Lease.cfg',
      'CONSTANTS Node = {"n1", "n2"} Nobody = Nobody SPECIFICATION Spec INVARIANT FirstInv',
    );
    write('n1.log', at(5, 'got'), at(6, 'left'));
    write('n2.log', at(4, 'got'), at(4, 'left'));
    expect((await merged('--skew', '1')).failure).toMatchObject({
      kind: 'invariant',
      file: 'n2.log',
    });
    const open = await merged('--skew', '2');
    expect([open.verdict, open.remarks]).toEqual([
      'ok',
      [expect.stringContaining('FirstInv is false')],
    ]);
  });

  test('only one order can be emitted for TLC', async () => {
    write('n1.log', at(1, 'got'), at(2, 'left'));
    write('n2.log', at(3, 'got'));
    const { emitted } = await merged('--emit', 'tlc');
    expect((await own.run('check', emitted)).status).toBe(0);
    const open = await run('n1.log', 'n2.log', ...rules, '--emit', 'tlc', '--skew', '1');
    expect([open.status, open.stderr]).toEqual([64, expect.stringContaining('allow several')]);
  });

  test.each([
    1896091200.25,
    1896091200250,
    1896091200250000,
    '1896091200250000000',
    '2030-01-31 12:00:00,250',
    '2030/01/31 07:00:00.25 -0500',
  ])('%s is the same time', (time) =>
    expect(Number((parseTime(time)?.nanos ?? 0n) - 1896091200250000000n)).toBeCloseTo(0, -3),
  );
});

describe('lines', () => {
  test('other text, other messages that are cut off, and the cut-off end of a file are counted', async () => {
    const prefix = (second: number) => `2030-01-31T12:00:0${second}.5Z stdout F `;
    write(
      'n1.log',
      'Starting {debug}\r\n',
      prefix(1),
      { msg: 'got' },
      prefix(2),
      { msg: 'left' },
      '{"msg":"go',
    );
    write('n2.log', '{"msg":"star', at('2030-01-31T12:00:03Z', 'got'), '{"a":{"msg":"got"}\n');
    const { verdict, events, skipped, remarks } = await merged();
    expect([verdict, events, skipped]).toEqual(['ok', 3, 4]);
    expect(remarks.join('\n')).toMatch(
      /cut off \(3\), "Starting {debug}" \(1\).*n1.log:4.*n2.log:2/s,
    );
  });

  test("the service's own fields, conditions and values are mapped", async () => {
    const events = {
      lease: [
        { where: { held: true }, action: 'Acquire', args: ['{node}'] },
        { action: 'Release', state: { holder: '{next}' } },
      ],
    };
    const values = { '10.0.0.7': 'n2', null: 'Nobody' };
    write('map.json', { message: 'log.kind', time: 'at', node: 'host', events, values });
    const line = (time: number, more: object) => ({
      at: time,
      log: { kind: 'lease' },
      host: '10.0.0.7',
      ...more,
    });
    write('a.log', line(1, { held: true }), line(2, { held: false, next: null }));
    expect(await result('a.log', '--map', 'map.json')).toMatchObject({
      verdict: 'ok',
      actions: { Acquire: 1, Release: 1 },
    });
  });

  test('rules that match nothing are vacuous, and named', async () => {
    const { verdict, remarks } = await merged();
    expect(verdict).toBe('vacuous');
    expect(remarks).toContain('no line matches the event "got"');
  });

  test.each([
    ['no time', [{ msg: 'got' }], [], 'n2.log:1: this line has no time'],
    ['a time that is none', [at('noon', 'got')], [], 'n2.log:1: time is "noon"'],
    ['a date beside a counter', [at('2030-01-31T12:00:00Z', 'got')], [], 'cannot be compared'],
    ['a missing field', [at(2, 'got')], ['--event', 'got=Acquire(owner)'], 'needs the field owner'],
    ['an unknown action', [at(2, 'got')], ['--event', 'got=Take(node)'], 'Take is not an action'],
    ['a malformed rule', [at(2, 'got')], ['--event', 'got'], 'expected the form'],
    ['indented JSON', [JSON.stringify(at(2, 'got'), null, 2)], [], 'no line with a JSON object'],
    ['a file named twice', [at(2, 'got')], ['./n1.log'], 'n1.log is named twice'],
    ['a log as the mapping', [at(2, 'got')], ['--map', 'n2.log'], 'has no field "msg"'],
  ])('%s is an error that names the cause', async (_, lines, words, message) => {
    write('n1.log', at(1, 'got'));
    write('n2.log', ...lines);
    const { status, stderr } = await run('n1.log', 'n2.log', ...rules, ...words);
    expect([status, stderr]).toEqual([64, expect.stringContaining(message)]);
  });

  test('an error in the specification has its position', async () => {
    own.change('Lease.tla', 'token + 1', 'tokn + 1');
    const { status, stderr } = await run('n1.log', ...rules);
    expect([status, stderr]).toEqual([150, expect.stringContaining('Lease.tla:6')]);
  });
});

describe('without --skew, an overlap of two logs', () => {
  const start = 1_798_291_060_000;

  test.each([
    ['of 3 ms', 'unknown', start, 3, {}],
    ['of 900 ms', 'unknown', start, 900, {}],
    ['of 5 s', 'violation', start, 5000, {}],
    ['on one host', 'violation', start, 3, { pid: 1, hostname: 'one' }],
    ['in logical time', 'violation', 0, 3, {}],
  ])('%s is %s', async (_, verdict, origin, overlap, host) => {
    write('n1.log', at(origin + 1, 'got', host), at(origin + 9001, 'left', host));
    write('n2.log', at(origin + 9001 - overlap, 'got', host), at(origin + 20_001, 'left', host));
    expect(await merged()).toMatchObject({ verdict });
  });
});

describe('a log without events', () => {
  beforeEach(() => write('n1.log', at(1, 'got'), at(4, 'left')));

  test('is unknown, unless it is empty or rules skip all its lines', async () => {
    write('n2.log', at(2, 'obtained'));
    expect(await merged()).toMatchObject({
      verdict: 'unknown',
      error: expect.stringContaining('no line of n2.log matches an event'),
    });
    expect(await merged('--event', 'obtained=_')).toMatchObject({ verdict: 'ok' });
    write('n2.log');
    expect(await merged()).toMatchObject({ verdict: 'ok' });
  });

  test('may be a rotated part of a log that has some', async () => {
    write('n1.log.1', at(0, 'listening'));
    expect(await result('n1.log.1', 'n1.log', ...rules)).toMatchObject({ verdict: 'ok' });
  });
});

test.each([
  ['record written', 'wrote a record', 'unknown'],
  ['lease expired', 'Expiring the lease', 'unknown'],
  ['{node} stepped down as leader', 'leader n1 steps down', 'unknown'],
  ['lease expired', 'lease renewed', 'ok'],
  ['connection to the peer lost', 'connection to the database accepted', 'ok'],
])('the unused rule "%s" beside the skipped line "%s" is %s', async (rule, line, verdict) => {
  write('n1.log', at(1, 'got'), at(2, line), at(3, 'left'));
  const words = ['n1.log', ...rules, '--event', `${rule}=Release(node)`];
  expect(await result(...words)).toMatchObject({ verdict });
  expect(await result(...words, '--event', `${line}=_`)).toMatchObject({ verdict: 'ok' });
});
