/**
 * A checkpoint makes a server's term, vote, snapshot and entries durable outside the write-ahead
 * log, so that the log can be cut. The order is: the pieces of the snapshot files, one sync at a
 * time so that the server keeps working between them; the names of new files; the control file; its
 * name. Files that the new control file does not list are removed only after that.
 */

import { nameControlFile, writeControlFile } from '../../lib/control-file.ts';
import type { FileName, StorageEffect } from '../../protocol.ts';
import { capacity, type Lsn } from '../../write-ahead-log/log.ts';
import type { Advance, Checkpoint, Node, NodeOptions } from '../node/node-state.ts';
import {
  type Durable,
  entriesFrom,
  lastIndex,
  replicas,
  type Server,
  type Snapshot,
} from '../server.ts';
import { encoded } from '../snapshots/snapshot-candidates.ts';
import type { Control } from './codec.ts';
import { syncedRecordEnd } from './fragments.ts';
import { fileNames, plan, writePiece } from './snapshot-files.ts';
import { encodeControl } from './storage.ts';
import { entryWeight, pairWeight, totalWeight, weighsMore } from './weight.ts';

export const snapshotNameSync = 'snapshot names';

/** `start`: the first frame of the log that `durable` does not include. */
export function beginCheckpoint(
  options: NodeOptions,
  node: Node,
  { start, durable, why }: { start: Lsn; durable: Durable; why: Checkpoint['why'] },
): Advance {
  const { segments, segmentFrames, frameBytes } = options.log;
  const ring = { segments, segmentFrames, frameBytes, isComplete: node.isRingComplete };
  const control: Control = { start, durable, ring };
  const writing = plan(node.saved, durable, options.pieceBytes) ?? null;
  return nextPiece(options, { ...node, checkpoint: { control, why, writing } });
}

/** All pieces that were written so far are durable. */
export function nextPiece(options: NodeOptions, node: Node): Advance {
  const checkpoint = node.checkpoint as Checkpoint;
  const { writing } = checkpoint;
  if (writing === null) return writeControl(node);
  if (writing.written < writing.items.length) {
    const next = writePiece(writing, options.pieceBytes);
    return only({ ...node, checkpoint: { ...checkpoint, writing: next.writing } }, next.effects);
  }
  if (writing.manifest.next === node.saved?.manifest.next) return writeControl(node);
  return only(node, [{ kind: 'sync', file: '/', tag: snapshotNameSync }]);
}

export function writeControl(node: Node): Advance {
  const { control, writing } = node.checkpoint as Checkpoint;
  return only(node, writeControlFile(encodeControl(control, writing?.manifest)));
}

export function nameControl(node: Node): Advance {
  return only(node, nameControlFile());
}

/** The new control file is durable. */
export function endCheckpoint(node: Node): Advance {
  const { control, writing } = node.checkpoint as Checkpoint;
  const saved = writing && {
    manifest: writing.manifest,
    durable: control.durable,
    storeWeight: writing.storeWeight,
  };
  const listed = fileNames(saved?.manifest);
  const obsolete = [...new Set([...node.stale, ...fileNames(node.saved?.manifest)])];
  return only(
    { ...node, saved, checkpoint: null, stale: [] },
    obsolete.filter((file) => !listed.includes(file)).map(removal),
  );
}

function removal(file: FileName): StorageEffect {
  return { kind: 'remove', file };
}

function only(node: Node, effects: readonly StorageEffect[]): Advance {
  return { node, released: [], effects };
}

/**
 * Begins a checkpoint if there is enough for a snapshot, or if the ring is half full and some of it
 * can be cut.
 */
export function checkpointIfDue(options: NodeOptions, node: Node): Advance {
  const { checkpoint, stable, log, candidates } = node;
  if (checkpoint !== null) return only(node, []);
  // A snapshot was just installed, and `stable` still has the entries that contradict it.
  if (candidates.older.index > stable.applied) return only(node, []);
  const start = syncedRecordEnd(log) + 1;
  const isHalfFull = 2 * log.entries.length >= capacity(options.log) && start > log.start;
  const hasEnough = candidates.older.index - stable.snapshot.index >= options.snapshotEntries;
  if (!isHalfFull && !hasEnough) return only(node, []);
  const isNeeded = node.saved !== null && hasLaggingPeer(stable, candidates.older);
  if (isNeeded && !isHalfFull) return only(node, []);
  const snapshot =
    isNeeded && isLogLighter(options, stable)
      ? stable.snapshot
      : encoded(options.stateMachine, candidates.older);
  const durable = withSnapshot(stable, snapshot);
  return beginCheckpoint(options, node, { start, durable, why: 'snapshot' });
}

function hasLaggingPeer(server: Server, { index }: Snapshot<unknown>): boolean {
  if (server.role !== 'Leader') return false;
  return replicas(server).some((peer) => (server.matchIndex[peer] ?? 0) < index);
}

/**
 * A leader with a large store keeps its snapshot for a lagging peer until the log outweighs it. A
 * new snapshot restarts the transfer, so without this a peer would never catch up under load. An
 * entry counts as one frame at least, which bounds how many there are.
 */
function isLogLighter({ log: { frameBytes } }: NodeOptions, { log, snapshot }: Server): boolean {
  const weight = totalWeight(log, (entry) => Math.max(frameBytes, entryWeight(entry)));
  return weighsMore(snapshot.machine.store, pairWeight, weight);
}

/** The server's durable state after it has taken this snapshot. */
export function withSnapshot(server: Server, snapshot: Snapshot): Durable {
  const { currentTerm, votedFor } = server;
  const log = entriesFrom(server, snapshot.index + 1, lastIndex(server));
  return { currentTerm, votedFor, log, snapshot };
}
