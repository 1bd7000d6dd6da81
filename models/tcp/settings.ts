/**
 * The settings that replay draws: small windows and buffers, both controllers, sequence numbers
 * that wrap, and a host named like bob.
 */
import { defineSettings, similarNames } from 'lockstep/model';
import { tcp } from '../../impl/tcp/tcp.ts';
import { withoutDefaults } from '../lib/documented-defaults.ts';
import { bulk, cooperating, endpointsOf, idOf, reusedIn } from './workload.ts';

/**
 * Sequence numbers are signed, so they wrap at 2^31. These wrap in the handshake, in the data, or
 * in the second connection.
 */
export const firstIsns = [2 ** 31 - 1, 2 ** 31 - 3, 2 ** 31 - 12, 2 ** 31 - 203, -9];

export const settings = defineSettings({
  keptOptions: ['tickMillis'],
  histories: 72,
  draw: (fc) =>
    fc.record({
      // A bulk transfer needs room for several segments.
      sizes: fc.oneof(
        fc.record({
          isBulk: fc.constant(false),
          bufferBytes: fc.constantFrom(1, 4, 7),
          segmentBytes: fc.constantFrom(1, 2, 8),
          queueBytes: fc.constantFrom(100, 3, 5),
          connectionsMax: fc.constantFrom(3, 2, 1),
        }),
        fc.record({
          isBulk: fc.constant(true),
          bufferBytes: fc.constantFrom(16, 9),
          segmentBytes: fc.constantFrom(2, 1, 3),
          queueBytes: fc.constant(100),
          connectionsMax: fc.constant(3),
        }),
      ),
      controller: fc.constantFrom('newReno', 'cubic', 'cubic', 'newReno', 'none'),
      initialWindow: fc.constantFrom(10, 1, 2, 4),
      duplicateThreshold: fc.constantFrom(3, 1, 2),
      tickMillis: fc.constantFrom(1, 10),
      firstIsn: fc.constantFrom(...firstIsns),
      isnStep: fc.constantFrom(200, 2 ** 24),
      isnBlock: fc.constantFrom(1, 2, 20),
      timeout: fc.record({
        least: fc.constantFrom(300, 1_000),
        most: fc.constantFrom(2_500, 8_000),
      }),
      timeWait: fc.constantFrom(5_000, 60_000),
      names: similarNames(fc, 2, { stem: 'bob' }),
    }),
  scope(drawn) {
    const { names, sizes, controller, initialWindow, duplicateThreshold, tickMillis, ...rest } =
      drawn;
    const { isBulk, ...limits } = sizes;
    const third = names.find((name) => name !== 'bob') as string;
    const tuning = withoutDefaults<Record<string, number>>(
      { initialWindow, duplicateThreshold, tickMillis },
      { initialWindow: 10, duplicateThreshold: 3, tickMillis: 1 },
    );
    return {
      protocol: tcp({
        ...rest,
        ...limits,
        ...tuning,
        ...(controller !== 'none' && { congestionControl: controller }),
        hosts: ['alice', 'bob', third],
      }),
      workload: isBulk ? bulk : cooperating,
      survives: [[third], ['bob']],
      constants: {
        Buffer: limits.bufferBytes,
        Endpoint: new Set(endpointsOf(reusedIn(third)).map(idOf)),
        Mss: limits.segmentBytes,
        InitialWindow: initialWindow,
        Threshold: duplicateThreshold,
        MinRto: rest.timeout.least,
        MaxRto: rest.timeout.most,
      },
    };
  },
});
