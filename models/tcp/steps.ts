/**
 * What the checks of tcp read from a step. The sequence arithmetic is their own, so that a bug in
 * the code's does not hide.
 */
import type { Effect, Event } from 'lockstep/model';
import type { Connection } from '../../impl/tcp/connection.ts';
import type { Host } from '../../impl/tcp/host.ts';
import type { Setting } from '../../impl/tcp/options.ts';
import type { Segment, SocketId } from '../../impl/tcp/segment.ts';
import type { Operation } from '../../impl/tcp/user.ts';
import { messageIn, messagesIn } from '../lib/step-io.ts';

/** `to - from`, modulo 2^32. */
export const gap = (from: number, to: number): number => (to - from) | 0;

export const sizeOf = ({ type, bytes }: Segment): number =>
  bytes.length + (['Syn', 'SynAck', 'Fin'].includes(type) ? 1 : 0);

export const isOpening = ({ state }: Connection): boolean =>
  state === 'LISTEN' || state === 'SYN-SENT' || state === 'SYN-RECEIVED';

/** A zero window: the next byte would be a probe. */
export const isZeroWindow = ({ acked, edge }: Connection): boolean => gap(acked, edge) <= 0;

/** Something is unsent or unacknowledged. */
export const isPending = ({ acked, next, queue, isFinPending }: Connection): boolean =>
  acked !== next || queue !== '' || isFinPending;

export function find(host: Host | undefined, { peer, port }: SocketId): Connection | undefined {
  for (const one of host?.connections.values() ?? [])
    if (one.peer === peer && one.port === port) return one;
  return undefined;
}

export function sentIn(effects: readonly Effect[]): readonly Segment[] {
  return messagesIn<Segment>(effects);
}

export const arrivedIn = (event: Event): Segment | undefined => messageIn<Segment>(event);

/** The expiry of a retransmission timer. */
export const isRto = (event: Event): boolean =>
  event.type === 'timer' && event.timer.startsWith('again ');

/** The connection that an event concerns. */
export function nameIn(event: Event, { openCall }: Host): SocketId | undefined {
  if (event.type === 'call') return event.operation as Operation;
  if (event.type === 'deliver')
    return { peer: event.message.source, port: (event.message as Segment).port };
  if (event.type === 'input')
    return (event.input as { readonly type: string }).type === 'clock' ? undefined : openCall;
  if (event.type !== 'timer') return undefined;
  const [, port, ...peer] = event.timer.split(' ');
  return { peer: peer.join(' '), port: Number(port) };
}

/** `Segment` of TcpStates.tla: what the numbers of a segment mean to its receiver. */
export function classify(segment: Segment, at: Connection, { bufferBytes }: Setting) {
  const offset = gap(at.expected, segment.seq);
  const room = bufferBytes - gap(at.unread, at.expected);
  const isInWindow = offset + sizeOf(segment) >= 0 && offset <= room;
  const unacknowledged = gap(segment.ack, at.next);
  const isAll = unacknowledged === 0 && (isOpening(at) || gap(at.acked, at.next) >= unsent(at));
  return {
    type: segment.type,
    seq: offset === 0 ? 'next' : isInWindow ? 'in window' : 'outside',
    ack: isAll ? 'all' : unacknowledged < 0 ? 'unsent' : 'some',
    completes: !at.hasEnded && reassembled(segment, at, room).hasEnded,
  } as const;
}

const unsent = ({ queue, isFinPending }: Connection): number =>
  queue.length + (isFinPending ? 1 : 0);

/** The bytes that are in order once the segment is accepted. */
function reassembled(segment: Segment, { expected, outOfOrder }: Connection, room: number) {
  const items = segment.type === 'Fin' ? [''] : segment.bytes;
  const offset = gap(expected, segment.seq);
  let bytes = '';
  for (let at = 0; at < room; at++) {
    const item = items[at - offset] ?? outOfOrder.get((expected + at) | 0);
    if (item === undefined) break;
    if (item === '') return { bytes, hasEnded: true };
    bytes += item;
  }
  return { bytes, hasEnded: false };
}

/** The description of the first claim that is false, or true. */
export function allOf(claims: Readonly<Record<string, boolean>>): true | string {
  for (const claim in claims) if (!claims[claim]) return `it is false that ${claim}`;
  return true;
}

type Verdict = 'ignore' | 'reset' | 'challenge' | 'abort' | 'synchronize' | 'accept';

/** How a host must treat a segment. */
export function verdictOn(arrived: Segment, known: Connection | undefined, host: Host): Verdict {
  const { type } = arrived;
  if (known?.state === 'LISTEN' && type === 'Syn') return 'synchronize';
  if (known === undefined || known.state === 'CLOSED' || known.state === 'LISTEN')
    return type === 'Reset' ? 'ignore' : 'reset';
  const { seq, ack } = classify(arrived, known, host.context.setting);
  if (known.state === 'SYN-SENT') return verdictInSynSent(type, ack === 'all');
  if (type === 'Reset' && known.state === 'TIME-WAIT') return 'ignore';
  if (type === 'Reset') return seq === 'next' ? 'abort' : 'challenge';
  if (type !== 'Syn' && known.state === 'SYN-RECEIVED' && ack !== 'all') return 'reset';
  return type === 'Syn' || seq === 'outside' || ack === 'unsent' ? 'challenge' : 'accept';
}

/** A host in SYN-SENT has no receive window yet, so only the acknowledgement can be checked. */
function verdictInSynSent(type: Segment['type'], acknowledgesSyn: boolean): Verdict {
  if (type === 'Reset') return acknowledgesSyn ? 'abort' : 'ignore';
  if (type !== 'Syn' && !acknowledgesSyn) return 'reset';
  return type.startsWith('Syn') ? 'synchronize' : 'ignore';
}
