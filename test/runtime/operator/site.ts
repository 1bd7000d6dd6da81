/** The folders of one copy of the cluster, and the nodes that run in them, in this process. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { NodeId, Outcome } from '../../../impl/protocol.ts';
import type { NodeOptions, RealNode } from '../../../impl/runtime/node.ts';
import { knowsLastStart } from '../nodes.ts';
import { withoutSyncs } from '../temporary-folder.ts';
import { allNodes, client, servers } from './moves.ts';

/** How a version of Lockstep opens a node of the cluster. */
export type Version = (options: Omit<NodeOptions, 'protocol'>) => Promise<RealNode>;

export interface Report {
  readonly node: NodeId;
  readonly text: string;
  /** The node has stopped, or has refused to start. */
  readonly isStop: boolean;
}

/** Resolves when the condition holds or the time is over. A short time only makes a case weaker. */
export async function until(holds: () => boolean, millis: number): Promise<void> {
  for (const end = performance.now() + millis; !holds() && performance.now() < end; )
    await pause(5);
}

export class Site {
  readonly home: string;
  readonly reports: Report[] = [];
  readonly #running = new Map<NodeId, RealNode>();
  #startedAt = 0;

  constructor(home: string) {
    this.home = home;
  }

  folder(node: NodeId): string {
    return join(this.home, node);
  }

  get ports(): ReadonlyMap<NodeId, number> {
    return new Map([...this.#running].map(([node, { port }]) => [node, port]));
  }

  /** Starts those of the nodes that are down. `others` has the addresses of the rest. */
  async start(
    nodes: readonly NodeId[],
    open: Version,
    others: ReadonlyMap<NodeId, number> = new Map(),
  ): Promise<void> {
    const opened: RealNode[] = [];
    if (this.#running.size === 0) this.#startedAt = this.reports.length;
    for (const self of nodes.filter((node) => !this.#running.has(node))) {
      const onHalt = (text: string): void => {
        this.#running.delete(self);
        this.reports.push({ node: self, text, isStop: true });
      };
      const onWarning = (text: string) => this.reports.push({ node: self, text, isStop: false });
      const options = { self, folder: this.folder(self), cluster: 'shop', tickMillis: 3 };
      await open({ ...options, calls: withoutSyncs, onHalt, onWarning }).then(
        (node) => opened.push(node) && this.#running.set(self, node),
        (error: Error) => onHalt(error.message),
      );
    }
    const ports = new Map([...others, ...this.ports]);
    for (const node of opened) node.start(ports);
    for (const node of this.#running.values()) node.lead(ports);
  }

  stop(nodes: readonly NodeId[] = allNodes): void {
    for (const node of nodes) {
      this.#running.get(node)?.close();
      this.#running.delete(node);
    }
  }

  /**
   * Undefined if there is no outcome in time. A cluster that has reported something gets little.
   */
  async call(operation: unknown): Promise<Outcome | undefined> {
    let outcome: Outcome | undefined;
    void this.#running
      .get(client)
      ?.call(operation)
      ?.then((result) => {
        outcome = result;
      });
    const isOver = (): boolean =>
      outcome !== undefined ||
      !this.#running.has(client) ||
      servers.filter((node) => this.#running.has(node)).length < 2;
    await until(isOver, 700);
    await until(() => isOver() || this.reports.length > this.#startedAt, 5_000);
    return outcome;
  }

  /** Waits until any two of these nodes have heard or refused each other, if both run. */
  async settle(nodes: readonly NodeId[]): Promise<void> {
    const names = (node: NodeId, peer: NodeId): boolean =>
      this.reports
        .slice(this.#startedAt)
        .some((one) => one.node === node && one.text.includes(peer));
    const isSettled = (node: NodeId, peer: NodeId): boolean =>
      node === peer ||
      ![node, peer].every((one) => this.#running.has(one) && this.#isWhole(one)) ||
      names(node, peer) ||
      names(peer, node) ||
      knowsLastStart(this.folder(node), this.folder(peer));
    await until(() => nodes.every((node) => nodes.every((peer) => isSettled(node, peer))), 5_000);
  }

  #isWhole(node: NodeId): boolean {
    return ['node.json', 'peers'].every((name) => existsSync(join(this.folder(node), name)));
  }
}
