/**
 * Single-decree Paxos, also called the synod protocol: consensus on one value, as in
 * specs/paxos/Paxos.tla. An acceptor that has lost its disk must not be started again, since this
 * protocol cannot distinguish it from a new one.
 */

import { withOptions } from '../../lib/option-classes.ts';
import { text, variants } from '../../lib/validation/shape.ts';
import { type Shapes, validated } from '../../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../../protocol.ts';
import { acceptorProgram } from './acceptor.ts';
import { type Propose, proposerProgram } from './proposer.ts';

export interface SingleDecreeOptions {
  readonly acceptors: readonly NodeId[];
  /** The clients. All nodes must list them in the same order, which assigns the ballots. */
  readonly proposers: readonly NodeId[];
  /** The number of ballots after which a call ends with `info`; default 12. */
  readonly attemptsMax?: number;
  /**
   * The timeout of the first ballot; default 10. It doubles up to three times, and jitter takes off
   * up to half.
   */
  readonly retryTicks?: number;
}

type SingleDecree = Protocol<typeof acceptorProgram | ReturnType<typeof proposerProgram>>;

/** Throws RangeError for invalid options. */
export function singleDecreePaxos(options: SingleDecreeOptions): SingleDecree {
  const { acceptors, proposers, attemptsMax = 12, retryTicks = 10 } = options;
  const nodes = [...acceptors, ...proposers];
  if (acceptors.length === 0) throw new RangeError('there must be an acceptor');
  if (new Set(nodes).size < nodes.length) throw new RangeError('two nodes have one name');
  for (const [name, count] of Object.entries({ attemptsMax, retryTicks }))
    if (!Number.isSafeInteger(count) || count < 1)
      throw new RangeError(`${name} must be a whole number, and at least 1`);
  const backoff = { retryTicks, retryTicksMax: 8 * retryTicks, jitter: 0.5 };
  const ofProposer = proposerProgram({ acceptors, proposers, attemptsMax, backoff });
  const protocol: SingleDecree = {
    name: 'single-decree-paxos',
    nodes,
    clients: proposers,
    program: (node) => (acceptors.includes(node) ? acceptorProgram : ofProposer),
  };
  const shapes = { operations: variants<Propose>({ propose: { value: text() } }) } satisfies Shapes;
  const checked = validated(protocol, shapes);
  return withOptions(checked, options, {
    fixed: ['acceptors', 'proposers'],
    changeable: ['attemptsMax', 'retryTicks'],
  });
}
