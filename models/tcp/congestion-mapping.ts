/**
 * The refinement mapping to specs/tcp/TcpCongestion.tla: alice's end of the watched connection,
 * with either controller.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  orStutter,
  stutter,
  type World,
} from 'lockstep/model';
import { distance } from '../../impl/tcp/segment.ts';
import { connectionOf } from './mapping.ts';
import { gap, isRto } from './steps.ts';

const spec = defineSignature({
  module: 'TcpCongestion',
  variables: ['phase', 'cwnd', 'flight', 'lost', 'recover', 'dups', 'partial'],
  actions: {
    Open: ['size'],
    Drop: [],
    Send: ['bytes'],
    Ack: ['bytes', 'size'],
    DupAck: [],
    FastRetransmit: ['size'],
    Timeout: [],
    IdleRestart: [],
  },
});
type Action = ActionOf<typeof spec>;

const closed = { phase: 'closed', cwnd: 1, flight: 0, lost: 0, recover: 0, dups: 0, partial: 0 };

function senderIn(world: World): typeof closed {
  const connection = connectionOf(world, 'alice');
  if (connection?.congestion === undefined) return closed;
  const { acked, next, recover = acked, congestion } = connection;
  return {
    phase: congestion.phase,
    cwnd: Math.floor(congestion.window.cwnd),
    flight: gap(acked, next),
    lost: congestion.lost,
    recover: gap(acked, recover),
    dups: congestion.duplicates,
    partial: congestion.ackedBytes,
  };
}

export const congestionMapping = spec.mapping({
  strict: true,
  abstraction: senderIn,
  actions: {
    call: stepped,
    deliver: stepped,
    timer: stepped,
    input: stepped,
    crash: ({ node }) => (node === 'alice' ? ['Drop'] : stutter),
    restart: stutter,
  },
});

function hasZeroWindow(world: World): boolean {
  const connection = connectionOf(world, 'alice');
  return connection !== undefined && distance(connection.acked, connection.edge) <= 0;
}

/** A reaction to the event, and then whatever the windows admit. */
function stepped({ event, before, after }: MappingContext): readonly Action[] {
  const from = senderIn(before);
  const to = senderIn(after);
  if (connectionOf(before, 'alice') === connectionOf(after, 'alice')) return [];
  if (to === closed) return [['Drop']];
  if (from === closed) return [['Open', to.cwnd]];
  const acked = gap(
    connectionOf(before, 'alice')?.acked ?? 0,
    connectionOf(after, 'alice')?.acked ?? 0,
  );
  const isTimeout = isRto(event) && from.flight > 0;
  const inNetwork = isTimeout ? 0 : Math.max(0, from.flight - from.lost - acked);
  const sent = to.flight - to.lost - inNetwork;
  const sends: readonly Action[] = sent === 0 ? [] : [['Send', sent]];
  if (isTimeout) {
    const actions: readonly Action[] = [['Timeout'], ...sends];
    // With a zero window the timer sends a probe, which is no sign of congestion.
    return hasZeroWindow(before) ? orStutter(actions) : actions;
  }
  if (acked > 0) return [['Ack', acked, to.cwnd], ...sends];
  if (to.phase !== from.phase) return [['FastRetransmit', to.cwnd], ...sends];
  if (to.dups !== from.dups) return [['DupAck'], ...sends];
  return to.cwnd === from.cwnd ? sends : [['IdleRestart'], ...sends];
}
