/**
 * COPS with get-transactions (Lloyd, Freedman, Kaminsky and Andersen, SOSP 2011): causal+
 * consistency across data centres.
 */

import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NamedValues, NodeId, Protocol } from '../protocol.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import { copsShapes } from './shapes.ts';
import { type ShardProgram, shardProgram } from './shard-program.ts';

export interface CopsOptions {
  /**
   * The shards of each data centre. Their numbers may differ. Stored data depends on these lists
   * and their order.
   */
  readonly sites: NamedValues<readonly NodeId[]>;
  /** The home data centre of each client. */
  readonly clients: NamedValues<string>;
  /** How often a client repeats a request; default 10. */
  readonly retryTicks?: number;
  /** How often a shard retransmits writes, and how many to each peer; default 15 and 256. */
  readonly resendTicks?: number;
  readonly resendMax?: number;
  /**
   * How often a shard polls for the global checkpoint; default 25. `Infinity` turns collection off.
   */
  readonly pollTicks?: number;
}

/** Throws RangeError if the options describe no valid cluster. */
export function copsCausal(options: CopsOptions): Protocol<ShardProgram | ClientProgram> {
  const { retryTicks = 10, resendTicks = 15, resendMax = 256, pollTicks = 25 } = options;
  const numbers = { retryTicks, resendTicks, resendMax, pollTicks };
  checkPositive(numbers);
  const sites = new Map(Object.entries(options.sites));
  const homes = new Map(Object.entries(options.clients));
  const config = { sites, shards: [...sites.values()].flat(), ...numbers };
  if (sites.size < 2) throw new RangeError('there must be at least two data centres');
  const programs = new Programs<ShardProgram | ClientProgram>();
  for (const [site, shards] of sites) {
    if (shards.length === 0) throw new RangeError(`the data centre ${site} has no shard`);
    for (const shard of shards) programs.set(shard, shardProgram(config, site));
  }
  for (const [client, home] of homes) {
    if (!sites.has(home)) throw new RangeError(`the home of ${client} is not a data centre`);
    programs.set(client, clientProgram(config, home));
  }
  const clients = [...homes.keys()];
  const protocol = protocolOf('cops-causal', programs, clients);
  const checked = inPieces(validated(protocol, copsShapes([...sites.keys()], clients)));
  return withOptions(
    checked,
    { ...options, ...numbers },
    {
      fixed: ['sites'],
      changeable: ['clients', 'retryTicks', 'resendTicks', 'resendMax', 'pollTicks'],
    },
  );
}
