/** The drawn settings of random histories: small limits for the links. */
import { defineSettings } from 'lockstep/model';
import { logicalClocks } from '../../impl/logical-clocks/logical-clocks.ts';
import { driftMax, three } from './scopes.ts';

export const settings = defineSettings({
  histories: 15,
  draw: (fc) =>
    fc.record({ waitingMax: fc.constantFrom(2, 8), reorderMax: fc.constantFrom(1, 2, 8) }),
  scope: (limits) => ({
    protocol: logicalClocks({ processes: three.nodes, driftMax, ...limits }),
  }),
});
