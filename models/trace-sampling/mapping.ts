/**
 * The mapping to specs/trace-sampling/TailSampling.tla. A collector that is down, or not in the
 * cluster, is empty.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  orStutter,
  stutter,
  type World,
} from 'lockstep/model';
import type { Collector } from '../../impl/trace-sampling/collector.ts';
import { oldestFirst } from '../../impl/trace-sampling/fifo-map.ts';
import { type Message, type Span, storeNode } from '../../impl/trace-sampling/message.ts';
import { cached } from '../lib/cached.ts';
import { namesIn } from './context-mapping.ts';
import { matches, numberOf } from './requests.ts';
import { settingOf } from './settings.ts';

const spec = defineSignature({
  module: 'TailSampling',
  variables: ['buffer', 'cache', 'outbox'],
  actions: { Receive: ['c', 's'], Decide: ['c', 't'], Release: ['c', 'n'], Crash: ['c'] },
});

const collectors = ['c1', 'c2', 'c3'];

/** The exhaustive scope has no gateway, and its trace IDs are numbers. */
const traceOf = (world: World, id: string): number =>
  namesIn(world).traces.get(id)?.number ?? Number(id);

const spanOf = (world: World, span: Span) => ({
  trace: traceOf(world, span.traceId),
  id: numberOf(span),
  matches: matches(settingOf(world), span),
});

const stateOf = cached(({ buffer, decisions, outboxes }: Collector, world: World) => ({
  buffer: oldestFirst(buffer).map(([id, spans]) => ({
    trace: traceOf(world, id),
    spans: spans.map((span) => spanOf(world, span)),
  })),
  cache: new Set(oldestFirst(decisions).map(([id, keep]) => ({ trace: traceOf(world, id), keep }))),
  outbox: (outboxes.get(storeNode)?.items ?? []).map((span) => spanOf(world, span)),
}));

const empty = { buffer: [], cache: new Set<never>(), outbox: [] };

export const mapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const names = world.nodes.size === 1 ? world.protocol.nodes : collectors;
    const states = names.map((name) => {
      const collector = world.nodes.get(name)?.state as Collector | undefined;
      return [name, collector === undefined ? empty : stateOf(collector, world)] as const;
    });
    const of = (field: keyof typeof empty) =>
      new Map(states.map(([name, state]) => [name, state[field]]));
    return { buffer: of('buffer'), cache: of('cache'), outbox: of('outbox') };
  },
  actions: {
    deliver: (context) => handled(context, context.event.message as Message),
    // In the exhaustive scope, messages are inputs.
    input: (context) => handled(context, context.event.input as Message),
    timer(context) {
      const { node, event, before } = context;
      const [what, id = ''] = event.timer.split(' ');
      if (what === 'decide') return [['Decide', node, traceOf(before, id)]];
      // Only the timeout of the last attempt releases a batch.
      return orStutter(released(context));
    },
    call: stutter,
    crash: ({ node }) => (collectors.includes(node) ? ['Crash', node] : stutter),
    restart: stutter,
  },
});

function handled(context: MappingContext, message: Message): readonly ActionOf<typeof spec>[] {
  const { node, before } = context;
  if (message.type !== 'Export' || !collectors.includes(node)) return released(context);
  return message.items.map((span) => ['Receive', node, spanOf(before, span)]);
}

function released({ node, before }: MappingContext): readonly ActionOf<typeof spec>[] {
  if (!collectors.includes(node)) return [];
  const outbox = (before.nodes.get(node)?.state as Collector | undefined)?.outboxes.get(storeNode);
  return outbox === undefined ? [] : [['Release', node, outbox.sent]];
}
