/** The drawn settings of random histories: larger groups, the removal of up to half of their nodes, and small windows. */
import { defineSettings, minoritiesOf } from 'lockstep/model';
import { broadcastGroup } from '../../impl/broadcast/broadcast.ts';
import { majority } from '../../impl/lib/quorum.ts';
import { anything } from './workload.ts';

const names = ['alice', 'bob', 'carol', 'dave', 'erin'];

export const settings = defineSettings({
  histories: 24,
  draw: (fc) =>
    fc.record({
      size: fc.constantFrom(3, 4, 4, 5),
      window: fc.constantFrom(1, 2, 64),
      removes: fc.boolean(),
    }),
  scope({ size, window, removes }) {
    const nodes = names.slice(0, size);
    const removalsMax = Math.floor(size / 2);
    return {
      protocol: broadcastGroup({ nodes, window }),
      workload: anything({
        speakers: nodes,
        messagesMax: 4,
        mortal: removes ? nodes.slice(1) : [],
        removalsMax,
      }),
      survives: minoritiesOf(nodes),
      constants: { Node: new Set(nodes), Quorum: majority(size), MaxGone: removalsMax },
    };
  },
});
