/**
 * The invariants, step properties and timed properties of a setting. Those of the senders are in
 * sender-rules.ts.
 */
import {
  durableBeforeSent,
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  notBefore,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedProperty,
  type TimedStep,
  timerBounds,
  within,
} from 'lockstep/model';
import type { Client } from '../../impl/congestion-control/client.ts';
import type { Setting } from '../../impl/congestion-control/congestion-control.ts';
import type { Message, Packet } from '../../impl/congestion-control/message.ts';
import type { Gateway } from '../../impl/congestion-control/queue.ts';
import type { Server } from '../../impl/congestion-control/receiver.ts';
import { highestSent } from '../../impl/congestion-control/sender.ts';
import { isTimer, messageReaders } from '../lib/step-io.ts';
import { isClient, senderRules } from './sender-rules.ts';

const { received, sent } = messageReaders<Message>();

const isGateway = (_: unknown, node: string): boolean => node === 'gateway';
const isServer = (_: unknown, node: string): boolean => node === 'server';

function invariantsOf({ queueMax, windowMax }: Setting): readonly NodeInvariant[] {
  return [
    nodeInvariant<Gateway>(
      'the queue is within its limit',
      isGateway,
      ({ queue }) => queue.length <= queueMax,
    ),
    nodeInvariant<Server>(
      'the server holds only packets after a gap and in the window',
      isServer,
      ({ inboxes }) =>
        [...inboxes.values()].every(({ acked, outOfOrder }) =>
          [...outOfOrder.keys()].every(
            (number) => number > acked + 1 && number <= acked + windowMax,
          ),
        ),
    ),
  ];
}

function queueRules(
  step: NodeStep<Gateway>,
  { queueMax, markThreshold, dropPolicy }: Setting,
): boolean {
  const from = step.before.queue;
  const to = step.after.queue;
  const packet = received(step, 'Packet');
  if (packet === undefined) return sameData(to, from.slice(1));
  if (from.length < queueMax)
    return sameData(to, [...from, { ...packet, marked: from.length >= markThreshold }]);
  if (dropPolicy !== 'longest queue') return sameData(from, to);
  const share = ({ sender }: Packet): number => from.filter((one) => one.sender === sender).length;
  const dropped = from.find((one) => !to.includes(one)) ?? packet;
  return from.every((one) => share(one) <= share(dropped));
}

/**
 * Histories rarely or never have such messages, so the property asks the receiver what it would do
 * with them.
 */
function ignores<State>(
  name: string,
  type: Message['type'],
  changes: (state: State, message: Message) => readonly object[],
): StepProperty {
  return stepProperty<State>(
    name,
    (step) => step.node !== 'gateway' && received(step, type) !== undefined,
    (step) => {
      const { node, after, world } = step;
      const message = received(step, type) as Message;
      const accepted = changes(after, message).find((change) => {
        const result = world.protocol.program(node).receive(after, { ...message, ...change });
        return result !== undefined && !sameData(result.state, after);
      });
      return accepted === undefined || `it accepts ${JSON.stringify(accepted)}`;
    },
  );
}

function stepPropertiesOf(setting: Setting): readonly StepProperty[] {
  return [
    ...senderRules(setting),
    stepProperty<Gateway>(
      'the gateway is a FIFO queue that marks when long and drops when full',
      ({ node }) => node === 'gateway',
      (step) => queueRules(step, setting),
    ),
    ignores<Server>('the server drops invalid packets', 'Packet', ({ inboxes }, packet) => {
      const { acked = 0, connection = 1 } = inboxes.get((packet as Packet).sender) ?? {};
      return [
        { sender: 'nobody', number: 1 },
        { connection, number: acked + setting.windowMax + 1 },
        { number: acked + 1.5 },
        { number: acked + 1, bytes: 'x'.repeat(setting.packetBytes + 1) },
      ];
    }),
    ignores<Client>('a sender ignores stale and optimistic ACKs', 'Ack', ({ flow, connection }) => [
      { connection, acked: highestSent(flow) + 1 },
      { connection, acked: flow.acked - 1, marked: true },
      { connection: connection - 1, acked: flow.sent },
    ]),
    timerBounds({ discard: [setting.reassemblyTicks, 2 * setting.reassemblyTicks] }),
    durableBeforeSent(),
  ];
}

/** The oldest unacknowledged packet of a client. */
const oldest = (client: Client | undefined): string | undefined =>
  client?.open && `${client.connection} ${client.flow.acked + 1}`;

const expired = (step: TimedStep<Client>) => isTimer(step, 'retry') && oldest(step.before);

const transmitted = (step: TimedStep<Client>) =>
  sent(step, 'Packet').some(({ number }) => number - 1 === step.after?.flow.acked) &&
  oldest(step.after);

function timedOf({ tickMillis, initialWindow, serviceTicks }: Setting): readonly TimedProperty[] {
  const rto = ({ flow }: Client): number => Math.ceil(flow.time.timeout / tickMillis);
  const isIdle = ({ open, flow }: Client): boolean =>
    open === undefined && flow.window.cwnd > initialWindow;
  return [
    within<Client>('the oldest packet is acknowledged or sent again within the RTO', {
      appliesTo: isClient,
      pending: oldest,
      closes: transmitted,
      ticks: rto,
    }),
    notBefore<Client>('a packet times out no sooner than an RTO after it was last sent', {
      appliesTo: isClient,
      opens: (step) =>
        transmitted(step) || (oldest(step.after) !== oldest(step.before) && oldest(step.after)),
      cancels: ({ before, after }) => oldest(after) !== oldest(before) && oldest(before),
      forbids: expired,
      ticks: rto,
    }),
    within<Client>('a sender that is idle for an RTO restarts from the initial window', {
      appliesTo: isClient,
      pending: isIdle,
      ticks: rto,
    }),
    notBefore<Client>('a sender keeps its window while it is idle for less than an RTO', {
      appliesTo: isClient,
      pending: isIdle,
      cancels: ({ event }) => event.type === 'call',
      ticks: rto,
    }),
    within<Gateway>('the gateway forwards a packet within its service time', {
      appliesTo: isGateway,
      opens: ({ event, before, after }) =>
        (after?.queue.length ?? 0) > 0 && (event.type === 'timer' || before?.queue.length === 0),
      closes: ({ event }) => event.type === 'timer',
      ticks: serviceTicks,
    }),
  ];
}

export function checksOf(setting: Setting) {
  return {
    invariants: invariantsOf(setting),
    stepProperties: stepPropertiesOf(setting),
    timed: timedOf(setting),
  };
}
