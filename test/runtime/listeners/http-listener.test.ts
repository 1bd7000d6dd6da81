/**
 * The HTTP listener with a small adapter of its own: routing, outcomes, malformed requests and
 * limits.
 */
import { once } from 'node:events';
import { connect } from 'node:net';
import { text as textOf } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import type { HttpRoute } from '../../../impl/adapter.ts';
import type { CallResult } from '../../../impl/runtime/listeners/client-pool.ts';
import { listenHttp } from '../../../impl/runtime/listeners/http-listener.ts';
import { describedFetch } from './described.ts';

function route(method: HttpRoute['method'], path: string, handle: HttpRoute['handle']): HttpRoute {
  return {
    method,
    path,
    summary: path,
    responses: { 200: { description: 'Done', json: { type: 'array' } } },
    handle,
  };
}

const routes = [
  route('GET', '/one/{a}/rest/{b+}', ({ parameters, query }) => ({
    status: 200,
    json: [parameters, query('q')],
  })),
  route('POST', '/size', ({ body }) => ({ status: 200, json: [body.length] })),
  route('GET', '/outcome/{type}', ({ parameters }) => ({
    operation: parameters.type,
    ok: () => ({ status: 200, json: [] }),
  })),
  route('GET', '/header', ({ query }) => ({
    status: 200,
    json: [],
    headers: [['X-Echo', query('q') ?? '']],
  })),
  route('GET', '/wrong/status', () => ({ status: 201, json: [] })),
  route('GET', '/wrong/schema', () => ({ status: 200, json: {} })),
];

const warnings: string[] = [];
const start = (receiveMillis: number) =>
  listenHttp(
    { type: 'http', routes, examples: [] },
    {
      title: 'test',
      tickMillis: 10,
      receiveMillis,
      address: { host: '127.0.0.1', port: 0 },
      clients: { call: async (type) => ({ type, reason: 'as planned' }) as CallResult },
      onWarning: (text) => warnings.push(text),
    },
  );
const listener = await start(30_000);
afterAll(listener.close);
const url = `http://127.0.0.1:${listener.address.port}`;
const request = await describedFetch(url);

/** The first bytes that the listener answers to a raw request. */
async function answerTo(text: string, { address } = listener): Promise<string> {
  const socket = connect(address).on('error', () => {});
  socket.write(text);
  const [bytes] = await once(socket, 'data');
  socket.destroy();
  return String(bytes);
}

test('parameters are decoded, and HEAD has the length of GET without its body', async () => {
  const target = '/one/a%2Fb/rest/c/d?q=1+2';
  const text = await (await request(target)).text();
  expect(JSON.parse(text)).toEqual([{ a: 'a/b', b: 'c/d' }, '1 2']);
  expect((await request(target, { method: 'HEAD' })).headers.get('content-length')).toBe(
    `${text.length}`,
  );
});

test.each([
  ['ok', 200],
  ['invalid', 400],
  ['fail', 503],
  ['busy', 503],
  ['info', 504],
])('the result %s is a %i', async (type, status) => {
  expect((await request(`/outcome/${type}`)).status).toBe(status);
});

const problem = /application\/problem\+json.*"detail":"[^"]/s;
const end = 'HTTP/1.1\r\nHost: a\r\n';

test.each([
  ['an unknown path', `GET /one/a ${end}\r\n`, /^HTTP\/1.1 404/],
  ['another method', `DELETE /header ${end}\r\n`, /^HTTP\/1.1 405.*Allow: GET, HEAD\r/s],
  ['an absolute target', `GET http://a/header ${end}\r\n`, /^HTTP\/1.1 200/],
  ['bad percent-encoding', `GET /outcome/%ff ${end}\r\n`, /^HTTP\/1.1 400/],
  ['text that is not HTTP', 'hello\r\n\r\n', /^HTTP\/1.1 400/],
  ['no Host', 'GET /header HTTP/1.1\r\n\r\n', /^HTTP\/1.1 400/],
  ['no Host in HTTP/1.0', 'GET /header HTTP/1.0\r\n\r\n', /^HTTP\/1.1 200/],
  ['a malformed Host', 'GET /header HTTP/1.1\r\nHost: a b/c\r\n\r\n', /^HTTP\/1.1 400/],
  ['an IPv6 Host', 'GET /header HTTP/1.1\r\nHost: [::1]:80\r\n\r\n', /^HTTP\/1.1 200/],
  ['an unknown method', `FOO /header ${end}\r\n`, /^HTTP\/1.1 501/],
  ['a method that begins like a known one', `GETS /header ${end}\r\n`, /^HTTP\/1.1 501/],
  ['CONNECT', `CONNECT a:80 ${end}\r\n`, /^HTTP\/1.1 501/],
  ['two Hosts', `GET /header ${end}Host: b\r\n\r\n`, /^HTTP\/1.1 400/],
  [
    'another transfer coding',
    `POST /size ${end}Transfer-Encoding: gzip, chunked\r\n\r\n0\r\n\r\n`,
    /^HTTP\/1.1 501/,
  ],
  ['an unknown expectation', `GET /header ${end}Expect: tea\r\n\r\n`, /^HTTP\/1.1 417/],
  [
    'two framings',
    `POST /size ${end}Content-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n`,
    /^HTTP\/1.1 400/,
  ],
  ['a large header', `GET /header ${end}X: ${'x'.repeat(2 ** 14)}\r\n\r\n`, /^HTTP\/1.1 431/],
  [
    'a large declared body',
    `POST /size ${end}Content-Length: ${2 ** 19 + 1}\r\n\r\n`,
    /^HTTP\/1.1 413/,
  ],
  [
    'a large chunked body',
    `POST /size ${end}Transfer-Encoding: chunked\r\n\r\n80001\r\n${'x'.repeat(2 ** 19 + 1)}`,
    /^HTTP\/1.1 413/,
  ],
])('%s gets its status', async (_, text, expected) => {
  const answer = await answerTo(text);
  expect(answer).toMatch(expected);
  expect(problem.test(answer)).toBe(!answer.startsWith('HTTP/1.1 200'));
});

