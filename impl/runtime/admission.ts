/**
 * Decides which peers a node communicates with. A peer must be listed, have the same fixed options
 * and the disk that it had before, have lost nothing that it had announced as durable, and run from
 * one folder only.
 */
import type { NodeId } from '../protocol.ts';
import { type FixedOptions, optionChanges } from './fixed-options.ts';
import type { Credentials, Greeting, Refusal } from './greeting.ts';
import type { Configuration } from './node-options.ts';
import type { Storage } from './storage.ts';
import { hasReached, type Timeline } from './timeline.ts';

interface AdmissionOptions extends Pick<Configuration, 'protocol' | 'mayLoseDisk'> {
  readonly fixed: FixedOptions;
  readonly storage: Storage;
  /** Called at every attempt of a refused peer. */
  readonly onWarning: (text: string) => void;
  /** The disk of a new peer could not be recorded. The error is thrown afterwards. */
  readonly onFailure: (peer: NodeId, error: unknown) => void;
}

export class Admission {
  readonly #options: AdmissionOptions;
  /** The greetings of each peer's open connections. */
  readonly #connected = new Map<NodeId, Set<Greeting>>();
  /** The timeline with which each peer was last admitted. */
  readonly #timelines = new Map<NodeId, Timeline>();

  constructor(options: AdmissionOptions) {
    this.#options = options;
  }

  /** Undefined if the peer is admitted. */
  refusalOf(peer: NodeId, { options, disk, timeline }: Credentials): Refusal | undefined {
    const { protocol, storage, onWarning } = this.#options;
    if (!protocol.nodes.includes(peer)) {
      onWarning(`refuses ${JSON.stringify(peer.slice(0, 100))}, which is not in its list of nodes`);
      return { cause: 'unlisted' };
    }
    // This comes before the disk is recorded, so a misconfigured new node can start again with an
    // empty folder.
    if (!this.#hasSameOptions(peer, options)) return { cause: 'options' };
    if (!this.#hasSameDisk(peer, disk)) return { cause: 'new disk' };
    // In such a cluster no positions are announced, so the last one will mean nothing later.
    if (protocol.toleratesOldBackups === true) return void storage.peers.forget(peer);
    if (storage.peers.hasGoneBack(peer, disk, timeline)) {
      onWarning(`refuses ${peer}, which has come back with an older copy of its data folder`);
      return { cause: 'older copy', place: storage.peers.placeOf(peer) };
    }
    if (!this.#runsElsewhere(peer, timeline)) return undefined;
    onWarning(`refuses a copy of ${peer}, because ${peer} is still connected from another folder`);
    return { cause: 'second copy' };
  }

  /** Whether `refusalOf` would refuse the peer's folder. This neither warns nor records a disk. */
  refusesFolder(peer: NodeId, { disk, timeline }: Credentials): boolean {
    const { protocol, storage } = this.#options;
    return (
      this.#hasOtherDisk(peer, disk) ||
      (protocol.toleratesOldBackups !== true && storage.peers.hasGoneBack(peer, disk, timeline)) ||
      this.#runsElsewhere(peer, timeline)
    );
  }

  /** Returns what to call when the admitted connection has closed. */
  noteConnection(greeting: Greeting): () => void {
    const { source, timeline } = greeting;
    const greetings = this.#connected.get(source) ?? new Set();
    this.#connected.set(source, greetings.add(greeting));
    if (timeline !== undefined) this.#timelines.set(source, timeline);
    return () => greetings.delete(greeting);
  }

  /** Either side may be wrong, so both warn and neither stops. */
  #hasSameOptions(peer: NodeId, theirs: FixedOptions): boolean {
    const { fixed, onWarning } = this.#options;
    const changes = optionChanges(theirs, fixed);
    if (changes !== undefined) onWarning(`refuses ${peer}, which runs with ${changes}`);
    return changes === undefined;
  }

  #hasSameDisk(peer: NodeId, disk: string): boolean {
    const { mayLoseDisk, storage, onWarning, onFailure } = this.#options;
    if (this.#hasOtherDisk(peer, disk)) {
      onWarning(`refuses ${peer}, which has come back with another data folder`);
      return false;
    }
    try {
      if (mayLoseDisk?.(peer) !== true) storage.recordDisk(peer, disk);
    } catch (error) {
      onFailure(peer, error);
      throw error;
    }
    return true;
  }

  /**
   * An admitted peer has announced this number of durable writes. Throws if a later start of the
   * peer lacks them: a snapshot of its disk has taken over, and both would use the same numbers.
   */
  noteWrites({ source, disk, timeline }: Greeting, writes: number): void {
    const last = timeline?.at(-1);
    if (last === undefined) return;
    const latest = this.#timelines.get(source) ?? [];
    if (latest.at(-1)?.id !== last.id && !hasReached(latest, { ...last, writes }))
      throw new Error(`another copy of ${source} has started`);
    this.#options.storage.peers.advance(source, { ...last, writes, disk });
  }

  #hasOtherDisk(peer: NodeId, disk: string): boolean {
    const { mayLoseDisk, storage } = this.#options;
    return mayLoseDisk?.(peer) !== true && (storage.diskOf(peer) ?? disk) !== disk;
  }

  /**
   * The connection of a process that has just died may still be open, but it has the same place.
   */
  #runsElsewhere(peer: NodeId, timeline: Timeline | undefined): boolean {
    const place = timeline?.at(-1)?.place;
    const others = [...(this.#connected.get(peer) ?? [])];
    return others.some((other) => (other.timeline?.at(-1)?.place ?? place) !== place);
  }
}
