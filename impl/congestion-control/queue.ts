/**
 * The bottleneck: a FIFO queue with a fixed service rate. It drops a packet when it is full, and
 * sets the ECN mark when it is long.
 */
import { send, setTimer } from '../lib/effects.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import type { Effects, Message, Packet } from './message.ts';

export interface QueueSetting {
  /** The capacity, in packets. */
  readonly queueMax: number;
  /** A packet is marked if at least this many are queued before it. */
  readonly markThreshold: number;
  /** The time to forward one packet. */
  readonly serviceTicks: number;
  /**
   * What a full queue drops. `tail`, the default: the arriving packet, so senders that keep the
   * queue full can lock another one out (RFC 2309, section 2). `longest queue`: the newest packet
   * of the sender that has the most queued.
   */
  readonly dropPolicy?: 'tail' | 'longest queue';
}

export interface Gateway {
  readonly self: NodeId;
  readonly queue: readonly Packet[];
}

type GatewayStep = Step<Gateway, Effects>;
export type GatewayProgram = Program<Gateway, Message, never, never, never, Effects>;

/**
 * The queue without the newest packet of the senders that have the most. Undefined if `sender` is
 * one of them.
 */
function pushOut(queue: readonly Packet[], sender: NodeId): readonly Packet[] | undefined {
  const counts = new Map<NodeId, number>();
  for (const packet of queue) counts.set(packet.sender, (counts.get(packet.sender) ?? 0) + 1);
  const most = Math.max(...counts.values());
  if (counts.get(sender) === most) return undefined;
  const victim = queue.findLastIndex((packet) => counts.get(packet.sender) === most);
  return queue.toSpliced(victim, 1);
}

export function gatewayProgram(
  next: NodeId,
  { queueMax, markThreshold, serviceTicks, dropPolicy }: QueueSetting,
): GatewayProgram {
  const service: Effects = setTimer('forward', serviceTicks);

  /** The packets that stay if the queue accepts one of this sender. Undefined if it does not. */
  function makeRoom(queue: readonly Packet[], sender: NodeId): readonly Packet[] | undefined {
    if (queue.length < queueMax) return queue;
    return dropPolicy === 'longest queue' ? pushOut(queue, sender) : undefined;
  }

  function enqueue({ self, queue }: Gateway, packet: Packet): GatewayStep | undefined {
    const kept = makeRoom(queue, packet.sender);
    if (kept === undefined) return undefined;
    const queued = { ...packet, marked: packet.marked || kept.length >= markThreshold };
    return {
      state: { self, queue: [...kept, queued] },
      effects: queue.length === 0 ? [service] : [],
    };
  }

  function forward({ self, queue }: Gateway): GatewayStep | undefined {
    const [first, ...others] = queue;
    if (first === undefined) return undefined;
    return {
      state: { self, queue: others },
      effects: [
        send({ ...first, source: self, dest: next }),
        ...(others.length === 0 ? [] : [service]),
      ],
    };
  }

  return {
    start: (self) => ({ state: { self, queue: [] }, effects: [] }),
    receive: (state, message) => (message.type === 'Packet' ? enqueue(state, message) : undefined),
    timeout: forward,
  };
}
