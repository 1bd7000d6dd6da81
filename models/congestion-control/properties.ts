/** Checks of every sender, also those with CUBIC, and of the mechanisms below the specification: RTT samples and timers. */
import {
  type Envelope,
  type Event,
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  notBefore,
  type StepProperty,
  stepProperty,
  type TimedProperty,
  within,
} from 'lockstep/model';
import type { Client } from '../../impl/congestion-control/client.ts';
import type { Setting } from '../../impl/congestion-control/congestion-control.ts';
import type { Ack, Packet } from '../../impl/congestion-control/message.ts';
import type { Gateway } from '../../impl/congestion-control/queue.ts';
import type { Server } from '../../impl/congestion-control/receiver.ts';
import { promiseBroken } from './condition.ts';

const isClient = (state: object): boolean => 'flow' in state;

/** A step of a client that stays in its connection. */
const continues = ({ before, after }: NodeStep<Client>): boolean =>
  isClient(before) && after.flow.written > 0 && before.connection === after.connection;

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Client>(
    'every controller keeps the properties of the specification',
    continues,
    ({ before, after }) => promiseBroken(before.flow, after.flow) ?? true,
  ),
  stepProperty<Client>(
    'only a packet that is sent once gives an RTT sample (Karn)',
    continues,
    ({ before, after, effects }) => {
      const { measured } = after.flow.time;
      if (measured === undefined) return true;
      const isSent = effects.some(
        (effect) => effect.kind === 'send' && (effect.message as Packet).number === measured.end,
      );
      const wasSent = measured.end <= Math.max(before.flow.sent, before.flow.recover);
      return !(isSent && wasSent) || `packet ${measured.end} is timed, and was sent before`;
    },
  ),
  stepProperty<Client>(
    'a mark shrinks every window of more than one packet',
    (step) =>
      continues(step) && step.event.type === 'deliver' && (step.event.message as Ack).marked,
    ({ before: { flow: from }, after: { flow: to } }) =>
      to.acked === from.acked ||
      to.recover === from.recover ||
      to.window.cwnd <= Math.max(1, 0.7 * from.window.cwnd),
  ),
];

/** No node of a run sends under another name, so this asks the server what it would do. */
export const onlyKnownSenders = stepProperty<Server>(
  'the server keeps no state for an unknown sender',
  ({ node, event }) => node === 'server' && event.type === 'deliver',
  ({ before, event, world }) => {
    const packet = { ...(event as { readonly message: Envelope }).message, sender: 'nobody' };
    return world.protocol.program('server').receive(before, packet) === undefined;
  },
);

export function invariantsOf({ queueMax, windowMax }: Setting): readonly NodeInvariant[] {
  return [
    nodeInvariant<Gateway>(
      'the queue is within its limit',
      (_, node) => node === 'gateway',
      ({ queue }) => queue.length <= queueMax,
    ),
    nodeInvariant<Server>(
      'the server keeps only packets behind a gap and in the window',
      (_, node) => node === 'server',
      ({ inboxes }) =>
        [...inboxes.values()].every(({ acked, ahead }) =>
          [...ahead.keys()].every((number) => number > acked + 1 && number <= acked + windowMax),
        ),
    ),
  ];
}

/** The oldest unacknowledged packet of a client. */
const oldest = (client: Client | undefined): string | undefined =>
  client?.open && `${client.connection} ${client.flow.acked + 1}`;

const isIdle = ({ open, flow }: Client, firstWindow: number): boolean =>
  open === undefined && flow.window.cwnd > firstWindow;

export function timedOf({ tickMillis, firstWindow, ticksEach }: Setting): readonly TimedProperty[] {
  const rto = ({ flow }: Client): number => Math.ceil(flow.time.timeout / tickMillis);
  const expired = ({
    event,
    before,
  }: {
    readonly event: Event;
    readonly before: Client | undefined;
  }) => event.type === 'timer' && event.timer === 'retry' && oldest(before);
  const forwards = ({ event }: { readonly event: Event }): boolean => event.type === 'timer';
  return [
    within<Client>('the oldest packet is acknowledged or times out within the RTO', {
      appliesTo: isClient,
      pending: oldest,
      closes: expired,
      ticks: rto,
    }),
    notBefore<Client>('no timeout comes before the RTO', {
      appliesTo: isClient,
      opens: (step) =>
        expired(step) || (oldest(step.after) !== oldest(step.before) && oldest(step.after)),
      cancels: ({ before, after }) => oldest(after) !== oldest(before) && oldest(before),
      forbids: expired,
      ticks: rto,
    }),
    within<Client>('a sender that is idle for an RTO restarts from the initial window', {
      appliesTo: isClient,
      pending: (client) => isIdle(client, firstWindow),
      ticks: rto,
    }),
    notBefore<Client>('a sender keeps its window while it is idle for less than an RTO', {
      appliesTo: isClient,
      pending: (client) => isIdle(client, firstWindow),
      cancels: ({ event }) => event.type === 'call',
      ticks: rto,
    }),
    within<Gateway>('the gateway forwards at the rate of the link', {
      appliesTo: (_, node) => node === 'gateway',
      pending: ({ queue }) => queue.length > 0,
      closes: forwards,
      ticks: ticksEach,
    }),
  ];
}
