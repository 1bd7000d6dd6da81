/** The real nodes of a protocol in this process, which a test stops and starts one by one. */
import { join } from 'node:path';
import type { NodeId, Protocol } from '../../impl/protocol.ts';
import type { NodeOptions } from '../../impl/runtime/node.ts';
import { openKeeper, type Watched } from './keeper.ts';
import { temporaryFolder } from './temporary-folder.ts';

export interface Nodes {
  folder(self: NodeId): string;
  /** The node since its last start. */
  at(self: NodeId): Watched;
  /** Nodes that run are stopped first. */
  start(selves: readonly NodeId[], options?: Partial<NodeOptions>): Promise<void>;
  stop(...selves: readonly NodeId[]): void;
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
  };
  await nodes.start(protocol.nodes);
  return nodes;
}
