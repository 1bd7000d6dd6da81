/**
 * The requirements that the specifications leave out: limits, delivery, the content of spans, the
 * store and the timeouts.
 */
import {
  durableBeforeSent,
  type NodeChecks,
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
  timeOf,
  timerBounds,
  within,
} from 'lockstep/model';
import type { Fields } from '../../impl/lib/http-fields/fields.ts';
import type { Collector } from '../../impl/trace-sampling/collector.ts';
import { oldestFirst } from '../../impl/trace-sampling/fifo-map.ts';
import {
  brokerNode,
  type Limits,
  type Message,
  storeNode,
} from '../../impl/trace-sampling/message.ts';
import type { Sender } from '../../impl/trace-sampling/outbox.ts';
import type { Tracer } from '../../impl/trace-sampling/spans.ts';
import type { Store } from '../../impl/trace-sampling/store.ts';
import { messageReaders } from '../lib/step-io.ts';
import { carriedBy } from './headers.ts';

const { received, sent } = messageReaders<Message>();

/** The exhaustive scopes have no clients, and drop some effects. */
const has =
  (field: string) =>
  ({ before, world }: NodeStep): boolean =>
    world.protocol.clients.length > 0 && field in (before as object);

const idsOf = (items: readonly { readonly id: string }[]): readonly string[] =>
  items.map(({ id }) => id);

const fired = ({ event }: NodeStep, timer: string): boolean =>
  event.type === 'timer' && event.timer === timer;

/** The open spans that the step ends. */
const ended = ({ before, after }: NodeStep<Tracer>) =>
  [...before.active.values()].filter(({ span }) => !after.active.has(span.id));

function ofSpans({ outboxMax, activeMax }: Limits): readonly StepProperty[] {
  return [
    stepProperty<Tracer>(
      'a service acknowledges a queued job only if it has room to run it',
      (step) => received(step, 'Deliver') !== undefined && sent(step, 'Ack').length > 0,
      (step) =>
        step.before.active.size < activeMax ||
        step.before.active.has(received(step, 'Deliver')?.items[0]?.id ?? ''),
    ),
    stepProperty<Tracer>(
      'a span ends when all its calls have returned, or times out with an error, and is exported with its duration',
      (step) => has('active')(step) && ended(step).length > 0,
      (step) =>
        ended(step).every(({ span, waitsFor, collector, began }) => {
          const timesOut = fired(step, `call ${span.id}`);
          if (!timesOut && !sameData(waitsFor, [received(step, 'Return')?.id])) return false;
          const queuedIn = ({ outboxes }: Tracer) => outboxes.get(collector ?? '')?.items ?? [];
          const old = idsOf(queuedIn(step.before));
          if (collector === null || old.length >= outboxMax || old.includes(span.id)) return true;
          const { isError, ticks } = queuedIn(step.after).find(({ id }) => id === span.id) ?? {};
          const elapsed = timeOf(step.world, step.node).monotonic - began;
          return sameData([isError, ticks], [span.isError || timesOut, elapsed]);
        }),
    ),
    stepProperty<Tracer>(
      "a call passes on the caller's flags, and the `tracestate` members of other vendors",
      (step) => has('active')(step) && sent(step, 'Call', 'Publish').length > 0,
      (step) => {
        const cause =
          received(step, 'Request')?.operation ??
          received(step, 'Call')?.job ??
          received(step, 'Deliver')?.items[0];
        const given = foreignIn(cause && 'headers' in cause ? cause.headers : []);
        return (
          given === undefined ||
          sent(step, 'Call', 'Publish').every(({ job }) => sameData(foreignIn(job.headers), given))
        );
      },
    ),
  ];
}

function foreignIn(headers: Fields): unknown {
  const carried = carriedBy(headers);
  return carried && [carried.flags, carried.members.filter((one) => !one.startsWith('lockstep='))];
}

function ofDelivery({
  attemptsMax,
  batchMax,
  tracesMax,
  spansMax,
}: Limits): readonly StepProperty[] {
  return [
    durableBeforeSent(),
    stepProperty<Sender>(
      'an item leaves its outbox only when it is acknowledged, or is a span that has had its attempts',
      has('outboxes'),
      (step) =>
        [...step.before.outboxes].every(([dest, { items, sent: inFlight, attempts }]) => {
          const isSpent =
            step.node !== brokerNode && fired(step, `resend ${dest}`) && attempts >= attemptsMax;
          const staying = idsOf(step.after.outboxes.get(dest)?.items ?? []);
          const acknowledged = received(step, 'Ack')?.ids ?? [];
          return items
            .slice(isSpent ? inFlight : 0)
            .every(({ id }) => staying.includes(id) || acknowledged.includes(id));
        }),
    ),
    stepProperty(
      'a batch has at most `batchMax` spans',
      (step) => sent(step, 'Export').length > 0,
      (step) => sent(step, 'Export').every(({ items }) => items.length <= batchMax),
    ),
    stepProperty<Store>(
      'the store has each span that it acknowledges, unless a limit is reached, and has it after a restart',
      (step) => has('traces')(step) && sent(step, 'Ack').length > 0,
      (step) => {
        const { protocol, nodes } = step.world;
        const { state } = protocol
          .program(storeNode)
          .start(storeNode, nodes.get(storeNode)?.records ?? [], new Map());
        const traces = new Map(oldestFirst((state as Store).traces));
        const items = received(step, 'Export')?.items ?? [];
        return items.every(({ traceId, id }) => {
          const spans = traces.get(traceId) ?? [];
          return (
            idsOf(spans).includes(id) ||
            spans.length >= spansMax ||
            (items.length > 1 && traces.size >= tracesMax)
          );
        });
      },
    ),
  ];
}

function bounded({
  activeMax,
  outboxMax,
  attemptsMax,
  tracesMax,
  spansMax,
}: Limits): readonly NodeInvariant[] {
  return [
    nodeInvariant<Sender & Partial<Tracer>>(
      'open spans, outboxes and attempts stay within their limits',
      (state) => 'outboxes' in state,
      ({ active, outboxes }) =>
        (active?.size ?? 0) <= activeMax &&
        [...outboxes.values()].every(
          ({ items, attempts }) => items.length <= outboxMax && attempts <= attemptsMax,
        ),
    ),
    nodeInvariant<Store>(
      'the store stays within its limits',
      (state) => 'traces' in state,
      ({ traces }) =>
        traces.entries.size <= tracesMax &&
        oldestFirst(traces).every(([, spans]) => spans.length <= spansMax),
    ),
  ];
}

/**
 * A trace may be evicted, forgotten and buffered again in one step, so an entry is identified by
 * its position.
 */
const undecided = ({ buffer }: Collector): readonly string[] =>
  [...buffer.entries].map(([id, { position }]) => `${id} ${position}`);

export function checks(limits: Limits): NodeChecks {
  const { waitTicks, callTicks, resendTicks } = limits;
  return {
    invariants: bounded(limits),
    stepProperties: [
      ...ofSpans(limits),
      ...ofDelivery(limits),
      timerBounds({
        decide: [waitTicks, waitTicks],
        call: [callTicks, callTicks],
        resend: resendTicks,
      }),
    ],
    timed: [
      within<Collector>('a trace is decided within `waitTicks` of its first span', {
        appliesTo: (state) => 'buffer' in state,
        pending: undecided,
        ticks: waitTicks,
      }),
      within<Tracer>('a span ends within `callTicks`', {
        appliesTo: (state) => 'active' in state,
        pending: ({ active }) => active.keys(),
        ticks: callTicks,
      }),
    ],
  };
}
