/**
 * The drawn settings of random histories: every option, larger groups, and the removal of nodes.
 */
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
    // Only the uniform kind guarantees anything about a sender that is lost permanently. The others
    // need no majority.
    const isUniform = options.kind === 'uniform';
    const removalsMax = isUniform ? Math.floor(size / 2) : size - 2;
    const mayFail = removes ? nodes.slice(isUniform ? 1 : 2) : [];
    const senders = isUniform ? nodes : nodes.filter((node) => !mayFail.includes(node));
    return {
      protocol: broadcastGroup({ nodes, ...options }),
      workload: anything({
        // The specification has causal order, which is the same as FIFO order for a single sender.
        senders: options.order === 'fifo' ? nodes.slice(0, 1) : senders,
        messagesMax: 4,
        pollsMax: 2,
        mayFail,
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
