/**
 * One sender with a congestion window: specs/congestion-control/TextbookCongestionControl.tla as
 * code. It has slow start, additive increase, and halving at a loss. Each packet has its own ACK
 * and its own timer, and nodes do not crash.
 */
import { protocolOf } from '../lib/define-protocol.ts';
import { cancelTimer, complete, send, setTimer } from '../lib/effects.ts';
import type { Envelope, NodeId, Program, Protocol, Step } from '../protocol.ts';

export const firstWindow = 1;
export const firstThreshold = 4;

/** A real sender derives its timeout from the round-trip times (RTTs) that it measures. */
const timeoutTicks = 30;

interface Message extends Envelope {
  readonly type: 'Data' | 'Ack';
  /** The number of the packet. */
  readonly id: number;
}

export interface Sender {
  /** The packets that have yet to be sent, or sent again. */
  readonly unsent: ReadonlySet<number>;
  readonly inFlight: ReadonlySet<number>;
  /** The congestion window, in packets. */
  readonly cwnd: number;
  /** The threshold at which slow start ends. */
  readonly ssthresh: number;
  /** The ACKs that count towards the next additive increase. */
  readonly credit: number;
  /** The packets in flight that were sent before the last decrease. */
  readonly old: ReadonlySet<number>;
}

function without(packets: ReadonlySet<number>, id: number): ReadonlySet<number> {
  return new Set([...packets].filter((each) => each !== id));
}

/**
 * Slow start adds a packet for each ACK, which doubles the window in an RTT. Congestion avoidance
 * adds one for each whole window of ACKs.
 * @spec TextbookCongestionControl!Increase
 */
function increase(sender: Sender): Sender {
  const { cwnd, ssthresh, credit } = sender;
  if (cwnd < ssthresh || credit + 1 >= cwnd) return { ...sender, cwnd: cwnd + 1, credit: 0 };
  return { ...sender, credit: credit + 1 };
}

/**
 * Halving takes more from a sender with a large window than from the others.
 * @spec TextbookCongestionControl!Decrease
 */
function decrease(sender: Sender): Sender {
  const half = Math.max(1, Math.floor(sender.cwnd / 2));
  return { ...sender, cwnd: half, ssthresh: half, credit: 0 };
}

/** @spec TextbookCongestionControl!SendPacket */
function sendPacket(sender: Sender): Step<Sender> | undefined {
  if (sender.unsent.size === 0) return undefined;
  if (sender.inFlight.size >= sender.cwnd) return undefined;
  const id = Math.min(...sender.unsent);
  const data: Message = { type: 'Data', source: 'alice', dest: 'server', id };
  const inFlight = new Set(sender.inFlight).add(id);
  return {
    state: { ...sender, unsent: without(sender.unsent, id), inFlight },
    effects: [send(data), setTimer(String(id), timeoutTicks)],
  };
}

/** Continues a step by sending all the packets that the window admits. */
function fillWindow(step: Step<Sender>): Step<Sender> {
  const next = sendPacket(step.state);
  if (next === undefined) return step;
  return fillWindow({ state: next.state, effects: [...step.effects, ...next.effects] });
}

/**
 * The packet has left the network. A duplicate of its ACK does not count again.
 * @spec TextbookCongestionControl!CountAck
 */
function countAck(sender: Sender, { id }: Message): Step<Sender> | undefined {
  if (!sender.inFlight.has(id)) return undefined;
  const left = { ...sender, inFlight: without(sender.inFlight, id), old: without(sender.old, id) };
  const state = sender.old.has(id) ? left : increase(left);
  const isDone = state.unsent.size === 0 && state.inFlight.size === 0;
  const done = isDone ? [complete({ type: 'ok', output: null })] : [];
  return { state, effects: [cancelTimer(String(id)), ...done] };
}

/**
 * One full queue often drops several packets, so only the first loss in a window decreases it.
 * @spec TextbookCongestionControl!DetectLoss
 */
function detectLoss(sender: Sender, id: number): Step<Sender> {
  const inFlight = without(sender.inFlight, id);
  const lost = { ...sender, inFlight, unsent: new Set(sender.unsent).add(id) };
  if (sender.old.has(id)) return { state: { ...lost, old: without(sender.old, id) }, effects: [] };
  return { state: decrease({ ...lost, old: inFlight }), effects: [] };
}

function senderProgram(packetCount: number): Program<Sender> {
  const first: Sender = {
    unsent: new Set(Array.from({ length: packetCount }, (_, index) => index + 1)),
    inFlight: new Set(),
    cwnd: firstWindow,
    ssthresh: firstThreshold,
    credit: 0,
    old: new Set(),
  };
  return {
    start: () => ({ state: first, effects: [] }),
    call: (sender) => fillWindow({ state: sender, effects: [] }),
    receive(sender, ack: Message) {
      const step = countAck(sender, ack);
      return step && fillWindow(step);
    },
    timeout: (sender, timer) => fillWindow(detectLoss(sender, Number(timer))),
  };
}

/** @spec TextbookCongestionControl!Acknowledge */
function acknowledge({ id }: Message): Step<null> {
  const ack: Message = { type: 'Ack', source: 'server', dest: 'alice', id };
  return { state: null, effects: [send(ack)] };
}

const receiverProgram: Program<null> = {
  start: () => ({ state: null, effects: [] }),
  receive: (_, data: Message) => acknowledge(data),
};

/** Alice's only call transfers the packets, and returns when all of them are acknowledged. */
export function textbookCongestionControl(packetCount: number): Protocol {
  const programs = new Map<NodeId, Program<unknown>>();
  programs.set('alice', senderProgram(packetCount)).set('server', receiverProgram);
  return protocolOf('congestion-control/textbook', programs, ['alice']);
}
