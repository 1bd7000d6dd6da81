/** The service recovers from spikes and outages of any shape. */
import { test } from '@fast-check/vitest';
import fc from 'fast-check';
import { expect } from 'vitest';
import { type TimedEvent, timedRun } from '../../../harness/simulation/timed-run.ts';
import { frontsWith } from '../../../models/retry-budget/scopes.ts';
import { budgeted, calls, timedCluster } from '../../../models/retry-budget/timed-cluster.ts';

/** Periods of ten ticks, each with a load and perhaps an outage. */
const trigger = fc.array(fc.record({ inTen: fc.nat(30), isDown: fc.boolean() }), {
  minLength: 1,
  maxLength: 4,
});

test.prop([trigger], { numRuns: 6 })(
  'sixty ticks after a trigger of any shape every call succeeds',
  (parts) => {
    const events = parts.flatMap(({ inTen, isDown }, index): readonly TimedEvent[] => {
      const at = 10 * index;
      const outage: readonly TimedEvent[] = [
        { at, event: { type: 'crash', node: 'server' } },
        { at: at + 9, event: { type: 'restart', node: 'server' } },
      ];
      return [...(isDown ? outage : []), ...calls(at, at + 10, inTen)];
    });
    const end = 10 * parts.length;
    const protocol = timedCluster(frontsWith(budgeted));
    const { operations } = timedRun(protocol, {
      events: [...events, ...calls(end, end + 100, 7)],
      until: end + 150,
    });
    const later = operations.filter(({ began }) => began >= end + 60);
    expect(later.length).toBe(28);
    expect(later.filter(({ outcome }) => outcome?.type !== 'ok')).toEqual([]);
  },
);
