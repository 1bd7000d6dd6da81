/**
 * The mapping to specs/trace-sampling/TraceContext.tla. Contexts are read from the headers of the
 * messages that were sent.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import {
  gatewayNode,
  type Job,
  type Members,
  type Message,
  storeNode,
} from '../../impl/trace-sampling/message.ts';
import { cached, cachedBySent } from '../lib/cached.ts';
import { messagesIn } from '../lib/step-io.ts';
import { type Carried, carriedBy } from './headers.ts';
import { allOf, numberOf } from './requests.ts';

const spec = defineSignature({
  module: 'TraceContext',
  variables: ['members', 'calls', 'queued', 'exported'],
  actions: {
    Reconfigure: ['ring'],
    StartTrace: ['t', 'tree', 'sampled', 'c'],
    Inject: ['t', 'n'],
    Deliver: ['t', 'n'],
    EndSpan: ['t', 'n'],
  },
});

/**
 * Traces are numbered in the order in which the gateway starts them. An unknown ID has the
 * number 0.
 */
interface Names {
  readonly traces: Map<string, { readonly number: number; readonly tree: readonly number[] }>;
  readonly spans: Map<string | null, number>;
}

const carriedIn = cached(
  (job: Job): Carried =>
    carriedBy(job.headers) ?? { traceId: '', parentId: '', flags: 0, members: [] },
);

function jobsIn(message: Message): readonly Job[] {
  if (message.type === 'Deliver') return message.items;
  return 'job' in message ? [message.job] : [];
}

export const namesIn = cachedBySent(({ network: { everSent } }: World): Names => {
  const names: Names = { traces: new Map(), spans: new Map() };
  for (const message of everSent as readonly Message[]) {
    if (!('job' in message)) continue;
    const { job, source } = message;
    names.spans.set(job.id, numberOf(job.work));
    if (source !== gatewayNode) continue;
    const { traceId, parentId } = carriedIn(job);
    names.spans.set(parentId, 1);
    names.traces.set(traceId, {
      number: names.traces.size + 1,
      tree: [1, ...allOf(job.work).map(numberOf)],
    });
  }
  return names;
});

function contextOf({ traces, spans }: Names, job: Job) {
  const { traceId, parentId, flags, members } = carriedIn(job);
  const { number: trace = 0, tree = [] } = traces.get(traceId) ?? {};
  const collector = members[0]?.replace('lockstep=', '') ?? '';
  const span = numberOf(job.work);
  const parent = spans.get(parentId) ?? 0;
  return { trace, tree: new Set(tree), span, parent, sampled: flags % 2 === 1, collector };
}

function exportsIn({ traces, spans }: Names, message: Message) {
  if (message.type !== 'Export' || message.dest === storeNode) return [];
  return message.items.map((span) => ({
    trace: traces.get(span.traceId)?.number ?? 0,
    span: spans.get(span.id) ?? 0,
    parent: spans.get(span.parentId) ?? 0,
    children: span.children,
    collector: message.dest,
  }));
}

/**
 * The three sets depend only on the messages with jobs and spans, which most steps do not add to.
 */
const setsOf = cachedBySent((world: World) => {
  const names = namesIn(world);
  const sets = { calls: new Set<object>(), queued: new Set<object>(), exported: new Set<object>() };
  for (const message of world.network.everSent as readonly Message[]) {
    for (const job of jobsIn(message)) {
      const context = contextOf(names, job);
      sets[message.type === 'Publish' ? 'queued' : 'calls'].add(shared(context));
      if (message.source === gatewayNode)
        sets.calls.add(shared({ ...context, span: 1, parent: 0 }));
    }
    for (const span of exportsIn(names, message)) sets.exported.add(shared(span));
  }
  return sets;
});

/** The harness converts an object that it has seen only once. There are few distinct records. */
const records = new Map<string, object>();

function shared(record: object): object {
  const key = Object.values(record)
    .map((value) => (value instanceof Set ? [...value].join('.') : value))
    .join();
  if (!records.has(key)) records.set(key, record);
  return records.get(key) as object;
}

function membersOf({ nodes, protocol }: World): readonly string[] {
  const { state, records: stored = [] } = nodes.get(gatewayNode) ?? {};
  const { members } = (state ?? stored.at(-1) ?? {}) as Partial<Members>;
  return members ?? protocol.nodes.filter((node) => /^c\d$/.test(node));
}

export const contextMapping = spec.mapping({
  strict: true,
  abstraction: (world) => ({ members: new Set(membersOf(world)), ...setsOf(world) }),
  actions: {
    deliver: sends,
    timer: sends,
    input(context) {
      const given = context.event.input as Members | Message;
      return given.type === 'members' ? ['Reconfigure', new Set(given.members)] : sends(context);
    },
    call: stutter,
    crash: stutter,
    restart: stutter,
  },
});

/** One action for each context and span that the step has sent. */
function sends({ effects, after }: MappingContext): readonly ActionOf<typeof spec>[] {
  const names = namesIn(after);
  const messages = messagesIn<Message>(effects);
  return messages.flatMap((message) => [
    ...jobsIn(message).flatMap((job): ActionOf<typeof spec>[] => {
      const { trace, tree, span, sampled, collector } = contextOf(names, job);
      if (message.type === 'Deliver') return [['Deliver', trace, span]];
      if (message.source !== gatewayNode) return [['Inject', trace, span]];
      return [
        ['StartTrace', trace, tree, sampled, collector],
        ['Inject', trace, span],
      ];
    }),
    ...exportsIn(names, message).map(
      ({ trace, span }): ActionOf<typeof spec> => ['EndSpan', trace, span],
    ),
  ]);
}
