/** A TCP connection: two ordered streams of packets. Each packet arrives in a step of its own, and waits during a partition. */
import type { Address, Network } from './network.ts';
import type { Machine, Origin, World } from './world.ts';

/** Receives what arrives at one end of a connection. */
export interface End {
  /** The process of this end, and the call that used it last. */
  readonly owner: Origin;
  receive(bytes: Buffer, from: Origin): void;
  /** The peer has sent everything. */
  finish(): void;
  reset(): void;
}

/** Listens on a port. */
export type Accept = (connection: Connection) => void;

export type Side = 'client' | 'server';

interface Packet {
  readonly from: Origin;
  readonly data?: { readonly chunks: Buffer[]; readonly step: number };
  arrive(): void;
}

const opposite = { client: 'server', server: 'client' } as const;

export class Connection {
  readonly ends: Partial<Record<Side, End>> = {};
  readonly origin: Origin;
  readonly address: Address;
  readonly clientPort: number;
  /** The calls that have sent something, and have had no answer since. */
  readonly calls = new Set<number>();
  /** Meanwhile packets arrive at once, and are no steps. */
  isInstant = false;
  readonly #world: World;
  readonly #network: Network;
  readonly #queues: Record<Side, Packet[]> = { client: [], server: [] };
  readonly #finished = new Set<Side>();
  #server: Machine | undefined;
  #isBroken = false;

  constructor(world: World, network: Network, address: Address) {
    this.#world = world;
    this.#network = network;
    this.origin = world.origin();
    this.address = address;
    this.clientPort = network.freePort();
  }

  get client(): Machine {
    return this.origin.process.machine;
  }

  get server(): Machine | undefined {
    this.#server ??= this.#network.route(this.client, this.address);
    return this.#server;
  }

  get isOpen(): boolean {
    return this.ends.server !== undefined && !this.#isBroken && this.#finished.size < 2;
  }

  /** The handshake is one step. */
  open(onResult: (isAccepted: boolean) => void): void {
    const arrive = (): void => {
      if (this.#isBroken) return;
      const accept = this.#network.listener<Accept>(this.server, this.address.port);
      this.#isBroken = accept === undefined;
      accept?.(this);
      onResult(accept !== undefined);
    };
    this.#enqueue(this.#queues.client, { from: this.origin, arrive });
  }

  /** What one call writes in one step is one packet. */
  send(side: Side, bytes: Buffer, from: Origin): void {
    if (this.#isBroken || bytes.length === 0) return;
    if (side === 'client') this.calls.add(from.call);
    const step = this.#world.parts.scheduler.steps;
    const last = this.#queues[side].at(-1);
    if (last?.data?.step === step && last.from.call === from.call)
      return void last.data.chunks.push(bytes);
    const chunks = [bytes];
    const arrive = (): void => {
      if (side === 'server') this.calls.delete(from.call);
      this.ends[opposite[side]]?.receive(Buffer.concat(chunks), from);
    };
    this.#enqueue(this.#queues[side], { from, data: { chunks, step }, arrive });
  }

  finish(side: Side): void {
    if (this.#isBroken || this.#finished.has(side)) return;
    this.#finished.add(side);
    const arrive = () => this.ends[opposite[side]]?.finish();
    this.#enqueue(this.#queues[side], { from: this.ends[side]!.owner, arrive });
  }

  /** Data has arrived at a closed socket. The reset follows what that side has sent. */
  reject(side: Side): void {
    if (this.#isBroken) return;
    this.#isBroken = true;
    const arrive = () => this.ends[opposite[side]]?.reset();
    this.#enqueue(this.#queues[side], { from: this.ends[side]!.owner, arrive });
  }

  /** Each end learns of it in a step of its own, so the schedule decides which packets in flight still arrive. */
  break(): void {
    if (this.#isBroken) return;
    this.#isBroken = true;
    for (const end of Object.values(this.ends))
      if (end.owner.process.isAlive)
        this.#enqueue([], { from: end.owner, arrive: () => end.reset() });
  }

  #enqueue(queue: Packet[], packet: Packet): void {
    if (queue.push(packet) === 1) this.#offer(queue);
  }

  #offer(queue: Packet[]): void {
    this.#world.step(
      queue[0]!.from,
      () => {
        if (this.#network.isCut(this.client, this.server))
          return this.#network.hold(() => this.#offer(queue));
        const packet = queue.shift()!;
        if (queue.length > 0) this.#offer(queue);
        packet.arrive();
      },
      this.isInstant,
    );
  }
}
