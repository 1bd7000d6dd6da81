/**
 * A protocol's nodes on this machine, one process each, and the history of their clients. The
 * caller kills and restarts nodes. Each node stores its data in its own folder.
 */
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import type { Model } from '../../harness/conformance/api.ts';
import {
  emptyDisk,
  openOperation,
  type RecordedOperation,
  type World,
} from '../../harness/simulation/api.ts';
import type { NodeId, Outcome, Protocol } from '../../impl/protocol.ts';
import { entryOf } from '../../impl/runtime/folder.ts';
import type { Ports } from '../../impl/runtime/node.ts';
import type { LocatedModel } from '../models/located-model.ts';
import type { ClusterAddresses } from './addresses.ts';
import { type ListenSettings, listenerClients, protocolToServe } from './listen-scope.ts';
import { Member } from './member.ts';
import type { FaultCounts, FaultRates } from './network-faults.ts';
import { inChildProcess, inThisProcess, type OpenChannel } from './node-channel.ts';
import { withinBounds } from './run-scope.ts';

export interface ClusterOptions {
  readonly tickMillis: number;
  /** See impl/runtime/node.ts. */
  readonly keepsRecords?: boolean;
  /** Enables injected disk failures (faulty-disk.ts). */
  readonly hasFaultyDisks?: boolean;
  /** See NodeOptions, but the default is true: a test must not overlook a bug. */
  readonly haltsOnBadMessage?: boolean;
  /** See node-process.ts. */
  readonly keepsJournal?: boolean;
  /** The number of servers, if not the model's default. */
  readonly servers?: number | undefined;
  /** The node addresses of a multi-machine cluster. */
  readonly places?: ClusterAddresses | undefined;
  /** Present if the cluster serves outside clients. */
  readonly listening?: ListenSettings | undefined;
  /** See impl/runtime/node.ts. */
  readonly changesNodes?: boolean;
  /** Nodes of this machine that are never started. */
  readonly lost?: readonly NodeId[];
  /** Where the nodes run. Default: each in a child process. */
  readonly openChannel?: OpenChannel;
  /**
   * Called before a node starts. `starts` already includes this start, and no later start may reuse
   * its number.
   */
  readonly onStart?: () => void;
  /** Called when a running node stops. */
  readonly onEnd: (node: NodeId, why: string) => void;
  /** See `onWarning` in impl/runtime/node.ts. */
  readonly onWarning?: (node: NodeId, text: string) => void;
}

/** An operation with its real-time timestamps. */
export interface TimedOperation extends RecordedOperation {
  /** Milliseconds since the cluster was made. */
  readonly begun: number;
  readonly ended?: number;
}

export class Cluster {
  readonly model: LocatedModel;
  /**
   * The protocol without the listener's clients, which workloads and `lockstep call` do not see.
   */
  readonly protocol: Protocol;
  readonly members: ReadonlyMap<NodeId, Member>;
  /** The protocol that the nodes run. */
  readonly served: Protocol;
  /** The listener's clients, which run in this process. */
  readonly listenerMembers: ReadonlyMap<NodeId, Member>;
  readonly #options: ClusterOptions;
  readonly #starts = new Map<NodeId, number>();
  #folder = '';
  #cluster = '';
  #history: TimedOperation[] = [];
  #time = 0;
  readonly #createdMillis = Date.now();
  #isOver = false;

  constructor(model: LocatedModel, options: ClusterOptions) {
    this.model = options.keepsJournal === true ? withinBounds(model) : model;
    this.served = protocolToServe(this.model, options);
    const { nodes, clients } = this.served;
    const pooled =
      options.listening === undefined ? [] : listenerClients.filter((node) => nodes.includes(node));
    const isOwn = (node: NodeId): boolean => !pooled.includes(node);
    this.protocol =
      pooled.length === 0
        ? this.served
        : { ...this.served, nodes: nodes.filter(isOwn), clients: clients.filter(isOwn) };
    this.#options = options;
    const ended = ({ self }: Member, why: string): void => {
      this.#announcePorts();
      options.onEnd(self, why);
    };
    const here = (options.places?.here ?? this.protocol.nodes).filter(
      (node) => !options.lost?.includes(node),
    );
    const membersOf = (names: readonly NodeId[], openChannel: OpenChannel): Map<NodeId, Member> =>
      new Map(
        names.map((node) => [
          node,
          new Member(node, ended, (text) => options.onWarning?.(node, text), openChannel),
        ]),
      );
    this.members = membersOf(here, options.openChannel ?? inChildProcess);
    this.listenerMembers = membersOf(pooled, inThisProcess);
  }

  get history(): readonly TimedOperation[] {
    return this.#history;
  }

  /** Whether the nodes keep journals (test-drive/journal-events.ts). */
  get keepsJournal(): boolean {
    return this.#options.keepsJournal === true;
  }

  get hasFaultyDisks(): boolean {
    return this.#options.hasFaultyDisks === true;
  }

  /** Whether the cluster has stopped, so that no node can start. */
  get isOver(): boolean {
    return this.#isOver;
  }

  /** How often each node has been started on these disks, across all runs. */
  get starts(): ReadonlyMap<NodeId, number> {
    return this.#starts;
  }

