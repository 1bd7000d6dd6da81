/**
 * The bottleneck: a FIFO queue with a fixed service rate. It drops a packet when it is full (drop tail), and sets the ECN mark when it
 * is long.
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
}

export interface Gateway {
  readonly self: NodeId;
  readonly queue: readonly Packet[];
}

type GatewayStep = Step<Gateway, Effects>;
export type GatewayProgram = Program<Gateway, Message, never, never, never, Effects>;

export function gatewayProgram(
  next: NodeId,
  { queueMax, markThreshold, serviceTicks }: QueueSetting,
): GatewayProgram {
  const service: Effects = setTimer('forward', serviceTicks);

  function enqueue({ self, queue }: Gateway, packet: Packet): GatewayStep | undefined {
    if (queue.length >= queueMax) return undefined;
    const queued = { ...packet, marked: queue.length >= markThreshold };
    return {
      state: { self, queue: [...queue, queued] },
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
