/** The invariants, step properties and timed properties of a setting. Those of the senders are in sender-rules.ts. */
import {
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  notBefore,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedProperty,
  type TimedStep,
  within,
} from 'lockstep/model';
import type { Client } from '../../impl/congestion-control/client.ts';
import type { Setting } from '../../impl/congestion-control/congestion-control.ts';
import type { Message, Packet } from '../../impl/congestion-control/message.ts';
import type { Gateway } from '../../impl/congestion-control/queue.ts';
import type { Server } from '../../impl/congestion-control/receiver.ts';
import { exactly } from '../lib/exact-duration.ts';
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

const timersIn = ({ effects }: Pick<NodeStep, 'effects'>) =>
  effects.filter(({ kind }) => kind.endsWith('Timer'));

function queueAfterArrival(
  queue: readonly Packet[],
  packet: Packet,
  { queueMax, markThreshold, dropPolicy }: Setting,
): readonly Packet[] {
  const appended = (kept: readonly Packet[]) => [
    ...kept,
    { ...packet, marked: kept.length >= markThreshold },
  ];
  if (queue.length < queueMax) return appended(queue);
  if (dropPolicy !== 'longest queue') return queue;
  const share = ({ sender }: Packet) => queue.filter((one) => one.sender === sender).length;
  const victim = [...queue, packet].reduce((one, later) =>
    share(later) >= share(one) ? later : one,
  );
  return victim === packet ? queue : appended(queue.filter((one) => one !== victim));
}

function queueRules(step: NodeStep<Gateway>, setting: Setting): true | string {
  const { serviceTicks } = setting;
  const [from, to] = [step.before.queue, step.after.queue];
  const packet = received(step, 'Packet');
  if (!sameData(to, packet ? queueAfterArrival(from, packet, setting) : from.slice(1)))
    return 'the wrong packets are queued or marked';
  const forwarded = packet ? [] : [{ ...from[0], source: 'gateway', dest: 'server' }];
  if (!sameData(sent(step, 'Packet'), forwarded)) return 'the wrong packet is forwarded';
  const startsService = to.length > 0 && (packet === undefined || from.length === 0);
  const timers = startsService ? [{ kind: 'setTimer', timer: 'forward', ticks: serviceTicks }] : [];
  return sameData(timersIn(step), timers) || 'the timer does not follow the head of the queue';
}

/** The numbers of a sender's packets that the server has, beyond those up to `base`. */
function numbersAt(server: Server, sender: string, base: number): readonly number[] {
  const { acked = 0, outOfOrder = new Map() } = server.inboxes.get(sender) ?? {};
  const inOrder = Array.from({ length: acked - base }, (_, index) => base + index + 1);
  return [...inOrder, ...outOfOrder.keys()];
}

function serverRules(
  step: NodeStep<Server>,
  { windowMax, reassemblyTicks }: Setting,
): true | string {
  const { before, after, event, effects } = step;
  const packet = received(step, 'Packet');
  const sender =
    packet?.sender ?? (event.type === 'timer' ? event.timer.slice('discard '.length) : '');
  for (const [name, inbox] of before.inboxes)
    if (name !== sender && !sameData(inbox, after.inboxes.get(name)))
      return `the state of ${name} has changed`;
  const [from, to] = [before.inboxes.get(sender), after.inboxes.get(sender)];
  if (packet === undefined)
    return (
      sameData(to, { ...from, outOfOrder: new Map() }) || 'only the out-of-order packets expire'
    );
  const { connection, number, marked } = packet;
  const isKnown = connection === from?.connection;
  const base = isKnown ? from.acked : 0;
  if (connection < (from?.connection ?? 0) || number > base + windowMax)
    return (
      (effects.length === 0 && sameData(from, to)) ||
      'a stale packet, or one beyond the window, has an effect'
    );
  const wanted = new Set([
    ...(isKnown ? from.outOfOrder.keys() : []),
    ...(number > base ? [number] : []),
  ]);
  if (
    to?.connection !== connection ||
    to.acked < base ||
    !sameData(new Set(numbersAt(after, sender, base)), wanted)
  )
    return 'the server does not have exactly the packets that arrived';
  const { acked, checksum } = to;
  const ack = { type: 'Ack', source: 'server', dest: sender, connection, acked, marked, checksum };
  if (!sameData(sent(step, 'Ack'), [ack]))
    return 'the packet does not get one cumulative ACK with its mark';
  const timer = `discard ${sender}`;
  const change =
    to.outOfOrder.size > 0
      ? { kind: 'setTimer', timer, ticks: reassemblyTicks }
      : { kind: 'cancelTimer', timer };
  return sameData(timersIn(step), [change]) || 'the reassembly timer does not follow the gap';
}

/** The step properties that do not read the world, which would be too slow for the soak. */
export function stepRules(setting: Setting): readonly StepProperty[] {
  return [
    ...senderRules(setting),
    stepProperty<Gateway>(
      'the gateway is a FIFO queue that marks when long and drops when full',
      ({ node }) => node === 'gateway',
      (step) => queueRules(step, setting),
    ),
    stepProperty<Server>(
      'the server reassembles and acknowledges the latest connection of each sender',
      ({ node }) => node === 'server',
      (step) => serverRules(step, setting),
    ),
  ];
}

