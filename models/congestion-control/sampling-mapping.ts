/**
 * The mapping to RttSampling.tla, for alice. A sender does not record its retransmissions, so
 * `resent` is hidden.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import type { Client } from '../../impl/congestion-control/client.ts';
import type { Message } from '../../impl/congestion-control/message.ts';
import type { Flow } from '../../impl/congestion-control/sender.ts';
import { environmentStutters } from '../lib/environment-stutters.ts';
import { isTimer, messageReaders } from '../lib/step-io.ts';

const spec = defineSignature({
  module: 'RttSampling',
  variables: ['sent', 'highest', 'acked', 'timed', 'resent'],
  actions: {
    Send: ['last'],
    Ack: ['packet'],
    FastRetransmit: [],
    RetransmitNext: [],
    Timeout: [],
    Close: [],
  },
});
type Actions = readonly ActionOf<typeof spec>[];

const { sent } = messageReaders<Message>();
const watched = 'alice';
const flowOf = ({ nodes }: World): Flow | undefined =>
  (nodes.get(watched)?.state as Client | undefined)?.flow;

function steps(context: MappingContext): Actions {
  const was = flowOf(context.before);
  const is = flowOf(context.after);
  if (context.node !== watched || was === undefined || is === undefined) return [];
  const packets = sent(context, 'Packet').map(({ number }) => number);
  const isAcked = is.acked > was.acked;
  const isTimeout = isTimer(context, 'retry');
  const last = isTimeout ? was.acked + 1 : Math.max(was.sent, is.acked);
  const retransmission = isTimeout ? 'Timeout' : isAcked ? 'RetransmitNext' : 'FastRetransmit';
  const ack: Actions = isAcked ? [['Ack', is.acked]] : [];
  const again: Actions = packets.some((number) => number <= last) ? [[retransmission]] : [];
  const more: Actions = packets.some((number) => number > last)
    ? [['Send', Math.max(...packets)]]
    : [];
  return [...ack, ...again, ...more];
}

export const samplingMapping = spec.mapping({
  strict: true,
  hidden: ['resent'],
  abstraction(world) {
    const { sent = 0, recover = 0, acked = 0, time } = flowOf(world) ?? {};
    return { sent, highest: Math.max(sent, recover), acked, timed: time?.measured?.end ?? 0 };
  },
  actions: {
    call: steps,
    deliver: steps,
    timer: steps,
    input: ({ node }) => (node === watched ? ['Close'] : stutter),
    crash: ({ node }) => (node === watched ? ['Close'] : stutter),
    ...environmentStutters,
  },
});
