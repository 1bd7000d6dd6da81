/**
 * What a node of the group has. It takes the messages of each origin in order and without gaps, so a vector clock says all of
 * it: what it has, what it has delivered, and what it has heard that others have. All but the last is on its disk.
 */

import { countAt, raised, type VectorClock } from '../lib/vector-clock.ts';
import type { NodeId, Outcome, Step } from '../protocol.ts';
import type { BroadcastEffect, DiskRecord, News, Post, Remembered, Setting } from './message.ts';

export interface Member extends Remembered {
  readonly setting: Setting;
  readonly self: NodeId;
  /** The message of its own whose client waits. */
  readonly open: number | undefined;
}

export type MemberStep = Step<Member, BroadcastEffect>;

export function emptyMember(setting: Setting, self: NodeId): Member {
  const none = setting.nodes.map(() => 0);
  const known = setting.nodes.map(() => none);
  const kept = setting.nodes.map(() => []);
  const removed = setting.nodes.map(() => false);
  return { setting, self, known, delivered: none, kept, removed, open: undefined };
}

export function indexOf({ setting }: Member, node: NodeId): number {
  return setting.nodes.indexOf(node);
}

export function knownOf(state: Member, node: NodeId): VectorClock {
  return state.known[indexOf(state, node)] ?? [];
}

export function haveOf(state: Member): VectorClock {
  return knownOf(state, state.self);
}

export function keptOf(state: Member, origin: NodeId): readonly Post[] {
  return state.kept[indexOf(state, origin)] ?? [];
}

export function isRemoved(state: Member, node = state.self): boolean {
  return state.removed[indexOf(state, node)] === true;
}

/** Those that are still there, this node too. */
export function presentIn(state: Member): readonly NodeId[] {
  return state.setting.nodes.filter((node) => !isRemoved(state, node));
}

/** What all remaining nodes have, as far as this node knows. */
export function stableOf(state: Member): VectorClock {
  const clocks = presentIn(state).map((node) => knownOf(state, node));
  return state.setting.nodes.map((_, index) =>
    Math.min(...clocks.map((clock) => countAt(clock, index))),
  );
}

/** Takes in what a message says of other nodes. A node never loses a message, so counts only rise.
 *  @spec MemberRemoval!Learn */
export function learn(state: Member, source: NodeId, { have, stable }: News): Member {
  const known = state.known.map((clock, index) => {
    const node = state.setting.nodes[index];
    if (node === state.self) return clock;
    const news = node === source ? have : stable;
    return clock.map((count, i) => Math.max(count, countAt(news, i)));
  });
  return { ...state, known };
}

/** What a record means: also how the state is found again after a crash. */
export function withRecord(state: Member, record: DiskRecord): Member {
  switch (record.type) {
    case 'held':
      return withPost(state, record.post);
    case 'delivered': {
      const delivered = raised(state.delivered, indexOf(state, record.origin), record.number);
      return { ...state, delivered };
    }
    case 'forgotten': {
      const others = keptOf(state, record.origin).slice(1);
      return { ...state, kept: state.kept.with(indexOf(state, record.origin), others) };
    }
    case 'removed':
      return { ...state, removed: state.removed.with(indexOf(state, record.node), true) };
    case 'so far': {
      const { known, delivered, kept, removed } = record;
      return { ...state, known, delivered, kept, removed };
    }
  }
}

export function compacted(first: Member, records: readonly DiskRecord[]): readonly [DiskRecord] {
  const { known, delivered, kept, removed } = records.reduce(withRecord, first);
  return [{ type: 'so far', known, delivered, kept, removed }];
}

/** This node has it now, and its origin has it too. */
function withPost(state: Member, post: Post): Member {
  const index = indexOf(state, post.origin);
  const own = indexOf(state, state.self);
  const raise = (clock: VectorClock, node: number) =>
    node === own || node === index ? raised(clock, index, post.number) : clock;
  const kept = state.kept.with(index, [...keptOf(state, post.origin), post]);
  return { ...state, known: state.known.map(raise), kept };
}

export function write(state: Member, record: DiskRecord): MemberStep {
  return { state: withRecord(state, record), effects: [{ kind: 'persist', record }] };
}

/** How many messages of this node are here. */
export function countOf(state: Member, origin: NodeId): number {
  return countAt(haveOf(state), indexOf(state, origin));
}

/** The step that also ends what a client has open. */
export function answering(step: MemberStep, outcome: Outcome<number>): MemberStep {
  const answer = { kind: 'complete', outcome } as const;
  return { state: { ...step.state, open: undefined }, effects: [...step.effects, answer] };
}
