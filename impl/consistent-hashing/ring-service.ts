/**
 * The ring service decides on the membership. Each view is one durable record, and is sent to every
 * server until that server has reported ready. In production a replicated log replaces this one
 * node, with the views as its entries.
 */
import { persist, send } from '../lib/effects.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import { type Message, type MessageOf, type RingEffect, setTimer } from './message.ts';
import { gains, isChanging, type Setting, type View } from './view.ts';

export interface RingService {
  readonly setting: Setting;
  readonly self: NodeId;
  readonly view: View;
  /** The servers that have not reported ready for this view. */
  readonly awaited: readonly NodeId[];
}

/** An operator's command. */
export interface Command {
  readonly type: 'join' | 'leave';
  readonly node: NodeId;
}

type ServiceStep = Step<RingService, RingEffect>;

/** A join during a change becomes part of that change.
 *  @spec ConsistentHashing!Join */
export function join(state: RingService, node: NodeId): ServiceStep | undefined {
  const { old, new: next } = state.view;
  if (next.includes(node)) return undefined;
  if (!state.setting.servers.includes(node)) return undefined;
  return decide(state, old, [...next, node]);
}

/** Also removes a dead node, and aborts a join.
 *  @spec ConsistentHashing!Leave */
export function leave(state: RingService, node: NodeId): ServiceStep | undefined {
  const { old, new: next } = state.view;
  if (!next.includes(node)) return undefined;
  if (next.length <= state.setting.copies) return undefined;
  const others = next.filter((other) => other !== node);
  return decide(state, old, others);
}

/** @spec ConsistentHashing!Commit */
export function commit(state: RingService): ServiceStep | undefined {
  const { view, awaited } = state;
  if (!isChanging(view)) return undefined;
  if (awaited.some((node) => gains(view, node))) return undefined;
  return decide(state, view.new, view.new);
}

/** The view is durable before it is sent. */
function decide(state: RingService, old: View['old'], next: View['new']): ServiceStep {
  const view = { version: state.view.version + 1, old, new: next };
  const { state: after, effects } = announce({ ...state, view, awaited: state.setting.servers });
  return { state: after, effects: [persist(view), ...effects] };
}

function announce(state: RingService): ServiceStep {
  const { self: source, view, awaited } = state;
  if (awaited.length === 0) return { state, effects: [] };
  const views = awaited.map((dest) => send({ type: 'View', source, dest, view }));
  return { state, effects: [...views, setTimer('tell')] };
}

function takeReady(
  state: RingService,
  { source, view }: MessageOf<'Ready'>,
): ServiceStep | undefined {
  if (view !== state.view.version) return undefined;
  const next = { ...state, awaited: state.awaited.filter((node) => node !== source) };
  return commit(next) ?? { state: next, effects: [] };
}

export type RingServiceProgram = Program<RingService, Message, View, never, Command, RingEffect>;

export function ringServiceProgram(setting: Setting): RingServiceProgram {
  return {
    /**
     * Reports of readiness are not durable, so the last view is announced again. All nodes have the
     * first view.
     */
    start(self, records) {
      const view = records.at(-1);
      if (view === undefined)
        return { state: { setting, self, view: setting.first, awaited: [] }, effects: [] };
      return announce({ setting, self, view, awaited: setting.servers });
    },
    compacted: (_self, records) => records.slice(-1),
    receive(state, message) {
      if (message.type === 'Ready') return takeReady(state, message);
      const { source: dest, dest: source } = message;
      return { state, effects: [send({ type: 'View', source, dest, view: state.view })] };
    },
    timeout: announce,
    input: (state, { type, node }) => (type === 'join' ? join(state, node) : leave(state, node)),
  };
}
