/** The settings that replay draws: windows, the threshold of fast retransmit, and queues that mark early or never. */
import { defineSettings } from 'lockstep/model';
import { congestionControl } from '../../impl/congestion-control/congestion-control.ts';
import { invariantsOf } from './properties.ts';
import { setting } from './scopes.ts';

export const settings = defineSettings({
  histories: 16,
  draw: (fc) =>
    fc.record({
      firstWindow: fc.constantFrom(4, 1, 6),
      windowMax: fc.constantFrom(16, 6),
      duplicates: fc.constantFrom(1, 2, 3),
      queueMax: fc.constantFrom(8, 2),
      markFrom: fc.constantFrom(8, 1),
    }),
  scope: (drawn) => ({
    protocol: congestionControl({ ...setting, ...drawn }),
    invariants: invariantsOf({ ...setting, ...drawn }),
    constants: {
      FirstWindow: drawn.firstWindow,
      MaxWindow: drawn.windowMax,
      Duplicates: drawn.duplicates,
    },
  }),
});
