/**
 * A key-value store on CASPaxos (Rystsov 2018). Single-decree Paxos is in single-decree/, and
 * Multi-Paxos in impl/multi-paxos/.
 */

import { withOptions } from '../lib/option-classes.ts';
import { checkQuorums, majority } from '../lib/quorum.ts';
import { checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import { type CollectingProgram, collectingProgram } from './collector.ts';
import type { Setting } from './message.ts';
import { paxosShapes } from './shapes.ts';
import { type SingleDecreeOptions, singleDecreePaxos } from './single-decree/single-decree.ts';

export { type SingleDecreeOptions, singleDecreePaxos };

export interface PaxosOptions {
  readonly acceptors: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /**
   * How many acceptors a client must have promises from before it proposes; default: a majority.
   */
  readonly prepareQuorum?: number;
  /**
   * How many must accept a proposal. The two quorums together must exceed the number of acceptors,
   * so that they intersect.
   */
  readonly acceptQuorum?: number;
  /** How many requests a register remembers, so that none is executed twice; default 32. */
  readonly remembered?: number;
  /** How often a client tries before it gives up; default 12. */
  readonly attemptsMax?: number;
  /**
   * A ballot with priority skips 4, 8 or 16 times this many rounds; default 256, because a near
   * rival uses many during one distant round trip.
   */
  readonly skipFactor?: number;
  /**
   * The interval at which a client retransmits the removal of an empty register; default 20.
   * `Infinity` disables it.
   */
  readonly removalTicks?: number;
  /**
   * How many removals a client tracks while an acceptor is down; default 256. The acceptors collect
   * the registers of older ones.
   */
  readonly removalsMax?: number;
  /**
   * How many removals are retransmitted at a time, which bounds the traffic to an acceptor that is
   * down; default 16.
   */
  readonly removalBatchMax?: number;
  /**
   * How long an empty register is unused before an acceptor collects it; default 200. `Infinity`
   * disables that.
   */
  readonly collectTicks?: number;
}

/** Throws RangeError for invalid options. */
export function paxos(options: PaxosOptions): Protocol<CollectingProgram | ClientProgram> {
  const { acceptors, clients, remembered = 32, attemptsMax = 12, removalTicks = 20 } = options;
  const { collectTicks = 200, removalsMax = 256, removalBatchMax = 16, skipFactor = 256 } = options;
  const quorum = majority(acceptors.length);
  const { prepareQuorum = quorum, acceptQuorum = quorum } = options;
  const nodes = [...acceptors, ...clients];
  if (new Set(nodes).size < nodes.length) throw new RangeError('two nodes have one name');
  if (!Number.isSafeInteger(remembered) || remembered < 1)
    throw new RangeError('remembered must be a whole number, and at least 1');
  if (!Number.isSafeInteger(attemptsMax) || attemptsMax < 1)
    throw new RangeError('attemptsMax must be a whole number, and at least 1');
  if (!Number.isInteger(skipFactor) || skipFactor < 1 || skipFactor > 65_536)
    throw new RangeError('skipFactor must be a whole number from 1 to 65,536');
  if (!(removalTicks >= 1)) throw new RangeError('removalTicks must be at least 1');
  if (!(collectTicks >= 1)) throw new RangeError('collectTicks must be at least 1');
  checkPositive({ removalsMax, removalBatchMax });
  checkQuorums({ prepareQuorum, acceptQuorum }, acceptors.length);
  const setting: Setting = {
    acceptors,
    prepareQuorum,
    acceptQuorum,
    remembered,
    attemptsMax,
    skipFactor,
    removalTicks,
    removalsMax,
    removalBatchMax,
    collectTicks,
  };
  const ofAcceptor = collectingProgram(setting);
  const ofClient = clientProgram(setting);
  const protocol: Protocol<CollectingProgram | ClientProgram> = {
    name: 'paxos',
    nodes,
    clients,
    program: (node) => (acceptors.includes(node) ? ofAcceptor : ofClient),
  };
  const checked = validated(protocol, paxosShapes(acceptors));
  return withOptions(
    checked,
    { ...options, ...setting },
    {
      fixed: ['acceptors', 'prepareQuorum', 'acceptQuorum', 'remembered'],
      changeable: [
        'clients',
        'attemptsMax',
        'skipFactor',
        'removalTicks',
        'removalsMax',
        'removalBatchMax',
        'collectTicks',
      ],
    },
  );
}
