/**
 * `validate` reads the line formats of services, and gives no verdict that rests on a line that it
 * could not read.
 */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { matchOf, patternOf } from '../../harness/validation/logs/pattern.ts';
import { election, electionConfig, noSkew, ValidateFolder } from './validate-folder.ts';

let own: ValidateFolder;
beforeEach(() => {
  own = new ValidateFolder();
  own.specify(election, electionConfig);
});
afterEach(() => own.remove());

const rules = [
  'was elected=Elect(node, term)',
  'stepped down=Resign(node)',
  'server {node} was elected in term {term}=Elect(node, term)',
  'server {node} stepped down in term {term}=Resign(node)',
].flatMap((rule) => ['--event', rule]);

interface Entry {
  readonly time: string;
  readonly msg: string;
  readonly node: string;
  readonly term: number;
}

const entry = (second: number, msg: string, node: string, term: number): Entry => ({
  time: `2031-05-06T07:08:0${second}.250Z`,
  msg,
  node,
  term,
});
const json = (value: object): string => JSON.stringify(value);
const logfmt = ({ time, msg, node, term }: Entry): string =>
  `time=${time} level=INFO msg="${msg}" node=${node} term=${term}`;
const sentence = ({ msg, node, term }: Entry): string => `server ${node} ${msg} in term ${term}`;
const docker = (time: string, log: string): string => json({ log, stream: 'stderr', time });
const untimed = ({ time: _, ...rest }: Entry): string => json(rest);

const formats: Readonly<Record<string, (entry: Entry) => string>> = {
  'JSON with NaN': (each) => `${json(each).slice(0, -1)}, "loss": NaN, "limit": -Infinity}`,
  'JSON with numbers in quotes': (each) => json({ ...each, term: String(each.term) }),
  'JSON with nanoseconds': (each) =>
    `{"ts":${Date.parse(each.time)}000123,${untimed(each).slice(1)}`,
  logfmt,
  'logfmt with escapes and JSON': (each) => `${logfmt(each)} note="a \\"b\\" c=d" peers={"n":3}`,
  'logfmt without quotes': (each) => logfmt(each).replaceAll('"', ''),
  'logfmt with colours': (each) => logfmt(each).replace('node', '\x1b[36mnode\x1b[0m'),
  zap: ({ time, msg, ...more }) => `${time}\tINFO\traft\tvote.go:7\t${msg}\t${json(more)}`,
  'zap with Unix times': ({ time, msg, ...more }) =>
    `${(Date.parse(time) / 1000).toExponential()}\tinfo\t${msg}\t${json(more)}`,
  'text with pairs': ({ time, msg, node, term }) => `${time} INFO ${msg} node=${node} term=${term}`,
  'text with values': (each) => `${each.time} [info] raft: ${sentence(each)}`,
  'JSON with values in the message': (each) => json({ ts: each.time, msg: sentence(each) }),
  'text with no-break spaces': (each) =>
    `${each.time} INFO ${sentence(each)}`.replaceAll(' ', '\xa0'),
  'JSON with a coloured message': (each) => json({ ...each, msg: `\x1b[1m${each.msg}\x1b[0m` }),
  'text with other escape sequences': (each) =>
    `${each.time} INFO ${sentence(each).replace('in term', '\x1b[K\x1b[?25l\x1b]8;;file:a\x1b\\in\x1b]8;;\x07\x1b(B term')}`,
  'text with wide spaces': (each) => `${each.time} INFO ${sentence(each).replaceAll(' ', ' \t')}`,
  'JSON with line breaks in the message': (each) =>
    json({ ts: each.time, msg: sentence(each).replaceAll(' ', '\r\n ') }),
  'JSON in Docker': (each) => docker(each.time, `${untimed(each)}\n`),
  'logfmt in Docker, which saw it late': (each) =>
    docker('2031-05-07T00:00:00Z', `${logfmt(each)}\n`),
  'a long line in Docker': (each) => {
    const long = `${json({ padding: 'x'.repeat(20_000), ...each })}\n`;
    return [long.slice(0, 16_384), long.slice(16_384)]
      .map((part) => docker(each.time, part))
      .join('\n');
  },
  'a split line in CRI': (each) =>
    `${each.time} stdout P ${untimed(each).slice(0, 12)}\n${each.time} stdout F ${untimed(each).slice(12)}`,
  journald: (each) =>
    json({ __REALTIME_TIMESTAMP: `${Date.parse(each.time)}000`, MESSAGE: sentence(each) }),
};

test.each(Object.entries(formats))('%s gives both verdicts, by time', async (_, format) => {
  const write = (second: number): void => {
    const first = [
      entry(1, 'was elected', 'a', 1),
      entry(2, 'pinged', 'a', 1),
      entry(4, 'stepped down', 'a', 1),
    ];
    own.lines('one.log', ...first.map(format));
    own.lines('two.log', format(entry(second, 'was elected', 'b', 2)));
  };
  write(5);
  expect(await own.validate('one.log', 'two.log', ...rules)).toMatchObject({
    verdict: 'ok',
    events: 3,
    skipped: 1,
  });
  write(3);
  expect((await own.validate('one.log', 'two.log', ...rules, ...noSkew)).failure).toMatchObject({
    file: 'two.log',
    line: 1,
  });
});

