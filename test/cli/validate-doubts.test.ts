/** `validate` gives no verdict that a skipped line, a gap, a unit or a spelling could change. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { election, electionConfig, ValidateFolder } from './validate-folder.ts';

let own: ValidateFolder;
beforeEach(() => {
  own = new ValidateFolder();
  own.specify(election, electionConfig);
});
afterEach(() => own.remove());

type Logs = Record<string, (string | object)[]>;

function check(files: Logs, mapping: object = {}, more: object = {}) {
  const events = { 'vote won': 'Elect(node, _)', 'stepped down': 'Resign(node)', ...more };
  own.write('map.json', { ...mapping, events });
  return own.validateLogs(files, '--map', 'map.json');
}

const won = 'vote won';
const quit = 'stepped down';
const time = (second: number): string => `2031-05-06T07:08:0${second}Z`;
const at = (second: number, msg: string, more = {}): object => ({
  time: time(second),
  msg,
  ...more,
});
const unknown = (cause: string) => ({ verdict: 'unknown', error: expect.stringContaining(cause) });
const ok = { verdict: 'ok' };
const violation = { verdict: 'violation' };
const term = [at(1, won), at(5, quit)];

test("the message of winston's logstash format is found", async () => {
  const lines = [won, quit].map((text, n) => ({ '@message': text, '@timestamp': time(n) }));
  expect(await check({ 'a.log': lines })).toMatchObject({ ...ok, events: 2 });
});

describe('a line that was not read', () => {
  test('is given a pattern that fits, if text was appended to its message', async () => {
    const logs = { 'a.log': [at(1, won), at(5, `${quit} connect ECONNREFUSED`)] };
    const [, pattern] = /\("(.*)" would\)/.exec((await check(logs)).error ?? '') ?? [];
    const result = await check(logs, {}, { [String(pattern)]: 'Resign(node)' });
    expect(result).toMatchObject({ ...ok, events: 2 });
  });

  test.each([
    ['JSON', at(2, `${won} narrowly`)],
    ['logfmt', `time=${time(2)} msg="[raft] ${won}"`],
  ])('is in doubt in %s if it has the words of an event, until it is mapped', async (_, line) => {
    const logs = { 'a.log': term, 'b.log': [line] };
    expect(await check(logs)).toMatchObject(unknown('b.log:1 resembles'));
    expect(await check(logs, {}, { '{x...} narrowly': '_', '[raft] {x...}': '_' })).toMatchObject(
      ok,
    );
  });

  test('is noise if it has only some of the words, or no message', async () => {
    const noise = [at(2, 'vote requested'), { time: time(3), heap: 7 }];
    expect(await check({ 'a.log': [...term, ...noise] })).toMatchObject(ok);
  });

  test("is decoded if it is journald's list of bytes, and in doubt if it is null", async () => {
    const journal = (MESSAGE: unknown): Logs => ({
      'a.log': term,
      'b.log': [{ time: time(2), MESSAGE }],
    });
    expect(await check(journal([...Buffer.from(`\x1b[1m${won}\x1b[0m`)]))).toMatchObject(violation);
    expect(await check(journal(null))).toMatchObject(unknown('--all'));
  });
});

describe('a gap', () => {
  test('is a file that is no log', async () => {
    expect(await check({ 'a.log': term, 'b.log': ['ssh: no route to b'] })).toMatchObject(
      unknown('b.log has no line'),
    );
  });

  test('is a notice of dropped lines, after which a violation is in doubt', async () => {
    const line = (second: number, text: string): string => `May  6 07:08:0${second} a ${text}`;
    const event = (second: number, text: string): string => line(second, `vote[7]: ${text}`);
    const notice = (unit: string): string =>
      line(3, `journal[1]: Suppressed 2 messages from ${unit}.service`);
    const run = (...lines: string[]) => check({ 'a.log': [event(1, won), ...lines] });
    expect(await run(notice('vote'), event(4, won))).toMatchObject(unknown('a.log:2 says'));
    expect(await run(notice('vote'), event(4, quit))).toMatchObject(unknown('a.log:2 says'));
    expect(await run(notice('cron'), event(4, quit))).toMatchObject(ok);
    expect(await run(event(2, won), notice('vote'))).toMatchObject(violation);
  });

  test('is a rotated part that is missing, but not one without events', async () => {
    const ends = { 'a.log.2': [at(1, won)], 'a.log': [at(5, won)] };
    expect(await check(ends)).toMatchObject(unknown('a.log.1 is missing'));
    expect(await check({ ...ends, 'a.log.1': [at(3, 'idle')] })).toMatchObject(violation);
    expect(await check({ ...ends, 'a.log.2': [at(1, won), at(2, won)] })).toMatchObject(violation);
  });
});

describe('a skew', () => {
  test('says nothing about time zones', async () => {
    const logs = { 'a.log': term, 'b.log': [`2031-05-06 09:08:02 INFO ${won}`] };
    expect(await check(logs, { skew: 5 })).toMatchObject(unknown('sameZone'));
    expect(await check(logs, { skew: 5, sameZone: true })).toMatchObject(ok);
    expect(await check(logs, { skew: 0 })).toMatchObject(ok);
  });

  test('says nothing about the unit of a number', async () => {
    const logs = {
      'a.log': [
        { ts: 0.25, msg: won },
        { ts: 4.25, msg: quit },
      ],
      'b.log': [{ ts: 2.25, msg: won }],
    };
    expect(await check(logs, { skew: 5 })).toMatchObject(unknown('timeUnit'));
    expect(await check(logs, { skew: 5, timeUnit: 'ms' })).toMatchObject(ok);
    expect(await check(logs, { skew: 5, timeUnit: 's' })).toMatchObject(violation);
  });
});

test('a Unix time is as exact as its digits', async () => {
  const logs = (ts: string): Logs => ({
    'a.log': ['ts=1935817681.000001 msg="vote won"', 'ts=1935817681.250700 msg="stepped down"'],
    'b.log': [`ts=${ts} msg="vote won"`],
  });
  expect(await check(logs('1935817681.250'))).toMatchObject(ok);
  expect(await check(logs('1935817681.250000'), { skew: 0 })).toMatchObject(violation);
});

describe('a string that the specification lacks', () => {
  test('is no violation until it is replaced', async () => {
    const logs = { 'x.log': [at(1, won, { node: 'A' }), at(2, won, { node: 'A' })] };
    expect(await check(logs)).toMatchObject(unknown('"values"'));
    expect(await check(logs, { values: { A: 'a' } })).toMatchObject(violation);
  });

  test('does not excuse a violation if the specification takes any string there', async () => {
    own.specify(
      `INSTANCE Sequences
VARIABLE holder
Init == holder = "nobody"
Elect(n, t) == holder = "nobody" /\\ holder' = n
Resign(n) == holder = n /\\ holder' = "nobody"
Next == \\E n \\in {ToString(i) \\o "th" : i \\in 4..5} : Elect(n, 0) \\/ Resign(n)`,
      'INIT Init NEXT Next',
    );
    const lines = [at(1, won, { node: '4th' }), at(2, won, { node: '5th' })];
    expect(await check({ 'x.log': lines })).toMatchObject(violation);
  });
});
