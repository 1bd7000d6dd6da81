/**
 * Real HTTP clients against `lockstep run http-cache --listen`, with the bundled origin and with a
 * real one.
 */
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, describe, expect, test } from 'vitest';
import { describedFetch } from '../../runtime/listeners/described.ts';
import { isMissing, outputOf, serve } from '../../runtime/listeners/serve.ts';

describe('with the bundled origin', async () => {
  const served = await serve('http-cache', { tickMillis: 50 });
  afterAll(served.close);
  const request = await describedFetch(served.url);

  test.skipIf(isMissing('curl'))(
    'the printed curl commands write a page, miss and hit',
    async () => {
      const outputs: string[] = [];
      for (const words of served.examples) outputs.push(await outputOf(words));
      expect(outputs[0]).toMatch(/^HTTP\/1.1 204/);
      expect(outputs[1]).toMatch(/^HTTP\/1.1 200(?!.*Age:).*hello$/s);
      expect(outputs[2]).toMatch(/^HTTP\/1.1 200.*\r\nAge: \d+\r\n.*hello$/s);
    },
  );

  test('Date is the real time, and Age counts seconds whatever the length of a tick', async () => {
    await request('/dated', {
      method: 'PUT',
      headers: { 'Cache-Control': 'max-age=600' },
      body: 'a',
    });
    const date = Date.parse((await request('/dated')).headers.get('date') ?? '');
    expect(Math.abs(date - Date.now())).toBeLessThan(60_000);
    const proxy = served.cluster.served.program('proxy');
    const { state } = proxy.start('proxy', [], new Map(), { monotonic: 0, wall: 0 });
    const get = { method: 'GET', uri: '/dated', fields: [] };
    expect(proxy.call?.(state, get, { monotonic: 100, wall: 0 })?.state.now).toBe(5);
  });

  test("no client of the listener keeps a user's private page", async () => {
    const headers = { 'Cache-Control': 'private, max-age=600' };
    await request('/account', { method: 'PUT', headers, body: 'for {cookie}' });
    for (let user = 0; user < 40; user++)
      expect(await (await request('/account', { headers: { Cookie: `${user}` } })).text()).toBe(
        `for ${user}`,
      );
  });

  test('a partial PUT is refused', async () => {
    const headers = { 'Content-Range': 'bytes 1-1/2' };
    const response = await fetch(`${served.url}/part`, { method: 'PUT', headers, body: 'Z' });
    expect(response.status).toBe(400);
    expect((await fetch(`${served.url}/part`)).status).toBe(404);
  });

  test('a page with many placeholders stays small', async () => {
    await request('/echo', { method: 'PUT', body: '{a}'.repeat(1_000) });
    const text = await (await request('/echo', { headers: { a: 'x'.repeat(1_000) } })).text();
    expect(text).toHaveLength(16 * 1_000 + 984 * 3);
  });
});

