/** The clients' condition detects answers that are too old. */
import { expect, test } from 'vitest';
import { createWorld, played, timer, work } from '../../../harness/model-api.ts';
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

test.each([
  [7, 'it was stale, though no query had timed out'],
  [15, 'no limit allows an answer that old'],
])('an address that was replaced %i s ago is a violation: %s', (seconds, cause) => {
  const words = expect.stringContaining(cause);
  expect(judged({ ttl: 20 }, seconds)).toMatchObject({ verdict: 'violation', words });
});
