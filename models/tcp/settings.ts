/** The settings that replay draws: small windows and queues, sequence numbers that wrap, and a third host named like bob. */
import { defineSettings, similarNames } from 'lockstep/model';
import { tcp } from '../../impl/tcp/tcp.ts';
import { setting } from './scopes.ts';
import { cooperating, endpointsOf, idOf, reusedIn } from './workload.ts';

/** Sequence numbers are signed, so they wrap at 2^31. With -42, the second connection passes zero. */
export const firstNumbers = [2 ** 31 - 1, 2 ** 31 - 3, 2 ** 31 - 42, -42];

export const settings = defineSettings({
  histories: 32,
  draw: (fc) =>
    fc.record({
      bufferBytes: fc.constantFrom(1, 4, 7),
      segmentBytes: fc.constantFrom(1, 2, 8),
      queueBytes: fc.constantFrom(100, 3, 5),
      connectionsMax: fc.constantFrom(3, 2),
      firstNumber: fc.constantFrom(...firstNumbers),
      firstNumbersAtOnce: fc.constantFrom(1, 2, 100),
      timeout: fc.record({
        least: fc.constantFrom(300, 1_000),
        most: fc.constantFrom(2_500, 8_000),
      }),
      timeWait: fc.constantFrom(5_000, 60_000),
      names: similarNames(fc, 2, { stem: 'bob' }),
    }),
  scope({ names, ...limits }) {
    const third = names.find((name) => name !== 'bob') as string;
    return {
      protocol: tcp({ ...setting, ...limits, hosts: ['alice', 'bob', third] }),
      workload: cooperating,
      survives: [['bob'], [third]],
      constants: {
        Buffer: limits.bufferBytes,
        Endpoint: new Set(endpointsOf(reusedIn(third)).map(idOf)),
      },
    };
  },
});