describe('with --origin', async () => {
  type Handler = (request: IncomingMessage, response: ServerResponse) => void;
  const handlers = new Map<string, Handler>();
  const seen: IncomingMessage[] = [];
  const origin = createServer((incoming, response) => {
    seen.push(incoming);
    (handlers.get(incoming.url ?? '') ?? ((_, out) => out.writeHead(404).end()))(
      incoming,
      response,
    );
  });
  await new Promise<void>((resolve) => origin.listen(0, '127.0.0.1', resolve));
  const host = `127.0.0.1:${(origin.address() as AddressInfo).port}`;
  const served = await serve('http-cache', { origin: `http://${host}` });
  afterAll(async () => {
    await served.close();
    origin.close();
  });
  const request = await describedFetch(served.url);
  const hits = (path: string): number => seen.filter(({ url }) => url === path).length;
  const page = (
    path: string,
    status: number,
    headers: Record<string, string>,
    body: string | Buffer = '0123456789',
  ) => handlers.set(path, (_, out) => out.writeHead(status, headers).end(body));
  const fresh = { 'Cache-Control': 'max-age=600' };

  test('bytes pass unchanged, the origin sees its own host, and a redirect is not followed', async () => {
    handlers.set('/echo?a=%20', (incoming, out) => incoming.pipe(out));
    const bytes = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));
    const response = await request('/echo?a=%20', { method: 'POST', body: bytes });
    expect(Buffer.from(await response.arrayBuffer())).toEqual(bytes);
    expect(seen.at(-1)?.headers.host).toBe(host);
    page('/moved', 302, { Location: '/elsewhere' });
    expect((await request('/moved')).status).toBe(302);
    expect(hits('/elsewhere')).toBe(0);
  });

  test('requests for different pages are at the origin at once, and those for one page are collapsed', async () => {
    const waiting: ServerResponse[] = [];
    const paths = Array.from({ length: 10 }, (_, index) => `/slow/${index}`);
    for (const path of paths) handlers.set(path, (_, out) => waiting.push(out));
    const all = Promise.all([...paths, ...paths, ...paths].map((path) => request(path)));
    await expect.poll(() => waiting.length, { timeout: 8_000 }).toBe(10);
    for (const out of waiting) out.writeHead(200, fresh).end('done');
    expect((await all).map(({ status }) => status)).toEqual(Array(30).fill(200));
    expect(waiting).toHaveLength(10);
  });

  test.each([
    [503, 'max-age=600', 1],
    [503, 'public', 2],
    [200, 'max-age=600, no-store, must-understand', 1],
    [299, 'max-age=600, must-understand', 2],
    [206, 'max-age=600', 2],
  ])(
    'two requests for a %i with "%s" reach the origin %i times',
    async (status, control, count) => {
      const path = `/status/${seen.length}`;
      page(path, status, { 'Cache-Control': control });
      for (const _ of [1, 2]) expect((await request(path)).status).toBe(status);
      expect(hits(path)).toBe(count);
    },
  );

  test('an error with a lifetime does not replace a page that stale-if-error covers', async () => {
    page('/fragile', 200, { 'Cache-Control': 'max-age=0, stale-if-error=600' });
    await request('/fragile');
    page('/fragile', 503, { ...fresh, Date: new Date(Date.now() + 60_000).toUTCString() });
    for (const _ of [1, 2]) expect((await request('/fragile')).status).toBe(200);
  });

  test('Expires counts without a valid Date, and in any case', async () => {
    const Expires = new Date(Date.now() + 600_000).toUTCString().toLowerCase();
    page('/expires', 200, { Expires, Date: 'today' });
    for (const _ of [1, 2]) await request('/expires');
    expect(hits('/expires')).toBe(1);
  });

  test.each([
    [{ Range: 'bytes=2-4' }, '206 bytes 2-4/10 234'],
    [{ Range: 'bytes=7-' }, '206 bytes 7-9/10 789'],
    [{ Range: 'bytes=8-99' }, '206 bytes 8-9/10 89'],
    [{ Range: 'bytes=-2' }, '206 bytes 8-9/10 89'],
    [{ Range: 'bytes=-99' }, '206 bytes 0-9/10 0123456789'],
    [{ Range: 'bytes=10-' }, '416 bytes */10 '],
    [{ Range: 'bytes=-0' }, '416 bytes */10 '],
    [{ Range: 'bytes=4-2' }, '200 null 0123456789'],
    [{ Range: 'bytes=0-1,4-5' }, '200 null 0123456789'],
    [{ Range: 'bytes=0-0', 'If-Range': '"v1"' }, '206 bytes 0-0/10 0'],
    [{ Range: 'bytes=0-0', 'If-Range': '"v0"' }, '200 null 0123456789'],
    [{ Range: 'bytes=0-0', 'If-None-Match': '"v1"' }, '304 null '],
  ])('%j gets "%s" from the stored page', async (headers, expected) => {
    page('/digits', 200, { ...fresh, ETag: '"v1"' });
    const response = await request('/digits', { headers });
    expect(
      `${response.status} ${response.headers.get('content-range')} ${await response.text()}`,
    ).toBe(expected);
    expect(hits('/digits')).toBe(1);
  });

  test('a successful conditional write does not become a 304', async () => {
    page('/create', 200, { ETag: '"v1"' });
    expect(
      (await request('/create', { method: 'PUT', headers: { 'If-None-Match': '*' } })).status,
    ).toBe(200);
  });

  test('a response that is cut off or too large is a 502, and is not stored', async () => {
    handlers.set('/cut', (_, out) =>
      out.writeHead(200, { ...fresh, 'Content-Length': 9 }).write('abc', () => out.destroy()),
    );
    handlers.set('/closed', (_, out) => out.destroy());
    page('/large', 200, fresh, Buffer.alloc(2 ** 19 + 1));
    for (const path of ['/cut', '/closed', '/large', '/cut'])
      expect((await request(path)).status).toBe(502);
    expect(hits('/cut')).toBe(2);
  });

  test('bytes after a complete response are ignored', async () => {
    page('/excess', 200, { 'Content-Length': '4' });
    expect(await (await request('/excess')).text()).toBe('0123');
    expect(served.log).toEqual([]);
  });
});
