/**
 * Maps events to the actions of specs/raft/Raft.tla. The specification sees a step only when it is durable, so many events map to
 * no action, and the end of a sync to several. The mapping calls the pure function `advance` (impl/raft/node/node.ts) again, which
 * returns the released steps.
 */
import {
  defineMapping,
  type Effect,
  type Mapped,
  type MappingContext,
  type SpecAction,
  stutter,
} from 'lockstep/model';
import type { Message } from '../../impl/raft/message.ts';
import type { NamedStep } from '../../impl/raft/node/named-step.ts';
import { advance, type Input } from '../../impl/raft/node/node.ts';
import type { Node } from '../../impl/raft/node/node-state.ts';
import type { Durable, Read } from '../../impl/raft/server.ts';
import { abstraction, bodyOf, durableOn, nodeOf, plain, readOf, viewOf } from './abstraction.ts';
import { inputsOf } from './instant-disk.ts';
import { optionsOf } from './scopes.ts';
import { compacted, survivors } from './survival-mapping.ts';

export const mapping = defineMapping({
  module: 'Raft',
  abstraction,
  actions: {
    deliver: (context) => {
      const message = context.event.message as Message;
      if (message.type === 'ClientResponse') {
        return ['ReceiveResponse', context.node, bodyOf(context.before, message)];
      }
      if (message.type === 'SessionExpired') return ['Abandon', context.node];
      return released(context, { type: 'message', message });
    },
    timer: (context) => {
      const { node, event, before } = context;
      if (before.protocol.clients.includes(node)) return ['Abandon', node];
      return released(context, { type: 'timer', timer: event.timer });
    },
    input: (context) => released(context, context.event.input as Input),
    sync: (context) => synced(context, context.event.tag, context.event.outcome ?? 'ok'),
    call: ({ node, event }) => ['Invoke', node, plain(event.operation as object)],
    crash: (context) => {
      const { before, node } = context;
      return before.protocol.clients.includes(node) ? ['CrashClient', node] : crashed(context);
    },
    restart: ({ before, after, node }) => {
      if (before.protocol.clients.includes(node)) return stutter;
      return !viewOf(before, node).isUp && viewOf(after, node).isUp ? ['Restart', node] : stutter;
    },
    // A lost message needs no action: in the specification it is just never received.
  },
});

function released(context: MappingContext, input: Input): readonly SpecAction[] {
  return releasedSteps(context, input).flatMap((step) => actionOf(context, step));
}

/** The steps that are stable with this input; if a crash came in the middle, those whose message has left. */
export function releasedSteps(context: MappingContext, input: Input): readonly NamedStep[] {
  const { before, node, event, effects } = context;
  const state = nodeOf(before, node).state as Node | undefined;
  if (state === undefined) return [];
  const options = optionsOf(before);
  const steps = inputsOf(before, options, { node: state, input }).flatMap(
    (one) => advance(options, one.node, one.input)?.released ?? [],
  );
  const isCut = 'crashAfter' in event && event.crashAfter !== undefined;
  return isCut ? announced(steps, effects) : steps;
}

/** The steps up to the last one whose message was sent. A broadcast counts from its first copy. */
function announced(steps: readonly NamedStep[], effects: readonly Effect[]): readonly NamedStep[] {
  const sent = effects.filter(({ kind }) => kind === 'send').length;
  let [count, full] = [0, 0];
  for (const [index, step] of steps.entries()) {
    const sends = step.effects.filter(({ kind }) => kind === 'send').length;
    if (sends > 0 && count < sent) full = index + 1;
    count += sends;
  }
  // Any further message was sent after all these steps.
  return steps.slice(0, sent > count ? steps.length : full);
}

function actionOf({ before, after }: MappingContext, { action }: NamedStep): readonly SpecAction[] {
  if (action === null) return [];
  const [name, ...args] = action;
  const plainArgs = args.map((arg) => {
    if (typeof arg !== 'object' || arg === null) return arg;
    // A message that was sent in this event is only in the world after it.
    return 'type' in arg ? bodyOf(after ?? before, arg as Message) : readOf(arg as Read);
  });
  return [[name, ...plainArgs]];
}

function synced(
  context: MappingContext,
  tag: string,
  outcome: 'ok' | 'io error' | 'no space',
): Mapped {
  const { before, after, node } = context;
  if (outcome !== 'ok') return crashed(context);
  const state = nodeOf(before, node).state as Node;
  if (state.mode === 'running') return released(context, { type: 'synced', tag, outcome });
  const { isUp, server } = viewOf(before, node);
  if (isUp) return stutter;
  const survived = survivors(before, after, { name: node, from: server });
  return viewOf(after, node).isUp ? [...survived, ['Restart', node]] : survived;
}

/**
 * A snapshot that became durable, or whose name survives, was taken just before the crash; other steps that survive are
 * those of a server that is down.
 */
function crashed({ before, after, node, effects }: MappingContext): Mapped {
  const { isUp, server } = viewOf(before, node);
  if (!isUp) return survivors(before, after, { name: node, from: server });
  const state = nodeOf(before, node).state as Node;
  const steps = announced(state.waiting, effects);
  const base = steps.at(-1)?.state ?? server;
  const { snapshot } = durableOn(after, nodeOf(after, node).disk);
  const isOwn = snapshot.index > base.snapshot.index && snapshot.index <= base.applied;
  const taken: SpecAction[] = isOwn ? [['TakeSnapshot', node, snapshot.index]] : [];
  const from: Durable = isOwn ? compacted(base, snapshot) : base;
  return [...taken, ['Crash', node], ...survivors(before, after, { name: node, from })];
}
