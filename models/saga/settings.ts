/** The settings that random histories draw. Every option varies, and items are usually scarce. */
import { defineSettings, type FastCheck, similarNames } from 'lockstep/model';
import { timedOf } from './properties.ts';
import { documentedTicks, fixed, protocolFor } from './scopes.ts';

export const drawTicks = (fc: FastCheck) =>
  fc.constantFrom(documentedTicks, { retry: 12, timeout: 31 });

export const settings = defineSettings({
  draw: (fc) =>
    fc.record({
      sagasMax: fc.constantFrom(3, 2, 1, 100),
      stock: fc.constantFrom(1, 1, 2),
      unit: fc.constantFrom(1, 3),
      compensation: fc.constantFrom('reverse', 'parallel', 'reverse'),
      ticks: drawTicks(fc),
      names: fc.oneof(similarNames(fc, 2), fc.constant(['__proto__', ''])),
    }),
  scope: (setting) => ({
    protocol: protocolFor({ ...fixed, ...setting }),
    timed: timedOf(setting.ticks),
    constants: { Stock: setting.stock, Reverse: setting.compensation === 'reverse' },
  }),
  histories: 72,
});
