/**
 * Ports and partitions on 127.0.0.1. Nodes reach each other through relays. Members of a cluster
 * advertise one address to all peers, so a relay belongs to the destination, and finds the calling
 * node in /proc.
 */
import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { CommandError } from '../../command/command-error.ts';
import { exitCodes } from '../../command/exit-codes.ts';
import { holdsSocket, socketBetween } from './process-tree.ts';

const host = '127.0.0.1';

interface Link {
  readonly to: string;
  readonly sockets: readonly [near: Socket, far: Socket];
  /**
   * The calling node, or null for a caller that is not a node. It is looked up during the first
   * partition.
   */
  from?: string | null;
}

export class Network {
  readonly #nodes: readonly string[];
  readonly #pidsOf: (node: string) => readonly number[];
  readonly #addresses = new Map<string, { readonly port: number; readonly relay: number }>();
  readonly #relays: Server[] = [];
  readonly #links = new Set<Link>();
  #isolated: string | undefined;
  /** Whether a partition has blocked a connection. */
  hasBlocked = false;

  constructor(nodes: readonly string[], pidsOf: (node: string) => readonly number[]) {
    this.#nodes = nodes;
    this.#pidsOf = pidsOf;
  }

  /** Reserves a port and opens a relay for each node and name. */
  async open(names: readonly string[]): Promise<void> {
    const probes: Server[] = [];
    try {
      for (const node of this.#nodes)
        for (const name of names) {
          probes.push(createServer((socket) => socket.destroy()));
          const port = await listen(probes.at(-1)!);
          this.#relays.push(
            createServer({ noDelay: true }, (near) => this.#forward(near, node, port)),
          );
          this.#addresses.set(`${node} ${name}`, {
            port,
            relay: await listen(this.#relays.at(-1)!),
          });
        }
    } finally {
      await Promise.all(probes.map((probe) => once(probe.close(), 'close')));
    }
  }

  addressOf(node: string, name: string): { readonly port: number; readonly relay: number } {
    const address = this.#addresses.get(`${node} ${name}`);
    if (address !== undefined) return address;
    throw new TypeError(`there is no port ${name} of a node ${node}: see \`nodes\` and \`ports\``);
  }

  isPartitioned(from: string, to: string): boolean {
    return (from === this.#isolated) !== (to === this.#isolated);
  }

  /**
   * Separates the node from all others, or with `undefined` heals the partition. Clients still
   * reach every node.
   */
  isolate(node: string | undefined): void {
    this.#isolated = node;
    for (const link of this.#links) this.#regulate(link);
  }

  close(): void {
    for (const relay of this.#relays) relay.close();
    for (const { sockets } of this.#links) for (const socket of sockets) socket.destroy();
  }

  #forward(near: Socket, to: string, port: number): void {
    const far = connect({ host, port, noDelay: true });
    const link: Link = { to, sockets: [near, far] };
    const join = (source: Socket, sink: Socket): void => {
      source.on('data', (bytes) => sink.write(bytes) || source.pause());
      sink.on('drain', () => this.#regulate(link));
      source.on('error', () => {});
      source.on('close', () => {
        sink.destroySoon();
        if (sink.closed) this.#links.delete(link);
      });
    };
    join(near, far);
    join(far, near);
    this.#links.add(link);
    this.#regulate(link);
  }

  /** A partition delays bytes, as TCP's retransmissions do. It closes no connection. */
  #regulate(link: Link): void {
    const [near, far] = link.sockets;
    if (this.#isolated !== undefined && link.from === undefined) link.from = this.#callerOf(near);
    const isBlocked = typeof link.from === 'string' && this.isPartitioned(link.from, link.to);
    this.hasBlocked ||= isBlocked;
    near[isBlocked || far.writableNeedDrain ? 'pause' : 'resume']();
    far[isBlocked || near.writableNeedDrain ? 'pause' : 'resume']();
  }

  #callerOf({ remotePort = 0, localPort = 0 }: Socket): string | null {
    const socket = socketBetween(remotePort, localPort);
    if (socket === undefined) return null;
    const holds = (node: string): boolean =>
      this.#pidsOf(node).some((pid) => holdsSocket(pid, socket));
    return this.#nodes.find(holds) ?? null;
  }
}

/**
 * Below the ephemeral range, so that no outgoing connection takes a node's port while the node is
 * down.
 */
const portMin = 20_000;
const portCount = 10_000;

async function listen(server: Server): Promise<number> {
  for (let attempt = 0; attempt < 50; attempt++) {
    const port = portMin + Math.floor(Math.random() * portCount);
    if (await once(server.listen(port, host), 'listening').catch(() => false)) return port;
  }
  throw new CommandError(exitCodes.system, `no free port was found on ${host}`);
}
