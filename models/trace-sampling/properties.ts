/** What the specifications leave out: the outboxes, the content of spans, the store, and all timers. */
import {
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import { assemble } from '../../impl/trace-sampling/assemble.ts';
import type { Collector } from '../../impl/trace-sampling/collector.ts';
import { type FifoMap, oldestFirst } from '../../impl/trace-sampling/fifo-map.ts';
import type { Gateway } from '../../impl/trace-sampling/gateway.ts';
import {
  brokerNode,
  gatewayNode,
  type Message,
  type Span,
  storeNode,
} from '../../impl/trace-sampling/message.ts';
import type { Sender } from '../../impl/trace-sampling/outbox.ts';
import type { Tracer } from '../../impl/trace-sampling/spans.ts';
import type { Store } from '../../impl/trace-sampling/store.ts';
import { messageReaders, outcomeIn, persistsFirst } from '../lib/step-io.ts';
import { settingOf } from './settings.ts';

import { clocksOf, ended, fired, has, idsOf, spanProperties } from './span-properties.ts';

const { received, sent } = messageReaders<Message>();

/** What the step must add to the outbox for `dest`. Undefined for a collector, whose specification says so. */
function offered(step: NodeStep<Sender>, dest: string): readonly string[] | undefined {
  if ('buffer' in step.before) return undefined;
  const job = received(step, 'Publish')?.job;
  if (step.node === brokerNode) return job?.work.service === dest ? [job.id] : [];
  const span = ended(step as NodeStep<Tracer>);
  return span?.collector === dest ? [span.id] : [];
}

function outboxProblem(step: NodeStep<Sender>, dest: string): string | undefined {
  const limits = settingOf(step.world);
  const { batchMax, attemptsMax } =
    step.node === brokerNode ? { batchMax: 1, attemptsMax: Infinity } : limits;
  const {
    items: old = [],
    sent: inFlight = 0,
    attempts = 0,
  } = step.before.outboxes.get(dest) ?? {};
  const { items = [], ...batch } = step.after.outboxes.get(dest) ?? { sent: 0, attempts: 0 };
  const ack = received(step, 'Ack');
  const isAcknowledged =
    ack?.source === dest && idsOf(old.slice(0, inFlight)).every((id) => ack.ids.includes(id));
  const timesOut = fired(step, `resend ${dest}`);
  const isReleased = isAcknowledged || (timesOut && attempts === attemptsMax);
  const staying = idsOf(old.slice(isReleased ? inFlight : 0));
  const all = [...new Set([...staying, ...(offered(step, dest) ?? idsOf(items))])];
  if (!sameData(idsOf(items), all.slice(0, limits.outboxMax)))
    return `the wrong items are queued for ${dest}`;
  const isNew = items.length > 0 && (isReleased || old.length === 0);
  const batches = sent(step, 'Export', 'Deliver').filter((message) => message.dest === dest);
  const isSent = isNew || (timesOut && !isReleased);
  if (
    !sameData(
      batches.map((message) => message.items),
      isSent ? [items.slice(0, batch.sent)] : [],
    )
  )
    return `the wrong batches go to ${dest}`;
  if (items.length === 0)
    return step.after.outboxes.has(dest) ? 'an empty outbox stays' : undefined;
  if (
    batch.sent < 1 ||
    batch.sent > batchMax ||
    (isReleased && batch.sent < Math.min(batchMax, items.length))
  )
    return `a batch has ${batch.sent} items`;
  const counted = isNew ? 1 : attempts + Number(timesOut && attemptsMax < Infinity);
  return batch.attempts === counted && (isNew || batch.sent === inFlight)
    ? undefined
    : 'the attempts are miscounted';
}

const outboxes: readonly StepProperty[] = [
  stepProperty<Sender>(
    'an item stays in its bounded outbox until it is acknowledged or has had all its attempts',
    has('outboxes'),
    (step) =>
      step.world.protocol.nodes
        .filter((node) => /^(c\d|s\d|store)$/.test(node))
        .map((dest) => outboxProblem(step, dest))
        .find((problem) => problem !== undefined) ?? true,
  ),
  stepProperty<Tracer>(
    'an exported span has its start, its duration, and an error exactly if it failed or timed out',
    (step) => has('active')(step) && typeof ended(step)?.collector === 'string',
    (step) => {
      const { id = '', collector, isError, ticks } = ended(step) ?? {};
      const find = ({ outboxes: all }: Tracer) =>
        all.get(collector ?? '')?.items.find((span) => span.id === id);
      const span = find(step.after);
      if (span === undefined || find(step.before) !== undefined) return true;
      const start = step.before.active.get(id)?.span.start ?? clocksOf(step).wall;
      return sameData([span.start, span.ticks, span.isError], [start, ticks, isError]);
    },
  ),
  stepProperty<Partial<Tracer & Collector>>(
    'exactly the open spans, the undecided traces and the batches have timers',
    has('outboxes'),
    ({ after, world, node }) => {
      const named = (what: string, map?: ReadonlyMap<string, unknown>) =>
        [...(map?.keys() ?? [])].map((key) => `${what} ${key}`);
      const timers = [
        ...named('call', after.active),
        ...named('decide', after.buffer?.entries),
        ...named('resend', after.outboxes),
      ];
      return sameData(new Set(world.nodes.get(node)?.timers.keys()), new Set(timers));
    },
  ),
  stepProperty(
    'a collector and the store acknowledge each batch, the store after writing it',
    (step) => received(step, 'Export') !== undefined && step.world.protocol.clients.length > 0,
    (step) => {
      const { source, items = [] } = received(step, 'Export') ?? {};
      const acks = sent(step, 'Ack').map(({ dest, ids }) => [dest, ids]);
      return (
        sameData(acks, [[source, idsOf(items)]]) && (step.node !== storeNode || persistsFirst(step))
      );
    },
  ),
];

const others: readonly StepProperty[] = [
  stepProperty<Store>(
    'the store has the first spans of the newest traces, also after a restart',
    has('traces'),
    (step) => {
      const { tracesMax, spansMax } = settingOf(step.world);
      const records = (step.world.nodes.get(storeNode)?.records ?? []) as readonly {
        spans: readonly Span[];
      }[];
      const traces = new Map<string, readonly Span[]>();
      for (const span of records.flatMap((record) => record.spans)) {
        const known = traces.get(span.traceId) ?? [];
        if (!idsOf(known).includes(span.id))
          traces.set(span.traceId, [...known, span].slice(0, spansMax));
        if (traces.size > tracesMax) traces.delete([...traces.keys()][0] as string);
      }
      const batch = received(step, 'Export')?.items;
      if (batch !== undefined && !sameData(records.at(-1)?.spans, batch))
        return 'the batch is not written';
      if (!sameData(oldestFirst(step.after.traces), [...traces])) return false;
      const { operation, number } = received(step, 'Request') ?? {};
      if (operation?.type !== 'trace') return true;
      const found = traces.get(operation.traceId);
      const [reply] = sent(step, 'Reply');
      return (
        reply?.number === number &&
        sameData(reply?.outcome, { type: 'ok', output: found ? assemble(found) : null })
      );
    },
  ),
  stepProperty<{ number: number }>(
    'a client returns exactly the answer to its open request',
    (step) => received(step, 'Reply') !== undefined,
    (step) => {
      const { number, outcome } = received(step, 'Reply') ?? {};
      return sameData(outcomeIn(step), number === step.before.number ? outcome : undefined);
    },
  ),
  stepProperty<Gateway>(
    'a change of the ring takes effect, and is stored',
    (step) => step.node === gatewayNode && step.event.type === 'input' && has('members')(step),
    ({ event, after, world }) =>
      event.type === 'input' &&
      sameData(event.input, { type: 'members', members: after.members }) &&
      sameData(event.input, world.nodes.get(gatewayNode)?.records.at(-1)),
  ),
];

export const stepProperties: readonly StepProperty[] = [...spanProperties, ...outboxes, ...others];

const isConsistent = ({ entries, keys }: FifoMap<unknown>): boolean =>
  entries.size === keys.size &&
  [...entries].every(([key, { position }]) => keys.get(position) === key);

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Collector>(
    "a collector's count and indexes match its buffer and cache",
    (state) => 'buffer' in state,
    ({ buffer, buffered, decisions }) =>
      isConsistent(buffer) &&
      isConsistent(decisions) &&
      buffered === oldestFirst(buffer).flatMap(([, all]) => all).length,
  ),
  nodeInvariant<Store>(
    "the store's index matches its traces",
    (state) => 'traces' in state,
    ({ traces }) => isConsistent(traces),
  ),
];
