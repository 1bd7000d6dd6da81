/**
 * The network of a soak: messages have a latency, and links follow the rules of
 * simulation/network.ts. A message that cannot be delivered when it arrives is lost on a lossy
 * link, and held back on a reliable one.
 */
import type { Envelope, NodeId } from '../../../impl/protocol.ts';
import type { Event } from '../../simulation/event.ts';
import { linkBetween, linkOf, queueOf } from '../../simulation/link.ts';
import type { LinkAssumption, WorldOptions } from '../../simulation/world.ts';
import type { Agenda } from './agenda.ts';

/** The network faults that are active. */
export interface NetworkFaults {
  readonly blocks?: (message: Envelope) => boolean;
  /** Asked for messages on lossy links only. */
  readonly loses?: () => boolean;
  /** Asked for messages on duplicating links only. */
  readonly duplicates?: () => boolean;
  readonly extraTicks?: (message: Envelope) => number;
  /** Replaces the latency that was drawn for a message. */
  readonly latency?: (message: Envelope, usual: number) => number;
}

/** What the network needs from the cluster. */
export interface Endpoints {
  isUp(node: NodeId): boolean;
  isHung(node: NodeId): boolean;
  deliver(message: Envelope): void;
  record(event: Event): void;
  delayTicks(message: Envelope): number;
}

interface Packet {
  readonly message: Envelope;
  readonly link: LinkAssumption;
  isDue: boolean;
  readonly isCopy: boolean;
}

const unreliable: LinkAssumption = { order: 'any', lossy: true, duplicating: true };

export class TimedNetwork {
  faults: NetworkFaults = {};
  readonly blocked = new Set<string>();
  /** The number of times that a message was lost, held back or delayed by a fault. */
  disturbed = 0;
  readonly #unordered = new Set<Packet>();
  #held: Packet[] = [];
  /** The FIFO links, each with its messages in order. */
  readonly #connections = new Map<string, Packet[]>();
  readonly #agenda: Agenda;
  readonly #options: WorldOptions;
  readonly #endpoints: Endpoints;

  constructor(agenda: Agenda, options: WorldOptions, endpoints: Endpoints) {
    this.#agenda = agenda;
    this.#options = options;
    this.#endpoints = endpoints;
  }

  linkOf({ source, dest, type }: Envelope): LinkAssumption {
    return this.#options.link?.(source, dest, type) ?? unreliable;
  }

  inFlight(): readonly Envelope[] {
    const packets = [...this.#unordered, ...[...this.#connections.values()].flat()];
    return packets.map(({ message }) => message);
  }

  send(message: Envelope, isCopy = false): void {
    const packet = { message, link: this.linkOf(message), isDue: false, isCopy };
    const extra = this.faults.extraTicks?.(message) ?? 0;
    if (extra > 0) this.disturbed += 1;
    const usual = this.#endpoints.delayTicks(message);
    const ticks = (this.faults.latency?.(message, usual) ?? usual) + extra;
    if (packet.link.order === 'any') {
      this.#unordered.add(packet);
      this.#agenda.after(ticks, () => this.#arrive(packet));
    } else if (this.#endpoints.isUp(message.dest)) {
      const name = queueOf(message, packet.link);
      const queue = this.#connections.get(name) ?? [];
      this.#connections.set(name, queue);
      queue.push(packet);
      this.#agenda.after(ticks, () => {
        packet.isDue = true;
        this.#drain(queue);
      });
    } else this.disturbed += 1;
  }

  partition(from: readonly NodeId[], to: readonly NodeId[]): void {
    const before = this.blocked.size;
    for (const source of from)
      for (const dest of to) if (source !== dest) this.blocked.add(linkBetween(source, dest));
    if (this.blocked.size > before) this.#endpoints.record({ type: 'partition', from, to });
  }

  heal(): void {
    if (this.blocked.size > 0) this.#endpoints.record({ type: 'heal' });
    this.blocked.clear();
    this.release();
  }

  /** Tries again to deliver the messages that were held back. */
  release(): void {
    for (const packet of this.#held) this.#agenda.after(0, () => this.#arrive(packet));
    this.#held = [];
    for (const queue of this.#connections.values())
      if (queue.length > 0) this.#agenda.after(0, () => this.#drain(queue));
  }

  /** A crash loses the messages that are in flight to the node on FIFO links. */
  loseConnections(dest: NodeId): void {
    for (const queue of this.#connections.values())
      if (queue[0]?.message.dest === dest) queue.length = 0;
  }

  #arrive(packet: Packet): void {
    const fate = this.#fateOf(packet);
    if (fate === 'held') {
      this.#held.push(packet);
      return;
    }
    this.#unordered.delete(packet);
    if (fate === 'duplicated') this.send(packet.message, true);
    this.#finish(packet, fate);
  }

  #drain(queue: Packet[]): void {
    for (let packet = queue[0]; packet?.isDue === true; packet = queue[0]) {
      const fate = this.#fateOf(packet);
      if (fate === 'held') return;
      if (fate === 'duplicated') queue[0] = { ...packet, isCopy: true };
      else queue.shift();
      this.#finish(packet, fate);
    }
  }

  #fateOf({ message, link, isCopy }: Packet): 'delivered' | 'duplicated' | 'lost' | 'held' {
    const isCut =
      (this.blocked.size > 0 && this.blocked.has(linkOf(message))) ||
      this.faults.blocks?.(message) === true ||
      !this.#endpoints.isUp(message.dest) ||
      (link.lossy && this.faults.loses?.() === true);
    if (isCut || this.#endpoints.isHung(message.dest)) {
      this.disturbed += 1;
      return isCut && link.lossy ? 'lost' : 'held';
    }
    const isDuplicated = link.duplicating && !isCopy && this.faults.duplicates?.() === true;
    return isDuplicated ? 'duplicated' : 'delivered';
  }

  #finish({ message }: Packet, fate: 'delivered' | 'duplicated' | 'lost'): void {
    if (fate === 'duplicated') this.#endpoints.record({ type: 'duplicate', message });
    if (fate === 'lost') this.#endpoints.record({ type: 'drop', message });
    else this.#endpoints.deliver(message);
  }
}
