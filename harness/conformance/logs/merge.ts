/**
 * Merges the events of several nodes by time. Each node's events keep the order of its log. Events of different nodes
 * are ordered only if their times are further apart than the resolution of the timestamps and the clock skew.
 */
import { TraceError } from '../trace/header.ts';
import { placeOf, type TimedSequence, type Trace, type TraceEvent } from '../trace/trace.ts';
import { backwardSteps, type Timestamp } from './timestamps.ts';

export interface LoggedEvent {
  readonly event: TraceEvent & { readonly file: string };
  readonly time: Timestamp | undefined;
}

interface TimedEvent extends LoggedEvent {
  readonly time: Timestamp;
}

export interface Merged extends Pick<Trace, 'events' | 'sequences'> {
  readonly remarks: readonly string[];
}

/** `logs` has the events of each node in each file. `skew` is in milliseconds. Throws TraceError. */
export function mergeByTime(logs: readonly (readonly LoggedEvent[])[], skew: number): Merged {
  const all = logs.flat();
  const isOneFile = all.every(({ event }) => event.file === all[0]?.event.file);
  if (logs.length <= 1 || (isOneFile && all.every(({ time }) => time === undefined))) {
    const inFileOrder = all.toSorted((a, b) => a.event.line - b.event.line);
    const remarks = backwardsRemark(inFileOrder, 'the lines are taken in the order of the file');
    return { events: inFileOrder.map(({ event }) => event), remarks };
  }
  const timed = logs.map((log) => log.map(requireTime));
  const remarks = [
    ...clockRemarks(timed.flat()),
    ...timed.flatMap((log) =>
      backwardsRemark(log, "the node's own order holds, and the times in between are uncertain"),
    ),
  ];
  const sequences = timed.map((log) => sequenceOf(log, BigInt(Math.ceil(skew * 1e6))));
  const sorted = sequences
    .flatMap((sequence) => sequence.map((item) => ({ ...item, sequence })))
    .sort((a, b) => Number(a.earliest - b.earliest));
  const isTotal = sorted.every((item, i) => {
    const before = sorted[i - 1] ?? item;
    return before.sequence === item.sequence || before.latest <= item.earliest;
  });
  return { events: sorted.map(({ event }) => event), ...(isTotal ? {} : { sequences }), remarks };
}

function requireTime({ event, time }: LoggedEvent): TimedEvent {
  if (time !== undefined) return { event, time };
  throw new TraceError(
    `${placeOf(event)}: this line has no time, so it cannot be merged with other nodes' lines; name the field with --time-field`,
  );
}

/** A clock can step backwards, so an event's interval runs from the minimum of later times to the maximum of earlier ones. */
function sequenceOf(log: readonly TimedEvent[], skew: bigint): TimedSequence {
  // Some loggers drop trailing zeros, so the finest timestamp tells the resolution of all.
  const resolution = log.map(({ time }) => time.resolution).reduce(smaller);
  const earliest = running(log.map(({ time }) => time.nanos).reverse(), smaller).reverse();
  const latest = running(
    log.map(({ time }) => time.nanos),
    larger,
  );
  return log.map(({ event }, i) => ({
    event,
    earliest: earliest[i] as bigint,
    latest: (latest[i] as bigint) + resolution + skew,
  }));
}

function smaller(a: bigint, b: bigint): bigint {
  return a < b ? a : b;
}

function larger(a: bigint, b: bigint): bigint {
  return smaller(a, b) === a ? b : a;
}

function running(values: readonly bigint[], pick: (a: bigint, b: bigint) => bigint): bigint[] {
  const results: bigint[] = [];
  for (const value of values) results.push(pick(results.at(-1) ?? value, value));
  return results;
}

/** Throws TraceError if the times cannot be compared at all. */
function clockRemarks(all: readonly TimedEvent[]): readonly string[] {
  const example = (kind: Timestamp['kind']): string | undefined => {
    const found = all.find(({ time }) => time.kind === kind);
    return found && `${found.time.text} at ${placeOf(found.event)}`;
  };
  const [absolute, local, count] = [example('absolute'), example('local'), example('count')];
  if (count !== undefined && (absolute ?? local) !== undefined)
    throw new TraceError(
      `the time ${count} is no date, so it cannot be compared with ${absolute ?? local}`,
    );
  return absolute !== undefined && local !== undefined
    ? [`the time ${local} has no time zone, and is read as UTC`]
    : [];
}

export function backwardsRemark(
  log: readonly {
    readonly event: Pick<TraceEvent, 'file' | 'line'>;
    readonly time: Timestamp | undefined;
  }[],
  consequence: string,
): readonly string[] {
  const timed = log.flatMap(({ event, time }) => (time === undefined ? [] : [{ event, time }]));
  const [first, ...others] = backwardSteps(timed.map(({ time }) => time));
  const [before, after] = first === undefined ? [] : timed.slice(first - 1, first + 1);
  if (before === undefined || after === undefined) return [];
  const more = others.length === 0 ? '' : `, and at ${others.length} more`;
  return [
    `time runs backwards at ${placeOf(after.event)}, from ${before.time.text} to ${after.time.text}${more}: ${consequence}`,
  ];
}
