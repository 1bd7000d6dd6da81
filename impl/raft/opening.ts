/**
 * A server starts: it reads its files, and makes them hold what it has read before it runs, since reading does not prove
 * anything durable. The control file comes first, then the log, emptied.
 */
import type { FileName, NodeId } from '../protocol.ts';
import {
  lastLsn,
  nextSegment,
  rewrite,
  segmentFile,
  segmentNumbers,
} from '../write-ahead-log/log.ts';
import { writeControl } from './checkpoint.ts';
import type { RaftEffect } from './message.ts';
import type { Advance, Node, NodeOptions } from './node-state.ts';
import { pastOf } from './past.ts';
import { follower } from './server.ts';
import { type Files, lastState, recover } from './storage.ts';

export function start(options: NodeOptions, self: NodeId, files: Files): Advance {
  const recovered = recover(options.log, files);
  const found = lastState(recovered);
  const server = follower({ self, servers: options.servers }, found);
  const isFound = recovered !== 'none' && !('refused' in recovered);
  const log = isFound
    ? recovered.log
    : { start: 1, entries: [], durable: [], synced: 0, syncing: 0 };
  const node: Node = {
    ...{ mode: 'opening', isNew: recovered === 'none', server, stable: server },
    ...{ waiting: [], log, past: pastOf(found.snapshot), checkpoint: null },
    stale: log.entries.length > 0 ? [] : logFiles(options, files),
  };
  if (recovered !== 'none' && 'refused' in recovered) {
    return { node, released: [], effects: [{ kind: 'halt', reason: recovered.refused }] };
  }
  return writeControl(node, { start: lastLsn(log) + 1, durable: found }, 'start');
}

function logFiles({ log }: NodeOptions, files: Files): readonly FileName[] {
  return segmentNumbers(log)
    .map(segmentFile)
    .filter((file) => files.has(file));
}

/**
 * What survived behind the end of the log must not be found there when the log has grown up to it. Stale files go only now
 * that the control file is durable. The one that was read may have been in the cache alone, and an older one needs the log.
 */
export function emptyLog(options: NodeOptions, node: Node): Advance {
  const removals = node.stale.map((file): RaftEffect => ({ kind: 'remove', file }));
  const { log, effects } = rewrite(options.log, node.log);
  return { node: { ...node, log, stale: [] }, released: [], effects: [...removals, ...effects] };
}

export const logNameSync = 'log names';

/** One segment of the emptied log after another, then their names. */
export function segmentDurable(options: NodeOptions, node: Node): Advance {
  const { log, effects } = nextSegment(options.log, node.log);
  const names: RaftEffect = { kind: 'sync', file: '/', tag: logNameSync };
  return { node: { ...node, log }, released: [], effects: log.syncing === 0 ? [names] : effects };
}
