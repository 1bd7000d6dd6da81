/**
 * Lets a protocol write records and send messages that are larger than the runtime's frame, such as
 * a snapshot of its store. The programs never see a piece. While no record or message is that
 * large, every step is exactly the program's own.
 *
 * A large record becomes several records, and counts only once the last one is durable: a crash in
 * between is a crash before the `persist`. Large messages are in piece-transfer.ts. The state of
 * each node must be a plain object.
 */

import type { Effect, Program, Protocol, Step } from '../../protocol.ts';
import {
  isTransferMessage,
  probe,
  receiveTransfer,
  sendInOrder,
  type Transfers,
} from './piece-transfer.ts';
import {
  exceedsPiece,
  frameBytesMax,
  isTooLarge,
  join,
  type Piece,
  type PieceSizes,
  sizesFor,
  split,
} from './pieces.ts';
import { escaped, needsEscape, transferTimerOf, unescaped } from './timer-names.ts';

const frameBytesMin = 1024;

/**
 * With a smaller frame than the runtime's, a small store reaches the pieces. Throws RangeError if
 * `frameBytes` is out of range.
 */
export function inPieces<P extends Protocol>(protocol: P, frameBytes = frameBytesMax): P {
  if (!(Number.isInteger(frameBytes) && frameBytes >= frameBytesMin && frameBytes <= frameBytesMax))
    throw new RangeError(
      `frameBytes must be a whole number from ${frameBytesMin} to ${frameBytesMax}`,
    );
  const sizes = sizesFor(frameBytes);
  const programs = new Map(
    protocol.nodes.map((node) => [node, wrapped(protocol.program(node), sizes)]),
  );
  return { ...protocol, program: (node) => programs.get(node) ?? protocol.program(node) };
}

/** The program's own state, with one more field while a transfer is under way. */
interface State {
  readonly pieceTransfers?: Transfers;
}

type Answer = Step<State> | undefined;

const noTransfers: Transfers = { outgoing: new Map(), incoming: new Map() };

function wrapped(program: Program<State>, sizes: PieceSizes): Program<State> {
  const step = (state: State, handler: (own: State) => Answer): Answer => {
    const { own, transfers } = partsOf(state);
    const answer = handler(own);
    return answer && afterStep(answer, transfers, sizes);
  };
  const result: Program<State> = {
    ...program,
    start: (self, records, files, now) =>
      afterStep(program.start(self, joinRecords(records).whole, files, now), noTransfers, sizes),
    receive(state, message, now) {
      if (!isTransferMessage(message))
        return step(state, (own) => program.receive(own, message, now));
      const { own, transfers } = partsOf(state);
      const received = receiveTransfer(transfers, message, sizes);
      const answer = received.whole && program.receive(own, received.whole, now);
      const after = afterStep(answer ?? { state: own, effects: [] }, received.transfers, sizes);
      return { state: after.state, effects: [...received.effects, ...after.effects] };
    },
    timeout(state, timer, now) {
      const dest = transferTimerOf(timer);
      if (dest === undefined)
        return step(state, (own) => program.timeout?.(own, unescaped(timer), now));
      const { own, transfers } = partsOf(state);
      const probed = probe(transfers, dest);
      return { state: stateOf(own, probed.transfers), effects: probed.effects };
    },
  };
  if (program.call)
    result.call = (state, given, now) => step(state, (own) => program.call?.(own, given, now));
  if (program.input)
    result.input = (state, given, now) => step(state, (own) => program.input?.(own, given, now));
  if (program.synced)
    result.synced = (state, tag, outcome, now) =>
      step(state, (own) => program.synced?.(own, tag, outcome, now));
  if (program.compacted)
    result.compacted = (self, records) => {
      // The runtime may compact between two pieces of a record. The rest of it is still to come.
      const { whole, unfinished } = joinRecords(records);
      const kept = program.compacted?.(self, whole) ?? whole;
      return [...kept.flatMap((record) => splitRecord(record, sizes)), ...unfinished];
    };
  return result;
}

function partsOf(state: State): { readonly own: State; readonly transfers: Transfers } {
  if (state.pieceTransfers === undefined) return { own: state, transfers: noTransfers };
  const { pieceTransfers: transfers, ...own } = state;
  return { own, transfers };
}

function stateOf(own: State, transfers: Transfers): State {
  const isIdle = transfers.outgoing.size === 0 && transfers.incoming.size === 0;
  return isIdle ? own : { ...own, pieceTransfers: transfers };
}

function afterStep(answer: Step<State>, before: Transfers, sizes: PieceSizes): Step<State> {
  if (
    before === noTransfers &&
    !isTooLarge(answer.effects, sizes) &&
    !answer.effects.some(needsEscape)
  )
    return answer;
  let transfers = before;
  const effects = answer.effects.flatMap((effect): readonly Effect[] => {
    if (effect.kind === 'persist')
      return splitRecord(effect.record, sizes).map((record) => ({ kind: 'persist', record }));
    if (effect.kind !== 'send') return [escaped(effect)];
    const sent = sendInOrder(transfers, effect.message, sizes);
    transfers = sent.transfers;
    return sent.effects;
  });
  return { state: stateOf(answer.state, transfers), effects };
}

interface PieceRecord {
  readonly type: 'piece of a record';
  readonly index: number;
  readonly count: number;
  /** A string is the piece as JSON. */
  readonly piece: Piece | string;
}

/**
 * A record is split well before it fills a frame, because flat pieces encode much faster than a
 * large nested snapshot.
 */
function splitRecord(record: unknown, sizes: PieceSizes): readonly unknown[] {
  if (!exceedsPiece(record, sizes)) return [record];
  const type = 'piece of a record';
  return split(record, sizes).map(
    (piece, index, all): PieceRecord => ({ type, index, count: all.length, piece: packed(piece) }),
  );
}

/**
 * One string encodes many times faster than its tokens one by one. A piece that JSON would change
 * stays as it is.
 */
function packed(piece: Piece): Piece | string {
  const fitsJson = (token: unknown): boolean =>
    typeof token === 'number'
      ? Number.isFinite(token) && !Object.is(token, -0)
      : typeof token === 'string' || typeof token === 'object' || typeof token === 'boolean';
  return piece.every(fitsJson) ? JSON.stringify(piece) : piece;
}

function unpacked({ piece }: PieceRecord): Piece {
  return typeof piece === 'string' ? JSON.parse(piece) : piece;
}

function isPieceRecord(record: unknown): record is PieceRecord {
  return (record as Partial<PieceRecord> | null)?.type === 'piece of a record';
}

/**
 * Pieces that a crash left without their last one are dropped. `unfinished`: such pieces at the
 * very end.
 */
function joinRecords(records: readonly unknown[]): {
  readonly whole: readonly unknown[];
  readonly unfinished: readonly PieceRecord[];
} {
  const whole: unknown[] = [];
  let unfinished: PieceRecord[] = [];
  for (const record of records) {
    if (!isPieceRecord(record) || record.index === 0) unfinished = [];
    if (!isPieceRecord(record)) whole.push(record);
    else if (unfinished.push(record) === record.count) {
      whole.push(join(unfinished.map(unpacked)));
      unfinished = [];
    }
  }
  return { whole, unfinished };
}
