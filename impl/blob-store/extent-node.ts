/**
 * An extent node stores blocks, and knows nothing of blobs. The custodian's surveys tell it to
 * fence, to cut to the sealed length or to delete a replica. It fetches damaged and missing blocks
 * from the other replicas.
 */
import { entriesFrom } from '../lib/collections/sorted-map.ts';
import { persist, send } from '../lib/effects.ts';
import { andThen, forEachItem } from '../lib/steps.ts';
import type { Effect, NodeId, Program, Step } from '../protocol.ts';
import { checksumOf, type Message, type MessageOf, type Surveyed } from './message.ts';
import {
  compacted,
  fileOf,
  intactLength,
  offsetOf,
  type ReplicaRecord,
  type Replicas,
  replicaAt,
  restore,
  type StoredBlock,
  updated,
  type Writing,
  wantedIndex,
  withRecord,
} from './replica.ts';

export interface ExtentNode {
  readonly self: NodeId;
  readonly replicas: Replicas;
}

type NodeEffect = Effect<Message, ReplicaRecord, never>;
type NodeStep = Step<ExtentNode, NodeEffect>;

function record(
  node: ExtentNode,
  entry: ReplicaRecord,
  ...effects: readonly NodeEffect[]
): NodeStep {
  return {
    state: { ...node, replicas: withRecord(node.replicas, entry) },
    effects: [persist(entry), ...effects],
  };
}

function write(
  node: ExtentNode,
  extent: number,
  block: Omit<Writing, 'isFileNew'>,
): NodeStep | undefined {
  const { blocks, writing } = replicaAt(node.replicas, extent);
  if (writing !== null) return undefined;
  const file = fileOf(extent);
  const replicas = updated(node.replicas, extent, {
    writing: { ...block, isFileNew: blocks.length === 0 },
  });
  return {
    state: { ...node, replicas },
    effects: [
      { kind: 'write', file, offset: offsetOf(blocks, block.index), bytes: block.bytes },
      { kind: 'sync', file, tag: `${extent}` },
    ],
  };
}

function receiveAppend(node: ExtentNode, append: MessageOf<'Append'>): NodeStep | undefined {
  const { source: writer, extent, index, bytes } = append;
  const { blocks, isFenced } = replicaAt(node.replicas, extent);
  if (checksumOf(bytes) !== append.checksum) return undefined;
  // A writer leaves no gap, so a gap means that the replica was collected.
  if (isFenced || index > blocks.length)
    return {
      state: node,
      effects: [send({ type: 'Refused', source: node.self, dest: writer, extent, index })],
    };
  if (index === blocks.length) return write(node, extent, { index, bytes, writer });
  return blocks[index]?.bytes === bytes ? confirm(node, extent, { index, writer }) : undefined;
}

/** @spec ExtentStream!Confirm */
function confirm(
  node: ExtentNode,
  extent: number,
  { index, writer }: { index: number; writer: NodeId },
): NodeStep {
  return {
    state: node,
    effects: [send({ type: 'Appended', source: node.self, dest: writer, extent, index })],
  };
}

/** @spec ExtentStream!Repair */
function repair(node: ExtentNode, extent: number, { index, bytes }: Writing): NodeStep | undefined {
  const { blocks } = replicaAt(node.replicas, extent);
  if (index >= blocks.length) return undefined;
  const repaired = blocks.with(index, { ...(blocks[index] as StoredBlock), bytes });
  return {
    state: { ...node, replicas: updated(node.replicas, extent, { blocks: repaired }) },
    effects: [],
  };
}

function extend(node: ExtentNode, extent: number, block: Writing): NodeStep {
  const { bytes } = block;
  const step = record(node, {
    type: 'block',
    extent,
    size: bytes.length,
    checksum: checksumOf(bytes),
  });
  return andThen(step, (state) => repair(state, extent, block));
}

/**
 * A fence that came during the sync has reported a length without this block, so the block is
 * dropped.
 *  @spec ExtentStream!Store
 */
function store(
  node: ExtentNode,
  extent: number,
  block: Writing,
  writer: NodeId,
): NodeStep | undefined {
  if (replicaAt(node.replicas, extent).isFenced) return undefined;
  return andThen(extend(node, extent, block), (state) =>
    confirm(state, extent, { ...block, writer }),
  );
}

/** @spec ExtentStream!Copy */
function copy(node: ExtentNode, extent: number, block: Writing): NodeStep | undefined {
  if (block.index !== wantedIndex(replicaAt(node.replicas, extent))) return undefined;
  return andThen(repair(node, extent, block) ?? extend(node, extent, block), (state) =>
    requestBlock(state, extent),
  );
}

function finishWrite(node: ExtentNode, extent: number): NodeStep {
  const block = replicaAt(node.replicas, extent).writing as Writing;
  const writing = block.isFileNew ? { ...block, isFileNew: false } : null;
  const state = { ...node, replicas: updated(node.replicas, extent, { writing }) };
  if (writing !== null) return { state, effects: [{ kind: 'sync', file: '/', tag: `${extent}` }] };
  const step =
    block.writer === null ? copy(state, extent, block) : store(state, extent, block, block.writer);
  return step ?? { state, effects: [] };
}

