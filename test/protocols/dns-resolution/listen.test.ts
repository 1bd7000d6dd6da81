/** dig and node:dns against `lockstep run dns-resolution --listen`. */
import { Resolver } from 'node:dns/promises';
import { afterAll, describe, expect, test } from 'vitest';
import type { Content } from '../../../impl/dns-resolution/message.ts';
import { address, alias } from '../../../models/dns-resolution/workload.ts';
import { isMissing, outputOf, serve } from '../../runtime/listeners/serve.ts';

const served = await serve('dns-resolution');
afterAll(served.close);

// node:dns shortens its timeout after fast answers, so a busy machine needs retransmissions.
const resolver = new Resolver({ timeout: 20_000, tries: 6 });
resolver.setServers([`127.0.0.1:${served.port}`]);

const publish = (name: string, content: Content) =>
  served.cluster.call('ns', { type: 'publish', name, content });
const dig = (...words: readonly string[]) =>
  outputOf(['dig', '@127.0.0.1', '+time=30', '-p', `${served.port}`, ...words]);
const codeOf = (query: Promise<unknown>) => query.catch((error) => error.code);

const long = 'x'.repeat(700);
await publish('six.example', { type: 'AAAA', value: '2001:db8::1' });
await publish('long.example', { type: 'TXT', value: long });
await publish('six.example', address('192.0.2.6'));
await publish('a.b.example', address('192.0.2.7'));
await publish('a.gone.example', address('192.0.2.8'));
await publish('a.gone.example', { type: 'none' });
await publish('loop.example', alias('loop.example'));
await publish('dangling.example', alias('missing.shop'));

describe('node:dns', () => {
  test('resolves addresses, aliases and texts, in any case', async () => {
    expect(await resolver.resolve4('WWW.Shop')).toEqual(['192.0.2.1']);
    expect(await resolver.resolveCname('www.shop')).toEqual(['www.example']);
    expect(await resolver.resolve6('six.example')).toEqual(['2001:db8::1']);
    expect(await resolver.resolve4('six.example')).toEqual(['192.0.2.6']);
    expect((await resolver.resolveTxt('long.example')).flat().join('')).toBe(long);
    expect(await resolver.resolveSoa('example')).toMatchObject({ nsname: 'ns.example', minttl: 5 });
    expect(await resolver.resolveNs('shop')).toEqual(['ns.example', 'ns2.example']);
  });

  test('an empty non-terminal exists as long as a name below it does', async () => {
    expect(await codeOf(resolver.resolve4('b.example'))).toBe('ENODATA');
    expect(await codeOf(resolver.resolve4('gone.example'))).toBe('ENOTFOUND');
    expect(await codeOf(resolver.resolve4('a.example'))).toBe('ENOTFOUND');
  });

  test('distinguishes a missing name, a missing type and a failure', async () => {
    expect(await codeOf(resolver.resolve4('missing.example'))).toBe('ENOTFOUND');
    expect(await codeOf(resolver.resolveMx('missing.example'))).toBe('ENOTFOUND');
    expect(await codeOf(resolver.resolveMx('www.example'))).toBe('ENODATA');
    expect(await codeOf(resolver.resolve6('www.example'))).toBe('ENODATA');
    expect(await codeOf(resolver.resolve4('example'))).toBe('ENODATA');
    expect(await codeOf(resolver.resolve4('loop.example'))).toBe('ESERVFAIL');
  });

  test('gets a cached record with a TTL that counts down', async () => {
    await publish('moving.example', address('192.0.2.7'));
    const lookUp = async () => (await resolver.resolve4('moving.example', { ttl: true }))[0];
    const { ttl = 0 } = (await lookUp()) ?? {};
    expect(ttl).toBeGreaterThan(20);
    expect(ttl).toBeLessThanOrEqual(30);
    await publish('moving.example', address('192.0.2.8'));
    await expect.poll(async () => (await lookUp())?.ttl, { timeout: 20_000 }).toBeLessThan(ttl);
    expect((await lookUp())?.address).toBe('192.0.2.7');
  });
});

describe.skipIf(isMissing('dig'))('dig', () => {
  test('the printed commands get an address, an alias and NXDOMAIN with an SOA', async () => {
    const [direct, aliased, missing] = await Promise.all(served.examples.map(outputOf));
    expect(direct).toMatch(
      /flags: qr rd ra;.*EDNS: version: 0.*www\.example\.\s+\d+\s+IN\s+A\s+192\.0\.2\.1/s,
    );
    expect(aliased).toMatch(/CNAME\s+www\.example\.\n.*192\.0\.2\.1/);
    expect(missing).toMatch(/NXDOMAIN.*AUTHORITY SECTION:\nexample\.\s+[0-5]\s+IN\s+SOA/s);
  });

  test('an alias of a missing name gives the alias and NXDOMAIN', async () => {
    expect(await dig('dangling.example')).toMatch(
      /NXDOMAIN.*CNAME\s+missing\.shop\..*\nshop\.\s.*SOA/s,
    );
  });

  test('the case of the question is kept', async () => {
    expect(await dig('+noall', '+answer', 'wWw.eXample')).toMatch(/^wWw\.eXample\.\s/);
  });

  test('a large answer fits with EDNS, is truncated without it, and then arrives over TCP', async () => {
    expect(await dig('+ignore', 'long.example', 'TXT')).toMatch(
      /flags: qr rd ra; QUERY: 1, ANSWER: 1/,
    );
    expect(await dig('+noedns', '+ignore', 'long.example', 'TXT')).toMatch(
      /flags: qr tc rd ra; QUERY: 1, ANSWER: 0/,
    );
    expect(await dig('+noedns', 'long.example', 'TXT')).toMatch(/ANSWER: 1.*\(TCP\)/s);
  });

  test.each([
    ['BADVERS', '+edns=1 +noednsnegotiation www.example'],
    ['REFUSED', 'www.example CH TXT'],
    ['NOTIMP', '+opcode=status www.example'],
    ['FORMERR', '+header-only'],
    ['NOERROR', 'www.example TYPE65280'],
    ['NXDOMAIN', 'www\\.example'],
  ])('%s is the status of %s', async (status, words) => {
    expect(await dig(...words.split(' '))).toContain(`status: ${status},`);
  });
});

test('an unreachable name or a malformed address is not published', async () => {
  expect(await publish('bad.example', address('192.0.2.256'))).toMatchObject({ type: 'fail' });
  expect(await publish('Upper.example', address('192.0.2.9'))).toMatchObject({ type: 'fail' });
});

test.skipIf(isMissing('dig'))(
  'the secondary replaces a primary that is down; without both, only cached names resolve',
  async () => {
    await dig('www.example');
    await served.cluster.members.get('ns')?.end();
    expect(await dig('absent.example')).toContain('status: NXDOMAIN');
    await served.cluster.members.get('ns2')?.end();
    const statuses: unknown[] = [];
    const ask = async (name: string) => statuses.push(/status: (\w+)/.exec(await dig(name))?.[1]);
    await Promise.all(['other.example', 'www.example'].map(ask));
    expect(statuses).toEqual(['NOERROR', 'SERVFAIL']);
  },
);
