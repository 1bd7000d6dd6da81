import { afterEach, expect, test, vi } from 'vitest';
import { checkConcurrent } from '../../../concurrent/concurrent.ts';
import { routeOf, secretsOf } from '../../../concurrent/race/agent/describe-request.ts';
import { Coverage } from '../../../concurrent/race/coverage.ts';
import { describeRace } from '../../../concurrent/race/describe-race.ts';
import { redact, redactRow } from '../../../concurrent/race/secrets.ts';
import { redacted } from '../../../concurrent/redaction.ts';
import {
  mongoErrorText,
  mysqlErrorText,
  postgresErrorText,
} from '../../../concurrent/services/databases/error-text.ts';
import { lockstep } from '../command.ts';

afterEach(() => vi.unstubAllEnvs());

test.each([
  ['amqp://app:hunter2@queue.example/x', 'amqp://app:***@queue.example/x'],
  ['redis://:hun@ter/2@cache', 'redis://:***@cache'],
  ['https://a.example/?page=2&token=hunter2&x=1', 'https://a.example/?page=2&token=***&x=1'],
  ['Server=db;Password=hunter2;Port=1', 'Server=db;Password=***;Port=1'],
  ['{"user": "ann", "password": "hunter 2"}', '{"user": "ann", "password": ***}'],
  ["set password = 'hunter 2', n = 1", 'set password = ***, n = 1'],
  ['password=hun)ter]2 n=1', 'password=*** n=1'],
  ['n=1 private_key="hunter\n2"', 'n=1 private_key=***'],
  ['API_KEY= npm test', 'API_KEY= npm test'],
  ['Authorization: Bearer hunter2', 'Authorization: ***'],
  ['https://a.example:8080/ann', 'https://a.example:8080/ann'],
])('a row shows %j as %j', (text, shown) => {
  expect(redactRow({ note: text, list: [text] }, [])).toEqual({ note: shown, list: [shown] });
});

test.each([
  "Error: Duplicate entry 'hunter2' for key 'word'",
  'MongoServerError: E11000 duplicate key error collection: a.b dup key: { word: "hunter2" }',
  'error: invalid input syntax for type uuid: "hunter2"',
])('the uncaught error %j loses its value', (message) => {
  expect(redact(message, [])).not.toContain('hunter2');
});

test('a credential is hidden if it is a key in a row, or in a statement of MongoDB', () => {
  const token = 'f3a9c1d27be84056a1b2c3d4';
  const row = { shipping_address_line_1: 'a', devices: { [token]: true, hunter2: true } };
  const statement = { text: `users.update {_id: ?} {$set: {devices.${token}: ?}}`, mayWrite: true };
  const member = { write: { route: 'POST /devices', secrets: ['hunter2'], recorded: [] } };
  const failure = {
    statuses: [200, 200],
    hasNewErrorBySide: [],
    sent: [{ side: 0, held: { statement }, places: [] }],
    surplus: new Map([[`users ${JSON.stringify(row)}`, 1]]),
  };
  const report = JSON.stringify(
    describeRace([member, member] as never, failure as never, 'MongoDB'),
  );
  expect(report).not.toMatch(/f3a9c1|hunter2/);
  expect(report).toContain('shipping_address_line_1');
});

test('the reason for a skipped pair has no password of a URL', () => {
  const coverage = new Coverage([]);
  coverage.recordOutcome('POST /users', 'skipped', 'Invalid URL mongodb://app:hunter2@db/x');
  expect(coverage.pairs.get('POST /users')!.reason).toBe('Invalid URL mongodb://app:***@db/x');
});

test("a server's message keeps the names that it quotes, and loses the values", () => {
  const unique = 'duplicate key value violates unique constraint "users_pkey"';
  const texts = [
    postgresErrorText({ code: '22P02', message: 'malformed record literal: "(1,hunter2)"' }),
    postgresErrorText({ code: '22003', message: 'value "hunter2" is out of range' }),
    postgresErrorText({ code: '42601', message: `syntax error at or near "'hunter2'"` }),
    postgresErrorText({ code: '23514', message: 'bad hunter2', routine: 'exec_stmt_raise' }),
    mysqlErrorText(1366, "Incorrect integer value: 'hunter2' for column 'n' at row 1"),
    mysqlErrorText(1644, 'bad hunter2'),
    mongoErrorText({ message: 'not authorized on app to execute command { a: "hunter2" }' }),
  ];
  expect(texts.filter((text) => text.includes('hunter2'))).toEqual([]);
  expect(mysqlErrorText(0, "Can't add 'hunter2'")).toBe("Can't add ...");
  expect(postgresErrorText({ code: '23505', message: unique })).toBe(unique);
});

test('a row hides secrets of the environment, and columns of cards and identities', () => {
  vi.stubEnv('SMTP_PASSWORD', 'Winter27pw');
  vi.stubEnv('POSTGRES_PASSWORD', 'postgres');
  const secrets = secretsOf({ headers: {} } as never, '/', Buffer.of(), {});
  const hidden = { note: 'Winter27pw', pw: 'a', cvv: 737, ssn: '1', card_number: '42' };
  const shown = { company: 'postgres', card_id: 1, upward: 2 };
  expect(Object.values(redactRow(hidden, secrets) as object)).toEqual(Array(5).fill('***'));
  expect(redactRow(shown, secrets)).toEqual(shown);
});

