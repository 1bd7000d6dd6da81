/**
 * Maps events to the actions of specs/raft/Raft.tla. Those of a running server are in
 * observed-steps.ts.
 */
import {
  defineMapping,
  type Mapped,
  type MappingContext,
  type SpecAction,
  stutter,
} from 'lockstep/model';
import type { Message } from '../../impl/raft/message.ts';
import type { Node } from '../../impl/raft/node/node-state.ts';
import type { Durable } from '../../impl/raft/server.ts';
import { outcomeIn } from '../lib/step-io.ts';
import { abstraction, bodyOf, durableOn, nodeOf, plain, readOf, viewOf } from './abstraction.ts';
import { announced, observedSteps } from './observed-steps.ts';
import { compacted, survivors } from './survival-mapping.ts';

export const mapping = defineMapping({
  module: 'Raft',
  strict: true,
  abstraction,
  actions: {
    deliver: (context) => {
      const message = context.event.message as Message;
      if (message.type === 'ClientResponse') {
        return ['ReceiveResponse', context.node, bodyOf(context.before, message)];
      }
      if (message.type === 'SessionExpired') return ['Abandon', context.node];
      return released(context);
    },
    timer: (context) => {
      if (!context.before.protocol.clients.includes(context.node)) return released(context);
      return outcomeIn(context) === undefined ? stutter : ['Abandon', context.node];
    },
    input: released,
    sync: (context) =>
      (context.event.outcome ?? 'ok') === 'ok' ? synced(context) : crashed(context),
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

function released(context: MappingContext): readonly SpecAction[] {
  return observedSteps(context).flatMap(({ action }): readonly SpecAction[] => {
    if (action === undefined) return [];
    const [name, ...args] = action;
    const plainArgs = args.map((arg) => {
      if (typeof arg !== 'object') return arg;
      return 'type' in arg ? bodyOf(context.after, arg) : readOf(arg);
    });
    return [[name, context.node, ...plainArgs]];
  });
}

function synced(context: MappingContext): Mapped {
  const { before, after, node } = context;
  const state = nodeOf(before, node).state as Node;
  if (state.mode === 'running') return released(context);
  const { isUp, server } = viewOf(before, node);
  if (isUp) return stutter;
  const survived = survivors(before, after, { name: node, from: server });
  return viewOf(after, node).isUp ? [...survived, ['Restart', node]] : survived;
}

/**
 * A snapshot that became durable, or whose name survives, was taken just before the crash; other
 * steps that survive are those of a server that is down.
 */
function crashed({ before, after, node, effects }: MappingContext): Mapped {
  const { isUp, server } = viewOf(before, node);
  if (!isUp) return survivors(before, after, { name: node, from: server });
  const state = nodeOf(before, node).state as Node;
  const steps = announced(state, effects);
  const base = steps.at(-1)?.state ?? server;
  const { snapshot } = durableOn(after, nodeOf(after, node).disk);
  const isOwn = snapshot.index > base.snapshot.index && snapshot.index <= base.applied;
  const taken: SpecAction[] = isOwn ? [['TakeSnapshot', node, snapshot.index]] : [];
  const from: Durable = isOwn ? compacted(base, snapshot) : base;
  return [...taken, ['Crash', node], ...survivors(before, after, { name: node, from })];
}
