/** dig and node:dns against `lockstep run dns-load-balancing --listen`. */
import { Resolver } from 'node:dns/promises';
import { afterAll, expect, test, vi } from 'vitest';
import { isMissing, outputOf, serve } from '../../runtime/listeners/serve.ts';

const served = await serve('dns-load-balancing', { tickMillis: 4 });
afterAll(served.close);

const resolver = new Resolver({ timeout: 20_000, tries: 6 });
resolver.setServers([`127.0.0.1:${served.port}`]);

const all = ['192.0.2.1', '192.0.2.2', '192.0.2.3'];
const patiently = { timeout: 40_000 };
const codeOf = (query: Promise<unknown>) => query.catch((error) => error.code);
const addresses = async (name = 'db.example'): Promise<string[]> =>
  await resolver.resolve4(name).catch(() => []);
const expectSet = (wanted: readonly string[], name?: string) =>
  expect.poll(async () => (await addresses(name)).sort(), patiently).toEqual(wanted);

await vi.waitUntil(async () => (await addresses()).length === 3, patiently);

test('node:dns gets every address first in turn, with the TTL', async () => {
  const firsts = new Set<unknown>();
  await expect.poll(async () => firsts.add((await addresses())[0]).size, patiently).toBe(3);
  expect(await resolver.resolve4('DB.Example', { ttl: true })).toContainEqual({
    address: expect.stringMatching(/^192\.0\.2\./),
    ttl: 5,
  });
});

test('node:dns distinguishes a missing name, a missing type and another zone', async () => {
  expect(await codeOf(resolver.resolve4('missing.example'))).toBe('ENOTFOUND');
  expect(await codeOf(resolver.resolve6('db.example'))).toBe('ENODATA');
  expect(await codeOf(resolver.resolve4('db.test'))).toBe('EREFUSED');
  expect(await resolver.resolveSoa('example')).toMatchObject({ nsname: 'ns.example', minttl: 5 });
  expect(await resolver.resolve4('ns.example')).toEqual(['127.0.0.1']);
});

test.skipIf(isMissing('dig'))('the printed dig commands get an authoritative answer', async () => {
  const [full, short] = await Promise.all(served.examples.map(outputOf));
  expect(full).toMatch(/flags: qr aa rd;.*db\.example\.\s+5\s+IN\s+A\s+192\.0\.2\.\d/s);
  expect(short).toMatch(/^(192\.0\.2\.\d\n)+$/);
});

test('an endpoint that is down leaves both names and returns, with one enactor left', async () => {
  for (const node of ['e1', 'e2', 'web1']) await served.cluster.members.get(node)?.end();
  await expectSet(all.slice(1));
  await expectSet(all.slice(1), 'ipv6.db.example');
  await served.cluster.start('web1');
  await expectSet(all);
});
