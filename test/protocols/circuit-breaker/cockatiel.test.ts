/**
 * A differential test against the library cockatiel. Both reject the same calls, but they treat
 * late results differently.
 */
import { fc, test } from '@fast-check/vitest';
import { BrokenCircuitError, ConsecutiveBreaker, circuitBreaker, handleAll } from 'cockatiel';
import { afterEach, beforeEach, expect, vi } from 'vitest';
import { admit, coolDown, noCircuits, report } from '../../../impl/circuit-breaker/circuits.ts';

const halfOpenAfter = 1000;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date'] });
});
afterEach(() => {
  vi.useRealTimers();
});

/** `threshold` consecutive failures open the circuit, and one probe closes it. */
function theirs(threshold: number) {
  const policy = circuitBreaker(handleAll, {
    halfOpenAfter,
    breaker: new ConsecutiveBreaker(threshold),
  });
  return async (call: () => Promise<unknown>) => {
    try {
      await policy.execute(call);
      return 'ok';
    } catch (error) {
      return error instanceof BrokenCircuitError ? 'rejected' : 'failed';
    }
  };
}

function ours(threshold: number) {
  let circuits = noCircuits({ window: threshold, threshold, probes: 1, shardsMax: 1 });
  return {
    begin() {
      const admission = admit(circuits, 'orders');
      circuits = admission.circuits;
      const { ticket } = admission;
      if (ticket === undefined) return undefined;
      return (ok: boolean) => {
        circuits = report(circuits, ticket, ok);
      };
    },
    wait() {
      circuits = coolDown(circuits, 'orders') ?? circuits;
    },
  };
}

const happens = fc.array(fc.constantFrom('ok', 'failed', 'wait'), { maxLength: 30 });

test.prop([fc.integer({ min: 1, max: 4 }), happens], { seed: 1, numRuns: 300 })(
  'both reject the same calls, if one call follows the other',
  async (threshold, events) => {
    const call = theirs(threshold);
    const breaker = ours(threshold);
    for (const event of events) {
      if (event === 'wait') {
        vi.setSystemTime(Date.now() + halfOpenAfter);
        breaker.wait();
        continue;
      }
      const end = breaker.begin();
      end?.(event === 'ok');
      const result = await call(() => (event === 'ok' ? Promise.resolve() : Promise.reject()));
      expect(end === undefined ? 'rejected' : event).toBe(result);
    }
  },
);

/** A call in flight. */
function pending() {
  let end = (_ok: boolean): void => {};
  const promise = new Promise<void>((resolve, reject) => {
    end = (ok) => (ok ? resolve() : reject());
  });
  return { promise, end };
}

test('a late failure spoils a good probe in cockatiel, and not here', async () => {
  const call = theirs(1);
  const breaker = ours(1);
  const late = pending();
  const probe = pending();
  const endLate = breaker.begin();
  const resultLate = call(() => late.promise);
  breaker.begin()?.(false);
  await call(() => Promise.reject());
  vi.setSystemTime(Date.now() + halfOpenAfter);
  breaker.wait();
  const endProbe = breaker.begin();
  const resultProbe = call(() => probe.promise);
  endLate?.(false);
  late.end(false);
  await resultLate;
  endProbe?.(true);
  probe.end(true);
  await resultProbe;
  expect(await call(() => Promise.resolve())).toBe('rejected');
  expect(breaker.begin()).toBeDefined();
});
