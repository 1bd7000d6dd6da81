/**
 * The network: the chain consists of connections, and all other messages are datagrams (paper,
 * section 3).
 */
import type { LinkAssumption, NodeId } from 'lockstep/model';
import { isDatagram } from './mapping.ts';

const connection: LinkAssumption = { order: 'fifo', lossy: false, duplicating: false };
const datagrams: LinkAssumption = { order: 'any', lossy: true, duplicating: true };

export function links(
  servers: readonly NodeId[],
): (source: NodeId, dest: NodeId, type: string) => LinkAssumption {
  return (source, dest, type) =>
    !isDatagram(type) && servers.includes(source) && servers.includes(dest)
      ? connection
      : datagrams;
}