test('the report of a check hides secrets of the environment, even if they are cut or quoted', async () => {
  const secrets = { API_TOKEN: `Winter27${'x'.repeat(2000)}`, ADMIN_PASSWORD: 'Winter27 "pw"' };
  for (const [name, value] of Object.entries(secrets)) vi.stubEnv(name, value);
  const { story } = await checkConcurrent({
    create(env) {
      const api = env.wrap('api', { send: async (..._: string[]) => {} });
      return { login: () => api.send('key=k1', ...Object.values(secrets)) };
    },
    calls: { login: {} },
    atEnd: () => `refused ${encodeURIComponent(secrets.ADMIN_PASSWORD)}`,
    clients: 1,
    runs: 2,
  });
  expect(story).toContain('key=k1');
  expect(story).not.toContain('Winter');
});

test.each([
  ['--databse=postgres://u:hunter2@db/x -- true', "option '--databse=postgres://u:***@db/x'"],
  ['--json --password=hunter2 -- true', "option '--password=***'"],
  ['--seconds=postgres://u:hunter2@db/x -- true', "argument 'postgres://u:***@db/x'"],
  ['mysql -phunter2', "option '-p***'"],
  ['--secnds=3 -- true', "option '--secnds=3'"],
])('the usage error of race %s has no secret', async (line, shown) => {
  const { stdout, stderr } = await lockstep(['race', ...line.split(' ')]);
  expect(stdout + stderr).toContain(shown);
});

test.each([
  ['/reset/qwhzkrtp', { route: { path: '/reset/:token' } }, '/reset/:token'],
  ['/reset/qwhzkrtp', { routeOptions: { url: '/reset/:token?' } }, '/reset/:id'],
  ['/a/reset/qwhzkrtp/?n=1', { route: { path: ['/signup', '/reset/:token'] } }, '/a/reset/:id'],
  ['/reset/qwhzkrtp.json', { route: { path: /x/ }, params: { token: 'qwhzkrtp' } }, '/reset/:id'],
  ['/in/qwhzkrtp/ok', { route: { path: '/ok' }, params: { code: ['qwhzkrtp'] } }, '/in/:id/ok'],
])('the secret parameter of %s is in neither its route nor a row', (url, routed, route) => {
  expect(routeOf('POST', url, routed)).toBe(`POST ${route}`);
  const secrets = secretsOf({ headers: {} } as never, url, Buffer.of(), routed);
  expect(redactRow({ note: 'reset qwhzkrtp' }, secrets)).toEqual({ note: 'reset ***' });
});

test('an ordinary parameter stays visible, also if another pattern has a secret there', () => {
  const routed = { route: { path: ['/reset/:token', '/tags/:tag'] }, params: { tag: 'news' } };
  expect(routeOf('POST', '/tags/news', routed)).toBe('POST /tags/news');
  expect(secretsOf({ headers: {} } as never, '/tags/news', Buffer.of(), routed)).not.toContain(
    'news',
  );
});

test.each([
  '<a><password>hunter2</password></a>',
  '<s:Password Type="text">\n  hunter2\n</s:Password>',
  '<apiKey><![CDATA[hunter2]]></apiKey>',
  'login(password:"hunter2")',
  JSON.stringify({ query: 'login(password:"hunter2")' }),
  JSON.stringify(JSON.stringify({ query: 'login(password: "hunter2")' })),
  '[{"name":"user","value":"ann"},{"name":"password","type":"text","value":"hunter2"}]',
  "{ Value: 'hunter2', Key: 'DB_PASSWORD' }",
  JSON.stringify('{"field": "password", "value": "hunter2"}'),
  '<input name="password" value="hunter2">',
  'Content-Disposition: form-data; name="password"\r\n\r\nhunter2\r\n--',
])('the password in %j is hidden, also where a row repeats it alone', (text) => {
  expect(redact(text, [])).not.toContain('hunter2');
  expect(redacted(text)).toBe(text.replace('hunter2', '***1'));
  const secrets = secretsOf({ headers: {} } as never, '/', Buffer.from(text), {});
  expect(redactRow({ note: 'hunter2' }, secrets)).toEqual({ note: '***' });
});

test.each([
  '<p>Run <code>npm test</code> with <token> or Promise<Secret> here</p><password></password>',
  '[{"name":"password"},{"name":"city","value":"Bergen"},{"value":"Oslo"},{"name":"pin"}]',
  '[{"name":"Secret Santa","value":"twenty"},{"name":"keyboard","value":"qwerty"}]',
])('%j has no password', (text) => {
  expect([redact(text, []), redacted(text)]).toEqual([text, text]);
});

test('a row hides a value whose name is in the field beside it', () => {
  const pair = (name: string, value: string): object => ({ name, value });
  const rowWith = (value: string): object => ({
    ...pair('smtp.password', value),
    form: [pair('password', value), pair('city', 'Bergen')],
  });
  expect(redactRow(rowWith('hunter2'), [])).toEqual(rowWith('***'));
});
