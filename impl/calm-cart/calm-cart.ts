/**
 * A replicated shopping cart without coordination (Hellerstein and Alvaro, "Keeping CALM", CACM
 * 2020).
 */

import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import { type ReplicaProgram, replicaProgram } from './replica.ts';
import { cartShapes } from './shapes.ts';

export interface CartOptions {
  readonly replicas: readonly NodeId[];
  /** The n-th client begins at the n-th replica, round robin. */
  readonly clients: readonly NodeId[];
  /** How many updates a cart takes; default 200. */
  readonly updatesMax?: number;
  /**
   * How long a client waits before it tries the next replica, and a replica for the facts of a
   * checkout; default 10.
   */
  readonly retryTicks?: number;
  /** How often a replica retransmits facts, and how many to each peer; default 15 and 256. */
  readonly gossipTicks?: number;
  readonly gossipMax?: number;
}

/** Throws RangeError if the options describe no valid cluster. */
export function calmCart(options: CartOptions): Protocol<ReplicaProgram | ClientProgram> {
  const {
    replicas,
    clients,
    updatesMax = 200,
    retryTicks = 10,
    gossipTicks = 15,
    gossipMax = 256,
  } = options;
  const numbers = { updatesMax, retryTicks, gossipTicks, gossipMax };
  checkPositive({ ...numbers, 'the number of replicas': replicas.length });
  const config = { replicas, ...numbers };
  const programs = new Programs<ReplicaProgram | ClientProgram>();
  for (const replica of replicas) programs.set(replica, replicaProgram(config));
  for (const [index, client] of clients.entries())
    programs.set(client, clientProgram(config, replicas[index % replicas.length] as NodeId));
  const checked = inPieces(
    validated(protocolOf('calm-cart', programs, clients), cartShapes(clients)),
  );
  return withOptions(
    checked,
    { ...options, ...numbers },
    {
      fixed: ['replicas', 'updatesMax'],
      changeable: ['clients', 'retryTicks', 'gossipTicks', 'gossipMax'],
    },
  );
}
