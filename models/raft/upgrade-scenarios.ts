/** Scenarios of a start from files of version 0.1.0, or of another geometry. They call the implementation directly. */
import { type Scenario, scenario } from 'lockstep/model';
import { controlFile } from '../../impl/lib/control-file.ts';
import type { Control } from '../../impl/raft/codec.ts';
import { appendRecord } from '../../impl/raft/fragments.ts';
import { nodeOptions } from '../../impl/raft/raft.ts';
import { nothingDurable } from '../../impl/raft/server.ts';
import { start } from '../../impl/raft/startup.ts';
import { encodeChange, encodeControl, logOptions } from '../../impl/raft/storage.ts';
import { fromNumber, toNumber } from '../../impl/write-ahead-log/bytes.ts';
import type { Ring } from '../../impl/write-ahead-log/log.ts';

const source = 'specs/raft/README.md: what a server keeps on disk';
const ring: Ring = { segments: 2, segmentFrames: 2, frameBytes: 64 };
const larger: Ring = { ...ring, frameBytes: 128 };
const checkpoint: Control = { start: 1, durable: nothingDurable };

/** Format 1 has no geometry, and its checksum is not inverted. */
function firstFormat(): string {
  const bytes = encodeControl(checkpoint);
  return fromNumber(~toNumber(bytes.slice(0, 4)) >>> 0, 4) + bytes.slice(4);
}

const secondFormat = (): string =>
  encodeControl({ ...checkpoint, ring: { ...ring, isComplete: true } });

/** A folder whose log has one record: a vote for s2 in term 7. */
function filesOf(control: string): Map<string, string> {
  const empty = { start: 1, entries: [], durable: [], synced: 0, syncing: 0 };
  const record = encodeChange({ currentTerm: 7, votedFor: 's2', from: 0, entries: [] });
  const [write] = appendRecord(logOptions(ring), empty, record)?.effects ?? [];
  const frame = write?.kind === 'write' ? write.bytes : '';
  const segment = (bytes: string): string => bytes.padEnd(128, '\0');
  return new Map([
    [controlFile, control],
    ['log.1', segment(frame)],
    ['log.2', segment('')],
  ]);
}

function started(files: ReadonlyMap<string, string>, log = logOptions(ring)): string {
  const options = { ...nodeOptions({ servers: ['s1', 's2'], clients: [] }), log };
  const { node, effects } = start(options, 's1', files);
  const halt = effects.find((effect) => effect.kind === 'halt');
  const { currentTerm, votedFor } = node.server;
  return (
    halt?.reason ??
    `${votedFor} in term ${currentTerm}; removes ${node.stale.join(' ') || 'nothing'}`
  );
}

export const upgradeScenarios: readonly Scenario[] = [
  scenario('a folder of version 0.1.0 keeps its vote, unless a segment is missing')
    .from(source)
    .expect(() => started(filesOf(firstFormat())), 's2 in term 7', 'removes nothing')
    .expect(() => started(new Map([...filesOf(firstFormat())].slice(0, -1))), 'log.2 is missing'),
  scenario('a log is read with the geometry that it was written with, and then replaced')
    .from(source)
    .expect(
      () => started(filesOf(firstFormat()), logOptions(larger, ring)),
      's2 in term 7',
      'removes log.1 log.2',
    )
    .expect(
      () => started(filesOf(secondFormat()), logOptions(larger)),
      's2 in term 7',
      'removes log.1 log.2',
    ),
  scenario('a start removes a snapshot file that a crash has left behind')
    .from(source)
    .expect(
      () => started(filesOf(secondFormat()).set('snapshot.3', '')),
      's2 in term 7',
      'removes snapshot.3',
    ),
];
