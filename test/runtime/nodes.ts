/** The real nodes of a protocol in this process, which a test stops and starts one by one. */
import { join } from 'node:path';
import { expect } from 'vitest';
import type { NodeId, Protocol } from '../../impl/protocol.ts';
import { systemCalls } from '../../impl/runtime/file-calls.ts';
import { readIdentity } from '../../impl/runtime/identity.ts';
import type { NodeOptions } from '../../impl/runtime/node.ts';
import { PeerPositions } from '../../impl/runtime/peer-positions.ts';
import { openKeeper, type Watched } from './keeper.ts';
import { temporaryFolder } from './temporary-folder.ts';

export interface Nodes {
  folder(self: NodeId): string;
  /** The node since its last start. */
  at(self: NodeId): Watched;
  /** Nodes that run are stopped first. */
  start(selves: readonly NodeId[], options?: Partial<NodeOptions>): Promise<void>;
  stop(...selves: readonly NodeId[]): void;
  /** Resolves when each running node knows the latest start of each other one. */
  heardAll(): Promise<void>;
}

/** Whether the node in `folder` would refuse the peer's folder as it was before its last start. */
export function knowsLastStart(folder: string, peerFolder: string): boolean {
  const { node = '', disk = '', timeline = [] } = readIdentity(peerFolder, systemCalls) ?? {};
  const earlier = timeline.slice(0, -1).map((start) => ({ ...start, writes: Infinity }));
  return new PeerPositions(folder, systemCalls).hasGoneBack(node, disk, earlier);
}

/** Starts all nodes. */
export async function nodesOf(
  protocol: Protocol,
  shared: Partial<NodeOptions> = {},
): Promise<Nodes> {
  const home = temporaryFolder();
  const all = new Map<NodeId, Watched>();
  const ports = new Map<NodeId, number>();
  const nodes: Nodes = {
    folder: (self) => join(home, self),
    at: (self) => all.get(self) as Watched,
    async start(selves, options) {
      nodes.stop(...selves);
      for (const self of selves) {
        all.set(
          self,
          await openKeeper(nodes.folder(self), { protocol, self, ...shared, ...options }),
        );
        ports.set(self, nodes.at(self).node.port);
      }
      for (const self of selves) nodes.at(self).node.start(ports);
      for (const { node } of all.values()) node.lead(ports);
    },
    stop(...selves) {
      for (const self of selves) {
        all.get(self)?.node.close();
        ports.delete(self);
      }
      for (const { node } of all.values()) node.lead(ports);
    },
    async heardAll() {
      const folders = [...ports.keys()].map(nodes.folder);
      const hasHeard = (own: string): boolean =>
        folders.every((other) => other === own || knowsLastStart(own, other));
      await expect.poll(() => folders.every(hasHeard), { interval: 5 }).toBe(true);
    },
  };
  await nodes.start(protocol.nodes);
  return nodes;
}
