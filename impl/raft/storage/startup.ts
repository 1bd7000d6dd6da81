/**
 * Startup. A server reads its files and writes their content again before it runs, because data
 * that was read may not be durable. It writes the control file first, and then an empty log. If the
 * log's segments are new, it writes the control file once more to record that they are complete.
 * From then on a missing or short segment is damage.
 */
import type { FileName, NodeId } from '../../protocol.ts';
import { isSegmentFile, lastLsn, nextSegment, rewrite } from '../../write-ahead-log/log.ts';
import type { RaftEffect } from '../message.ts';
import type { Advance, Node, NodeOptions } from '../node/node-state.ts';
import { follower } from '../server.ts';
import { candidatesOf, decoded } from '../snapshots/snapshot-candidates.ts';
import { beginCheckpoint, withSnapshot } from './checkpoint.ts';
import { isSnapshotFile } from './snapshot-files.ts';
import { type Files, lastState, type Recovered, recover } from './storage.ts';

export function start(options: NodeOptions, self: NodeId, files: Files): Advance {
  const recovered = recover(options.log, files);
  const durable = lastState(recovered);
  const restored = decoded(options.stateMachine, durable.snapshot);
  const { servers, voters } = options;
  const server = follower({ self, servers, voters }, durable, restored.machine);
  const found = recovered === 'none' || 'refused' in recovered ? undefined : recovered;
  const log = found?.log ?? { start: 1, entries: [], durable: [], synced: 0, syncing: 0 };
  const node: Node = {
    mode: 'opening',
    isNew: recovered === 'none',
    server,
    stable: server,
    waiting: [],
    early: [],
    log,
    candidates: candidatesOf(restored),
    checkpoint: null,
    saved: found?.saved ?? null,
    isRingComplete: found?.isSameRing === true && found.isRingComplete,
    stale: staleFiles(found, files),
  };
  if (recovered !== 'none' && 'refused' in recovered) {
    return { node, released: [], effects: [{ kind: 'halt', reason: recovered.refused }] };
  }
  return beginCheckpoint(options, node, { start: lastLsn(log) + 1, durable, why: 'start' });
}

/**
 * Segments are created again unless their names are known to be durable: after a failed sync a name
 * is visible, but a second sync does not make it durable. If the log has entries, the names were
 * durable before the first one was written.
 */
function staleFiles(found: Recovered | undefined, files: Files): readonly FileName[] {
  const keepsRing =
    found?.isSameRing === true && (found.isRingComplete || found.log.entries.length > 0);
  return [...files.keys()].filter(
    (file) => isSnapshotFile(file) || (isSegmentFile(file) && !keepsRing),
  );
}

/**
 * Erases frames that survived after the end of the log, so that they are not taken for entries when
 * the log grows.
 */
export function emptyLog(options: NodeOptions, node: Node): Advance {
  const { log, effects } = rewrite(options.log, node.log);
  return { node: { ...node, log }, released: [], effects };
}

export const logNameSync = 'log names';

/** Syncs the next segment of the empty log, and after the last one their names. */
export function segmentDurable(options: NodeOptions, node: Node): Advance {
  const { log, effects } = nextSegment(options.log, node.log);
  const names: RaftEffect = { kind: 'sync', file: '/', tag: logNameSync };
  return { node: { ...node, log }, released: [], effects: log.syncing === 0 ? [names] : effects };
}

/** The segments and their names are durable. */
export function ringDurable(options: NodeOptions, node: Node): Advance {
  if (node.isRingComplete) return running(node);
  const durable = withSnapshot(node.server, node.server.snapshot);
  const checkpoint = { start: node.log.start, durable, why: 'ring' } as const;
  return beginCheckpoint(options, { ...node, isRingComplete: true }, checkpoint);
}

export function running(node: Node): Advance {
  return { node: { ...node, mode: 'running' }, released: [], effects: [] };
}
