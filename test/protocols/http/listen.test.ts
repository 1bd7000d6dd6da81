/** Real HTTP clients against `lockstep run http --listen`. */
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterAll, expect, test } from 'vitest';
import { describedFetch } from '../../runtime/listeners/described.ts';
import { isMissing, outputOf, serve } from '../../runtime/listeners/serve.ts';

// Long ticks keep the protocol's timeouts from firing on a busy machine.
const served = await serve('http', { tickMillis: 100 });
afterAll(served.close);
const request = await describedFetch(served.url);

test.skipIf(isMissing('curl'))('the printed curl commands append, read and replace', async () => {
  const outputs: string[] = [];
  for (const words of served.examples) outputs.push(await outputOf(words));
  expect(outputs[0]).toMatch(/^HTTP\/1.1 201 Created\r\nETag: "1"/);
  expect(outputs[1]).toMatch(/\r\n\r\n\["milk"\]\n$/);
  expect(outputs[2]).toMatch(/^HTTP\/1.1 200 OK\r\n/);
  expect(JSON.parse(outputs[3] as string)).toMatchObject({ openapi: '3.1.0' });
});

test('a resource is created, validated and deleted under preconditions', async () => {
  const path = '/resources/caf%C3%A9';
  const status = async (method: string, headers: Record<string, string>, body?: string | Buffer) =>
    (await request(path, { method, headers, body: body ?? null })).status;
  expect(await status('GET', {})).toBe(404);
  expect(await status('PUT', {}, 'a')).toBe(428);
  expect(await status('PUT', { 'If-Match': '*' }, 'a')).toBe(412);
  expect(await status('PUT', { 'If-None-Match': '*' }, 'thé')).toBe(201);
  expect(await status('GET', { 'If-None-Match': 'W/"1"' })).toBe(304);
  expect(await status('POST', { 'If-Match': '"0"' }, 'a')).toBe(412);
  expect(await status('POST', {}, Buffer.from([0xff]))).toBe(400);
  expect(await (await request(path)).json()).toEqual(['thé']);

  const { headers } = await fetch(served.url + path, { method: 'HEAD' });
  const date = headers.get('last-modified') ?? '';
  expect(Math.abs(Date.parse(date) - Date.now())).toBeLessThan(60_000);
  expect(await status('GET', { 'If-Modified-Since': date })).toBe(304);
  expect(await status('DELETE', { 'If-Unmodified-Since': new Date(0).toUTCString() })).toBe(412);
  expect(await status('DELETE', { 'If-Unmodified-Since': date })).toBe(204);
  expect(await status('HEAD', {})).toBe(404);
});

test.each([
  ['Content-Length: 5', 'Transfer-Encoding: chunked'],
  ['Content-Length: 5', 'Content-Length: 4'],
  ['Content-Length: 5', 'Transfer-Encoding : chunked'],
])('the listener rejects the ambiguous framing of "%s" with "%s"', async (...fields) => {
  const { hostname, port } = new URL(served.url);
  const head = ['POST /resources/framing HTTP/1.1', 'Host: localhost', ...fields].join('\r\n');
  const socket = connect(Number(port), hostname).end(`${head}\r\n\r\n0\r\n\r\n`);
  expect(await text(socket)).toMatch(/^HTTP\/1.1 400 /);
  expect((await request('/resources/framing')).status).toBe(404);
});

test('concurrent requests are handled at the same time, and each is applied once', async () => {
  const texts = Array.from({ length: 40 }, (_, index) => `text ${index}`);
  const all = Promise.all(
    texts.map((body) => request('/resources/many', { method: 'POST', body })),
  );
  let isDone = false;
  let atWork = 0;
  void all.finally(() => {
    isDone = true;
  });
  while (!isDone) {
    await served.cluster.seen();
    const state = served.cluster.members.get('server')?.state as { work: readonly unknown[] };
    atWork = Math.max(atWork, state.work.length);
  }
  expect(atWork).toBeGreaterThan(3);
  expect(new Set((await all).map(({ headers }) => headers.get('etag'))).size).toBe(40);
  const stored = (await (await request('/resources/many')).json()) as string[];
  expect(stored.toSorted()).toEqual(texts.toSorted());
});

test('a PUT gets no validator for its transformed text, and an empty If-None-Match is no precondition', async () => {
  const put = (field: string, body: string) =>
    request('/resources/drink', { method: 'PUT', headers: { 'If-None-Match': field }, body });
  const { status, headers } = await put('*', 'tea');
  expect([status, headers.get('etag'), headers.get('last-modified')]).toEqual([201, null, null]);
  for (const empty of ['', ', ,']) expect((await put(empty, 'milk')).status).toBe(428);
  expect(await (await request('/resources/drink')).json()).toEqual(['tea']);
});

test('a partial PUT is refused, and changes nothing', async () => {
  const url = `${served.url}/resources/whole`;
  await fetch(url, { method: 'POST', body: 'ab' });
  const headers = { 'If-Match': '*', 'Content-Range': 'bytes 1-1/2' };
  expect((await fetch(url, { method: 'PUT', headers, body: 'Z' })).status).toBe(400);
  expect(await (await fetch(url)).json()).toEqual(['ab']);
});

test('each POST of a burst is confirmed, and applied once', async () => {
  const lists = Array.from(
    { length: 200 },
    (_, index) => `${served.url}/resources/burst${index % 8}`,
  );
  const post = async (url: string, body: string): Promise<boolean> => {
    const response = await fetch(url, { method: 'POST', body });
    await response.arrayBuffer();
    return response.ok;
  };
  // The listener takes 256 connections, so each of 200 has two requests.
  const posts = lists.map(async (url, n) => (await post(url, `${n}`)) && post(url, `${200 + n}`));
  expect(await Promise.all(posts)).not.toContain(false);
  const stored = await Promise.all(
    [...new Set(lists)].map(async (url) => (await fetch(url)).json()),
  );
  expect(
    stored
      .flat()
      .map(Number)
      .sort((a, b) => a - b),
  ).toEqual([...Array(400).keys()]);
});
