/** The clusters of random histories. Every option varies. */
import { defineSettings, nodeNames, type Protocol, setupOf, withSetup } from 'lockstep/model';
import type { Limits } from '../../impl/trace-sampling/message.ts';
import { defaultLimits, traceSampling } from '../../impl/trace-sampling/trace-sampling.ts';

export const clients = ['alice', 'bob'];

export interface Setting extends Limits {
  readonly services: number;
  readonly collectors: number;
}

export const fixed: Setting = { ...defaultLimits, services: 3, collectors: 2 };

export function clusterOf(setting: Setting): Protocol {
  const services = nodeNames('s', setting.services);
  const collectors = nodeNames('c', setting.collectors);
  return withSetup(traceSampling({ ...setting, services, collectors, clients }), setting);
}

export const settings = defineSettings({
  keptOptions: [
    'batchMax',
    'attemptsMax',
    'outboxMax',
    'headPercent',
    'activeMax',
    'slowTicks',
    'tailPercent',
  ],
  draw: (fc) =>
    fc
      .record({
        services: fc.constantFrom(2, 1, 3),
        collectors: fc.constantFrom(1, 2, 3),
        // Each combination of the specification's constants is compiled once, so there are few.
        memory: fc.constantFrom(
          { bufferMax: 1, cacheMax: 2, outboxMax: 256, batchMax: 2 },
          { bufferMax: 2, cacheMax: 1, outboxMax: 2, batchMax: 1 },
          { bufferMax: 3, cacheMax: 8192, outboxMax: 1, batchMax: 32 },
          { bufferMax: 5, cacheMax: 2, outboxMax: 3, batchMax: 2 },
          { bufferMax: 4096, cacheMax: 1, outboxMax: 256, batchMax: 32 },
        ),
        headPercent: fc.constantFrom(100, 50, 0),
        tailPercent: fc.constantFrom(0, 50, 100),
        slowTicks: fc.constantFrom(25, 11, 1),
        waitTicks: fc.constantFrom(5, 17),
        callTicks: fc.constantFrom(11, 26),
        resendTicks: fc.constantFrom(7, 4),
        activeMax: fc.constantFrom(256, 2, 1),
        attemptsMax: fc.constantFrom(3, 2, 1),
        tracesMax: fc.constantFrom(8192, 2, 1),
        spansMax: fc.constantFrom(1024, 4, 2, 1),
      })
      .map(({ memory, ...rest }): Setting => ({ ...memory, ...rest })),
  scope: (setting) => ({
    protocol: clusterOf(setting),
    constants: {
      BufferMax: setting.bufferMax,
      CacheMax: setting.cacheMax,
      OutboxMax: setting.outboxMax,
      BatchMax: setting.batchMax,
    },
  }),
  histories: 80,
});

export const settingOf = setupOf<Setting>;
