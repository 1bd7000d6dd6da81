/**
 * Real HTTP clients against `lockstep run cdn --listen`, with an outside origin that counts its
 * requests.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { isMissing, outputOf, serve } from '../../runtime/listeners/serve.ts';

test.skipIf(isMissing('curl'))('the printed curl commands write, read and purge', async () => {
  const served = await serve('cdn');
  onTestFinished(served.close);
  const outputs: string[] = [];
  for (const words of served.examples.slice(0, 5)) outputs.push(await outputOf(words));
  expect(outputs[1]).toMatch(/^HTTP\/1.1 200 .*\r\n\r\nfirst$/s);
  expect(outputs[3]).toMatch(/^HTTP\/1.1 200 .*Purge-Id: 1\r\n/s);
  expect(outputs[4]).toMatch(/^HTTP\/1.1 200 .*\r\n\r\nsecond$/s);
});

test('a burst costs the origin one request, and every edge serves the old page until its purge', async () => {
  let page = 'first';
  let requests = 0;
  const origin = createServer((_, response) => {
    requests += 1;
    response.setHeader('Cache-Control', 'max-age=3600').end(page);
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void origin.close());
  await once(origin, 'listening');
  const { port } = origin.address() as AddressInfo;
  const served = await serve('cdn', { origin: `http://127.0.0.1:${port}` });
  onTestFinished(served.close);
  const url = `${served.url}/news?day=1`;
  const burst = async (): Promise<readonly string[]> => {
    const texts = Array.from({ length: 12 }, async () => (await fetch(url)).text());
    return [...new Set(await Promise.all(texts))];
  };
  expect([await burst(), requests]).toEqual([['first'], 1]);
  page = 'second';
  expect([await burst(), requests]).toEqual([['first'], 1]);
  expect((await fetch(url, { method: 'PURGE' })).status).toBe(200);
  expect([await burst(), requests]).toEqual([['second'], 2]);
});

test("an origin's 503 arrives with its body and Retry-After", async () => {
  const origin = createServer((_, response) =>
    response.writeHead(503, { 'Retry-After': '7' }).end('maintenance'),
  ).listen(0, '127.0.0.1');
  onTestFinished(() => void origin.close());
  await once(origin, 'listening');
  const { port } = origin.address() as AddressInfo;
  const served = await serve('cdn', { origin: `http://127.0.0.1:${port}` });
  onTestFinished(served.close);
  for (const method of ['GET', 'POST']) {
    const response = await fetch(`${served.url}/news`, { method });
    const seen = [response.status, response.headers.get('retry-after'), await response.text()];
    expect(seen).toEqual([503, '7', 'maintenance']);
  }
});
