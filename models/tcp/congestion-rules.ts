/**
 * The reaction of every connection to acknowledgements, timeouts and idle periods. TcpCongestion.tla refuses a wrong reaction of the
 * watched connection. These rules also notice a missing one, and compare the new window with the controller's.
 */
import { type NodeStep, sameData } from 'lockstep/model';
import { afterIdle, type Window } from '../../impl/congestion-control/controller.ts';
import { cubic } from '../../impl/congestion-control/cubic.ts';
import { newReno } from '../../impl/congestion-control/new-reno.ts';
import type { Congestion, Connection } from '../../impl/tcp/connection.ts';
import type { Host } from '../../impl/tcp/host.ts';
import type { Setting } from '../../impl/tcp/options.ts';
import { verdictOn } from './arrival-rules.ts';
import { allOf, arrivedIn, gap, isZeroWindow } from './steps.ts';

/** The default is that of RFC 6928, for the small segments of the model. */
const initialOf = ({ initialWindow = 10 }: Setting): number => initialWindow;

/** The definition of RFC 5681, section 2. */
function isDuplicateAck(from: Connection, { event, before }: NodeStep<Host>): boolean {
  const arrived = arrivedIn(event);
  if (arrived?.type !== 'Ack' || verdictOn(arrived, from, before) !== 'accept') return false;
  const isSame = arrived.ack === from.acked && arrived.window === gap(from.acked, from.edge);
  return isSame && from.acked !== from.next && !isZeroWindow(from);
}

function expectedAfter(from: Connection, to: Connection, step: NodeStep<Host>): Congestion {
  const old = from.congestion as Congestion;
  const { setting, now } = step.before.context;
  const { segmentBytes: mss, duplicateThreshold = 3, tickMillis = 1 } = setting;
  const controller = { newReno, cubic }[from.congestionControl ?? 'newReno'];
  const [flight, acked] = [gap(from.acked, from.next), gap(from.acked, to.acked)];
  const segments = Math.ceil(flight / mss);
  const reduced = (): Window => controller.reduce(old.window, Math.min(old.window.cwnd, segments));
  if (step.event.type === 'timer') {
    if (isZeroWindow(from)) return old;
    const window = controller.restart(from.recover === undefined ? reduced() : old.window);
    return { ...old, window, phase: 'timeout', duplicates: 0 };
  }
  if (isDuplicateAck(from, step) && old.phase !== 'timeout') {
    const duplicates = Math.min(old.duplicates + 1, Math.max(duplicateThreshold, segments));
    const isLoss = old.phase === 'open' && duplicates >= duplicateThreshold;
    return isLoss
      ? { ...old, duplicates, phase: 'recovery', window: reduced() }
      : { ...old, duplicates };
  }
  if (acked === 0) {
    const isIdle = flight === 0 && (now ?? 0) - (old.lastAck ?? Infinity) > from.time.timeout;
    const restarts = isIdle && to.next !== from.next;
    return restarts ? { ...old, window: afterIdle(old.window, initialOf(setting)) } : old;
  }
  const beyond = from.recover === undefined ? 1 : gap(from.recover, to.acked);
  const after = { ...old, duplicates: 0, lastAck: now };
  if (old.phase === 'recovery') {
    const duplicates = Math.max(0, old.duplicates + 1 - Math.ceil(acked / mss));
    return beyond < 0 ? { ...after, duplicates } : { ...after, phase: 'open' };
  }
  const wasFull = Math.ceil((flight - old.lost) / mss) >= Math.floor(old.window.cwnd);
  const bytes = old.ackedBytes + (wasFull ? acked : 0);
  const sample = {
    count: Math.floor(bytes / mss),
    now: (now ?? 0) * tickMillis,
    trip: (to.time.smoothed?.trip ?? 0) * tickMillis,
  };
  return {
    ...after,
    phase: beyond > 0 ? 'open' : old.phase,
    window: sample.count > 0 ? controller.grow(old.window, sample) : old.window,
    ackedBytes: bytes % mss,
  };
}

export function congestionRules(
  from: Connection,
  to: Connection,
  step: NodeStep<Host>,
): true | string {
  const { congestion } = to;
  if (congestion === undefined) return true;
  const { setting } = step.before.context;
  const { window, lost, duplicates } = congestion;
  if (from.congestion === undefined)
    return allOf({
      'a connection begins with the initial window, or one segment after a lost SYN':
        window.cwnd === (from.recover === undefined ? initialOf(setting) : 1),
      'it begins in slow start, which lasts until the first loss':
        window.ssthresh * setting.segmentBytes >= 2 ** 30 && congestion.phase === 'open',
      'nothing is counted yet': lost + duplicates + congestion.ackedBytes + window.credit === 0,
    });
  const wanted = { ...expectedAfter(from, to, step), lost };
  if (!sameData(congestion, wanted)) return `the state must be ${JSON.stringify(wanted)}`;
  const inNetwork = gap(to.acked, to.next) - lost;
  const hasSent = to.next !== from.next || step.event.type === 'timer' || from.congestion.lost > 0;
  return allOf({
    'only bytes within the congestion window are sent':
      !hasSent || inNetwork <= (Math.floor(window.cwnd) + duplicates) * setting.segmentBytes,
  });
}
