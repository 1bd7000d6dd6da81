/**
 * A member of a consumer group. It processes its partitions in offset order, and commits an offset
 * only when the work before it is durable. After a crash or a rebalance the next owner repeats what
 * was not committed.
 */
import { sortedMap, withEntry } from '../lib/collections/sorted-map.ts';
import { persist, send, setTimer } from '../lib/effects.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import {
  type BrokerEffect,
  type MemberRecord,
  type Message,
  type MessageOf,
  type Position,
  type Setting,
  ticksOf,
} from './message.ts';

export interface Member {
  readonly setting: Setting;
  readonly self: NodeId;
  readonly group: string;
  /**
   * The last generation that it accepted. This is durable, so a delayed assignment cannot revive a
   * revoked one.
   */
  readonly generation: number;
  /** The next offset of each partition that it owns. Undefined while it waits for an assignment. */
  readonly offsets: ReadonlyMap<number, number> | undefined;
}

type MemberStep = Step<Member, BrokerEffect> | undefined;

function fetchFrom(state: Member, positions: readonly Position[]): BrokerEffect {
  const { self: source, setting, group, generation } = state;
  return send({ type: 'Fetch', source, dest: setting.broker, group, generation, positions });
}

/** Asks to join, or else commits and fetches all its partitions. */
function heartbeat(state: Member): Step<Member, BrokerEffect> {
  const { self: source, setting, group, generation, offsets } = state;
  const request =
    offsets === undefined
      ? send({ type: 'Join', source, dest: setting.broker, group, generation })
      : fetchFrom(
          state,
          [...offsets].map(([partition, offset]) => ({ partition, offset })),
        );
  return { state, effects: [request, setTimer('heartbeat', ticksOf(setting).heartbeat)] };
}

/** @spec ConsumerGroup!Accept */
function accept(state: Member, { generation, positions }: MessageOf<'Assign'>): MemberStep {
  if (state.offsets !== undefined || generation <= state.generation) return undefined;
  const offsets = sortedMap(positions.map(({ partition, offset }) => [partition, offset] as const));
  const next = heartbeat({ ...state, generation, offsets });
  return { ...next, effects: [persist({ type: 'accepted', generation }), ...next.effects] };
}

/** @spec ConsumerGroup!Revoke */
function revoke(state: Member, { generation }: MessageOf<'Rejoin'>): MemberStep {
  if (state.offsets === undefined || generation !== state.generation) return undefined;
  return heartbeat({ ...state, offsets: undefined });
}

/**
 * A batch that does not begin at the member's position is a duplicate, or belongs to an earlier
 * assignment.
 *  @spec ConsumerGroup!Consume
 */
function consume(state: Member, { partition, offset, bodies }: MessageOf<'Batch'>): MemberStep {
  const { offsets, generation } = state;
  if (offsets?.get(partition) !== offset) return undefined;
  const work = bodies.map((body, index) =>
    persist({ type: 'consumed', generation, partition, offset: offset + index, body }),
  );
  const end = offset + bodies.length;
  return {
    state: { ...state, offsets: withEntry(offsets, partition, end) },
    effects: [...work, fetchFrom(state, [{ partition, offset: end }])],
  };
}

export type MemberProgram = Program<Member, Message, MemberRecord, never, never, BrokerEffect>;

export function memberProgram(setting: Setting, group: string): MemberProgram {
  return {
    start(self, records) {
      const generation = records.at(-1)?.generation ?? 0;
      return heartbeat({ setting, self, group, generation, offsets: undefined });
    },
    receive(state, message) {
      switch (message.type) {
        case 'Assign':
          return accept(state, message);
        case 'Rejoin':
          return revoke(state, message);
        case 'Batch':
          return consume(state, message);
        default:
          return undefined;
      }
    },
    timeout: heartbeat,
    // The `consumed` records stand for the application's data.
    compacted: (_self, records) =>
      records.filter(({ type }, index) => type === 'consumed' || index === records.length - 1),
  };
}