/** Histories rarely or never have these messages, so the properties ask the receiver what it would do with them. */
function untrustedRules({ windowMax, packetBytes }: Setting): readonly StepProperty[] {
  return [
    stepProperty<Server>(
      'the server drops invalid packets',
      (step) => step.node === 'server' && sent(step, 'Ack').length > 0,
      (step) => {
        const packet = received(step, 'Packet') as Packet;
        const acked = step.after.inboxes.get(packet.sender)?.acked ?? 0;
        const invalid = [
          { sender: 'nobody', number: 1 },
          { number: acked + windowMax + 1 },
          { number: acked + 1.5 },
          { bytes: 'x'.repeat(packetBytes + 1) },
        ].find((change) =>
          step.world.protocol.program('server').receive(step.after, { ...packet, ...change }),
        );
        return invalid === undefined || `it accepts ${JSON.stringify(invalid)}`;
      },
    ),
    stepProperty<Client>(
      'a sender ignores an ACK of a packet that it never sent',
      (step) => isClient(step.before) && received(step, 'Ack') !== undefined,
      (step) => {
        const { flow, connection } = step.after;
        const ack = {
          ...(received(step, 'Ack') as Message),
          connection,
          acked: Math.max(flow.sent, flow.recover) + 1,
        };
        return step.world.protocol.program(step.node).receive(step.after, ack) === undefined;
      },
    ),
    stepProperty<Client>(
      'a stale ACK has no effect on a sender, even with a mark',
      (step) => isClient(step.before) && received(step, 'Ack') !== undefined,
      (step) => {
        const { node, after, world } = step;
        const { connection, flow } = after;
        const stale = [
          { connection, acked: flow.acked - 1 },
          { connection: connection - 1, acked: flow.sent },
        ];
        return stale.every((fields) => {
          const ack = { ...(received(step, 'Ack') as Message), ...fields, marked: true };
          const { state = after, effects = [] } =
            world.protocol.program(node).receive(after, ack) ?? {};
          return effects.length === 0 && sameData(state, after);
        });
      },
    ),
    stepProperty<Client>(
      'a connection number is reserved before its first packet, and not used again after a restart',
      ({ event }) => event.type === 'call',
      ({ node, after, effects, world }) => {
        const records = world.nodes.get(node)?.records ?? [];
        const restarted = world.protocol.program(node).start(node, records, new Map())
          .state as Client;
        const isFirst = effects.slice(1).every(({ kind }) => kind !== 'persist');
        return isFirst && restarted.connection >= after.connection;
      },
    ),
  ];
}

/** The oldest unacknowledged packet of a client. */
const oldest = (client: Client | undefined): string | undefined =>
  client?.open && `${client.connection} ${client.flow.acked + 1}`;

const expired = (step: TimedStep<Client>) => isTimer(step, 'retry') && oldest(step.before);

const withGap = (server: Server | undefined): readonly string[] =>
  [...(server?.inboxes ?? [])]
    .filter(([, { outOfOrder }]) => outOfOrder.size > 0)
    .map(([name]) => name);

const acknowledged = (step: TimedStep<Server>): readonly string[] =>
  sent(step, 'Ack').map(({ dest }) => dest);

function timedOf({
  tickMillis,
  initialWindow,
  serviceTicks,
  reassemblyTicks,
}: Setting): readonly TimedProperty[] {
  const rto = ({ flow }: Client): number => Math.ceil(flow.time.timeout / tickMillis);
  const isIdle = ({ open, flow }: Client): boolean =>
    open === undefined && flow.window.cwnd > initialWindow;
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
      pending: isIdle,
      ticks: rto,
    }),
    notBefore<Client>('a sender keeps its window while it is idle for less than an RTO', {
      appliesTo: isClient,
      pending: isIdle,
      cancels: ({ event }) => event.type === 'call',
      ticks: rto,
    }),
    ...exactly<Gateway>('the gateway forwards a packet after its service time', {
      appliesTo: isGateway,
      opens: ({ event, before, after }) =>
        (after?.queue.length ?? 0) > 0 && (event.type === 'timer' || before?.queue.length === 0),
      closes: ({ event }) => event.type === 'timer',
      ticks: serviceTicks,
    }),
    ...exactly<Server>("out-of-order packets expire after the sender's last packet", {
      appliesTo: isServer,
      opens: (step) => acknowledged(step).filter((name) => withGap(step.after).includes(name)),
      cancels: acknowledged,
      closes: ({ event, before, after }) =>
        event.type === 'timer' && withGap(before).filter((name) => !withGap(after).includes(name)),
      ticks: reassemblyTicks,
    }),
  ];
}

export function checksOf(setting: Setting) {
  return {
    invariants: invariantsOf(setting),
    stepProperties: [...stepRules(setting), ...untrustedRules(setting)],
    timed: timedOf(setting),
  };
}
