/**
 * The receiving half of an endpoint. Each stream has its own reorder buffer, so a gap in one does
 * not block another. A frame is retransmitted as it was first sent, so two frames are equal or do
 * not overlap.
 */
import { withEntry, without } from '../lib/collections/sorted-map.ts';
import type { Bytes } from '../protocol.ts';
import type { Settings } from './options.ts';
import type { SnapshotFrame, StreamFrame } from './packet.ts';
import { enqueue } from './sender.ts';
import type { Endpoint, Incoming } from './state.ts';

/** @spec DatagramTransport!AfterStream */
export function afterStream(endpoint: Endpoint, { stream, offset, data }: StreamFrame): Endpoint {
  const before = endpoint.incoming[stream] as Incoming;
  if (offset < before.read) return endpoint;
  const buffered = withEntry(before.buffered, offset, data);
  return { ...endpoint, incoming: endpoint.incoming.with(stream, { ...before, buffered }) };
}

/** @spec DatagramTransport!AfterSnapshot */
export function afterSnapshot(endpoint: Endpoint, { sequence, value }: SnapshotFrame): Endpoint {
  return sequence > endpoint.latest.sequence
    ? { ...endpoint, latest: { sequence, value } }
    : endpoint;
}

/**
 * Takes the bytes up to the first gap, and gives the peer credit for as many.
 *
 * @spec DatagramTransport!Read
 */
export function read(
  endpoint: Endpoint,
  stream: number,
  settings: Settings,
): readonly [Endpoint, Bytes] {
  let { read: offset, buffered } = endpoint.incoming[stream] as Incoming;
  let data = '';
  for (let piece = buffered.get(offset); piece !== undefined; piece = buffered.get(offset)) {
    buffered = without(buffered, offset);
    data += piece;
    offset += piece.length;
  }
  if (data === '') return [endpoint, data];
  const incoming = endpoint.incoming.with(stream, { read: offset, buffered });
  const limit = offset + settings.streamWindowBytes;
  const totalLimit = incoming.reduce((sum, one) => sum + one.read, settings.connectionWindowBytes);
  return [enqueue({ ...endpoint, incoming }, { type: 'Credit', stream, limit, totalLimit }), data];
}
