/** Real HTTP clients against `lockstep run load-balancer --listen`. */
import { afterAll, expect, test } from 'vitest';
import { describedFetch } from '../../runtime/listeners/described.ts';
import { isMissing, outputOf, serve } from '../../runtime/listeners/serve.ts';

// Long ticks keep the protocol's timeouts from firing on a busy machine.
const served = await serve('load-balancer', { tickMillis: 30 });
afterAll(served.close);
const request = await describedFetch(served.url);

/** The backends that answer 15 concurrent requests. A failed request counts as its status. */
async function backends(): Promise<readonly unknown[]> {
  const all = Array.from({ length: 15 }, async () => {
    const response = await request('/work');
    return response.ok ? ((await response.json()) as { backend: string }).backend : response.status;
  });
  return [...new Set(await Promise.all(all))].sort();
}

test.skipIf(isMissing('curl'))('the printed curl commands name a backend', async () => {
  for (const words of served.examples.slice(0, 2))
    expect(await outputOf(words)).toMatch(/^HTTP\/1.1 200.*\{"backend":"b\d"\}/s);
});

test('concurrent requests are spread over all backends', async () => {
  expect(await backends()).toEqual(['b1', 'b2', 'b3']);
});

test('an unknown balancer is a 400 that names the known ones', async () => {
  const response = await request('/work?via=l9');
  expect(await response.json()).toMatchObject({
    status: 400,
    detail: expect.stringContaining('"l1", "l2"'),
  });
});

test('a GET is retried when its backend fails, and a POST that fails is a 503', async () => {
  const fail = (backend: string): void =>
    served.cluster.input(backend, { type: 'health', fails: 'requests' });
  fail('b2');
  expect(await backends()).toEqual(['b1', 'b3']);
  for (const backend of ['b1', 'b3']) fail(backend);
  expect((await request('/work', { method: 'POST', body: 'job' })).status).toBe(503);
});
