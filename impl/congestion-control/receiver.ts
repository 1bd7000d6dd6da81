/**
 * The server puts packets in order, and answers each with the last one before a gap. It drops what is behind a gap after a while.
 */

import { mapValues, withEntry } from '../lib/collections/sorted-map.ts';
import { cancelTimer, send, setTimer } from '../lib/effects.ts';
import { timerParts } from '../lib/timer-name.ts';
import type { Bytes, NodeId, Program, Step } from '../protocol.ts';
import { checksumOf, type Effects, type Message, noBytes, type Packet } from './message.ts';

/** What has come from one sender. */
export interface Inbox {
  readonly connection: number;
  /** This packet has arrived, and all before it. */
  readonly acked: number;
  /** Packets behind a gap, all of them in the window. */
  readonly ahead: ReadonlyMap<number, Bytes>;
  readonly checksum: number;
}

export interface ServerSetting {
  /** Packets of other senders are dropped, since each sender takes memory. Default: any sender is accepted. */
  readonly clients?: { has(name: NodeId): boolean };
  /** There is room for so many packets behind the last one in order. */
  readonly windowMax: number;
  readonly packetBytes: number;
  /** Packets behind a gap are kept for so many ticks after the last of them. Longer than any sender's timeout. */
  readonly patience: number;
}

export interface Server {
  readonly self: NodeId;
  readonly inboxes: ReadonlyMap<NodeId, Inbox>;
}

export type ServerProgram = Program<Server, Message, never, never, never, Effects>;

/** A sender that keeps to the window sends nothing else. The rest is dropped, or else it could fill the memory. */
function fits(
  { acked }: Inbox,
  { sender, number, bytes }: Packet,
  setting: ServerSetting,
): boolean {
  if (setting.clients?.has(sender) === false) return false;
  const isInWindow = Number.isInteger(number) && number <= acked + setting.windowMax;
  return isInWindow && bytes.length <= setting.packetBytes;
}

function take(inbox: Inbox, { number, bytes }: Packet): Inbox {
  if (number <= inbox.acked) return inbox;
  const ahead = new Map(inbox.ahead).set(number, bytes);
  let { acked, checksum } = inbox;
  for (;;) {
    const due = ahead.get(acked + 1);
    if (due === undefined) return { ...inbox, acked, checksum, ahead };
    acked += 1;
    ahead.delete(acked);
    checksum = checksumOf(due, checksum);
  }
}

/** For the packet before a gap, if there is one. */
function wait(sender: NodeId, { ahead }: Inbox, { patience }: ServerSetting): Effects {
  const timer = `discard ${sender}`;
  return ahead.size > 0 ? setTimer(timer, patience) : cancelTimer(timer);
}

/** @spec CongestionControl!Receive */
export function receive(
  state: Server,
  packet: Packet,
  setting: ServerSetting,
): Step<Server, Effects> | undefined {
  const { sender, connection, marked } = packet;
  const known = state.inboxes.get(sender);
  // The sender has begun anew since.
  if (known !== undefined && connection < known.connection) return undefined;
  const empty: Inbox = { connection, acked: 0, ahead: new Map(), checksum: noBytes };
  const before = known?.connection === connection ? known : empty;
  if (!fits(before, packet, setting)) return undefined;
  const inbox = take(before, packet);
  const { acked, checksum } = inbox;
  return {
    state: { ...state, inboxes: withEntry(state.inboxes, sender, inbox) },
    effects: [
      wait(sender, inbox, setting),
      send({ type: 'Ack', source: state.self, dest: sender, connection, acked, marked, checksum }),
    ],
  };
}

/**
 * The gap stays open: the sender may be gone. One that is still there sends the packets again.
 *
 * @spec CongestionControl!Discard
 */
export function discard(state: Server, sender: NodeId): Step<Server, Effects> {
  const inboxes = mapValues(state.inboxes, (inbox, name) =>
    name === sender ? { ...inbox, ahead: new Map() } : inbox,
  );
  return { state: { ...state, inboxes }, effects: [] };
}

export function serverProgram(setting: ServerSetting): ServerProgram {
  return {
    start: (self) => ({ state: { self, inboxes: new Map() }, effects: [] }),
    receive: (state, message) =>
      message.type === 'Packet' ? receive(state, message, setting) : undefined,
    timeout: (state, timer) => discard(state, timerParts(timer)[1]),
  };
}
