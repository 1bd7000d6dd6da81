/** Histories with one of each item, in which trips contend from the start, and with a small window of sagas. */
import { defineSettings } from 'lockstep/model';
import { scarce } from './scopes.ts';
import { contending } from './workload.ts';

export const settings = defineSettings({
  draw: (fc) => fc.record({ sagasMax: fc.constantFrom(2, 3) }),
  scope: ({ sagasMax }) => ({
    protocol: scarce[sagasMax].protocol,
    workload: contending,
    constants: { Stock: 1 },
  }),
  histories: 20,
});