describe('a line that may be an event', () => {
  const elected = entry(1, 'was elected', 'a', 1);
  const rival = entry(2, 'was elected', 'b', 2);
  const resigned = entry(3, 'stepped down', 'a', 1);

  test.each([
    ['cut off after its message', json(rival).slice(0, -9)],
    ['cut off in its message', json(rival).slice(0, 46)],
    ['cut off before its message', json(rival).slice(0, 20)],
    ['cut off, and followed by a restart', `${json(rival).slice(0, 20)}{"msg":"started"}`],
    ['cut off behind another record', `{"msg":"started"}${json(rival).slice(0, 20)}`],
    ['without its beginning', json(rival).slice(-22)],
    ['malformed', json(rival).replace('2}', 'undefined}')],
    ['a Python dictionary', json(rival).replaceAll('"', "'")],
    ['with another field for the message', json(rival).replace('msg', 'text')],
    ['with its message replaced by a later field', json(rival).replace('}', ',"msg":"hello"}')],
    ['inside the message of another', json({ msg: json(rival) })],
    ['logfmt with an open quote', logfmt(rival).slice(0, 50)],
    ['logfmt that shares its line', `msg=started ${logfmt(rival)}`],
    ['in capitals', json({ ...rival, msg: 'Was elected.' })],
    ['followed by a second line', json({ ...rival, msg: 'was elected\nby 3 votes' })],
    ['text with more words', 'b was elected at last'],
    ['a message with more words', json({ msg: `${sentence(rival)} at last` })],
  ])('and is %s makes the verdict unknown', async (_, line) => {
    own.lines('all.log', elected, line, resigned);
    expect(await own.validate('all.log', ...rules)).toMatchObject({
      exitCode: 2,
      error: expect.stringContaining('all.log:2'),
    });
  });

  test('is read if it only lacks a line break', async () => {
    own.lines('all.log', json(elected) + json(rival));
    expect((await own.validate('all.log', ...rules)).verdict).toBe('violation');
  });

  test('can be declared to be none', async () => {
    own.lines('all.log', elected, 'nobody was elected today');
    expect((await own.validate('all.log', ...rules, '--event', 'nobody {rest...}=_')).verdict).toBe(
      'ok',
    );
  });

  test('leaves a violation before it standing, and none after it', async () => {
    own.lines('a.log', elected, json(resigned).slice(0, -9));
    own.lines('b.log', entry(5, 'was elected', 'b', 2));
    const after = await own.validate('a.log', 'b.log', ...rules);
    expect(after).toMatchObject({ verdict: 'unknown', suspect: { file: 'b.log' } });
    own.lines('a.log', elected, resigned, '{"time":"20', resigned);
    own.lines('b.log', rival);
    expect((await own.validate('a.log', 'b.log', ...rules, ...noSkew)).verdict).toBe('violation');
  });
});

describe('numbers', () => {
  const line = (node: string, msg: string, term: number | string, time = '1'): string =>
    `{"time":${time},"msg":"${msg}","node":${node},"term":${term}}`;

  test('are strings where the specification has strings, field by field', async () => {
    own.specify(election, electionConfig.replace('{a, b}', '{"1", "2"}'));
    own.lines('all.log', 'msg="was elected" node=2 term=1', '{"msg":"stepped down","node":2}');
    expect((await own.validate('all.log', ...rules)).verdict).toBe('ok');
    own.change('all.log', '"node":2', '"node":1');
    expect((await own.validate('all.log', ...rules)).verdict).toBe('violation');
  });

  test('of 64 bits stay distinct', async () => {
    const one = '18446744073709551601';
    const two = '18446744073709551602';
    own.specify(election, electionConfig.replace('{a, b}', `{"${one}", "${two}"}`));
    own.lines('all.log', line(one, 'was elected', 1), line(one, 'stepped down', 1));
    expect((await own.validate('all.log', ...rules)).verdict).toBe('ok');
    own.lines('all.log', line(one, 'was elected', 1), line(two, 'stepped down', 1));
    expect((await own.validate('all.log', ...rules)).verdict).toBe('violation');
  });

  test.each(['NaN', '18446744073709551601'])(
    'such as %s, which TLA+ lacks, are no violation',
    async (term) => {
      own.lines('all.log', line('"a"', 'was elected', term));
      expect(await own.validate('all.log', ...rules)).toMatchObject({
        verdict: 'unknown',
        error: expect.stringContaining(`all.log:1: ${term}`),
      });
    },
  );

  test('of nanoseconds order events to the last digit', async () => {
    const at = (last: number): string => `193581768825000000${last}`;
    own.lines('a.log', line('"a"', 'was elected', 1, at(1)), line('"a"', 'stepped down', 1, at(3)));
    own.lines('b.log', line('"b"', 'was elected', 2, at(2)));
    expect((await own.validate('a.log', 'b.log', ...rules, ...noSkew)).verdict).toBe('violation');
  });

  test('of 64 bits are an error in ndJsonDeserialize only where they are computed with', async () => {
    own.lines('ids.ndjson', '{"id":9007199254740992}', '{"id":9007199254740993}');
    const assuming = async (formula: string): Promise<number> => {
      own.specify(`INSTANCE Json\nLog == ndJsonDeserialize("ids.ndjson")\nASSUME ${formula}`, '');
      return (await own.run('check', 'Sample.tla')).status;
    };
    expect(await assuming('Log[1].id # Log[2].id')).toBe(0);
    expect(await assuming('Log[1].id > 0')).not.toBe(0);
  });
});

test.each([
  ['{a} to {b}', 'x to y', { a: 'x', b: 'y' }],
  ['{a} to {b}', 'w x to y', undefined],
  ['{a...} to {b}', 'go to x to y', { a: 'go to x', b: 'y' }],
  ['{...} {host}:{port}', 'dial tcp ::1:80', { '': 'dial tcp', host: '::1', port: '80' }],
  ['term={t} (*)', 'term= (*)', undefined],
])('the pattern %s on %s gives %j', (pattern, text, values) => {
  expect(matchOf(patternOf(pattern), text)).toEqual(values);
});
