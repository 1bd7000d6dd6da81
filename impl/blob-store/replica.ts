/**
 * The replicas on one extent node. The blocks of an extent are in one file. Their sizes and
 * checksums are records, each written after its block is durable. So a torn write is beyond the
 * last record and ignored, and a checksum that fails means bit rot.
 */
import { mapValues, withEntry, without } from '../lib/collections/sorted-map.ts';
import type { Bytes, FileName, NodeId } from '../protocol.ts';
import { checksumOf } from './message.ts';

export interface StoredBlock {
  readonly offset: number;
  readonly size: number;
  readonly checksum: number;
  /** Null if the file does not match the checksum. */
  readonly bytes: Bytes | null;
}

/** A block that is written but not durable yet. An extent has at most one. */
export interface Writing {
  readonly index: number;
  readonly bytes: Bytes;
  /** The front end that waits for it; null for a copy from another replica. */
  readonly writer: NodeId | null;
  /** Whether the file is new, so that the directory must be synced after it. */
  readonly isFileNew: boolean;
}

export interface Replica {
  readonly blocks: readonly StoredBlock[];
  readonly isFenced: boolean;
  readonly sealedAt: number | null;
  /** The nodes to fetch blocks from, as of the last survey. */
  readonly peers: readonly NodeId[];
  readonly writing: Writing | null;
}

export type Replicas = ReadonlyMap<number, Replica>;

export type ReplicaRecord = { readonly extent: number } & (
  | { readonly type: 'block'; readonly size: number; readonly checksum: number }
  | { readonly type: 'fence' | 'drop' }
  | { readonly type: 'seal'; readonly length: number }
);

const emptyReplica: Replica = {
  blocks: [],
  isFenced: false,
  sealedAt: null,
  peers: [],
  writing: null,
};

export const fileOf = (extent: number): FileName => `extent-${extent}`;

/** A replica begins with the first append, fence or seal. */
export const replicaAt = (replicas: Replicas, extent: number): Replica =>
  replicas.get(extent) ?? emptyReplica;

export function updated(replicas: Replicas, extent: number, change: Partial<Replica>): Replicas {
  return withEntry(replicas, extent, { ...replicaAt(replicas, extent), ...change });
}

/** Where the block with this index begins in the file. */
export function offsetOf(blocks: readonly StoredBlock[], index: number): number {
  const previous = blocks[index - 1];
  return previous === undefined ? 0 : previous.offset + previous.size;
}

export function withRecord(replicas: Replicas, record: ReplicaRecord): Replicas {
  const { extent } = record;
  const { blocks } = replicaAt(replicas, extent);
  if (record.type === 'block') {
    const { size, checksum } = record;
    const block = { offset: offsetOf(blocks, blocks.length), size, checksum, bytes: null };
    return updated(replicas, extent, { blocks: [...blocks, block] });
  }
  if (record.type === 'seal')
    return updated(replicas, extent, {
      isFenced: true,
      sealedAt: record.length,
      blocks: blocks.slice(0, record.length),
    });
  return record.type === 'fence'
    ? updated(replicas, extent, { isFenced: true })
    : without(replicas, extent);
}

/** Reads the files, and verifies every block. */
export function restore(
  records: readonly ReplicaRecord[],
  files: ReadonlyMap<FileName, Bytes>,
): Replicas {
  return mapValues(records.reduce(withRecord, new Map()), (replica, extent) => {
    const file = files.get(fileOf(extent)) ?? '';
    const blocks = replica.blocks.map((block) => {
      const bytes = file.slice(block.offset, block.offset + block.size);
      return checksumOf(bytes) === block.checksum ? { ...block, bytes } : block;
    });
    return { ...replica, blocks };
  });
}

export function compacted(records: readonly ReplicaRecord[]): readonly ReplicaRecord[] {
  const replicas: Replicas = records.reduce(withRecord, new Map());
  return [...replicas].flatMap(([extent, { blocks, isFenced, sealedAt }]): ReplicaRecord[] => {
    const stored = blocks.map(
      ({ size, checksum }) => ({ type: 'block', extent, size, checksum }) as const,
    );
    if (sealedAt !== null) return [...stored, { type: 'seal', extent, length: sealedAt }];
    return isFenced ? [...stored, { type: 'fence', extent }] : stored;
  });
}

/** The number of blocks before the first one that is damaged or missing. */
export function intactLength({ blocks }: Replica): number {
  const damaged = blocks.findIndex(({ bytes }) => bytes === null);
  return damaged < 0 ? blocks.length : damaged;
}

/**
 * The block to fetch from another replica, if any. Only a seal tells that blocks are missing at the
 * end.
 */
export function wantedIndex(replica: Replica): number | undefined {
  const index = intactLength(replica);
  return index < (replica.sealedAt ?? replica.blocks.length) ? index : undefined;
}
