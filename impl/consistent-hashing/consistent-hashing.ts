/** A replicated key-value store on a hash ring, which nodes join and leave while clients use it. */

import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import { ringOf } from './ring.ts';
import { type RingServiceProgram, ringServiceProgram } from './ring-service.ts';
import { type ServerProgram, serverProgram } from './server.ts';
import { consistentHashingShapes } from './shapes.ts';
import type { Setting } from './view.ts';

export type RingProgram = RingServiceProgram | ServerProgram | ClientProgram;

export interface ConsistentHashingOptions {
  /** The node that decides on the membership. */
  readonly service: NodeId;
  /**
   * The nodes that may be on the ring. A restart of all nodes may append further ones, if `first`
   * stays.
   */
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** The initial members; default: all servers. */
  readonly first?: readonly NodeId[];
  /** The replication factor; default 3. */
  readonly copies?: number;
  /** The number of virtual nodes of each server; default 64. */
  readonly placesEach?: number;
  /** The entries in a streamed batch, which may have a few more; default 100. */
  readonly batch?: number;
}

/** Throws RangeError for invalid options. */
export function consistentHashing(options: ConsistentHashingOptions): Protocol<RingProgram> {
  const { service, servers, clients, first = servers } = options;
  const { copies = 3, placesEach = 64, batch = 100 } = options;
  const nodes = [service, ...servers, ...clients];
  if (new Set(nodes).size < nodes.length) throw new RangeError('two nodes have one name');
  for (const [name, value] of Object.entries({ copies, placesEach, batch }))
    if (!Number.isSafeInteger(value) || value < 1)
      throw new RangeError(`${name} must be a whole number, and at least 1`);
  if (!first.every((node) => servers.includes(node)))
    throw new RangeError('only servers can be on the ring');
  const members = [...new Set(first)];
  if (members.length < copies) throw new RangeError('copies must not exceed the first members');
  const setting: Setting = {
    service,
    servers,
    copies,
    batch,
    ring: ringOf(servers, placesEach),
    first: { version: 1, old: members, new: members },
  };
  const programs = {
    service: ringServiceProgram(setting),
    server: serverProgram(setting),
    client: clientProgram(setting),
  };
  const protocol: Protocol<RingProgram> = {
    name: 'consistent-hashing',
    nodes,
    clients,
    program(node) {
      if (node === service) return programs.service;
      return servers.includes(node) ? programs.server : programs.client;
    },
  };
  const checked = inPieces(validated(protocol, consistentHashingShapes(options)));
  return withOptions(
    checked,
    { ...options, first, copies, placesEach },
    {
      fixed: ['service', 'servers', 'first', 'placesEach', 'copies'],
      changeable: ['clients', 'batch'],
      growing: ['servers'],
    },
  );
}
