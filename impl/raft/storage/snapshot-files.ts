/**
 * The files `snapshot.<n>`, which hold the store of the snapshot and the entries after it once
 * these are too large for the control file. A checkpoint appends only what has changed, in pieces
 * with a checksum each, and the control file then says how many bytes of each file count. When most
 * of what the files hold is obsolete, a checkpoint writes the live data to new files. So the bytes
 * written are proportional to the bytes that clients write, however large the store is.
 */

import { type Data, decodeJson, encodeJson } from '../../lib/codec/cbor.ts';
import { changesBetween, sortedMap } from '../../lib/collections/sorted-map.ts';
import type { Bytes, FileName, StorageEffect } from '../../protocol.ts';
import { crc32c, fromNumber, toNumber } from '../../write-ahead-log/bytes.ts';
import { newFile } from '../../write-ahead-log/log.ts';
import type { Entry, Opaque } from '../command.ts';
import { type Durable, nothingDurable, termAt } from '../server.ts';
import type { Store } from '../state-machine.ts';
import { dataOfEntry, entryOfData, type Manifest } from './codec.ts';
import { entryWeight, firstWithin, pairWeight, totalWeight } from './weight.ts';

/**
 * A key with its value (null: deleted), or an index with its entry. A later item replaces an
 * earlier one.
 */
export type Item = readonly [key: string, value: Opaque] | readonly [index: number, entry: Entry];

/** The content of the files, and their manifest. */
export interface Saved {
  readonly manifest: Manifest;
  readonly durable: Durable;
  /** The weight of the snapshot's store, kept so that a checkpoint need not read all of it. */
  readonly storeWeight: number;
}

export const pieceSync = 'snapshot file';
const headBytes = 8;
/** A file is read as one string, so it must stay far below the longest string. */
const piecesPerFile = 16;
/** Each value is written twice, as an entry and in the store, before any of it is obsolete. */
const growthMax = 3;

export function snapshotFile(number: number): FileName {
  return `snapshot.${number}`;
}

export function isSnapshotFile(file: FileName): boolean {
  return /^snapshot\.\d+$/.test(file);
}

export function fileNames(manifest: Manifest | undefined): readonly FileName[] {
  return manifest?.files.map(([number]) => snapshotFile(number)) ?? [];
}

function isPair(item: Item): item is readonly [string, Opaque] {
  return typeof item[0] === 'string';
}

function itemWeight(item: Item): number {
  return isPair(item) ? pairWeight(item) : entryWeight(item[1]);
}

/**
 * The items that turn `before` into `after`. Entries of one term at one index are the same (Log
 * Matching).
 */
function difference(before: Durable, after: Durable): readonly Item[] {
  const changes = changesBetween(before.snapshot.machine.store, after.snapshot.machine.store);
  const [items, deletions]: [Item[], Item[]] = [[], []];
  for (const [key, old, value] of changes) {
    if (value === undefined) deletions.push([key, null]);
    // A codec may return a new object that is equal to the old one.
    else if (typeof old !== 'object' || encodeJson(old) !== encodeJson(value))
      items.push([key, value]);
  }
  for (const deletion of deletions) items.push(deletion);
  for (const [offset, entry] of after.log.entries()) {
    const index = after.snapshot.index + 1 + offset;
    if (termAt(before, index) !== entry.term) items.push([index, entry]);
  }
  return items;
}

/** A checkpoint's progress: the manifest covers the first `written` items. */
export interface Writing {
  readonly manifest: Manifest;
  readonly items: readonly Item[];
  readonly written: number;
  readonly storeWeight: number;
}

/**
 * The items that a checkpoint of `durable` must write. Undefined: everything fits into the control
 * file.
 */
export function plan(
  saved: Saved | null,
  durable: Durable,
  pieceBytes: number,
): Writing | undefined {
  const storeWeight = weightAfter(saved, durable.snapshot.machine.store);
  const live = storeWeight + totalWeight(durable.log, entryWeight);
  if (saved === null && live <= pieceBytes) return undefined;
  const begun = { written: 0, storeWeight };
  if (saved !== null && saved.manifest.weight <= growthMax * live + pieceBytes) {
    return { ...begun, manifest: saved.manifest, items: difference(saved.durable, durable) };
  }
  const manifest = { files: [], next: saved?.manifest.next ?? 1, weight: 0 };
  return { ...begun, manifest, items: difference(nothingDurable, durable) };
}

