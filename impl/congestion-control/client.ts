/**
 * A client transfers data to the server, one text after another on the same connection, and is told when all has arrived.
 * It does not use the shared retrying client, because its retransmission is what the protocol teaches: it resends single packets,
 * within a window and after a timeout that it estimates from round trips.
 */
import { completeOperation } from '../lib/client/complete.ts';
import { type BlockTaken, lastNumber, takeBlock } from '../lib/client/request-numbers.ts';
import { cancelTimer, send as sendMessage, setTimer } from '../lib/effects.ts';
import type { Bytes, GiveUp, NodeId, Outcome, Program, Step } from '../protocol.ts';
import type { Controller } from './controller.ts';
import type { Effects, Message, Transferred } from './message.ts';
import { hear, rto } from './reaction.ts';
import {
  type Flow,
  type FlowSetting,
  idleRestart,
  newFlow,
  type Place,
  send,
  type Turn,
  write,
} from './sender.ts';

export interface Transfer {
  readonly type: 'transfer';
  readonly bytes: Bytes;
}

export interface Client {
  readonly self: NodeId;
  /** The number of its last connection. No two have the same, so old packets and answers are known. */
  readonly connection: number;
  /** Of that connection; a new one until something is written. */
  readonly flow: Flow;
  readonly open: Transfer | undefined;
  /** In milliseconds of sending. */
  readonly now: number;
}

export interface ClientSetting extends FlowSetting {
  readonly gateway: NodeId;
  readonly packetBytes: number;
  /** Timers count ticks of so many milliseconds. */
  readonly tickMillis: number;
  /** A client has no clock. While it sends it counts beats of so many ticks; with 0 its time stands still. */
  readonly beat: number;
}

interface Home extends ClientSetting {
  readonly controller: Controller;
}

type ClientStep = Step<Client, Effects>;
export type ClientProgram = Program<Client, Message, BlockTaken, Transfer, GiveUp, Effects>;

const placeOf = ({ now }: Client, home: Home): Place => ({ ...home, now });

/** Also nothing is a packet. */
const countOf = ({ bytes }: Transfer, { packetBytes }: Home) =>
  Math.max(1, Math.ceil(bytes.length / packetBytes));

/** All packets before those of the open transfer are acknowledged. */
function bytesOf(number: number, { flow, open }: Client, home: Home): Bytes {
  if (open === undefined) return '';
  const index = number - 1 - (flow.written - countOf(open, home));
  return open.bytes.slice(index * home.packetBytes, (index + 1) * home.packetBytes);
}

/** What the window admits by now is sent behind what is sent in any case. */
function follow(before: Client, { flow: changed, sends }: Turn, home: Home): ClientStep {
  const { flow, sends: more } = send(changed, placeOf(before, home));
  const state = { ...before, flow };
  const { self, connection } = state;
  const packets = [...sends, ...more].map((number) =>
    sendMessage({
      type: 'Packet',
      source: self,
      dest: home.gateway,
      sender: self,
      connection,
      number,
      bytes: bytesOf(number, state, home),
      marked: false,
    }),
  );
  return { state, effects: packets };
}

/** For an acknowledgement, from now on. */
function wait({ state, effects }: ClientStep, home: Home): ClientStep {
  return { state, effects: [...effects, setTimer('retry', rtoTicks(state, home))] };
}

const rtoTicks = ({ flow }: Client, { tickMillis }: Home): number =>
  Math.ceil(flow.time.timeout / tickMillis);

/** Between two transfers, the timer `idle` runs if the window has grown. */
const hasGrown = ({ flow }: Client, { firstWindow }: Home): boolean =>
  flow.window.cwnd > firstWindow;

const nextBeat = ({ beat }: Home): Effects => setTimer('beat', beat);

function begin(before: Client, transfer: Transfer, home: Home): ClientStep {
  const isNew = before.flow.written === 0;
  const connection = before.connection + (isNew ? 1 : 0);
  const flow = write(before.flow, countOf(transfer, home));
  const sending = follow({ ...before, connection, open: transfer }, { flow, sends: [] }, home);
  const { state, effects } = wait(sending, home);
  const taken = isNew ? takeBlock(connection) : [];
  const busy = hasGrown(before, home) ? [cancelTimer('idle')] : [];
  return { state, effects: [...taken, ...effects, nextBeat(home), ...busy] };
}

function receive(state: Client, message: Message, home: Home): ClientStep | undefined {
  const { flow, connection } = state;
  if (message.type !== 'Ack' || message.connection !== connection) return undefined;
  const step = follow(state, hear(flow, message, placeOf(state, home)), home);
  // Duplicates do not put off the timer: the packet that they miss may be lost again.
  if (message.acked <= flow.acked) return step;
  if (message.acked < flow.written) return wait(step, home);
  return end(step.state, { type: 'ok', output: { checksum: message.checksum } }, home);
}

function end(state: Client, outcome: Outcome<Transferred>, home: Home): ClientStep | undefined {
  const ended = completeOperation(state, outcome);
  const idle = hasGrown(state, home) ? [setTimer('idle', rtoTicks(state, home))] : [];
  return ended && { ...ended, effects: [...ended.effects, cancelTimer('beat'), ...idle] };
}

export function clientProgram(controller: Controller, setting: ClientSetting): ClientProgram {
  const home = { ...setting, controller };
  const flow = newFlow(setting);
  return {
    start: (self, records) => ({
      state: { self, connection: lastNumber(records), flow, open: undefined, now: 0 },
      effects: [],
    }),
    call: (state, transfer) => begin(state, transfer, home),
    receive: (state, message) => receive(state, message, home),
    timeout(state, timer) {
      if (timer === 'retry')
        return wait(follow(state, rto(state.flow, placeOf(state, home)), home), home);
      if (timer === 'idle')
        return { state: { ...state, flow: idleRestart(state.flow, home) }, effects: [] };
      const now = state.now + home.beat * home.tickMillis;
      return { state: { ...state, now }, effects: [nextBeat(home)] };
    },
    // Some of it may have arrived. The next transfer has a connection of its own.
    input: (state) => end({ ...state, flow }, { type: 'info', reason: 'gave up' }, home),
  };
}
