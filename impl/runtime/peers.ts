/**
 * A node's links to its peers: it sends messages, announces its durable writes, and reacts when a
 * peer refuses it.
 */
import type { Envelope, NodeId } from '../protocol.ts';
import { Admission } from './admission.ts';
import { toBytes } from './cbor.ts';
import type { Datagrams } from './datagram.ts';
import { wordsOf } from './file-calls.ts';
import type { FixedOptions } from './fixed-options.ts';
import { seeBackups } from './folder-entries.ts';
import { dataLost } from './folder-place.ts';
import { frameOf } from './frame.ts';
import type { Credentials, Refusal } from './greeting.ts';
import { Link, type Place } from './link.ts';
import type { Configuration } from './node-options.ts';
import { isAtFault } from './refusal-rule.ts';
import { olderCopy, type Storage } from './storage.ts';

interface PeersOptions extends Configuration {
  readonly fixed: FixedOptions;
  readonly storage: Storage;
  readonly datagrams: Datagrams | undefined;
  /** Delivers a message of the node to itself. */
  readonly onOwnMessage: (message: Envelope) => void;
  readonly onWarning: (text: string) => void;
}

/**
 * Peers that are sent no message learn of a write after this time, so that they can refuse an older
 * copy too.
 */
const announceMillis = 200;

/**
 * Peers repeat what is refused or dropped, so a warning is not repeated while it is among this many
 * last ones.
 */
const warningsMax = 100;

export class Peers {
  readonly admission: Admission;
  readonly #options: PeersOptions;
  readonly #links: ReadonlyMap<NodeId, Link>;
  readonly #delayed = new Set<NodeJS.Timeout>();
  readonly #warnings: string[] = [];
  /** The number of writes that all peers were told; undefined while the next announcement waits. */
  #announced: number | undefined;

  constructor(options: PeersOptions) {
    const { protocol, self, storage, onHalt } = options;
    this.#options = options;
    this.#announced = storage.writes();
    this.admission = new Admission({
      ...options,
      onWarning: (text) => this.#warnOnce(text),
      onFailure: (peer, error) => onHalt(`cannot record the disk of ${peer}: ${wordsOf(error)}`),
    });
    const others = protocol.nodes.filter((node) => node !== self);
    this.#links = new Map(others.map((dest) => [dest, this.#linkTo(dest)]));
  }

  lead(ports: ReadonlyMap<NodeId, Place>): void {
    for (const [node, link] of this.#links) link.leadTo(ports.get(node));
  }

  /** Returns the number of copies sent. Throws only with `haltsOnBadMessage`. */
  send(message: Envelope): number {
    const { departures = () => [0], isDatagram = () => false, onOwnMessage } = this.#options;
    const frame = this.#frameOf(message);
    if (frame === undefined) return 0;
    const link = this.#links.get(message.dest);
    const datagrams = isDatagram(message) ? this.#options.datagrams : undefined;
    const leave = (): void => {
      if (link === undefined) setImmediate(() => onOwnMessage(message));
      else link.send(frame, datagrams);
    };
    const times = departures(message);
    for (const millis of times) {
      if (millis === 0) leave();
      else this.#later(leave, millis);
    }
    return times.length;
  }

  /** Counts a message as lost, and reports the cause. */
  drop({ type, source, dest }: Envelope, cause: string): void {
    this.#options.onLost?.(1);
    this.#warnOnce(`drops the message ${JSON.stringify({ type, source, dest })}: ${cause}`);
  }

  /** Clients do not tell each other, because there may be many of them. */
  announceSoon(): void {
    const { storage, protocol, self } = this.#options;
    if (this.#announced === undefined || this.#announced === storage.writes()) return;
    this.#announced = undefined;
    this.#later(() => {
      this.#announced = storage.writes();
      const skipped = new Set(protocol.clients.includes(self) ? protocol.clients : []);
      for (const [node, link] of this.#links) if (!skipped.has(node)) link.announce();
    }, announceMillis);
  }

  close(): void {
    for (const timer of this.#delayed) clearTimeout(timer);
    for (const link of this.#links.values()) link.close();
  }

  /** A log may name a client that has been removed, or that only other nodes list so far. */
  #frameOf(message: Envelope): Buffer | undefined {
    const { self, haltsOnBadMessage } = this.#options;
    try {
      if (message.dest !== self && !this.#links.has(message.dest))
        throw new Error(`there is no node ${message.dest}`);
      return frameOf(toBytes(message));
    } catch (error) {
      if (haltsOnBadMessage === true) throw error;
      return void this.drop(message, wordsOf(error));
    }
  }

  #linkTo(dest: NodeId): Link {
    const { self: source, cluster, secret, protocol, storage, fixed: options } = this.#options;
    const { onLost = () => {}, onWarning } = this.#options;
    const timeline = protocol.toleratesOldBackups === true ? undefined : storage.timeline;
    const greeting = { cluster, source, dest, disk: storage.disk, options, timeline };
    return new Link(greeting, onLost, secret, {
      writes: storage.writes,
      admits: (credentials) => this.admission.refusalOf(dest, credentials) === undefined,
      onRefused: (refusal) => this.#refusedBy(dest, refusal),
      onWrongSecret: () =>
        onWarning(`${dest} refuses the secret: the two nodes have different secrets`),
    });
  }

  #refusedBy(peer: NodeId, refusal: Refusal & Credentials): void {
    const { folder, storage, onHalt } = this.#options;
    const { cause, place, timeline } = refusal;
    if (cause === 'unlisted')
      this.#warnOnce(`${peer} refuses this node, which is not in its list of nodes`);
    if (cause === 'second copy')
      this.#warnOnce(`${peer} refuses this node, which is already connected from another folder`);
    if (cause !== 'new disk' && cause !== 'older copy') return;
    const isMutual = this.admission.refusesFolder(peer, refusal);
    if (!isAtFault(storage, { peer, cause, place, timeline, isMutual }))
      this.#warnOnce(
        `${peer} refuses this node, because it has run with another copy of it. One of their folders is wrong; ${seeBackups}`,
      );
    else if (cause === 'new disk')
      onHalt(`${dataLost}: ${peer} knows it with another data folder than ${folder}`);
    else {
      // The word of a peer that this node refuses too does not outlast a restart.
      if (!isMutual) storage.peers.recordRefusal(peer);
      onHalt(olderCopy(folder, peer));
    }
  }

  #warnOnce(text: string): void {
    if (this.#warnings.includes(text)) return;
    if (this.#warnings.push(text) > warningsMax) this.#warnings.shift();
    this.#options.onWarning(text);
  }

  #later(action: () => void, millis: number): void {
    const timer = setTimeout(() => {
      this.#delayed.delete(timer);
      action();
    }, millis);
    this.#delayed.add(timer);
  }
}
