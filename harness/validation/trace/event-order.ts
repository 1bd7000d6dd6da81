/**
 * The orders in which the events of a trace may have happened. A trace from one file has one order.
 * Merged logs have one sequence for each node, and an event may come next unless another node's
 * next event certainly preceded it.
 */
import type { Trace, TraceEvent } from './trace.ts';

/** A set of events that may have happened before all others. */
export interface Cut {
  /** For each sequence, the number of its events in the set. */
  readonly taken: readonly number[];
  readonly size: number;
  /** Equal for equal sets. */
  readonly key: string;
}

export interface NextEvent {
  readonly event: TraceEvent;
  /** The cut with this event. */
  readonly cut: Cut;
}

export function emptyCut({ sequences }: Trace): Cut {
  return cutOf(sequences?.map(() => 0) ?? [0], 0);
}

/** The events that may follow a cut, the likeliest first. */
export function nextEvents(
  { events, sequences }: Trace,
  { taken, size }: Cut,
): readonly NextEvent[] {
  const after = (index: number): Cut =>
    cutOf(taken.with(index, (taken[index] as number) + 1), size + 1);
  if (sequences === undefined) {
    const event = events.at(size);
    return event === undefined ? [] : [{ event, cut: after(0) }];
  }
  const heads = sequences.flatMap((sequence, index) => {
    const head = sequence.at(taken[index] as number);
    return head === undefined ? [] : [{ head, index }];
  });
  if (heads.length === 0) return [];
  const horizon = heads.reduce((a, b) => (a.head.latest < b.head.latest ? a : b)).head.latest;
  return heads
    .filter(({ head }) => head.earliest < horizon)
    .sort((a, b) => Number(a.head.likeliest - b.head.likeliest))
    .map(({ head, index }) => ({ event: head.event(), cut: after(index) }));
}

function cutOf(taken: readonly number[], size: number): Cut {
  return { taken, size, key: taken.join() };
}
