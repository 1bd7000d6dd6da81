/**
 * Multi-Paxos with a stable leader (Lamport, Paxos Made Simple, section 3; Chandra, Griesemer and
 * Redstone, Paxos Made Live): a replicated key-value store with one instance of Paxos for each slot
 * of a log. The set of servers is fixed.
 */

import { operationShape } from '../lib/key-value.ts';
import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { giveUp, type Shapes, validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { clientProgram } from './client.ts';
import { serverProgram } from './server-program.ts';

export interface MultiPaxosOptions {
  /** All nodes must list them in the same order, which assigns the ballots. */
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /**
   * The interval of the leader's heartbeats and retransmissions; default 5. Models disable them
   * with `Infinity`.
   */
  readonly heartbeatTicks?: number;
  /**
   * The silence after which followers give up their leader, and the leader its followers;
   * default 20. At least two heartbeats.
   */
  readonly electionTicks?: number;
  /**
   * The time after which a client tries the next server; default 10. `Infinity` disables retries.
   */
  readonly retryTicks?: number;
  /**
   * The number of applied commands that a server keeps; default 256. A peer that lags further gets
   * a snapshot.
   */
  readonly retained?: number;
  /**
   * A follower that lacks a chosen command stops voting when it holds this many votes; default 512.
   */
  readonly votesMax?: number;
  /** A larger message or record is split into pieces; default and at most 16 MiB. */
  readonly frameBytes?: number;
  /** For models: no server campaigns with a higher ballot. */
  readonly ballotMax?: number;
}

/** Throws RangeError for invalid options. */
export function multiPaxos(options: MultiPaxosOptions): Protocol {
  const { servers, clients, heartbeatTicks = 5, electionTicks = 20, retryTicks = 10 } = options;
  const { retained = 256, votesMax = 512, ballotMax = Number.MAX_SAFE_INTEGER } = options;
  const nodes = [...servers, ...clients];
  if (servers.length === 0) throw new RangeError('there must be a server');
  if (new Set(nodes).size < nodes.length) throw new RangeError('two nodes have one name');
  for (const [name, count] of Object.entries({ electionTicks, retained, votesMax, ballotMax }))
    if (!Number.isSafeInteger(count) || count < 1)
      throw new RangeError(`${name} must be a whole number, and at least 1`);
  for (const [name, ticks] of Object.entries({ heartbeatTicks, retryTicks }))
    if (ticks !== Math.floor(ticks) || ticks < 1)
      throw new RangeError(`${name} must be a whole number of at least 1, or Infinity`);
  if (Number.isFinite(heartbeatTicks) && electionTicks < 2 * heartbeatTicks)
    throw new RangeError('electionTicks must be at least twice heartbeatTicks');
  const setting = { servers, heartbeatTicks, electionTicks, retained, votesMax, ballotMax };
  const server = serverProgram(setting);
  const client = clientProgram(servers, retryTicks);
  const protocol: Protocol = {
    name: 'multi-paxos',
    nodes,
    clients,
    program: (node) => (servers.includes(node) ? server : client),
  };
  const shapes = { operations: operationShape, inputs: giveUp } satisfies Shapes;
  const checked = inPieces(validated(protocol, shapes), options.frameBytes);
  return withOptions(
    checked,
    { ...options, ...setting, retryTicks },
    {
      fixed: ['servers'],
      changeable: [
        'clients',
        'heartbeatTicks',
        'electionTicks',
        'retryTicks',
        'retained',
        'votesMax',
        'frameBytes',
        'ballotMax',
      ],
    },
  );
}
