/** Histories with one of each item, and with a small window of sagas. */
import { defineSettings } from 'lockstep/model';
import { scarce } from './scopes.ts';

export const settings = defineSettings({
  draw: (fc) => fc.record({ sagasMax: fc.constantFrom(2, 3) }),
  scope: ({ sagasMax }) => ({
    protocol: scarce[sagasMax].protocol,
    constants: { Stock: 1 },
  }),
  histories: 20,
});
