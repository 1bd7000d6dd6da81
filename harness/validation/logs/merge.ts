/**
 * Merges the events of several nodes by time. Each node's events keep the order of its log. Events of different nodes
 * are ordered only if their times are further apart than the resolution of the timestamps and the clock skew.
 */
import { TraceError } from '../trace/header.ts';
import { concatenated, type List, mapped } from '../trace/list.ts';
import type { TimedEvent, Trace, TraceEvent } from '../trace/trace.ts';
import type { Fields } from './log-records.ts';
import { blockLength, lazy, type Scratch, Spool } from './spool.ts';
import { BackwardSteps, type Timestamp } from './timestamps.ts';

/** An event as it is stored: the index of its template, and the values for the placeholders. */
export type StoredEvent = readonly [
  line: number,
  template: number,
  values: Fields,
  time: string | null,
];

type Decode = (file: string, event: StoredEvent) => TraceEvent;

/** Times are nanoseconds. `phase` estimates how far into its timestamp's interval the event happened, from 0 to 1. */
type Row = readonly [event: StoredEvent, nanos: string, latestSoFar: string, phase: number];

type Bounded = Omit<TimedEvent, 'event'> & { readonly stored: StoredEvent };

/** The events of one node in one file. */
export class NodeLog {
  readonly file: string;
  readonly backwards = new BackwardSteps();
  /** For messages: the first line without a time, and the first time of each kind. */
  readonly examples = new Map<Timestamp['kind'] | 'none', string>();
  readonly #rows: Spool<Row>;
  /** The earliest time in each block. */
  readonly #minima: bigint[] = [];
  #latest: bigint | undefined;
  /** Some loggers drop trailing zeros, so the finest timestamp tells the resolution of all. */
  #resolution = 10n ** 9n;

  constructor(file: string, scratch: Scratch) {
    this.file = file;
    this.#rows = new Spool(scratch);
  }

  add(event: StoredEvent, time: Timestamp | undefined, phase: number): void {
    const [line] = event;
    const { nanos = 0n, resolution = this.#resolution, kind = 'none' } = time ?? {};
    if (!this.examples.has(kind))
      this.examples.set(
        kind,
        `${time === undefined ? '' : `${time.text} at `}${this.file}:${line}`,
      );
    this.backwards.add(time, this.file, line);
    const block = Math.floor(this.#rows.length / blockLength);
    this.#minima[block] = smaller(this.#minima[block] ?? nanos, nanos);
    this.#resolution = smaller(this.#resolution, resolution);
    if (this.#latest === undefined || nanos > this.#latest) this.#latest = nanos;
    this.#rows.push([event, String(nanos), String(this.#latest), phase]);
  }

  /** A clock can step backwards, so an event's interval runs from the minimum of later times to the maximum of earlier ones. */
  list<Item>(skew: bigint, make: (bounded: Bounded) => Item): List<Item> {
    const minima = suffixMinima(this.#minima);
    return this.#rows.list((rows, block) => {
      const times = rows.map(([, nanos]) => BigInt(nanos));
      const earliest = suffixMinima([...times, ...minima.slice(block + 1, block + 2)]);
      return rows.map(([stored, , latest, phase], i) =>
        make({
          stored,
          earliest: earliest[i] as bigint,
          latest: BigInt(latest) + this.#resolution + skew,
          likeliest: (times[i] as bigint) + BigInt(Math.floor(phase * Number(this.#resolution))),
        }),
      );
    });
  }
}

export interface Merged {
  readonly remarks: readonly string[];
  /** Whether the events are taken in the order of one file, whatever their times. */
  readonly isFileOrder: boolean;
  decoded(decode: Decode): Pick<Trace, 'events' | 'sequences'>;
}

/** `skew` is in nanoseconds. Throws TraceError. */
export function mergeByTime(logs: readonly NodeLog[], skew: bigint, scratch: Scratch): Merged {
  const isOneFile = logs.every(({ file }) => file === logs[0]?.file);
  const isUntimed = logs.every(({ examples }) => examples.size === 1 && examples.has('none'));
  const isFileOrder = logs.length <= 1 || (isOneFile && isUntimed);
  const consequence = isFileOrder
    ? 'the lines are taken in the order of the file'
    : "the node's own order holds, and the times in between are uncertain";
  const remarks = [
    ...(isFileOrder ? [] : clockRemarks(logs)),
    ...logs.flatMap(({ backwards }) => backwards.remarks(consequence)),
  ];
  const byLine = ({ stored }: Bounded): Bounded => {
    const line = BigInt(stored[0]);
    return { stored, earliest: line, latest: line, likeliest: line };
  };
  const bounds = logs.map((log) => log.list(skew, isFileOrder ? byLine : (bounded) => bounded));
  const total = onlyOrder(bounds, scratch);
  const decoded = (decode: Decode): Pick<Trace, 'events' | 'sequences'> => {
    if (total !== undefined) {
      const events = total.list((rows) =>
        rows.map(([log, stored]) => lazy(() => decode((logs[log] as NodeLog).file, stored))),
      );
      return { events: mapped(events, (event) => event()) };
    }
    const sequences = logs.map((log) =>
      log.list(skew, ({ stored, earliest, latest, likeliest }) => {
        return { earliest, latest, likeliest, event: lazy(() => decode(log.file, stored)) };
      }),
    );
    return { events: mapped(concatenated(sequences), ({ event }) => event()), sequences };
  };
  return { remarks, isFileOrder, decoded };
}

/** All events with the index of their log, if their times allow only one order. */
function onlyOrder(
  logs: readonly List<Bounded>[],
  scratch: Scratch,
): Spool<readonly [log: number, event: StoredEvent]> | undefined {
  const order = new Spool<readonly [number, StoredEvent]>(scratch);
  // The next event of each log, the earliest last.
  const heads = logs.map((list, log) => ({ log, index: 0, event: list.at(0) as Bounded }));
  heads.sort((a, b) => Number(b.event.earliest - a.event.earliest));
  for (let head = heads.pop(); head !== undefined; head = heads.pop()) {
    const { log, index, event } = head;
    if (event.latest > (heads.at(-1)?.event.earliest ?? event.latest)) return undefined;
    order.push([log, event.stored]);
    const next = logs[log]?.at(index + 1);
    if (next === undefined) continue;
    const place = heads.findLastIndex((other) => other.event.earliest >= next.earliest) + 1;
    heads.splice(place, 0, { log, index: index + 1, event: next });
  }
  return order;
}

function smaller(a: bigint, b: bigint): bigint {
  return a < b ? a : b;
}

function suffixMinima(values: readonly bigint[]): readonly bigint[] {
  const minima = [...values];
  for (let i = minima.length - 2; i >= 0; i--)
    minima[i] = smaller(minima[i] as bigint, minima[i + 1] as bigint);
  return minima;
}

/** Throws TraceError if the times cannot be compared at all. */
function clockRemarks(logs: readonly NodeLog[]): readonly string[] {
  const [none, absolute, local, count] = (['none', 'absolute', 'local', 'count'] as const).map(
    (kind) => logs.find(({ examples }) => examples.has(kind))?.examples.get(kind),
  );
  if (none !== undefined)
    throw new TraceError(
      `${none}: this line has no time, so it cannot be merged with other nodes' lines; name the field with --time-field`,
    );
  if (count !== undefined && (absolute ?? local) !== undefined)
    throw new TraceError(
      `the time ${count} is no date, so it cannot be compared with ${absolute ?? local}`,
    );
  return absolute !== undefined && local !== undefined
    ? [`the time ${local} has no time zone, and is read as UTC`]
    : [];
}
