/**
 * Chain replication (van Renesse and Schneider, OSDI 2004): the configured protocol. Updates enter
 * at the head, the tail answers, servers fail and are added while the chain works. CRAQ (Terrace
 * and Freedman, USENIX ATC 2009) is an operation of its own: a `read` is answered by any server.
 */

import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { clientProgram } from './client.ts';
import { masterProgram } from './master.ts';
import type { Configuration } from './message.ts';
import { serverProgram } from './server-program.ts';
import { chainReplicationShapes } from './shapes.ts';

export interface ChainOptions {
  readonly servers: readonly NodeId[];
  /** The initial chain, head first; the other servers are spares. */
  readonly founders: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** Default: `master`. */
  readonly master?: NodeId;
  /** The target length of the chain. */
  readonly chainLength: number;
  /** How often a client sends a request before it gives up; default 6. */
  readonly attemptsMax?: number;
  /** The routing of requests, see client.ts; default `chain`. */
  readonly asks?: 'chain' | 'everybody';
}

/** The initial configuration of every node. */
export function firstConfiguration({
  servers,
  founders,
}: Pick<ChainOptions, 'servers' | 'founders'>): Configuration {
  const incarnations = servers.map((server) => [server, founders.includes(server) ? 1 : 0]);
  return { epoch: 1, chain: founders, incarnation: Object.fromEntries(incarnations) };
}

/**
 * Throws TypeError if the initial chain is empty, or has a node that is not a server, and
 * RangeError for an invalid number.
 */
export function chainReplication(options: ChainOptions): Protocol {
  const { servers, founders, clients, chainLength, attemptsMax = 6, asks = 'chain' } = options;
  const { master = 'master' } = options;
  if (founders.length === 0 || !founders.every((founder) => servers.includes(founder))) {
    throw new TypeError(`founders must be some of the servers: ${founders.join(', ')}`);
  }
  checkPositive({ chainLength, attemptsMax });
  const firstConfig = firstConfiguration(options);
  const roles = {
    server: serverProgram({ master, firstConfig }),
    master: masterProgram({ firstConfig, chainLength, clients }),
    client: clientProgram({ servers, firstConfig, attemptsMax, asks }),
  };
  const protocol: Protocol = {
    name: 'chain-replication',
    nodes: [...servers, master, ...clients],
    clients,
    program(node) {
      if (servers.includes(node)) return roles.server;
      return node === master ? roles.master : roles.client;
    },
  };
  const checked = inPieces(validated(protocol, chainReplicationShapes(master, servers)));
  return withOptions(
    checked,
    { ...options, master },
    {
      fixed: ['servers', 'founders', 'master'],
      changeable: ['clients', 'chainLength', 'attemptsMax', 'asks'],
    },
  );
}
