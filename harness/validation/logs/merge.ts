/**
 * Merges the events of several writers by time. Each writer's events keep their order. Events of
 * different writers are ordered only if their times are further apart than the resolution of the
 * timestamps and the clock skew.
 */
import { concatenated, type List, mapped } from '../trace/list.ts';
import type { TimedEvent, Trace, TraceEvent } from '../trace/trace.ts';
import type { Timestamp } from './dates.ts';
import type { StoredEvent } from './log-file.ts';
import { blockLength, lazy, type Scratch, Spool } from './spool.ts';
import { BackwardSteps, smaller } from './timestamps.ts';

type Decode = (event: StoredEvent) => TraceEvent;

/** Times are nanoseconds. */
type Row = readonly [event: StoredEvent, start: string, end: string, likeliest: string];

type Bounded = Omit<TimedEvent, 'event'> & { readonly stored: StoredEvent };

/** The events of one writer. */
export class WriterLog {
  readonly backwards = new BackwardSteps();
  readonly #rows: Spool<Row>;
  /** The earliest start and end in each block. */
  readonly #starts: bigint[] = [];
  readonly #ends: bigint[] = [];
  /** The interval of the latest event so far. */
  #peak: { readonly start: bigint; readonly end: bigint } | undefined;

  constructor(scratch: Scratch) {
    this.#rows = new Spool(scratch);
  }

  /** `phase` estimates how far into its timestamp's interval the event happened, from 0 to 1. */
  add(event: StoredEvent, time: Timestamp | undefined, phase: number): void {
    const { nanos = 0n, resolution = 1n } = time ?? {};
    const own = { start: nanos, end: nanos + resolution };
    const peak = this.#peak ?? own;
    const isBackwards = own.end <= peak.start;
    const start = isBackwards || nanos > peak.start ? nanos : peak.start;
    const { end } = isBackwards ? peak : own;
    if (!isBackwards) this.#peak = { start, end };
    const block = Math.floor(this.#rows.length / blockLength);
    this.#starts[block] = smaller(this.#starts[block] ?? start, start);
    this.#ends[block] = smaller(this.#ends[block] ?? end, end);
    const likeliest = start + BigInt(Math.floor(phase * Number(own.end - start)));
    this.#rows.push([event, String(start), String(end), String(likeliest)]);
  }

  /**
   * A clock can step backwards, so an event's interval runs from the minimum of later times to the
   * maximum of earlier ones.
   */
  list<Item>(skew: bigint, make: (bounded: Bounded) => Item): List<Item> {
    const starts = suffixMinima(this.#starts);
    const ends = suffixMinima(this.#ends);
    return this.#rows.list((rows, block) => {
      const bounds = (column: 1 | 2, later: readonly bigint[]): readonly bigint[] =>
        suffixMinima([
          ...rows.map((row) => BigInt(row[column])),
          ...later.slice(block + 1, block + 2),
        ]);
      const earliest = bounds(1, starts);
      const latest = bounds(2, ends);
      return rows.map(([stored, , , likeliest], i) =>
        make({
          stored,
          earliest: earliest[i] as bigint,
          latest: (latest[i] as bigint) + skew,
          likeliest: BigInt(likeliest),
        }),
      );
    });
  }
}

export interface Merged {
  readonly remarks: readonly string[];
  decoded(decode: Decode): Pick<Trace, 'events' | 'sequences'>;
}

/** `skew` is in nanoseconds. */
export function mergeByTime(logs: readonly WriterLog[], skew: bigint, scratch: Scratch): Merged {
  const consequence =
    logs.length === 1
      ? 'the lines are taken in the order of the file'
      : "the node's own order holds, and the times in between are uncertain";
  const remarks = logs.flatMap(({ backwards }) => backwards.remarks(consequence));
  const bounds = logs.map((log) => log.list(skew, (bounded) => bounded));
  const total = logs.length === 1 ? undefined : onlyOrder(bounds, scratch);
  const decoded = (decode: Decode): Pick<Trace, 'events' | 'sequences'> => {
    if (total !== undefined) {
      const events = total.list((rows) => rows.map((stored) => lazy(() => decode(stored))));
      return { events: mapped(events, (event) => event()) };
    }
    const sequences = logs.map((log) =>
      log.list(skew, ({ stored, earliest, latest, likeliest }) => {
        return { earliest, latest, likeliest, event: lazy(() => decode(stored)) };
      }),
    );
    const events = mapped(concatenated(sequences), ({ event }) => event());
    return logs.length === 1 ? { events } : { events, sequences };
  };
  return { remarks, decoded };
}

/** All events, if their times allow only one order. */
function onlyOrder(
  logs: readonly List<Bounded>[],
  scratch: Scratch,
): Spool<StoredEvent> | undefined {
  const order = new Spool<StoredEvent>(scratch);
  // The next event of each log, the earliest last.
  const heads = logs.map((list, log) => ({ log, index: 0, event: list.at(0) as Bounded }));
  heads.sort((a, b) => Number(b.event.earliest - a.event.earliest));
  for (let head = heads.pop(); head !== undefined; head = heads.pop()) {
    const { log, index, event } = head;
    if (event.latest > (heads.at(-1)?.event.earliest ?? event.latest)) return undefined;
    order.push(event.stored);
    const next = logs[log]?.at(index + 1);
    if (next === undefined) continue;
    const place = heads.findLastIndex((other) => other.event.earliest >= next.earliest) + 1;
    heads.splice(place, 0, { log, index: index + 1, event: next });
  }
  return order;
}

function suffixMinima(values: readonly bigint[]): readonly bigint[] {
  const minima = [...values];
  for (let i = minima.length - 2; i >= 0; i--)
    minima[i] = smaller(minima[i] as bigint, minima[i + 1] as bigint);
  return minima;
}
