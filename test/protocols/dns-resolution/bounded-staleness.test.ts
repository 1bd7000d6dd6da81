/** The clients' condition detects answers that are too old. */
import { expect, test } from 'vitest';
import { played, timer, work } from '../../../harness/conformance/moves.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { dnsResolution } from '../../../impl/dns-resolution/dns-resolution.ts';
import { boundedStaleness } from '../../../models/dns-resolution/bounded-staleness.ts';
import { address, publish, resolve } from '../../../models/dns-resolution/workload.ts';

const limits = { ttl: 4, negativeTtl: 3, staleMax: 6, secondTicks: 10 };
const talk = work('alice', 'resolver', 'ns');

/** The address changes after Alice has asked for it, and she asks again after a delay. */
function judged(protocol: Partial<typeof limits>, seconds: number) {
  const options = {
    resolver: 'resolver',
    stubs: ['alice'],
    zones: new Map([['', 'ns']]),
    secret: '',
    ...limits,
    timeout: 2,
    triesMax: 2,
    capacity: 5,
    ...protocol,
  };
  const run = played(createWorld(dnsResolution(options)), [
    publish(address('old')),
    resolve('alice'),
    talk,
    publish(address('new')),
    ...Array.from({ length: seconds }, () => timer('resolver', 'clock')),
    resolve('alice'),
    talk,
  ]);
  if (typeof run === 'string') throw new Error(run);
  return boundedStaleness(limits).judge(run);
}

test('an old address is no violation within its time to live', () => {
  expect(judged({}, 3)).toEqual({ verdict: 'ok' });
});

test('a stale address is a violation while the server can be asked', () => {
  expect(judged({ ttl: 20 }, 7)).toMatchObject({
    verdict: 'violation',
    words: expect.stringContaining('it was stale, though no query had timed out'),
  });
});

test('an address that is older than any limit is a violation', () => {
  expect(judged({ ttl: 20 }, 15)).toMatchObject({
    verdict: 'violation',
    words: expect.stringContaining('no limit allows an answer that old'),
  });
});