/** The weight of `store`, from its difference to the saved one. */
export function weightAfter(saved: Saved | null, store: Store): number {
  if (saved === null) return totalWeight(store, pairWeight);
  const weigh = (key: string, value: unknown) =>
    value === undefined ? 0 : pairWeight([key, value]);
  const changes = changesBetween(saved.durable.snapshot.machine.store, store);
  return (
    saved.storeWeight +
    totalWeight(changes, ([key, old, value]) => weigh(key, value) - weigh(key, old))
  );
}

/**
 * Writes and syncs one piece. Bytes after those that the manifest counts are left over from a
 * crash, and overwritten.
 */
export function writePiece(
  writing: Writing,
  pieceBytes: number,
): { readonly writing: Writing; readonly effects: readonly StorageEffect[] } {
  const { manifest, items, written } = writing;
  const piece = firstWithin(items.slice(written, written + pieceBytes), itemWeight, pieceBytes);
  const content = encodeJson(
    piece.map((item) => (isPair(item) ? item : [item[0], dataOfEntry(item[1])])),
  );
  const bytes = fromNumber(crc32c(content), 4) + fromNumber(content.length, 4) + content;
  const last = manifest.files.at(-1);
  const hasRoom = last !== undefined && last[1] < piecesPerFile * pieceBytes;
  const [number, offset] = hasRoom ? last : [manifest.next, 0];
  const file = snapshotFile(number);
  const longer: Manifest = {
    files: [
      ...(hasRoom ? manifest.files.slice(0, -1) : manifest.files),
      [number, offset + bytes.length],
    ],
    next: number + 1,
    weight: manifest.weight + totalWeight(piece, itemWeight),
  };
  return {
    writing: { ...writing, manifest: longer, written: written + piece.length },
    effects: [
      ...(hasRoom ? [] : newFile(file)),
      { kind: 'write', file, offset, bytes },
      { kind: 'sync', file, tag: pieceSync },
    ],
  };
}

/**
 * `outline` with its store and its `logLength` entries, or a text that names the damage. A manifest
 * counts only bytes that were durable before it was written, so no crash leaves a file missing,
 * short or corrupt.
 */
export function readSnapshotFiles(
  files: ReadonlyMap<FileName, Bytes>,
  { manifest, durable: outline }: Omit<Saved, 'storeWeight'>,
  logLength: number,
): Durable | string {
  const store = new Map<string, Opaque>();
  const entries = new Map<number, Data>();
  for (const [number, size] of manifest.files) {
    const items = itemsIn(files, snapshotFile(number), size);
    if (typeof items === 'string') return items;
    for (const [name, data] of items) {
      if (typeof name === 'number') entries.set(name, data);
      else if (data === null) store.delete(name);
      else store.set(name, data);
    }
  }
  const { snapshot } = outline;
  const log = Array.from({ length: logLength }, (_, at) => entries.get(snapshot.index + 1 + at));
  if (log.includes(undefined)) return 'the snapshot files do not belong to the control file';
  const machine = { ...snapshot.machine, store: sortedMap(store) };
  return { ...outline, log: (log as Data[]).map(entryOfData), snapshot: { ...snapshot, machine } };
}

type ItemData = readonly [string | number, Data];

function itemsIn(
  files: ReadonlyMap<FileName, Bytes>,
  file: FileName,
  size: number,
): readonly ItemData[] | string {
  const bytes = files.get(file);
  if (bytes === undefined) return `${file} is missing`;
  if (bytes.length < size) return `${file} is too short: it has ${bytes.length} of ${size} bytes`;
  const pieces: (readonly ItemData[])[] = [];
  for (let at = 0; at < size; ) {
    const end = at + headBytes + toNumber(bytes.slice(at + 4, at + headBytes));
    const content = bytes.slice(at + headBytes, end);
    const isIntact = end <= size && toNumber(bytes.slice(at, at + 4)) === crc32c(content);
    const piece = isIntact ? decodeJson(content) : undefined;
    if (piece === undefined) return `${file} is corrupt in the piece at byte ${at}`;
    pieces.push(piece as readonly ItemData[]);
    at = end;
  }
  return pieces.flat();
}
