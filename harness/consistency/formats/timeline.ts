/**
 * Reads when the operations and faults of a history began and ended, for plots. The checkers use
 * positions, so they keep no times. A file without usable times is plotted over its events.
 */
import { type Fault, faultsOf } from '../faults.ts';
import type { OutcomeType } from '../history.ts';
import { type HistoryEvent, matchEvents, type Span } from './events.ts';
import { readNdjson } from './ndjson.ts';
import { type FormatName, readEvents } from './read-history.ts';
import type { Source } from './source.ts';

export interface TimedOperation {
  readonly type: string;
  readonly outcome: OutcomeType;
  readonly from: number;
  /** Absent if no completion was recorded. */
  readonly to: number | undefined;
}

export interface Timeline {
  /** Jepsen's `:time` is in nanoseconds. The times of ndjson have no known unit. */
  readonly unit: 'nanoseconds' | 'unknown' | 'events';
  readonly operations: readonly TimedOperation[];
  readonly faults: readonly Fault[];
}

/** A file that cannot be read has no operations. */
export function readTimeline(source: Source, format: FormatName): Timeline {
  if (format === 'ndjson' || format === 'json') return ofOperations(source);
  const read = readEvents(source, format, (events) => [...events]);
  if (!read.ok) return { unit: 'events', operations: [], faults: [] };
  const { result: events, nemesis } = read.value;
  const isTimed = events.every(({ time }) => Number.isFinite(Number(time)));
  const timeAt = (position: number): number =>
    isTimed ? Number(events[Math.max(position, 0)]?.time) : position;
  const operations = spansOf(events).map(({ from, to }): TimedOperation => {
    const type = to === undefined ? 'info' : events[to]!.type;
    const outcome = type === 'invoke' ? 'info' : type;
    const end = to === undefined ? undefined : timeAt(to);
    return { type: events[from]!.f || 'transaction', outcome, from: timeAt(from), to: end };
  });
  // `faultsOf` places a nemesis event by `after`, the position of the client event before it. In a
  // timed history that field gets the event's own time, or else the time of that client event.
  const placed = nemesis.map((event) => {
    if (!isTimed) return event;
    const time = Number(event.time);
    return { ...event, after: Number.isFinite(time) ? time : timeAt(event.after) };
  });
  return { unit: isTimed ? 'nanoseconds' : 'events', operations, faults: faultsOf(placed) };
}

/** A history of transactions may have completions only. */
function spansOf(events: readonly HistoryEvent[]): readonly Span[] {
  const { spans, problems } = matchEvents(events);
  if (problems.length === 0) return spans;
  return events.flatMap(({ type }, at) => (type === 'invoke' ? [] : [{ from: at, to: at }]));
}

function ofOperations(source: Source): Timeline {
  const read = readNdjson(source);
  const { history = [], faults = [] } = read.ok ? read.value : {};
  const operations = history.map(({ input, outcome, invoke, return: end }): TimedOperation => {
    const type = (input as { readonly type?: unknown } | null)?.type;
    const to = Number.isFinite(end) ? end : undefined;
    return { type: typeof type === 'string' ? type : 'operation', outcome, from: invoke, to };
  });
  return { unit: 'unknown', operations, faults };
}
