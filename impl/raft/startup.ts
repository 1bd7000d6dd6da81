/**
 * A server starts: it reads its files, and makes them hold what it has read before it runs, since reading does not prove
 * anything durable. The control file comes first, then the log, emptied. If the segments of the log were made anew, the
 * control file is written once more to say that they are complete: from then on a missing or short one is damage.
 */
import type { FileName, NodeId } from '../protocol.ts';
import { isSegmentFile, lastLsn, nextSegment, rewrite } from '../write-ahead-log/log.ts';
import { beginCheckpoint, withSnapshot } from './checkpoint.ts';
import type { RaftEffect } from './message.ts';
import type { Advance, Node, NodeOptions } from './node-state.ts';
import { follower } from './server.ts';
import { decoded, pastOf } from './snapshot-candidates.ts';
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
    log,
    past: pastOf(restored),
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
 * Segments are made anew unless their names are known to be durable: after a failed sync a name is read, but to sync it once
 * more does not help. Where the log has entries, the names were durable before the first was written.
 */
function staleFiles(found: Recovered | undefined, files: Files): readonly FileName[] {
  const keepsRing =
    found?.isSameRing === true && (found.isRingComplete || found.log.entries.length > 0);
  return [...files.keys()].filter(
    (file) => isSnapshotFile(file) || (isSegmentFile(file) && !keepsRing),
  );
}

/** What survived behind the end of the log must not be found there when the log has grown up to it. */
export function emptyLog(options: NodeOptions, node: Node): Advance {
  const { log, effects } = rewrite(options.log, node.log);
  return { node: { ...node, log }, released: [], effects };
}

export const logNameSync = 'log names';

/** One segment of the emptied log after another, then their names. */
export function segmentDurable(options: NodeOptions, node: Node): Advance {
  const { log, effects } = nextSegment(options.log, node.log);
  const names: RaftEffect = { kind: 'sync', file: '/', tag: logNameSync };
  return { node: { ...node, log }, released: [], effects: log.syncing === 0 ? [names] : effects };
}

/** The segments and their names are durable. */
export function ringDurable(options: NodeOptions, node: Node): Advance {
  if (node.isRingComplete || !options.recordsRingAtStart) {
    return running({ ...node, isRingComplete: true });
  }
  const durable = withSnapshot(node.server, node.server.snapshot);
  const checkpoint = { start: node.log.start, durable, why: 'ring' } as const;
  return beginCheckpoint(options, { ...node, isRingComplete: true }, checkpoint);
}

export function running(node: Node): Advance {
  return { node: { ...node, mode: 'running' }, released: [], effects: [] };
}
