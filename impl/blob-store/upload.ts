/**
 * An upload appends its blocks one after another, and then commits their list. A block counts once
 * every replica has it. After a failure the front end repairs nothing: it leaves the extent to be
 * sealed, and writes the block to a new one (Calder et al., 4.3).
 */
import { toUtf8 } from '../lib/codec/utf8.ts';
import { cancelTimer, optionalTimer, send } from '../lib/effects.ts';
import { sha256 } from '../lib/hash/sha256.ts';
import type { Bytes } from '../protocol.ts';
import type { CommitResult } from './blob-index.ts';
import {
  type Context,
  type FrontEnd,
  type FrontEndStep,
  finish,
  type Stream,
  suspecting,
  tryAgain,
  type Upload,
} from './front-end-state.ts';
import { type BlockRef, checksumOf, type MessageOf, type Operation } from './message.ts';
import type { Extent } from './stream-manager.ts';

/** The ETag depends only on the content, as in S3. */
const etagOf = (value: string): string => sha256(value).slice(0, 32);

export function beginUpload(
  frontEnd: FrontEnd,
  put: Extract<Operation, { type: 'put' }>,
  context: Context,
): FrontEndStep {
  const { key, value, ifMatch } = put;
  const { blockBytes } = context;
  const bytes = toUtf8(value);
  const blocks = Array.from({ length: Math.ceil(bytes.length / blockBytes) }, (_, index) =>
    bytes.slice(index * blockBytes, (index + 1) * blockBytes),
  );
  const header = { key, etag: etagOf(value), ...(ifMatch === undefined ? {} : { ifMatch }) };
  const upload = { header, blocks, written: [], awaited: [], isResent: false };
  return advance({ ...frontEnd, upload }, context);
}

function advance(frontEnd: FrontEnd, context: Context): FrontEndStep {
  const { stream } = frontEnd;
  const upload = frontEnd.upload as Upload;
  if (upload.written.length === upload.blocks.length)
    return context.ask(frontEnd, { type: 'commit', ...upload.header, blocks: upload.written });
  if (stream === undefined || stream.length === context.extentBlocks)
    return askForExtent(frontEnd, context);
  return appendBlock(
    { ...frontEnd, upload: { ...upload, awaited: stream.replicas, isResent: false } },
    context,
  );
}

/** A suspect that answers its ping may get the extent after this one. */
function askForExtent(frontEnd: FrontEnd, context: Context): FrontEndStep {
  const { self: source, suspects } = frontEnd;
  const { addedNodes: added = [] } = context;
  const { state, effects } = context.ask(
    { ...frontEnd, stream: undefined },
    { type: 'allocate', suspects, ...(added.length > 0 && { added }) },
  );
  return {
    state,
    effects: [...effects, ...suspects.map((dest) => send({ type: 'Ping', source, dest }))],
  };
}

export function receivePong(frontEnd: FrontEnd, { source }: MessageOf<'Pong'>): FrontEndStep {
  const suspects = frontEnd.suspects.filter((node) => node !== source);
  return { state: { ...frontEnd, suspects }, effects: [] };
}

export function receiveExtent(
  frontEnd: FrontEnd,
  { id, replicas }: Extent,
  context: Context,
): FrontEndStep {
  return advance({ ...frontEnd, stream: { extent: id, replicas, length: 0 } }, context);
}

function blockInFlight({ stream, upload }: FrontEnd): {
  readonly block: BlockRef;
  readonly bytes: Bytes;
} {
  const { extent, length: index } = stream as Stream;
  const bytes = upload?.blocks[upload.written.length] as Bytes;
  return { block: { extent, index, checksum: checksumOf(bytes) }, bytes };
}

/** @spec ExtentStream!AppendBlock */
function appendBlock(frontEnd: FrontEnd, context: Context): FrontEndStep {
  const { block, bytes } = blockInFlight(frontEnd);
  const appends = (frontEnd.upload as Upload).awaited.map((dest) =>
    send({ type: 'Append', source: frontEnd.self, dest, ...block, bytes }),
  );
  return {
    state: frontEnd,
    effects: [...appends, ...optionalTimer('storage', context.storageTicks)],
  };
}

export function receiveAppended(
  frontEnd: FrontEnd,
  reply: MessageOf<'Appended'> | MessageOf<'Refused'>,
  context: Context,
): FrontEndStep | undefined {
  const { upload, stream } = frontEnd;
  if (!upload?.awaited.includes(reply.source)) return undefined;
  if (reply.extent !== stream?.extent || reply.index !== stream.length) return undefined;
  const awaited = upload.awaited.filter((node) => node !== reply.source);
  if (reply.type === 'Appended' && awaited.length > 0)
    return { state: { ...frontEnd, upload: { ...upload, awaited } }, effects: [] };
  const step =
    reply.type === 'Refused' ? leaveExtent(frontEnd, context) : acknowledge(frontEnd, context);
  return { state: step.state, effects: [cancelTimer('storage'), ...step.effects] };
}

/** @spec ExtentStream!Acknowledge */
function acknowledge(frontEnd: FrontEnd, context: Context): FrontEndStep {
  const stream = frontEnd.stream as Stream;
  const upload = frontEnd.upload as Upload;
  const written = [...upload.written, blockInFlight(frontEnd).block];
  return advance(
    {
      ...frontEnd,
      stream: { ...stream, length: stream.length + 1 },
      upload: { ...upload, written, awaited: [] },
    },
    context,
  );
}

/** Some replicas may have the block in flight, so its index must never get other bytes. */
function leaveExtent(frontEnd: FrontEnd, context: Context): FrontEndStep {
  const upload = { ...(frontEnd.upload as Upload), awaited: [] };
  return tryAgain({ ...frontEnd, stream: undefined, upload }, context, (state) =>
    advance(state, context),
  );
}

/** The first timeout may be a lost message. The second one counts as a failed replica. */
export function timeOutAppend(frontEnd: FrontEnd, upload: Upload, context: Context): FrontEndStep {
  if (upload.isResent) return leaveExtent(suspecting(frontEnd, upload.awaited, context), context);
  return appendBlock({ ...frontEnd, upload: { ...upload, isResent: true } }, context);
}

export function receiveCommit(
  frontEnd: FrontEnd,
  result: CommitResult,
  context: Context,
): FrontEndStep {
  const upload = frontEnd.upload as Upload;
  if (result !== 'collected')
    return finish(frontEnd, {
      type: 'ok',
      output: result === 'committed' ? upload.header.etag : null,
    });
  const state = { ...frontEnd, stream: undefined, upload: { ...upload, written: [] } };
  return tryAgain(state, context, (next) => advance(next, context));
}
