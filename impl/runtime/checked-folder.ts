/**
 * Keeps checksums of the bytes in a program's files that no crash can change: they were synced, the
 * file's name was synced, and nothing has overwritten them. A program cannot tell a damaged end of
 * its log from a torn one, but these checksums can. A checksum is durable before the program learns
 * of the sync, and is withdrawn durably before its bytes change.
 */
import type { Bytes, FileName, SyncOutcome } from '../protocol.ts';
import {
  type Checksum,
  checksumsOf,
  merged,
  overlaps,
  type Range,
  subtracted,
} from './byte-ranges.ts';
import type { ChecksumLog, Checksums } from './checksum-log.ts';
import type { Change, Folder } from './folder.ts';

interface Tracked {
  name: FileName;
  /**
   * A new object for each name that the file gets. Only the checksums of a durable name are in the
   * log.
   */
  entry: { isDurable: boolean };
  sums: readonly Checksum[];
  /** Written since the last sync began. */
  unsynced: readonly Range[];
  /** What each sync in progress will make durable. */
  readonly syncing: Set<{ ranges: readonly Range[] }>;
  /** The latest writes of which each began at the end of the one before. */
  streak: { readonly count: number; readonly end: number };
}

/**
 * A withdrawal waits for the disk. So a long streak, as in a ring, also withdraws up to this many
 * bytes ahead of itself.
 */
const aheadBytesMax = 2 ** 18;
const streakMin = 4;

interface CheckedFolderOptions {
  /** The names in it must be durable. */
  readonly folder: Folder;
  readonly log: ChecksumLog;
  readonly found: Checksums;
  /** A completed sync could not be logged, or its file is gone. It is not reported. */
  readonly onFailure: (error: unknown) => void;
}

export class CheckedFolder {
  readonly #folder: Folder;
  readonly #log: ChecksumLog;
  readonly #onFailure: (error: unknown) => void;
  readonly #files = new Map<FileName, Tracked>();
  #isClosed = false;

  constructor({ folder, log, found, onFailure }: CheckedFolderOptions) {
    this.#folder = folder;
    this.#log = log;
    this.#onFailure = onFailure;
    for (const name of folder.names()) {
      const file = this.#tracked(name);
      file.entry.isDurable = true;
      file.sums = found.files.get(name) ?? [];
    }
  }

  read(): ReadonlyMap<FileName, Bytes> {
    return this.#folder.read();
  }

  /** Throws as `Folder.change` does, or if a checksum cannot be withdrawn. */
  change(effect: Change): void {
    if (effect.kind === 'write')
      this.#write(this.#tracked(effect.file), [effect.offset, effect.offset + effect.bytes.length]);
    else if (effect.kind === 'truncate')
      this.#withdraw(this.#tracked(effect.file), [effect.size, Number.POSITIVE_INFINITY]);
    else if (effect.kind === 'remove') this.#unlink(effect.file);
    else if (effect.from !== effect.to) this.#rename(effect.from, effect.to);
    this.#folder.change(effect);
  }

  sync(name: FileName, onEnd: (outcome: SyncOutcome) => void): void {
    const end = name === '/' ? this.#beginNameSync() : this.#beginSync(this.#tracked(name));
    this.#folder.sync(name, (outcome) => {
      if (this.#isClosed) return;
      try {
        end(outcome === 'ok');
      } catch (error) {
        return this.#onFailure(error);
      }
      if (outcome === 'ok') this.#log.countSync(() => onEnd(outcome));
      else onEnd(outcome);
    });
  }

  /** Syncs in progress are not reported any more. */
  close(): void {
    this.#isClosed = true;
  }

  #tracked(name: FileName): Tracked {
    const file = this.#files.get(name) ?? {
      name,
      entry: { isDurable: false },
      sums: [],
      unsynced: [],
      syncing: new Set(),
      streak: { count: 0, end: 0 },
    };
    this.#files.set(name, file);
    return file;
  }

  #write(file: Tracked, range: Range): void {
    const [from, to] = range;
    const count = from === file.streak.end ? file.streak.count + 1 : 1;
    file.streak = { count, end: to };
    const ahead = count < streakMin ? 0 : Math.min(aheadBytesMax, count * (to - from));
    this.#withdraw(file, range, ahead);
    file.unsynced = merged([...file.unsynced, range]);
  }

  #withdraw(file: Tracked, range: Range, aheadBytes = 0): void {
    file.unsynced = subtracted(file.unsynced, range);
    for (const sync of file.syncing) sync.ranges = subtracted(sync.ranges, range);
    if (!file.sums.some((sum) => overlaps(sum, range))) return;
    this.#cover(file, subtracted(file.sums, [range[0], range[1] + aheadBytes]));
    if (file.entry.isDurable) this.#log.setDurably(file.name, file.sums);
  }

  #cover(file: Tracked, ranges: readonly Range[]): void {
    file.sums = checksumsOf(ranges, file.sums, (range) => this.#folder.bytesAt(file.name, range));
  }

  #unlink(name: FileName): Tracked | undefined {
    const file = this.#files.get(name);
    if (file === undefined) return undefined;
    if (file.entry.isDurable && file.sums.length > 0) this.#log.setDurably(name, []);
    file.entry = { isDurable: false };
    this.#files.delete(name);
    return file;
  }

  #rename(from: FileName, to: FileName): void {
    const file = this.#unlink(from);
    if (file === undefined) return;
    this.#unlink(to);
    file.name = to;
    this.#files.set(to, file);
  }

  #beginSync(file: Tracked): (isOk: boolean) => void {
    const sync = { ranges: file.unsynced };
    file.unsynced = [];
    file.syncing.add(sync);
    return (isOk) => {
      file.syncing.delete(sync);
      if (!isOk) {
        // The error may concern any write that is not yet durable, and no other sync reports it
        // again.
        file.unsynced = [];
        for (const other of file.syncing) other.ranges = [];
      } else if (this.#files.get(file.name) === file) {
        this.#folder.checkInPlace(file.name);
        this.#cover(file, [...file.sums, ...sync.ranges]);
        if (file.entry.isDurable) this.#log.set(file.name, file.sums);
      }
    };
  }

  #beginNameSync(): (isOk: boolean) => void {
    const named = [...this.#files.values()]
      .filter(({ entry }) => !entry.isDurable)
      .map((file) => ({ file, entry: file.entry }));
    return (isOk) => {
      this.#folder.checkInPlace('/');
      for (const { file, entry } of isOk ? named : []) {
        entry.isDurable = true;
        if (file.entry === entry) this.#log.set(file.name, file.sums);
      }
    };
  }
}
