/**
 * Messages that are larger than a frame, for in-pieces.ts. The sender has one piece under way and
 * waits for its acknowledgement (stop-and-wait), so a message of any size fits through the
 * runtime's bounded queue. Later messages to the same node wait behind it, which keeps a link in
 * order. While an acknowledgement is overdue, the sender probes the receiver, and repeats the piece
 * only if the answer shows that it is missing. So a narrow link does not fill with copies. If the
 * receiver stays silent or no longer knows the transfer, all that waits behind it is lost, as when
 * a connection breaks.
 */

import type { Effect, Envelope, NodeId } from '../../protocol.ts';
import { checksumOf, isTooLarge, join, type Piece, type PieceSizes, split } from './pieces.ts';
import { transferTimer } from './timer-names.ts';

/** `id` is the checksum of the whole message. A probe is an empty piece with the index `count`. */
type PieceMessage = Envelope & {
  readonly type: 'MessagePiece';
  readonly id: string;
  readonly index: number;
  readonly count: number;
  readonly piece: Piece;
};

/** The receiver holds `held` pieces; 0 if it has lost the earlier ones. */
type PieceAck = Envelope & {
  readonly type: 'MessagePieceAck';
  readonly id: string;
  readonly held: number;
};

interface Outgoing {
  readonly source: NodeId;
  readonly id: string;
  readonly pieces: readonly Piece[];
  /** The piece that is under way. */
  readonly index: number;
  /** The probes since that piece was last sent. */
  readonly probes: number;
  readonly waiting: readonly Envelope[];
  readonly hasLargeWaiting: boolean;
}

export interface Transfers {
  readonly outgoing: ReadonlyMap<NodeId, Outgoing>;
  readonly incoming: ReadonlyMap<
    NodeId,
    { readonly id: string; readonly pieces: readonly Piece[] }
  >;
}

export interface TransferStep {
  readonly transfers: Transfers;
  readonly effects: readonly Effect[];
  /** A message whose last piece has arrived. */
  readonly whole?: Envelope;
}

const probeTicks = 10;
const probesMax = 50;
/**
 * As in the runtime's queue. Of large messages only one waits: they are snapshots, which get stale.
 */
const waitingMax = 10_000;

export function isTransferMessage(message: Envelope): message is PieceMessage | PieceAck {
  return message.type === 'MessagePiece' || message.type === 'MessagePieceAck';
}

/** Sends any message, behind those that wait for its destination. */
export function sendInOrder(
  transfers: Transfers,
  message: Envelope,
  sizes: PieceSizes,
): TransferStep {
  const { source, dest } = message;
  const current = transfers.outgoing.get(dest);
  const isLarge = isTooLarge(message, sizes);
  if (current === undefined) {
    if (!isLarge) return { transfers, effects: [{ kind: 'send', message }] };
    const pieces = split(message, sizes);
    const first = { source, id: checksumOf(pieces), pieces, index: 0, probes: 0 };
    return sendPiece(transfers, dest, { ...first, waiting: [], hasLargeWaiting: false });
  }
  if (current.waiting.length >= waitingMax || (isLarge && current.hasLargeWaiting))
    return { transfers, effects: [] };
  const hasLargeWaiting = current.hasLargeWaiting || isLarge;
  const queued = { ...current, waiting: [...current.waiting, message], hasLargeWaiting };
  return { transfers: withOutgoing(transfers, dest, queued), effects: [] };
}

/** Sends the piece that is under way, or a probe for it. */
function sendPiece(transfers: Transfers, dest: NodeId, outgoing: Outgoing): TransferStep {
  const { source, id, pieces, probes } = outgoing;
  const index = probes === 0 ? outgoing.index : pieces.length;
  const content = { id, index, count: pieces.length, piece: pieces[index] ?? [] };
  const message: PieceMessage = { type: 'MessagePiece', source, dest, ...content };
  return {
    transfers: withOutgoing(transfers, dest, outgoing),
    effects: [
      { kind: 'send', message },
      { kind: 'setTimer', timer: transferTimer(dest), ticks: probeTicks },
    ],
  };
}

function withOutgoing(transfers: Transfers, dest: NodeId, outgoing: Outgoing): Transfers {
  return { ...transfers, outgoing: new Map(transfers.outgoing).set(dest, outgoing) };
}

/** Handles the timer of the transfer to `dest`. */
export function probe(transfers: Transfers, dest: NodeId): TransferStep {
  const current = transfers.outgoing.get(dest);
  if (current === undefined || current.probes >= probesMax)
    return { transfers: abandon(transfers, dest), effects: [] };
  return sendPiece(transfers, dest, { ...current, probes: current.probes + 1 });
}

function abandon(transfers: Transfers, dest: NodeId): Transfers {
  const outgoing = new Map(transfers.outgoing);
  outgoing.delete(dest);
  return { ...transfers, outgoing };
}

export function receiveTransfer(
  transfers: Transfers,
  message: PieceMessage | PieceAck,
  sizes: PieceSizes,
): TransferStep {
  return message.type === 'MessagePiece'
    ? receivePiece(transfers, message)
    : receiveAck(transfers, message, sizes);
}

function receivePiece(transfers: Transfers, message: PieceMessage): TransferStep {
  const { source, dest, id, index, count, piece } = message;
  const acknowledge = (held: number): readonly Effect[] => {
    const ack: PieceAck = { type: 'MessagePieceAck', source: dest, dest: source, id, held };
    return [{ kind: 'send', message: ack }];
  };
  const known = transfers.incoming.get(source);
  const before = known?.id === id ? known.pieces : [];
  // A probe, a duplicate, or the same message again after a timeout: the sender learns where to go
  // on.
  if (index !== before.length) return { transfers, effects: acknowledge(before.length) };
  const pieces = [...before, piece];
  const incoming = new Map(transfers.incoming).set(source, { id, pieces });
  const step = { transfers: { ...transfers, incoming }, effects: acknowledge(pieces.length) };
  if (pieces.length < count) return step;
  incoming.delete(source);
  return { ...step, whole: join(pieces) as Envelope };
}

function receiveAck(
  transfers: Transfers,
  { source: peer, id, held }: PieceAck,
  sizes: PieceSizes,
): TransferStep {
  const current = transfers.outgoing.get(peer);
  if (current?.id !== id) return { transfers, effects: [] };
  // A late acknowledgement changes nothing, and neither does a late 0 while the first piece is
  // under way.
  const isLost = held === 0 && current.index > 0;
  const isMissing = held === current.index && current.probes > 0;
  if (!isLost && !isMissing && held <= current.index) return { transfers, effects: [] };
  if (!isLost && held < current.pieces.length)
    return sendPiece(transfers, peer, { ...current, index: held, probes: 0 });
  let after = abandon(transfers, peer);
  const effects: Effect[] = [{ kind: 'cancelTimer', timer: transferTimer(peer) }];
  for (const message of isLost ? [] : current.waiting) {
    const sent = sendInOrder(after, message, sizes);
    after = sent.transfers;
    effects.push(...sent.effects);
  }
  return { transfers: after, effects };
}
