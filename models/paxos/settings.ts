/**
 * The settings of generated histories: CASPaxos with unequal quorums, small limits and similar
 * keys, or single-decree Paxos.
 */
import {
  defineSettings,
  type FastCheck,
  type NodeId,
  nodeNames,
  similarNames,
  usualFaults,
} from 'lockstep/model';
import { majority } from '../../impl/lib/quorum.ts';
import { paxos } from '../../impl/paxos/paxos.ts';
import { key } from './mapping.ts';
import { singleDecreeScope } from './single-decree.ts';
import { allOperations } from './workload.ts';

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

const clients = ['alice', 'bob', 'carol'];

/**
 * The mapping to CasPaxos numbers only the requests of clients, so histories with collectors leave
 * its register unused.
 */
export const noCollectors = { collectTicks: Number.POSITIVE_INFINITY };

const casPaxos = (fc: FastCheck) =>
  fc.record({
    quorums: fc.constantFrom(...quorums),
    remembered: fc.constantFrom(8, 2, 1),
    attemptsMax: fc.constantFrom(6, 2, 12),
    keys: similarNames(fc, 2, { stem: key }),
    removalTicks: fc.constantFrom(20, 7),
    collectTicks: fc.constantFrom(null, null, 6),
    // Stored settings may lack these fields.
    removalsMax: fc.constantFrom(undefined, 1),
    removalBatchMax: fc.constantFrom(undefined, 1),
    skipFactor: fc.constantFrom(undefined, 4),
  });

const singleDecree = (fc: FastCheck) =>
  fc.record({
    acceptors: fc.integer({ min: 3, max: 5 }),
    proposers: fc.constantFrom(2, 3),
    attemptsMax: fc.constantFrom(12, 2),
    retryTicks: fc.constantFrom(10, 6),
  });

export const settings = defineSettings({
  keptOptions: ['collectTicks'],
  histories: 48,
  draw: (fc) =>
    fc.oneof({ weight: 2, arbitrary: casPaxos(fc) }, { weight: 1, arbitrary: singleDecree(fc) }),
  scope(setting) {
    if ('proposers' in setting) {
      const quorum = majority(setting.acceptors);
      const constants = constantsOf(nodeNames('a', setting.acceptors), quorum, quorum);
      return { ...singleDecreeScope(setting), constants };
    }
    const { quorums: sizes, keys, collectTicks, ...limits } = setting;
    const [count, prepareQuorum, acceptQuorum] = sizes;
    const acceptors = nodeNames('a', count);
    const spare = count - Math.max(prepareQuorum, acceptQuorum);
    const { removalsMax = 256, removalBatchMax = 16, skipFactor = 1 } = limits;
    const options = {
      acceptors,
      clients,
      prepareQuorum,
      acceptQuorum,
      ...limits,
      removalsMax,
      removalBatchMax,
      skipFactor,
    };
    const moreKeys = keys.filter((name) => name !== key).slice(0, 1);
    const load =
      collectTicks === null
        ? {
            protocol: paxos({ ...options, ...noCollectors }),
            workload: allOperations(limits.remembered, moreKeys),
          }
        : {
            protocol: paxos({ ...options, collectTicks }),
            // With few calls and a clock, registers are left unused for long enough.
            workload: allOperations(0, moreKeys, 2),
            clock: { share: 0.8 },
            // After a disk loss there may never be a quorum again, and the collectors would not
            // come to rest.
            faults: usualFaults,
          };
    return {
      clock: { share: 0.4 },
      ...load,
      survives: spare > 0 ? subsets(acceptors, spare) : [],
      constants: { ...constantsOf(acceptors, prepareQuorum, acceptQuorum), SkipFactor: skipFactor },
    };
  },
});

function constantsOf(
  acceptors: readonly NodeId[],
  prepareQuorum: number,
  acceptQuorum: number,
): Readonly<Record<string, unknown>> {
  const quorumsOf = (size: number) => new Set(subsets(acceptors, size).map((q) => new Set(q)));
  return {
    Acceptor: new Set(acceptors),
    'CasPaxos!MaxBallot': 240_000,
    PrepareQuorum: quorumsOf(prepareQuorum),
    AcceptQuorum: quorumsOf(acceptQuorum),
    Quorum: quorumsOf(majority(acceptors.length)),
  };
}

function subsets(nodes: readonly NodeId[], size: number): readonly (readonly NodeId[])[] {
  if (size === 0) return [[]];
  return nodes.flatMap((node, index) =>
    subsets(nodes.slice(index + 1), size - 1).map((others) => [node, ...others]),
  );
}
