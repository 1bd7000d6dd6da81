/** `validate` says how it read logs, and gives no verdict that another reading would change. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { election, electionConfig, noSkew, ValidateFolder } from './validate-folder.ts';

let own: ValidateFolder;
beforeEach(() => {
  own = new ValidateFolder();
  own.specify(election, electionConfig);
});
afterEach(() => own.remove());

const events = (...rules: string[]): string[] => rules.flatMap((rule) => ['--event', rule]);
const rules = events(
  'won=Elect(node, _)',
  'quit=Resign(node)',
  '{node} has won=Elect(node, _)',
  '{node} has quit=Resign(node)',
);
const check = (files: Record<string, (string | object)[]>, ...words: string[]) =>
  own.validateLogs(files, ...rules, ...words);
const at = (second: number, text: string): string => `2031-05-06 07:08:0${second} INFO ${text}`;
const unknown = (cause: string) => ({ verdict: 'unknown', error: expect.stringContaining(cause) });

test('the report names the sources, and the text that became numbers', async () => {
  own.lines('a.log', 'ts=2031-05-06T07:08:01Z event=won term=1');
  const { stdout } = await own.run(
    'validate',
    'Sample.tla',
    'a.log',
    ...events('won=Elect(node, term)'),
  );
  expect(stdout).toMatch(
    /event: the field event\n.*time: the field ts\n.*node: a for a.log\n.*one writer.*\n.*numbers: term\n/,
  );
});

describe('the order of a writer', () => {
  const granted = [at(1, 'won node=a'), at(2, 'won node=b'), at(2, 'quit node=a')];

  test('is that of each node if nodes are declared as writers', async () => {
    expect(await check({ log: granted }, '--node-field', 'node')).toMatchObject({
      verdict: 'ok',
      remarks: expect.arrayContaining([expect.stringContaining('but violation if')]),
    });
  });

  test.each([
    ['time that runs backwards', [at(1, 'won node=a'), at(3, 'won node=b'), at(2, 'quit node=a')]],
    ['tied times of two nodes', granted],
    ['nodes in its messages', [at(1, 'a has won'), at(2, 'b has won'), at(2, 'a has quit')]],
  ])('is in doubt in a file with %s, until the user decides', async (_, log) => {
    expect(await check({ log })).toMatchObject(unknown('fileOrder'));
    expect((await check({ log }, '--node-field', 'node')).verdict).toBe('ok');
    own.write('map.json', { fileOrder: true });
    expect((await check({ log }, '--map', 'map.json')).verdict).toBe('violation');
  });

  test('is in doubt in sorted logs whose messages begin with a name', async () => {
    const log = [at(1, 'a is up'), at(2, 'b is up'), at(2, 'a is down')];
    const named = events('{id} is up=Elect(id, _)', '{id} is down=Resign(id)');
    expect(await check({ log }, ...named)).toMatchObject(unknown('names its writer'));
    expect((await check({ log }, ...named, '--node-field', 'id')).verdict).toBe('ok');
  });

  test.each(['a.log', 'arbiter.log', 'all-nodes.log'])(
    'is not settled by the name %s',
    async (name) => {
      expect(await check({ [name]: granted })).toMatchObject(unknown('fileOrder'));
      const sorted = [1, 2, 3].flatMap((second) =>
        ['quit', 'won'].map((event) => at(second, `${event} node=${second === 2 ? 'b' : 'a'}`)),
      );
      expect(await check({ [name]: sorted })).toMatchObject(unknown('sorted by its text'));
    },
  );

  test('is in doubt at tied times if any argument may name the writer', async () => {
    const log = (second: number) => [at(1, 'up id=a'), at(2, 'up id=b'), at(second, 'down id=a')];
    const named = events('up=Elect(id, _)', 'down=Resign(id)');
    expect(await check({ log: log(2) }, ...named)).toMatchObject(unknown('id in log names'));
    expect((await check({ log: log(3) }, ...named)).verdict).toBe('violation');
  });

  test('is in doubt at tied times if a merge is sorted by its text', async () => {
    const run = (...log: string[]) => check({ log }, '--node-field', 'node');
    const sorted = [at(1, 'a has quit'), at(1, 'a has won'), at(2, 'b has won')];
    expect(await run(...sorted)).toMatchObject(unknown('sorted by its text'));
    expect((await run(...sorted, at(2, 'b has quit'))).verdict).toBe('violation');
  });

  test('is in doubt in concatenated logs without a node', async () => {
    const log = [at(1, 'up id=a'), at(5, 'down id=a'), at(3, 'up id=b')];
    expect(await check({ log }, ...events('up=Elect(id, _)', 'down=Resign(id)'))).toMatchObject(
      unknown("another node's log"),
    );
  });

  test.each([
    ['a.log.1', 'a.log', 'violation'],
    ['a.log.10', 'a.log.9', 'violation'],
    ['a.log-20310506', 'a.log', 'violation'],
    ['a/pg-2031-05-06_070801.log', 'a/pg-2031-05-06_070802.log', 'violation'],
    ['a-before.log', 'a-after.log', 'unknown'],
  ])('from %s to %s is not given up', async (older, newer, verdict) => {
    const files = {
      [newer]: [at(2, 'quit'), at(3, 'quit')],
      [older]: [at(1, 'won'), at(2, 'won')],
    };
    expect((await check(files, '--skew', '5000')).verdict).toBe(verdict);
    expect((await check({ [newer]: [at(2, 'quit')], [older]: [at(2, 'won')] })).verdict).not.toBe(
      'violation',
    );
  });

  test('is that of each host in a collected log', async () => {
    const line = (second: number, host: string, text: string) =>
      `May  6 07:08:0${second} ${host} vote[7]: ${text}`;
    const log = (second: number) => [
      line(1, 'a', 'won'),
      line(2, 'b', 'won'),
      line(second, 'a', 'quit'),
    ];
    expect((await check({ messages: log(2) })).verdict).toBe('ok');
    expect((await check({ messages: log(3) }, ...noSkew)).verdict).toBe('violation');
  });
});

describe('the node of a line without one', () => {
  test.each(['run/%/server.log', '%/logs/leader.log', 'vote-%.log', 'vote.%.log'])(
    'is found in %s',
    async (path) => {
      const files = (second: number) => ({
        [path.replace('%', 'a')]: [at(1, 'won'), at(3, 'quit')],
        [path.replace('%', 'b')]: [at(second, 'won')],
      });
      expect((await check(files(4))).verdict).toBe('ok');
      expect((await check(files(2), ...noSkew)).failure?.summary).toContain('Elect(b');
    },
  );

  test('is no violation if the specification lacks it', async () => {
    expect(await check({ 'server.log': [at(1, 'won')] })).toMatchObject(
      unknown('"server" is a guess'),
    );
  });
});

describe('a match', () => {
  test.each(['dropping old report:', 'dropped:'])(
    'after "%s" is in doubt, until a rule covers it',
    async (lead) => {
      const log = [at(1, 'a has won'), at(2, `${lead} b has won`)];
      const result = await check({ log });
      expect(result).toMatchObject(unknown('log:2 is no event'));
      expect(result.suspect?.story).toContain(log[1]);
      expect((await own.validate('log', ...events(`${lead} {...}=_`), ...rules)).verdict).toBe(
        'ok',
      );
    },
  );

  test('that is only quoted hides no violation', async () => {
    const log = [at(1, 'a has won'), at(2, 'could not announce: a has quit'), at(3, 'b has won')];
    expect(await check({ log })).toMatchObject(unknown('log:2 is no event'));
    expect((await check({ log }, ...events('could not {...}=_'))).verdict).toBe('violation');
  });

  test.each([
    ['now {...}term {t},{...}', 'now leader(term %, x) was voter(term 1, y)'],
    ['now', 'msg=now t=% t=1'],
    ['now', '{"msg":"now","peer":{"t":7},"t":%,"t":1}'],
  ])('of %s in %s counts only if both values agree', async (pattern, line) => {
    const run = (term: string) =>
      check({ 'a.log': [line.replace('%', term)] }, ...events(`${pattern}=Elect(node, t)`));
    expect(await run('5')).toMatchObject(unknown('t at a.log:1 is 5 and not 1'));
    expect((await run('1')).verdict).toBe('ok');
  });

  test.each([
    ['{"msg":"vote is over","event":"won"}', '--message-field'],
    ['last message repeated 2 times', 'repeated lines'],
    ['msg=counted majority=True', 'only in case'],
  ])('may be hidden in %s', async (line, cause) => {
    own.write('map.json', { events: { counted: { where: { majority: true }, action: 'Elect' } } });
    expect(await check({ 'a.log': ['won', line] }, '--map', 'map.json')).toMatchObject(
      unknown(cause),
    );
  });
});

describe('text that spells a number', () => {
  const rule = events('put=Put(p, q, r, s, t, u)');
  test.each(['', 'Labels == {"0", "1", "2"}'])('is one in many fields, beside %j', async (more) => {
    own.specify(
      `VARIABLE sum
Init == sum = 0
Put(p, q, r, s, t, u) == p < q /\\ sum' = r + s + t + u
Next == \\E p, q, r, s, t, u \\in 0..2 : Put(p, q, r, s, t, u)
${more}`,
      'INIT Init NEXT Next',
    );
    expect((await check({ log: ['msg=put p=1 q=2 r=0 s=1 t=2 u=0'] }, ...rule)).verdict).toBe('ok');
    const { failure } = await check({ log: ['msg=put p=2 q=2 r=0 s=1 t=2 u=0'] }, ...rule);
    expect(failure?.story).toContain('is not enabled: p < q');
    if (more === '') expect(failure?.summary).toContain('Put(2, 2, 0, 1, 2, 0)');
  });

  test.each(['term=1, votes=2', 'term=1 (unopposed)', "term='1'"])(
    'is no violation in %s',
    async (pairs) => {
      expect(
        await check({ 'a.log': [`won ${pairs}`] }, ...events('won=Elect(node, term)')),
      ).toMatchObject(unknown('read as a string'));
    },
  );
});

test('the default limit on unlogged steps decides no verdict', async () => {
  const run = (term: number, more = {}) =>
    own.validateLogs({
      run: [
        { trace: 'lockstep', version: 1, unlogged: ['Elect', 'Resign'], ...more },
        { action: 'Elect', args: ['a', term] },
      ],
    });
  expect(await run(4)).toMatchObject(unknown('unloggedMax'));
  expect(await run(400)).toMatchObject(unknown('unloggedMax'));
  expect((await run(4, { unloggedMax: 6 })).verdict).toBe('ok');
  expect(await run(4, { unloggedMax: 5 })).toMatchObject({
    verdict: 'violation',
    remarks: [expect.stringContaining('at most 5')],
  });
  own.change('Sample.tla', 't = term + 1', 't = term + 1 /\\ t < 9');
  expect((await run(400)).verdict).toBe('violation');
});

describe('a message with several lines', () => {
  const postgres = (text: string): string =>
    `2031-05-06 07:08:01.250 UTC [7] LOG:  statement: ${text}`;
  const calls = events(
    'statement: CALL elect {node}=Elect(node, _)',
    'statement: CALL elect {node} dry=_',
    'statement: {rest...}=_',
  );
  const collectors: Record<string, (line: string) => string> = {
    'a file': (line) => line,
    Docker: (line) => JSON.stringify({ log: `${line}\n`, stream: 'stderr' }),
    Compose: (line) => `db-1  | ${line}`,
    syslog: (line) => `May  6 07:08:01 db postgres[7]: [3-1] ${line.replace('\t', '#011')}`,
  };

  test.each(Object.entries(collectors))('is one record of PostgreSQL in %s', async (_, collect) => {
    for (const [sql, verdict] of [
      ['CALL\n\t\n\t  elect b', 'violation'],
      ['\n\tCALL elect b\n\t', 'violation'],
      ['CALL elect b\n\tdry', 'ok'],
      [`SELECT 1 /*\n\t${postgres('CALL elect b')}\n\t*/`, 'ok'],
    ] as const) {
      const log = ['CALL elect a', sql].flatMap((each) => postgres(each).split('\n')).map(collect);
      expect((await check({ log }, ...calls)).verdict, sql).toBe(verdict);
    }
  });

  test.each([
    ['peer said', '    b has won'],
    ['peer said', `\t${at(2, 'b has won')}`],
    ['b has', '  won today'],
    ['b has won', '  nothing'],
  ])('is in doubt in another layout: %j, %j', async (first, second) => {
    const log = [at(1, 'a has won'), at(2, first), second];
    const longer = events(
      '{node} has won nothing=_',
      '{node} has won today=Elect(node, _)',
      'won today=_',
    );
    expect(await check({ log }, ...longer)).toMatchObject(unknown('indented'));
  });

  test.each([
    ['a stack trace', [at(2, 'b has won'), '\tat Vote.count(Vote.java:3)']],
    ['a stack trace after pairs', [at(2, 'won node=b'), '\tat Vote.count(Vote.java:3)']],
    ['an aligned level', [' WARN 2031-05-06 07:08:02 b has won']],
  ])('is not confused with %s', async (_, lines) => {
    expect((await check({ log: [at(1, 'a has won'), ...lines] })).verdict).toBe('violation');
  });
});

test('a message that differs in the spaces around a sign is not skipped', async () => {
  const log = [{ msg: 'set leader = a' }, { msg: 'set leader=b' }];
  expect(await check({ log }, ...events('set leader = {node}=Elect(node, _)'))).toMatchObject(
    unknown('log:2 resembles'),
  );
});

test.each([
  ['rejected', [at(2, 'quit'), at(1, 'won')]],
  ['accepted', [at(2, 'won'), at(1, 'quit')]],
  ['rejected for events with one time', [at(2, 'quit'), at(2, 'won'), at(1, 'started')]],
  ['accepted below a title', ['Export', at(2, 'won'), at(2, 'quit'), at(1, 'started'), '3 rows']],
  [
    'accepted as JSON',
    [
      { time: 2, msg: 'won' },
      { time: 2, msg: 'quit' },
      { time: 1, msg: 'up' },
    ],
  ],
])('a log with the newest line first is not %s', async (_, lines) => {
  expect(await check({ 'a.log': lines })).toMatchObject(
    unknown('newest line comes first in a.log'),
  );
});

test('two reversed events are in doubt beside a log that ascends', async () => {
  const files = { 'a.log': [at(2, 'won'), at(1, 'quit')], 'b.log': [at(3, 'won'), at(4, 'quit')] };
  expect(await check(files)).toMatchObject(unknown('newest line comes first in a.log'));
});

describe('a field inside the text of a message', () => {
  const drop = events('DROP {...}=Resign(node)');
  const files = (line: string, name = 'a.log') => ({ [name]: [at(1, 'won node=a'), line] });
  const texts = ['DROP x WHERE node=b', `DROP '{"node":"b"}'`, 'DROP x WHERE msg=1 AND node=b'];

  test.each(texts)('is in doubt in %s, until the user decides', async (text) => {
    const logs = files(at(2, text));
    expect(await check(logs, ...drop)).toMatchObject(unknown('only text'));
    expect((await check(logs, ...drop, '--node-field', 'node')).verdict).toBe('violation');
  });

  test.each(texts)("is text in PostgreSQL's %s", async (text) => {
    const line = `2031-05-06 07:08:02 [7] LOG:  statement: ${text}`;
    for (const rule of [drop, events('statement: DROP {...}=Resign(node)')])
      expect((await check(files(line), ...rule)).verdict).toBe('ok');
  });

  test('hides no violation, and is text if the pattern gives it another name', async () => {
    const logs = files(at(2, 'DROP x node=a'), 'b.log');
    expect(await check(logs, ...drop)).toMatchObject(unknown('only text'));
    const renamed = events('DROP {...} node={peer}=Resign(node)');
    expect((await check(logs, ...renamed)).verdict).toBe('violation');
  });

  test('counts if nothing else names the node', async () => {
    expect((await check(files(at(2, 'DROP x node=a'), 'all.log'), ...drop)).verdict).toBe('ok');
  });

  test('neither makes an event nor hides one', async () => {
    const logs = files(at(2, 'SELECT id WHERE event=won'));
    expect(await check(logs)).toMatchObject(unknown('a.log:2 is no event'));
    const rule = events('SET event={e}=Elect(node, _)');
    expect(await check(files(at(2, 'SET event=7')), ...rule)).toMatchObject(unknown('plain text'));
  });
});

test.each(['a.log.1', 'a.log.bak'])('lines that are also in %s are no violation', async (older) => {
  const lines = [at(1, 'won'), at(2, 'quit'), at(3, 'won'), at(4, 'quit'), at(5, 'quit')];
  const parts = (from: number, to: number) =>
    check({ [older]: lines.slice(0, 3), 'a.log': lines.slice(from, to) });
  expect(await parts(2, 4)).toMatchObject(unknown(`copy of lines of ${older} up to line 1`));
  expect(await parts(0, 4)).toMatchObject(unknown('up to line 3'));
  expect((await parts(2, 5)).verdict).toBe('violation');
});

test('zero bytes before a log are refused with their likely cause', async () => {
  own.lines('a.log', '\0'.repeat(40) + at(1, 'won'));
  expect((await own.run('validate', 'Sample.tla', 'a.log', ...rules)).stderr).toContain(
    'copytruncate',
  );
});

test("a message of Redis's signal handler is read", async () => {
  expect((await check({ 'a.log': ['7:signal-handler (1935817681) won'] })).verdict).toBe('ok');
});
