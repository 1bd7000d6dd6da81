/**
 * Maps worlds of impl/dynamo-store to states of specs/dynamo-store/DynamoQuorum.tla. The
 * specification has one key, and names of writes where the code has dots. A version vector becomes
 * the set of the writes that it covers.
 */
import {
  defineSignature,
  type MappedOf,
  type MappingContext,
  type NodeId,
  type NodeWorld,
  orStutter,
  stutter,
} from 'lockstep/model';
import type { Client } from '../../impl/dynamo-store/client.ts';
import type { Found, Known } from '../../impl/dynamo-store/entry.ts';
import type { Message } from '../../impl/dynamo-store/message.ts';
import { withEntry } from '../../impl/lib/collections/sorted-map.ts';
import { mapOf } from '../lib/collections.ts';
import { isWeakPut, type Named, replicasOf, watched } from './operations.ts';
import { type Projection, projectionOf } from './projection.ts';
import { namesIn } from './scopes.ts';

const spec = defineSignature({
  module: 'DynamoQuorum',
  variables: ['begun', 'ended', 'answers', 'view', 'store', 'sent', 'hint'],
  actions: {
    Begin: ['o'],
    BeginWeak: ['w', 'context'],
    Gather: ['o', 'heard'],
    EndRead: ['r'],
    EndWrite: ['w'],
    Answer: ['n', 'o'],
    Create: ['n', 'w'],
    Tell: ['n'],
    Store: ['n', 'known'],
    Crash: [],
    KeepHint: ['n', 'known'],
    HandOff: ['n'],
    DropHint: ['n'],
  },
});
type Mapped = MappedOf<typeof spec>;

export const mapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const projection = projectionOf(world);
    const { operations } = projection;
    const replicas = replicasOf(world);
    const ended = operations.filter(({ recorded }) => recorded.outcome?.type === 'ok');
    const ofEach = (value: (operation: Named) => unknown) => {
      const values = new Map(operations.map((operation) => [operation.name, value(operation)]));
      return mapOf(namesIn(world), (name) => values.get(name) ?? 'None');
    };
    return {
      begun: new Set(operations.map(({ name }) => name)),
      ended: new Set(ended.map(({ name }) => name)),
      answers: new Set(
        projection.messages('Known').flatMap((message) => {
          const asked = projection.operation(message.dest, message.number);
          return isWeakPut(asked.operation)
            ? []
            : [projection.answer(message.source, asked, message.known)];
        }),
      ),
      view: ofEach((operation) => viewOf(projection, operation)),
      store: mapOf(replicas, (replica) => projection.stored(replica)),
      sent: new Set(projection.sentEntries().map((known) => projection.knowledge(known))),
      hint: mapOf(replicas, (replica) => projection.hint(replica)),
    };
  },

  actions: {
    call({ after, node }) {
      const projection = projectionOf(after);
      const called = projection.operations.findLast(({ client }) => client === node);
      // It may be about another key.
      if (called === undefined || called.recorded.invoke !== after.time - 1) return stutter;
      return isWeakPut(called.operation)
        ? ['BeginWeak', called.name, viewOf(projection, called)]
        : ['Begin', called.name];
    },
    deliver: (context) => received(context, context.event.message as Message),
    timer: ({ event, effects }) =>
      event.timer === 'hand off'
        ? messagesIn(effects).map(({ dest }) => ['HandOff', dest] as const)
        : stutter,
    crash: () => ['Crash'],
    input: stutter,
    restart: stutter,
    // In the specification a message can arrive at any time or never, so a lost or blocked one is
    // one that does not arrive.
  },
});

/** The writes that an operation has seen, as far as its messages or its result show them. */
function viewOf(projection: Projection, { operation, recorded, client, number }: Named): unknown {
  if (isWeakPut(operation)) return new Set(projection.writes(operation.context ?? {}));
  if (operation.type === 'get') {
    if (recorded.outcome?.type === 'ok')
      return new Set(projection.writes((recorded.outcome.output as Found).context));
    const back = projection
      .messages('Store')
      .find((one) => one.source === client && one.number === number);
    return back && projection.knowledge(back.known).seen;
  }
  const write = projection
    .messages('Write')
    .find((one) => one.source === client && one.number === number);
  return write && new Set(projection.writes(write.context));
}

function received(context: MappingContext, message: Message): Mapped {
  const { node, before, after, effects } = context;
  const projection = projectionOf(after);
  if (message.type === 'Leaf') {
    const stored = projection
      .inLeaf(message)
      .map((known) => ['Store', node, projection.knowledge(known)] as const);
    return [...stored, ...replicated(context)];
  }
  if (message.type === 'Compare') return replicated(context);
  if (!('key' in message) || message.key !== watched) return stutter;
  const persists = effects.some(({ kind }) => kind === 'persist');
  switch (message.type) {
    case 'Read': {
      const { name, operation } = projection.operation(message.source, message.number);
      return isWeakPut(operation) || effects.length === 0 ? stutter : ['Answer', node, name];
    }
    case 'Write': {
      const { name } = projection.operation(message.source, message.number);
      return [...(persists ? [['Create', node, name] as const] : []), ...replicated(context)];
    }
    case 'Store':
      return ['Store', node, projection.knowledge(message.known)];
    case 'Hint':
      // A copy that arrives after the handoff is acknowledged, but not kept again.
      return orStutter(['KeepHint', message.replica, projection.knowledge(message.known)]);
    case 'Stored':
    case 'Hinted':
    case 'Written':
      if (!before.protocol.clients.includes(node)) return ['DropHint', message.source];
      return ended(context, projection.operation(node, message.number));
    case 'Known': {
      const asked = projection.operation(node, message.number);
      if (isWeakPut(asked.operation) || effects.length === 0) return stutter;
      const { open } = (before.nodes.get(node) as NodeWorld).state as Client;
      const answers = open?.phase === 'ask' ? open.answers : new Map<NodeId, Known>();
      const heard = [...withEntry(answers, message.source, message.known)].map(([replica, known]) =>
        projection.answer(replica, asked, known),
      );
      return [['Gather', asked.name, new Set(heard)], ...ended(context, asked)];
    }
    default:
      return stutter;
  }
}

function ended({ effects }: MappingContext, { name, operation }: Named) {
  if (!effects.some(({ kind }) => kind === 'complete')) return [];
  return [[operation.type === 'get' ? 'EndRead' : 'EndWrite', name] as const];
}

/** A replica has sent its entry for the key. */
function replicated({ node, effects, after }: MappingContext) {
  const projection = projectionOf(after);
  const isSent = messagesIn(effects).some(
    (message) =>
      message.type === 'Written' ||
      (message.type === 'Leaf' && projection.inLeaf(message).length > 0),
  );
  return isSent ? [['Tell', node] as const] : [];
}

/** The messages that were sent about this key, or about several. */
function messagesIn(effects: MappingContext['effects']): readonly Message[] {
  return effects.flatMap((effect) => {
    if (effect.kind !== 'send') return [];
    const message = effect.message as Message;
    return 'key' in message && message.key !== watched ? [] : [message];
  });
}
