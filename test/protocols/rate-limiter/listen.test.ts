/** Real HTTP clients against `lockstep run rate-limiter --listen`. */
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, expect, test } from 'vitest';
import { describedFetch } from '../../runtime/listeners/described.ts';
import { isMissing, outputOf, serve } from '../../runtime/listeners/serve.ts';

const served = await serve('rate-limiter');
afterAll(served.close);
const request = await describedFetch(served.url);
const take = (path: string): Promise<Response> => request(path, { method: 'POST' });

test.skipIf(isMissing('curl'))(
  'the printed curl commands get 200, and then 429 with Retry-After',
  async () => {
    const [first = [], second = []] = served.examples;
    expect(await outputOf(first)).toMatch(/^HTTP\/1.1 200/);
    expect(await outputOf(second)).toMatch(
      /^HTTP\/1.1 429 Too Many Requests\r\nRetry-After: \d+\r\n/,
    );
  },
);

test.each([
  ['bucket', 5],
  ['window', 2],
  ['shared', 6],
])(
  '%s lets a burst of %i pass, denies most of a flood, and counts each key alone',
  async (name, burst) => {
    const all = await Promise.all(Array.from({ length: 40 }, () => take(`/${name}/flood`)));
    const denied = all.filter(({ status }) => status === 429);
    expect(all.filter(({ ok }) => ok).length).toBeGreaterThanOrEqual(burst);
    expect(denied.length).toBeGreaterThan(20);
    for (const { headers } of denied) expect(headers.get('retry-after')).toMatch(/^[1-9]\d?$/);
    expect((await take(`/${name}/other`)).status).toBe(200);
  },
);

test('a denied request passes again after Retry-After', async () => {
  await take('/bucket/patient?tokens=5');
  let denied = await take('/bucket/patient');
  while (denied.ok) denied = await take('/bucket/patient');
  await sleep(1000 * Number(denied.headers.get('retry-after')));
  expect((await take('/bucket/patient')).status).toBe(200);
});

test.each(['0', '-1', '1.5', '6', 'x', ''])('tokens=%s is refused', async (tokens) => {
  expect((await take(`/bucket/a?tokens=${tokens}`)).status).toBe(400);
});
