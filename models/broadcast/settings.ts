/** The drawn settings of random histories: every option, larger groups, and the removal of up to half of their nodes. */
import { defineSettings, minoritiesOf } from 'lockstep/model';
import { broadcastGroup } from '../../impl/broadcast/broadcast.ts';
import { majority } from '../../impl/lib/quorum.ts';
import { anything } from './workload.ts';

const names = ['alice', 'bob', 'carol', 'dave', 'erin'];

export const settings = defineSettings({
  histories: 36,
  draw: (fc) =>
    fc.record({
      size: fc.constantFrom(3, 4, 4, 5),
      window: fc.constantFrom(1, 2, 64),
      removes: fc.boolean(),
      kind: fc.constantFrom('uniform', 'uniform', 'uniform', 'uniform', 'reliable', 'best effort'),
      order: fc.constantFrom('causal', 'causal', 'causal', 'fifo'),
      fanout: fc.constantFrom(1, 2, 4, 4),
      seed: fc.constantFrom(0, 7),
      reorderMax: fc.constantFrom(1, 2, 64),
      inboxMax: fc.constantFrom(1, 2, 256),
      gossipTicks: fc.constantFrom(7, 10),
    }),
  scope({ size, removes, ...options }) {
    const nodes = names.slice(0, size);
    const removalsMax = Math.floor(size / 2);
    // Only the uniform kind guarantees anything about a node that is lost permanently.
    const isUniform = options.kind === 'uniform';
    return {
      protocol: broadcastGroup({ nodes, ...options }),
      workload: anything({
        // The specification has causal order, which is the same as FIFO order for a single sender.
        senders: options.order === 'fifo' ? nodes.slice(0, 1) : nodes,
        messagesMax: 4,
        pollsMax: 2,
        mayFail: removes && isUniform ? nodes.slice(1) : [],
        removalsMax,
      }),
      survives: isUniform ? minoritiesOf(nodes) : [],
      constants: {
        Node: new Set(nodes),
        Quorum: isUniform ? majority(size) : 1,
        MaxGone: removalsMax,
        InboxMax: options.inboxMax,
      },
    };
  },
});
