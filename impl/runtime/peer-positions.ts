/**
 * The file `peers` holds the latest position that each peer has announced (timeline.ts). It is not
 * synced: if a power failure leaves older positions or none, fewer peers are refused, never more.
 * It also records that a peer has refused this folder.
 */
import { join } from 'node:path';
import type { NodeId } from '../protocol.ts';
import { type FileCalls, openOrMake, readIfThere, uninterrupted, writeAll } from './file-calls.ts';
import { frameAt, frameOf } from './frame.ts';
import { hasReached, type Position, type Timeline } from './timeline.ts';

export const peerFileName = 'peers';

type Seen = Position & { readonly disk: string };

interface Content {
  readonly seen: readonly (readonly [NodeId, Seen])[];
  readonly refusedBy?: NodeId | undefined;
}

const framed = (content: Content): Buffer => frameOf(Buffer.from(JSON.stringify(content)));

export class PeerPositions {
  /** False if the file was missing, empty or torn. */
  readonly isIntact: boolean;
  /** Whether it is neither intact, nor what a crash can leave of a folder's first write. */
  readonly isUnrecognised: boolean;
  readonly #path: string;
  readonly #calls: FileCalls;
  readonly #seen: Map<NodeId, Seen>;
  readonly #checkFolder: () => void;
  #refusedBy: NodeId | undefined;

  /** It only reads the folder. Later writes are skipped if `checkFolder` throws. */
  constructor(folder: string, calls: FileCalls, checkFolder: () => void = () => {}) {
    this.#checkFolder = checkFolder;
    this.#path = join(folder, peerFileName);
    this.#calls = calls;
    const stored = readIfThere(calls, this.#path) ?? Buffer.alloc(0);
    const bytes = frameAt(stored, 0);
    const content: Content = typeof bytes === 'string' ? { seen: [] } : JSON.parse(`${bytes}`);
    this.isIntact = typeof bytes !== 'string';
    const first = framed({ seen: [] });
    this.isUnrecognised = !this.isIntact && stored.some((byte, at) => byte && byte !== first[at]);
    this.#seen = new Map(content.seen);
    this.#refusedBy = content.refusedBy;
  }

  /** The peer that has found this folder to be an older copy. */
  get refusedBy(): NodeId | undefined {
    return this.#refusedBy;
  }

  get isBlank(): boolean {
    return this.#seen.size === 0 && this.#refusedBy === undefined;
  }

  /** The place of the peer's folder at its latest position. */
  placeOf(peer: NodeId): string | undefined {
    return this.#seen.get(peer)?.place;
  }

  /** Whether the peer has announced a position of this disk that the timeline lacks. */
  hasGoneBack(peer: NodeId, disk: string, timeline: Timeline = []): boolean {
    const seen = this.#seen.get(peer);
    return seen?.disk === disk && !hasReached(timeline, seen);
  }

  /** An earlier position, which an old connection may still deliver, is ignored. */
  advance(peer: NodeId, next: Seen): void {
    const seen = this.#seen.get(peer);
    if (seen?.disk === next.disk && (next.start - seen.start || next.writes - seen.writes) <= 0)
      return;
    this.#seen.set(peer, next);
    this.#write({ isSynced: false });
  }

  forget(peer: NodeId): void {
    if (this.#seen.delete(peer)) this.#write({ isSynced: true });
  }

  recordRefusal(peer: NodeId): void {
    this.#refusedBy = peer;
    this.#write({ isSynced: true });
  }

  /** Writes the file, or throws. Its name is durable only after `syncFolder`. */
  save({ isSynced }: { readonly isSynced: boolean }): void {
    const content: Content = { seen: [...this.#seen], refusedBy: this.#refusedBy };
    this.#checkFolder();
    const file = this.#calls.openSync(this.#path, openOrMake);
    try {
      writeAll(this.#calls, file, framed(content), 0);
      if (isSynced) uninterrupted(() => this.#calls.fsyncSync(file));
    } finally {
      this.#calls.closeSync(file);
    }
  }

  /** Never throws: the positions in memory still hold, and the next change writes them all. */
  #write(options: { readonly isSynced: boolean }): void {
    try {
      this.save(options);
    } catch {}
  }
}
