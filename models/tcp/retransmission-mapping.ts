/**
 * The mapping to specs/tcp/TcpRetransmission.tla: alice's end of the watched connection, with or
 * without a controller. The code does not remember what it has retransmitted, so `resent` is hidden
 * and follows from the segments of each step.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import type { Connection } from '../../impl/tcp/connection.ts';
import type { Host } from '../../impl/tcp/host.ts';
import { environmentStutters } from '../lib/environment-stutters.ts';
import { recoveredState } from '../lib/recovered-state.ts';
import { connectionOf } from './mapping.ts';
import { gap, isOpening, isRto, isZeroWindow, sentIn, sizeOf } from './steps.ts';
import { hostOf } from './workload.ts';

const spec = defineSignature({
  module: 'TcpRetransmission',
  variables: ['phase', 'flight', 'recover', 'resent', 'timed', 'rto'],
  actions: {
    SendSyn: [],
    Establish: [],
    Drop: [],
    Send: ['bytes', 'hasClock'],
    Timeout: ['end'],
    FastRetransmit: ['end'],
    Probe: [],
    Resend: ['end'],
    Ack: ['bytes', 'end', 'newRto'],
  },
});
type Actions = readonly ActionOf<typeof spec>[];

function senderIn(world: World): Connection | undefined {
  const connection = connectionOf(world, 'alice');
  return connection?.state === 'LISTEN' || connection?.state === 'CLOSED' ? undefined : connection;
}

/** The end of the old bytes that the step sends again, or 0. */
function retransmitted({ effects }: MappingContext, was: Connection, is: Connection): number {
  const old = gap(is.acked, was.next);
  const ends = sentIn(effects)
    .filter((segment) => sizeOf(segment) > 0 && gap(is.acked, segment.seq) < old)
    .map((segment) => Math.min(old, gap(is.acked, segment.seq) + sizeOf(segment)));
  return Math.max(0, ...ends);
}

function reaction(context: MappingContext, was: Connection, is: Connection): Actions {
  const end = retransmitted(context, was, is);
  if (isRto(context.event)) return [['Timeout', end]];
  if (isOpening(was)) return isOpening(is) ? [] : [['Establish']];
  const acked = gap(was.acked, is.acked);
  if (acked > 0) return [['Ack', acked, end, Math.floor(is.time.timeout)]];
  if (was.recover !== is.recover) return [['FastRetransmit', end]];
  return end > 0 ? [['Resend', end]] : [];
}

/** A reaction to the event, and then new data. */
function stepped(context: MappingContext): Actions {
  const was = senderIn(context.before);
  const is = senderIn(context.after);
  if (was === is) return [];
  if (is === undefined) return [['Drop']];
  if (was === undefined) return [['SendSyn']];
  if (isRto(context.event) && isZeroWindow(was)) return [['Probe']];
  const bytes = gap(was.next, is.next);
  const hasClock = hostOf(context.after, 'alice')?.context.now !== undefined;
  const sends: Actions = bytes > 0 ? [['Send', bytes, hasClock]] : [];
  return [...reaction(context, was, is), ...sends];
}

export const retransmissionMapping = spec.mapping({
  strict: true,
  hidden: ['resent'],
  abstraction(world) {
    const sender = senderIn(world);
    if (sender === undefined) {
      const rto = recoveredState<Host>(world, 'alice').context.setting.timeout.least;
      return { phase: 'closed', flight: 0, recover: 0, timed: 0, rto };
    }
    const { acked, next, recover = acked, time } = sender;
    return {
      phase: isOpening(sender) ? 'handshake' : 'open',
      flight: gap(acked, next),
      recover: gap(acked, recover),
      timed: gap(acked, time.measured?.end ?? acked),
      rto: Math.floor(time.timeout),
    };
  },
  actions: {
    call: stepped,
    deliver: stepped,
    timer: stepped,
    input: stepped,
    crash: ({ node }) => (node === 'alice' ? ['Drop'] : stutter),
    ...environmentStutters,
  },
});
