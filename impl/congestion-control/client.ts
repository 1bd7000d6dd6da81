/**
 * A client transfers texts to the server, one after another on the same connection. A transfer
 * completes when it is acknowledged. It does not use the shared retrying client, because its
 * retransmission is what the protocol teaches: it resends single packets, within a window and after
 * a timeout that it estimates from round trips.
 */

import { completeOperation } from '../lib/client/complete.ts';
import { type BlockTaken, lastNumber, takeBlock } from '../lib/client/request-numbers.ts';
import { cancelTimer, send as sendMessage, setTimer } from '../lib/effects.ts';
import { withFallbackClock } from '../lib/fallback-clock.ts';
import type { Bytes, GiveUp, NodeId, Outcome, Program, Step, Time } from '../protocol.ts';
import type { Controller } from './controller.ts';
import type { Effects, Message, Transferred } from './message.ts';
import { receiveAck, rto } from './reaction.ts';
import {
  type Context,
  type Flow,
  type FlowSetting,
  highestSent,
  idleRestart,
  newFlow,
  send,
  type Transition,
  write,
} from './sender.ts';

export interface Transfer {
  readonly type: 'transfer';
  readonly bytes: Bytes;
}

export interface Client {
  readonly self: NodeId;
  /**
   * The number of the latest connection. It is never reused, so stale packets and ACKs are
   * recognized.
   */
  readonly connection: number;
  /**
   * The flow of that connection. If nothing is written in it, the next transfer opens a new
   * connection.
   */
  readonly flow: Flow;
  readonly open: Transfer | undefined;
  /** The time of the last step, in milliseconds. */
  readonly now: number;
}

export interface ClientSetting extends FlowSetting {
  readonly gateway: NodeId;
  readonly packetBytes: number;
  /** The length of a tick. */
  readonly tickMillis: number;
  /** The resolution of the client's clock. With 0 the clock stands still. */
  readonly clockTicks: number;
}

interface Options extends ClientSetting {
  readonly controller: Controller;
}

type ClientStep = Step<Client, Effects>;
export type ClientProgram = Program<Client, Message, BlockTaken, Transfer, GiveUp, Effects>;

const contextOf = ({ now }: Client, options: Options): Context => ({
  ...options,
  now,
  granularity: options.clockTicks * options.tickMillis,
});

/** An empty text takes one packet. */
const countOf = ({ bytes }: Transfer, { packetBytes }: Options) =>
  Math.max(1, Math.ceil(bytes.length / packetBytes));

/**
 * The payload of a packet. All packets of earlier transfers are acknowledged, so it belongs to the
 * open one.
 */
function bytesOf(number: number, { flow, open }: Client, options: Options): Bytes {
  if (open === undefined) return '';
  const index = number - 1 - (flow.written - countOf(open, options));
  return open.bytes.slice(index * options.packetBytes, (index + 1) * options.packetBytes);
}

/** Sends the transition's retransmission, and then what the window admits. */
function transmit(
  before: Client,
  { flow: changed, sends }: Transition,
  options: Options,
): ClientStep {
  const { flow, sends: more } = send(changed, contextOf(before, options));
  const state = { ...before, flow };
  const { self, connection } = state;
  const packets = [...sends, ...more].map((number) =>
    sendMessage({
      type: 'Packet',
      source: self,
      dest: options.gateway,
      sender: self,
      connection,
      number,
      bytes: bytesOf(number, state, options),
      marked: false,
    }),
  );
  return { state, effects: packets };
}

/** Starts or restarts the retransmission timer. */
function withTimer({ state, effects }: ClientStep, options: Options): ClientStep {
  return { state, effects: [...effects, setTimer('retry', rtoTicks(state, options))] };
}

const rtoTicks = ({ flow }: Client, { tickMillis }: Options): number =>
  Math.ceil(flow.time.timeout / tickMillis);

/** Between two transfers, the timer `idle` runs if the window has grown. */
const hasGrown = ({ flow }: Client, { initialWindow }: Options): boolean =>
  flow.window.cwnd > initialWindow;

function at(state: Client, time: Time | undefined, { clockTicks, tickMillis }: Options): Client {
  if (clockTicks === 0 || time === undefined) return state;
  return { ...state, now: (time.monotonic - (time.monotonic % clockTicks)) * tickMillis };
}

function begin(before: Client, transfer: Transfer, options: Options): ClientStep {
  const isNew = before.flow.written === 0;
  const connection = before.connection + (isNew ? 1 : 0);
  const flow = write(before.flow, countOf(transfer, options));
  const sending = transmit({ ...before, connection, open: transfer }, { flow, sends: [] }, options);
  const { state, effects } = withTimer(sending, options);
  const taken = isNew ? takeBlock(connection) : [];
  const idle = hasGrown(before, options) ? [cancelTimer('idle')] : [];
  return { state, effects: [...taken, ...effects, ...idle] };
}

function receiveFeedback(
  state: Client,
  message: Message,
  options: Options,
): ClientStep | undefined {
  const { flow, connection } = state;
  if (message.type !== 'Ack' || message.connection !== connection) return undefined;
  // An optimistic ACK, of a packet that was never sent, would open the window without evidence.
  if (message.acked > highestSent(flow)) return undefined;
  const reaction = receiveAck(flow, message, contextOf(state, options));
  const step = transmit(state, reaction, options);
  // A fast retransmit gets a whole RTO (RFC 6298, section 5). Further duplicate ACKs do not extend
  // it, because it may be lost too.
  if (message.acked <= flow.acked && reaction.sends.length === 0) return step;
  if (message.acked < flow.written) return withTimer(step, options);
  return end(step.state, { type: 'ok', output: { checksum: message.checksum } }, options);
}

function end(
  state: Client,
  outcome: Outcome<Transferred>,
  options: Options,
): ClientStep | undefined {
  const ended = completeOperation(state, outcome);
  const idle = hasGrown(state, options) ? [setTimer('idle', rtoTicks(state, options))] : [];
  return ended && { ...ended, effects: [...ended.effects, ...idle] };
}

export function clientProgram(controller: Controller, setting: ClientSetting): ClientProgram {
  const options = { ...setting, controller };
  const flow = newFlow(setting);
  const program: ClientProgram = {
    start: (self, records) => ({
      state: { self, connection: lastNumber(records), flow, open: undefined, now: 0 },
      effects: [],
    }),
    call: (state, transfer, time) => begin(at(state, time, options), transfer, options),
    receive: (state, message, time) => receiveFeedback(at(state, time, options), message, options),
    timeout(before, timer, time) {
      const state = at(before, time, options);
      if (timer === 'idle')
        return { state: { ...state, flow: idleRestart(state.flow, options) }, effects: [] };
      const reaction = rto(state.flow, contextOf(state, options));
      return withTimer(transmit(state, reaction, options), options);
    },
    // A part of the text may have arrived, so the next transfer opens a new connection.
    input: (state) => end({ ...state, flow }, { type: 'info', reason: 'gave up' }, options),
  };
  const { clockTicks, tickMillis } = setting;
  if (clockTicks === 0) return program;
  return withFallbackClock(program, {
    ticks: ({ now }: Client, timer) =>
      Math.round(now / tickMillis) + (timer === 'beat' ? clockTicks : 0),
    periodic: {
      set: setTimer('beat', clockTicks),
      fired: (state, time) => at(state, time, options),
    },
  });
}
