/** Which segments a step must send: new data once, and a retransmission only where a loss is known or suspected. */
import type { NodeStep } from 'lockstep/model';
import type { Connection } from '../../impl/tcp/connection.ts';
import type { Host } from '../../impl/tcp/host.ts';
import type { Segment } from '../../impl/tcp/segment.ts';
import { allOf, gap, isOpening, isZeroWindow, sentIn, sizeOf } from './steps.ts';

/** Whether the oldest segment must be retransmitted alone, and how many bytes wait for their retransmission in slow start. */
function lossesOf(from: Connection, to: Connection, isTimer: boolean) {
  const unacknowledged = gap(to.acked, from.next);
  const phases = [from.congestion?.phase, to.congestion?.phase];
  const isTimeout = isTimer && !isZeroWindow(from);
  const isFast = phases[0] === 'open' && phases[1] === 'recovery';
  const isRecovering = from.recover !== undefined && gap(to.acked, from.recover) > 0;
  const recover = isTimeout || isFast ? from.next : isRecovering ? from.recover : undefined;
  if (isTimeout && from.congestion) return { isOldestDue: false, lost: unacknowledged, recover };
  const isPartial = isRecovering && to.acked !== from.acked && phases[0] !== 'timeout';
  const isReopened = isZeroWindow(from) && !isZeroWindow(to);
  const isSynAck = from.state === 'SYN-SENT' && to.state === 'SYN-RECEIVED';
  return {
    isOldestDue: unacknowledged > 0 && (isTimer || isFast || isPartial || isReopened || isSynAck),
    lost: Math.min(from.congestion?.lost ?? 0, unacknowledged),
    recover,
  };
}

function isContiguous(segments: readonly Segment[], from: number, to: number): boolean {
  let next = from;
  for (const one of segments) {
    if (gap(next, one.seq) !== 0) return false;
    next += sizeOf(one);
  }
  return gap(next, to) === 0;
}

export function segmentRules(
  from: Connection,
  to: Connection,
  { before, event, effects }: NodeStep<Host>,
): true | string {
  const { bufferBytes, segmentBytes } = before.context.setting;
  const sent = sentIn(effects).filter(({ type }) => type !== 'Reset');
  const last = sent.at(-1);
  const room = bufferBytes - gap(to.unread, to.expected);
  const { isOldestDue, lost, recover } = lossesOf(from, to, event.type === 'timer');
  const stream = sent.filter((one) => sizeOf(one) > 0);
  const oldest = isOldestDue ? stream.shift() : undefined;
  const oldestBytes = Math.min(segmentBytes, gap(to.acked, from.next), to.queue.length);
  return allOf({
    'a segment has the queued bytes of its numbers, and at most MSS': sent.every(
      ({ type, seq, bytes }) => {
        const at = gap(to.acked, seq);
        if (type === 'Fin') return to.isFinPending && at === to.queue.length;
        if (type !== 'Data') return bytes === '';
        return bytes !== '' && bytes.length <= segmentBytes && to.queue.startsWith(bytes, at);
      },
    ),
    'the oldest segment is retransmitted at a loss, a partial ACK or a reopened window':
      !isOldestDue || (oldest?.seq === to.acked && sizeOf(oldest) === Math.max(1, oldestBytes)),
    'the handshake repeats its own segment':
      !isOpening(to) ||
      oldest === undefined ||
      oldest.type === (to.state === 'SYN-SENT' ? 'Syn' : 'SynAck'),
    'the other segments cover the lost and the new numbers once, in order': isContiguous(
      stream,
      from.next - lost,
      to.next - (to.congestion?.lost ?? 0),
    ),
    'only the last of them is shorter than MSS': stream
      .filter(({ type }) => type === 'Data')
      .every(({ bytes }, at, all) => at === all.length - 1 || bytes.length === segmentBytes),
    'a timer sends a segment': event.type !== 'timer' || last !== undefined,
    'an acknowledgement has a number that the peer accepts': sent.every(
      ({ type, seq }) => type !== 'Ack' || seq === (gap(to.next, to.edge) < 0 ? to.edge : to.next),
    ),
    'the last segment has the current acknowledgement and window':
      last === undefined || (last.ack === to.expected && (last.window === room || last === oldest)),
    'a read that frees room updates the window':
      to.unread === from.unread || to.hasEnded || isOpening(from) || last?.window === room,
    'a pure ACK answers a segment or updates the window, and is the last segment of its step':
      sent.every(
        (one) =>
          one.type !== 'Ack' ||
          (one === last &&
            (event.type === 'deliver' || (to.unread !== from.unread && !to.hasEnded))),
      ),
    'recovery lasts from a loss until all that was sent by then is acknowledged':
      to.recover === recover,
  });
}
