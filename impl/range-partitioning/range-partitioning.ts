/** A sorted key-value store whose ranges move, split and merge while clients use it. */

import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import { type MapServiceProgram, mapServiceProgram } from './map-service.ts';
import type { Setting } from './message.ts';
import { type ServerProgram, serverProgram } from './server.ts';
import { rangePartitioningShapes } from './shapes.ts';
import { firstMap } from './shard-map.ts';

export type ShardProgram = MapServiceProgram | ServerProgram | ClientProgram;

export interface RangePartitioningOptions {
  /** The map service. */
  readonly service: NodeId;
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /**
   * Where the first ranges begin, in order, and which server has each; default: the first server
   * has everything.
   */
  readonly ranges?: readonly (readonly [from: string, owner: NodeId])[];
  /** The limit of the entries in a copy, and of the rows in a page of a scan; default 100. */
  readonly batch?: number;
  /**
   * The ticks after which a move is aborted, or Infinity. It must allow for copying the largest
   * range; default 1000.
   */
  readonly giveUpAfter?: number;
  /**
   * The ticks without an answer after which a client refreshes its map, or Infinity; default 20.
   */
  readonly lookAfter?: number;
}

/** Throws RangeError for invalid options. */
export function rangePartitioning(options: RangePartitioningOptions): Protocol<ShardProgram> {
  const { service, servers, clients, batch = 100 } = options;
  const { giveUpAfter = 1000, lookAfter = 20 } = options;
  const nodes = [service, ...servers, ...clients];
  if (new Set(nodes).size < nodes.length) throw new RangeError('two nodes have one name');
  checkPositive({ batch, giveUpAfter, lookAfter });
  const ranges = options.ranges ?? [['', servers[0] ?? '']];
  if (ranges[0]?.[0] !== '') throw new RangeError('the first range must begin with the empty text');
  if (ranges.some(([from], index) => index > 0 && from <= (ranges[index - 1]?.[0] ?? '')))
    throw new RangeError('ranges must be in the order of their keys');
  if (!ranges.every(([, owner]) => servers.includes(owner)))
    throw new RangeError('each range must have one of the servers');
  const first = firstMap(ranges.map(([from, owner]) => ({ from, owner })));
  const setting: Setting = { service, servers, first, batch, giveUpAfter, lookAfter };
  const programs = {
    service: mapServiceProgram(setting),
    server: serverProgram(setting),
    client: clientProgram(setting),
  };
  const protocol: Protocol<ShardProgram> = {
    name: 'range-partitioning',
    nodes,
    clients,
    program(node) {
      if (node === service) return programs.service;
      return servers.includes(node) ? programs.server : programs.client;
    },
  };
  const checked = inPieces(validated(protocol, rangePartitioningShapes(options)));
  return withOptions(
    checked,
    { ...options, ranges },
    {
      fixed: ['service', 'servers', 'ranges'],
      changeable: ['clients', 'batch', 'giveUpAfter', 'lookAfter'],
    },
  );
}
