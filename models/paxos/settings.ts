/** The settings of generated histories: the number of acceptors, unequal quorums, small limits, and similar keys. */
import { defineSettings, type NodeId, nodeNames, similarNames } from 'lockstep/model';
import { paxos } from '../../impl/paxos/paxos.ts';
import { key } from './mapping.ts';
import { anything } from './workload.ts';

/** The number of acceptors, and the quorums of phase 1 and phase 2. */
const quorums = [
  [3, 1, 3],
  [3, 3, 1],
  [4, 2, 3],
  [4, 3, 2],
  [5, 3, 3],
  [5, 2, 4],
  [5, 4, 2],
  [2, 1, 2],
] as const;

export const settings = defineSettings({
  histories: 30,
  draw: (fc) =>
    fc.record({
      quorums: fc.constantFrom(...quorums),
      remembered: fc.constantFrom(8, 2, 1),
      attemptsMax: fc.constantFrom(6, 2, 12),
      keys: similarNames(fc, 2, { stem: key }),
    }),
  scope({ quorums: [count, prepareQuorum, acceptQuorum], remembered, attemptsMax, keys }) {
    const acceptors = nodeNames('a', count);
    const clients = ['alice', 'bob', 'carol'];
    const quorumsOf = (size: number) => new Set(subsets(acceptors, size).map((q) => new Set(q)));
    const spare = count - Math.max(prepareQuorum, acceptQuorum);
    return {
      protocol: paxos({ acceptors, clients, prepareQuorum, acceptQuorum, remembered, attemptsMax }),
      workload: anything(remembered, keys.filter((name) => name !== key).slice(0, 1)),
      clock: { share: 0.4 },
      survives: spare > 0 ? subsets(acceptors, spare) : [],
      constants: {
        Acceptor: new Set(acceptors),
        'CasPaxos!MaxBallot': 240_000,
        PrepareQuorum: quorumsOf(prepareQuorum),
        AcceptQuorum: quorumsOf(acceptQuorum),
      },
    };
  },
});

function subsets(nodes: readonly NodeId[], size: number): readonly (readonly NodeId[])[] {
  if (size === 0) return [[]];
  return nodes.flatMap((node, index) =>
    subsets(nodes.slice(index + 1), size - 1).map((others) => [node, ...others]),
  );
}