test('a body at the limit is read whole', async () => {
  const response = await request('/size', { method: 'POST', body: Buffer.alloc(2 ** 19, 255) });
  expect(await response.json()).toEqual([2 ** 19]);
});

test('a request that does not arrive in time gets 408', async () => {
  const impatient = await start(100);
  expect(await answerTo('GET /hea', impatient)).toMatch(/^HTTP\/1.1 408.*within 0.1 seconds/s);
  expect(await answerTo(`POST /size ${end}Content-Length: 2\r\n\r\nx`, impatient)).toMatch(
    /^HTTP\/1.1 408/,
  );
  impatient.close();
});

test('the connection after the 256th gets a 503, and is closed', async () => {
  const own = await start(30_000);
  for (let count = 0; count < 256; count++)
    await once(
      connect(own.address).on('error', () => {}),
      'connect',
    );
  const socket = connect(own.address);
  socket.write(`POST /size ${end}Content-Length: 200000\r\n\r\n${'x'.repeat(200_000)}`);
  expect(await textOf(socket)).toMatch(/^HTTP\/1.1 503.*256 connections are open/s);
  own.close();
});

test('a response that is not valid HTTP becomes a 500 and a warning', async () => {
  const response = await request('/header?q=a%0D%0AX-Other:%201');
  expect([response.status, response.headers.get('x-other')]).toEqual([500, null]);
  expect(warnings).toEqual([expect.stringContaining('the adapter failed on GET /header')]);
});

test('the check against the description notices a wrong status and a wrong body', async () => {
  await expect(request('/wrong/status')).rejects.toThrow('201 is not described');
  await expect(request('/wrong/schema')).rejects.toThrow('{}');
});

/** Sends requests at once and closes the sending side. Earlier operations take longer. */
async function pipelined(...requests: readonly string[]) {
  const log: string[] = [];
  const handle: HttpRoute['handle'] = ({ parameters }) => ({
    operation: parameters.name,
    ok: () => ({ status: 204 }),
  });
  const call = async (name: unknown): Promise<CallResult> => {
    await sleep(Math.max(1, 40 - 10 * log.push(`+${name}`)));
    log.push(`-${name}`);
    return { type: 'ok', output: null };
  };
  const own = await listenHttp(
    { type: 'http', routes: [route('*', '/{name}', handle)], examples: [] },
    {
      title: 'test',
      tickMillis: 10,
      address: { host: '127.0.0.1', port: 0 },
      clients: { call },
      onWarning: (text) => log.push(text),
    },
  );
  onTestFinished(own.close);
  const sent = requests.map((line) => (line.includes('\n') ? line : `${line} ${end}\r\n`));
  const answers = await textOf(connect({ ...own.address, allowHalfOpen: true }).end(sent.join('')));
  return { log: log.join(' '), statuses: answers.match(/(?<=HTTP\/1.1 )\d+/g)?.join(' ') };
}

test('only safe requests of a connection run in parallel, and a half-closed client gets all responses', async () => {
  const { log, statuses } = await pipelined('POST /a', 'PUT /b', 'GET /c', 'GET /d', 'DELETE /e');
  expect(log).toMatch(/^\+a -a \+b -b \+c \+d -[cd] -[cd] \+e -e$/);
  expect(statuses).toBe('204 204 204 204 204');
});

test.each(['FOO /b', 'CONNECT a:80'])(
  'the 501 for %s follows an earlier response',
  async (line) => {
    expect(await pipelined('POST /a', line)).toEqual({ log: '+a -a', statuses: '204 501' });
  },
);

test.each(['hello\r\n\r\n', `POST /b ${end}Content-Length: 2\r\n\r\nx`])(
  'the error for %j follows the response to an earlier write',
  async (broken) => {
    expect(await pipelined('POST /a', broken)).toEqual({ log: '+a -a', statuses: '204 400' });
  },
);
