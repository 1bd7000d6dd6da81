/** The validation of the options. */

import { test } from 'vitest';
import { leaseCache } from '../../../impl/lease-cache/lease-cache.ts';
import { expectRefusedOptions } from '../refused-options.ts';

test('invalid options are refused', () => {
  expectRefusedOptions(
    (options: object) =>
      leaseCache({ cache: 'cache', database: 'database', clients: [], capacity: 1, ...options }),
    [
      [{ capacity: 0 }, 'capacity must be a whole number'],
      [{ leaseTicks: 1.5 }, 'leaseTicks must be a whole number'],
    ],
    [{ retryTicks: 1, leaseTicks: 1, daemonTicks: 1 }],
  );
});
