/**
 * `validate` finds the time and the message in the layouts of common loggers, and refuses times
 * that it cannot compare.
 */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { election, electionConfig, noSkew, ValidateFolder } from './validate-folder.ts';

let own: ValidateFolder;
beforeEach(() => {
  own = new ValidateFolder();
  own.specify(election, electionConfig);
});
afterEach(() => own.remove());

const rules = ['--event', 'won=Elect(node, _)', '--event', 'quit=Resign(node)'];

/**
 * Node a leads from the first line to the second, and b wins in the third. `%` is the message, by
 * default at the end.
 */
function check(lines: readonly string[], ...words: string[]) {
  const [won = '', quit = '', rival = ''] = lines.map((line, i) =>
    (line.includes('%') ? line : `${line} %`).replace('%', i === 1 ? 'quit' : 'won'),
  );
  return own.validateLogs({ 'a.log': [won, quit], 'b.log': [rival] }, ...rules, ...words);
}

test.each([
  [
    'ZooKeeper',
    '2031-05-06 07:08:0#,250 [myid:1] - INFO  [QuorumPeer[myid=1](plain=[::]:2181):Vote@7] - %',
  ],
  ['Kafka', '[2031-05-06 07:08:0#,250] INFO [Controller id=1] %'],
  ['hclog', '2031-05-06T07:08:0#.250+0200 [INFO]  server.raft: %: tally=2'],
  ['syslog', 'May  6 07:08:0# box vote[7]: %'],
  ['RFC 5424', '<30>1 2031-05-06T07:08:0#.250Z box vote 7 - - %'],
  ['klog', 'I0506 07:08:0#.250000      17 vote.go:7] "%" tally=2'],
  ['logback', '07:08:0#.250 [pool-1] INFO  org.example.Vote -- %'],
  ['Spring Boot', '2031-05-06T07:08:0#.250Z  INFO 7 --- [     main] o.e.Vote                : %'],
  ['Redis', '7:M 06 May 2031 07:08:0#.250 * %'],
  ['PostgreSQL', '2031-05-06 07:08:0#.250 IST [7] LOG:  %'],
  ['text with a counter named ts', '2031-05-06 07:08:0#.250 INFO % ts=4'],
  ['JSON with a duration named time', '{"ts":"2031-05-06T07:08:0#Z","msg":"%","time":4}'],
  ['JSON with a second time', '{"time":"2031-05-06T07:08:0#Z","msg":"%","time":4}'],
  ['logfmt with a second ts', 'ts=2031-05-06T07:08:0#Z msg=% ts=4 time=4ms'],
  ["text behind a collector's date", '2031-05-06T07:09:00Z 2031-05-06T07:08:0#Z INFO %'],
])('%s gives both verdicts', async (_, layout) => {
  const at = (...seconds: string[]) => seconds.map((second) => layout.replace('#', second));
  expect(await check(at('1', '3', '4'))).toMatchObject({ verdict: 'ok', events: 3 });
  expect((await check(at('1', '3', '2'), ...noSkew)).failure).toMatchObject({ file: 'b.log' });
});

const day = (...times: string[]): string[] => times.map((time) => `2031-05-06 ${time}`);

test.each([
  ['named zones', day('09:00:01 CEST', '09:00:03 CEST', '00:00:02 PDT', '00:00:04 PDT')],
  ['offsets from GMT', day('09:00:01 GMT+2', '09:00:03 GMT+2', '07:00:02 GMT', '07:00:04 GMT')],
  ['noon', day('11:59:00 AM', '01:00:00 PM', '12:30:00 PM', '01:00:01 PM')],
  ['midnight', ['23:59:58', '00:00:02', '00:00:01', '00:00:03']],
  ['a new year', ['Dec 31 23:59:58', 'Jan  1 00:00:02', 'Jan  1 00:00:01', 'Jan  1 00:00:03']],
])('times are compared across %s', async (_, times) => {
  expect((await check(times.slice(0, 3), ...noSkew)).verdict).toBe('violation');
  expect((await check(times.toSpliced(2, 1))).verdict).toBe('ok');
});

test('whole seconds stay coarse between finer times of the same file', async () => {
  const verdict = async (quit: string) => {
    const files = {
      'a.log': day('07:00:00.100 won', `${quit} quit`),
      'b.log': day('07:00:01 won', '07:00:01.700 quit'),
    };
    return (await own.validateLogs(files, ...rules, ...noSkew)).verdict;
  };
  expect([await verdict('07:00:01.500'), await verdict('07:00:01.800')]).toEqual([
    'ok',
    'violation',
  ]);
});

test.each([
  ['names several time zones', day('07:00:01 CST', '07:00:03 CST', '07:00:04 UTC')],
  ['has no year', ['May  6 07:00:01', 'May  6 07:00:03', ...day('07:00:04')]],
  ['span too long', ['20:00:00', '11:00:00', '21:00:00']],
  ['no time in a known form', [1, 2, 3].map((ts) => `05/06/2031 07:00:01 % ts=${ts}`)],
])('times are refused with "%s"', async (cause, times) => {
  expect(await check(times)).toMatchObject({ exitCode: 64, error: expect.stringContaining(cause) });
});

test('logs whose other lines cover the same time are in one zone', async () => {
  const files = {
    'a.log': day('07:00:01 won', '07:00:03 quit'),
    'b.log': day('07:00:00 started', '09:00:02 won'),
  };
  expect((await own.validateLogs(files, ...rules)).verdict).toBe('ok');
});

const twice = (time: number, ts: number): string =>
  JSON.stringify({ time: 1.9e9 + time, ts: 1.9e9 + ts, msg: '%' });

test.each([
  ['in the field ts', [twice(1, 1), twice(3, 3), twice(4, 2)], ['--time-field', 'time']],
  ['2 h from', day('07:00:01', '07:00:03', '09:00:02'), ['--skew', '0']],
  ['in UTC+2', day('07:00:00+02:00', '07:30:00+02:00', '07:10:00'), ['--skew', '0']],
])(
  'a time that may be %s gives no verdict, until the user decides',
  async (cause, times, words) => {
    expect(await check(times)).toMatchObject({
      verdict: 'unknown',
      error: expect.stringContaining(cause),
    });
    expect((await check(times, ...words)).verdict).toBe('ok');
  },
);
