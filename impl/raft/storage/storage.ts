/**
 * A server's files. The control file has the durable state at the last checkpoint. A write-ahead
 * log (impl/write-ahead-log/log.ts) has one record for each later step that changed it. A large
 * state is in snapshot files, which the control file lists. Recovery is a pure function of the
 * files.
 */
import { type Data, decodeJson, encodeJson } from '../../lib/codec/cbor.ts';
import { controlFile } from '../../lib/control-file.ts';
import type { Bytes, FileName } from '../../protocol.ts';
import { crc32c, fromNumber, toNumber } from '../../write-ahead-log/bytes.ts';
import {
  incompleteSegment,
  isSegmentFile,
  type Log,
  type LogOptions,
  type Ring,
  readLog,
} from '../../write-ahead-log/log.ts';
import { type Durable, entriesFrom, lastIndex, nothingDurable, termAt } from '../server.ts';
import {
  type Change,
  type Control,
  type ControlFile,
  changeOfData,
  controlOfData,
  dataOfChange,
  dataOfControl,
  type Manifest,
} from './codec.ts';
import { recordsIn } from './fragments.ts';
import { isSnapshotFile, readSnapshotFiles, type Saved, weightAfter } from './snapshot-files.ts';

export type Files = ReadonlyMap<FileName, Bytes>;

/** The log holds fragments of records: see fragments.ts. */
export interface RaftLogOptions extends LogOptions<Bytes> {
  /** The geometry of a log whose control file does not record one. */
  readonly formerRing: Ring;
}

export function logOptions(ring: Ring, formerRing: Ring = ring): RaftLogOptions {
  return { ...ring, formerRing, encode: (bytes) => bytes, decode: (bytes) => bytes };
}

export function encodeChange(change: Change): Bytes {
  return encodeJson(dataOfChange(change));
}

/** Undefined if the durable state is unchanged. */
export function changeBetween(before: Durable, after: Durable): Change | undefined {
  const { currentTerm, votedFor } = after;
  const from = firstChanged(before, after);
  const isSame = currentTerm === before.currentTerm && votedFor === before.votedFor;
  if (isSame && from === 0) return undefined;
  const entries = from === 0 ? [] : entriesFrom(after, from, lastIndex(after));
  return { currentTerm, votedFor, from, entries };
}

/**
 * The first index at which the logs differ, or 0. Entries of one term at one index are the same
 * (Log Matching).
 */
function firstChanged(before: Durable, after: Durable): number {
  if (before.log === after.log) return 0;
  const last = Math.max(lastIndex(before), lastIndex(after));
  for (let index = after.snapshot.index + 1; index <= last; index++) {
    if (termAt(before, index) !== termAt(after, index)) return index;
  }
  return 0;
}

/** The durable state after this change. */
export function changed(durable: Durable, change: Change): Durable {
  const { currentTerm, votedFor, from, entries } = change;
  if (from === 0) return { ...durable, currentTerm, votedFor };
  const kept = entriesFrom(durable, durable.snapshot.index + 1, from - 1);
  return { ...durable, currentTerm, votedFor, log: [...kept, ...entries] };
}

/**
 * The checksum and the length come first, and bytes after that length are ignored. Format 2 inverts
 * the checksum, so that a program that knows only format 1 refuses the file and does not overwrite
 * a log that it cannot read.
 */
export function encodeControl(control: Control, manifest?: Manifest): Bytes {
  const content = encodeJson(dataOfControl(control, manifest));
  return fromNumber(~crc32c(content) >>> 0, 4) + fromNumber(content.length, 4) + content;
}

function decodeControl(bytes: Bytes): ControlFile | undefined {
  const content = bytes.slice(8, 8 + toNumber(bytes.slice(4, 8)));
  const found = toNumber(bytes.slice(0, 4));
  const checksum = crc32c(content);
  const data = found === checksum || found === ~checksum >>> 0 ? decodeJson(content) : undefined;
  return data === undefined ? undefined : controlOfData(data);
}

export interface Recovered {
  /** The state at the last checkpoint, and the later changes in the log, oldest first. */
  readonly base: Durable;
  readonly changes: readonly Change[];
  readonly log: Log<Bytes>;
  readonly saved: Saved | null;
  /** Whether the log on disk has the geometry of the options. */
  readonly isSameRing: boolean;
  readonly isRingComplete: boolean;
}

/**
 * `none`: the server has never completed a start. `refused` names damage that no crash of a sound
 * disk leaves.
 */
export function recover(
  options: RaftLogOptions,
  files: Files,
): Recovered | 'none' | { readonly refused: string } {
  const bytes = files.get(controlFile);
  if (bytes === undefined) {
    // The first control file is durable before any of these files is made.
    const other = [...files.keys()].find((file) => isSegmentFile(file) || isSnapshotFile(file));
    if (other === undefined) return 'none';
    return { refused: `the control file is missing, although ${other} exists` };
  }
  const control = decodeControl(bytes);
  if (control === undefined) return { refused: 'the control file is corrupt' };
  const recovered = recoverFrom(options, files, control);
  return typeof recovered === 'string' ? { refused: recovered } : recovered;
}

function recoverFrom(
  options: RaftLogOptions,
  files: Files,
  { start, durable, ring: recorded, outside }: ControlFile,
): Recovered | string {
  const ring = recorded ?? options.formerRing;
  const isRingComplete = recorded?.isComplete === true;
  const log = readLog({ ...options, ...ring }, files, start);
  const wasUsed = isRingComplete || typeof log === 'string' || log.entries.length > 0;
  const incomplete = wasUsed ? incompleteSegment(ring, files) : undefined;
  if (incomplete !== undefined) return incomplete;
  if (typeof log === 'string') return log;
  const base = outside
    ? readSnapshotFiles(files, { manifest: outside.manifest, durable }, outside.logLength)
    : durable;
  if (typeof base === 'string') return base;
  const storeWeight = weightAfter(null, base.snapshot.machine.store);
  const sizes = ['segments', 'segmentFrames', 'frameBytes'] as const;
  return {
    base,
    changes: recordsIn(log).map((record) => changeOfData(decodeJson(record) as Data)),
    log,
    saved: outside ? { manifest: outside.manifest, durable: base, storeWeight } : null,
    isSameRing: sizes.every((size) => ring[size] === options[size]),
    isRingComplete,
  };
}

export function lastState(recovered: ReturnType<typeof recover>): Durable {
  if (recovered === 'none' || 'refused' in recovered) return nothingDurable;
  return recovered.changes.reduce(changed, recovered.base);
}

/** The state at the last checkpoint, and the state after each record of the log. */
export function statesOf({ base, changes }: Recovered): readonly Durable[] {
  const states = [base];
  for (const change of changes) states.push(changed(states.at(-1) as Durable, change));
  return states;
}