function requestBlock(node: ExtentNode, extent: number): NodeStep | undefined {
  const replica = replicaAt(node.replicas, extent);
  const index = wantedIndex(replica);
  if (index === undefined) return undefined;
  return {
    state: node,
    effects: replica.peers.map((dest) =>
      send({ type: 'Read', source: node.self, dest, extent, index }),
    ),
  };
}

function receiveRead(
  node: ExtentNode,
  { source: dest, extent, index }: MessageOf<'Read'>,
): NodeStep {
  const { bytes = null, checksum = 0 } = replicaAt(node.replicas, extent).blocks[index] ?? {};
  return {
    state: node,
    effects: [send({ type: 'Block', source: node.self, dest, extent, index, checksum, bytes })],
  };
}

function receiveBlock(
  node: ExtentNode,
  { extent, index, bytes, checksum }: MessageOf<'Block'>,
): NodeStep | undefined {
  if (index !== wantedIndex(replicaAt(node.replicas, extent))) return undefined;
  if (bytes === null || checksumOf(bytes) !== checksum) return undefined;
  return write(node, extent, { index, bytes, writer: null });
}

/** The fence is durable before the length is reported, so the length is final.
 *  @spec ExtentStream!Fence */
function fence(node: ExtentNode, { id: extent, status }: Surveyed): NodeStep | undefined {
  if (status !== 'closing' || replicaAt(node.replicas, extent).isFenced) return undefined;
  return record(node, { type: 'fence', extent });
}

/** A replica that missed the fence may be longer than the sealed extent, or shorter.
 *  @spec ExtentStream!Adopt */
function adopt(node: ExtentNode, { id: extent, status, length }: Surveyed): NodeStep | undefined {
  const { blocks, sealedAt } = replicaAt(node.replicas, extent);
  if (status !== 'sealed' || sealedAt !== null) return undefined;
  const cut = { kind: 'truncate', file: fileOf(extent), size: offsetOf(blocks, length) } as const;
  return record(node, { type: 'seal', extent, length }, ...(blocks.length > length ? [cut] : []));
}

function follow(node: ExtentNode, extent: Surveyed): NodeStep {
  const step = fence(node, extent) ?? adopt(node, extent) ?? { state: node, effects: [] };
  return andThen(step, (state) => {
    if (wantedIndex(replicaAt(state.replicas, extent.id)) === undefined) return undefined;
    const peers = extent.replicas.filter((peer) => peer !== node.self);
    return requestBlock(
      { ...state, replicas: updated(state.replicas, extent.id, { peers }) },
      extent.id,
    );
  });
}

/** A replica with a write in flight waits for the next survey. */
function collectedIn(
  { replicas }: ExtentNode,
  { from, to, extents }: MessageOf<'Survey'>,
): readonly number[] {
  const listed = new Set(extents.map(({ id }) => id));
  const collected: number[] = [];
  for (const [extent, { writing }] of entriesFrom(replicas, from)) {
    if (extent >= to) break;
    if (!listed.has(extent) && writing === null) collected.push(extent);
  }
  return collected;
}

function receiveSurvey(node: ExtentNode, survey: MessageOf<'Survey'>): NodeStep {
  const { self: source } = node;
  const own = survey.extents.filter(
    ({ replicas, move }) => replicas.includes(source) || move?.to === source,
  );
  const first: NodeStep = { state: node, effects: [] };
  const { state, effects } = forEachItem(
    forEachItem(first, own, follow),
    collectedIn(node, survey),
    (next, extent) =>
      record(next, { type: 'drop', extent }, { kind: 'remove', file: fileOf(extent) }),
  );
  const holdings = own
    .filter(({ status }) => status !== 'open')
    .map(({ id: extent }) => {
      const replica = replicaAt(state.replicas, extent);
      return { extent, stored: replica.blocks.length, intact: intactLength(replica) };
    });
  const { source: dest, round } = survey;
  return { state, effects: [...effects, send({ type: 'Report', source, dest, round, holdings })] };
}

export const extentNodeProgram: Program<
  ExtentNode,
  Message,
  ReplicaRecord,
  never,
  never,
  NodeEffect
> = {
  start(self, records, files) {
    const replicas = restore(records, files);
    // A file without a block goes too: after a failed sync of the directory, its name may never
    // become durable.
    const stored = [...replicas].filter(([, { blocks }]) => blocks.length > 0);
    const known = new Set(stored.map(([extent]) => fileOf(extent)));
    const leftOver = [...files.keys()].filter((file) => !known.has(file));
    return {
      state: { self, replicas },
      effects: leftOver.map((file) => ({ kind: 'remove', file })),
    };
  },
  receive(node, message) {
    if (message.type === 'Append') return receiveAppend(node, message);
    if (message.type === 'Read') return receiveRead(node, message);
    if (message.type === 'Block') return receiveBlock(node, message);
    if (message.type === 'Ping')
      return {
        state: node,
        effects: [send({ type: 'Pong', source: node.self, dest: message.source })],
      };
    return message.type === 'Survey' ? receiveSurvey(node, message) : undefined;
  },
  synced: (node, tag, outcome) =>
    outcome === 'ok'
      ? finishWrite(node, Number(tag))
      : { state: node, effects: [{ kind: 'halt', reason: `a sync failed: ${outcome}` }] },
  compacted: (_, records) => compacted(records),
  repairsFiles: true,
};