  /**
   * Starts all nodes. All listen before any takes its first step. Rejects with the error of a node
   * that cannot start.
   */
  async open(folder: string, starts: ReadonlyMap<NodeId, number> = new Map()): Promise<void> {
    this.#folder = folder;
    // All machines must agree on the cluster name without communicating. The shared secret keeps
    // others out.
    this.#cluster = this.#options.places === undefined ? randomUUID() : this.model.name;
    this.#history = [];
    this.#starts.clear();
    for (const [node, count] of starts) this.#starts.set(node, count);
    const members = this.#all();
    await Promise.all(members.map((member) => this.#open(member)));
    for (const member of members) member.start(this.#portsFor(member));
  }

  /** Restarts a stopped node from its disk. */
  async start(node: NodeId): Promise<void> {
    const member = this.#member(node);
    await this.#open(member);
    member.start(this.#portsFor(member));
    this.#announcePorts();
  }

  async #open(member: Member): Promise<void> {
    if (this.#isOver) throw new Error('the cluster has stopped');
    const { self } = member;
    const { places } = this.#options;
    this.#starts.set(self, (this.#starts.get(self) ?? 0) + 1);
    this.#options.onStart?.();
    await member.open({
      protocol: this.model.word,
      self,
      folder: folderOf(this.#folder, self),
      cluster: this.#cluster,
      tickMillis: this.#options.tickMillis,
      keepsRecords: this.#options.keepsRecords ?? false,
      hasFaultyDisk: this.#options.hasFaultyDisks ?? false,
      keepsJournal: this.#options.keepsJournal ?? false,
      // A journal is checked against the specification, whose integers are small.
      wallOriginMillis: this.keepsJournal ? this.#createdMillis : 0,
      servers: this.#options.servers,
      listening: this.#options.listening,
      haltsOnBadMessage: this.#options.haltsOnBadMessage ?? true,
      changesNodes: this.#options.changesNodes ?? false,
      ...(places === undefined
        ? {}
        : { listen: places.addresses.get(self), secret: places.secret }),
    });
  }

  /**
   * Returns undefined, with no effect, if the node is down or busy or does not accept the
   * operation.
   */
  async call(node: NodeId, operation: unknown): Promise<Outcome | undefined> {
    const member = this.members.get(node);
    if (member?.isUp !== true || openOperation(this.world(), node) !== undefined) return undefined;
    const begun = performance.now();
    const entry = { process: node, operation, invoke: this.#tick(), begun };
    const history = this.#history;
    history.push(entry);
    const outcome = await member.call(operation);
    const at = history.lastIndexOf(entry);
    if (outcome === undefined) history.splice(at, 1);
    else if (outcome.type === 'info') history[at] = { ...entry, outcome };
    else history[at] = { ...entry, outcome, return: this.#tick(), ended: performance.now() };
    return outcome;
  }

  input(node: NodeId, input: unknown): void {
    this.members.get(node)?.send({ kind: 'input', input });
  }

  setFaultRates(networkFaults: FaultRates): void {
    for (const member of this.members.values()) member.send({ kind: 'fault rates', networkFaults });
  }

  look(): void {
    for (const member of this.members.values()) member.look();
  }

  /** The next position in the history. */
  get position(): number {
    return this.#time;
  }

  /** The message fault counts across restarts. A killed node contributes its last report. */
  get networkFaults(): FaultCounts {
    const all = [...this.members.values()].map(({ networkFaults }) => networkFaults);
    const sum = (name: keyof FaultCounts) => all.reduce((total, each) => total + each[name], 0);
    return {
      lost: sum('lost'),
      late: sum('late'),
      doubled: sum('doubled'),
      dropped: sum('dropped'),
    };
  }

  /** Resolves when every running node has reported its state after this call. */
  async seen(): Promise<void> {
    await Promise.all([...this.members.values()].map((member) => member.seen()));
  }

  /**
   * The observable system state: the nodes' last reports and the client history. Disks and network
   * are empty.
   */
  world(): World {
    const nodes = this.protocol.nodes.map((node) => {
      // The state of nodes on other machines is unknown.
      const { isUp = false, state } = this.members.get(node) ?? {};
      const crashes = (this.#starts.get(node) ?? 1) - 1;
      const known = { up: isUp, state, records: [], disk: emptyDisk, timers: new Map(), crashes };
      return [node, known] as const;
    });
    return {
      protocol: this.protocol,
      options: (this.model as Model).replay.options,
      nodes: new Map(nodes),
      network: { inFlight: [], everSent: [], blocked: new Set() },
      time: this.#time,
      history: this.#history,
    };
  }

  /** Stops all nodes. Their processes are reused for the next cluster. */
  async close(): Promise<void> {
    await Promise.all(this.#all().map((member) => member.close()));
  }

  /** Resolves when all processes have exited. */
  async end(): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#all().map((member) => member.end()));
  }

  #tick(): number {
    this.#time += 1;
    return this.#time;
  }

  #all(): readonly Member[] {
    return [...this.members.values(), ...this.listenerMembers.values()];
  }

  /**
   * The listener's clients do not connect to each other, which would take a thousand connections.
   */
  #portsFor(member: Member): Ports {
    if (this.#options.places !== undefined) return this.#options.places.addresses;
    const members = this.listenerMembers.has(member.self)
      ? [...this.members.values()]
      : this.#all();
    return new Map(
      members.flatMap(({ self, port }) => (port === undefined ? [] : [[self, port] as const])),
    );
  }

  #announcePorts(): void {
    for (const member of this.#all()) member.send({ kind: 'ports', ports: this.#portsFor(member) });
  }

  #member(node: NodeId): Member {
    const member = this.members.get(node) ?? this.listenerMembers.get(node);
    if (member === undefined) throw new Error(`there is no node ${node}`);
    return member;
  }
}

/** The data folder of a node. */
export function folderOf(cluster: string, node: NodeId): string {
  return join(cluster, 'nodes', entryOf(node));
}
