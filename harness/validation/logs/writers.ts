/**
 * Divides the events of the files among their writers, under one interpretation. The order of a
 * writer always holds.
 */
import { TraceError } from '../trace/header.ts';
import { Clocks, minute } from './clocks.ts';
import type { Indented } from './continuations.ts';
import type { Timestamp } from './dates.ts';
import type { LogFile, StoredEvent } from './log-file.ts';
import { WriterLog } from './merge.ts';
import type { Scratch } from './spool.ts';
import { parseTime, runsBackwards } from './timestamps.ts';

/** The answers to what the logs leave open. */
export interface Interpretation {
  /** The files of each log, oldest first. */
  readonly logs: readonly (readonly LogFile[])[];
  /**
   * Who wrote a file's lines: one process, each host, each node, or another process wherever time
   * runs backwards or is tied.
   */
  writerOf(file: LogFile): 'file' | 'host' | 'node' | 'run' | 'tie';
  /** The default is `apart`. */
  readonly indented?: Indented;
  /** The events of a file, oldest first. The default is all of them, in the order of the file. */
  eventsOf?(file: LogFile): Iterable<StoredEvent>;
  /** Replaces an event by its other reading, or drops it. */
  reread?(event: StoredEvent, file: LogFile): StoredEvent | undefined;
  /** Whether the numbers that are no Unix times count seconds, and not milliseconds. */
  readonly countsSeconds?: boolean;
  /** The offset from UTC of a file's times that have none, in minutes. */
  offsetOf?(file: LogFile): number;
}

interface Pending {
  readonly writer: WriterLog;
  readonly event: StoredEvent;
  readonly time: Timestamp | undefined;
}

/** The limit on the events with one timestamp that are spread over its interval together. */
const pendingMax = 10_000;

/** Throws TraceError if there are several writers, and their times cannot be compared. */
export function writersOf(how: Interpretation, scratch: Scratch): readonly WriterLog[] {
  const clocks = new Clocks();
  const writers = how.logs.flatMap((files) => {
    const byKey = new Map<unknown, WriterLog>();
    const hasHosts = files.some(({ hosts }) => hosts.size > 1);
    for (const file of files) {
      const kind = how.writerOf(file);
      const pending: Pending[] = [];
      let run = 0;
      for (const { event, time } of timedEvents(file, how, clocks)) {
        const last = pending.at(-1)?.time;
        if (last !== undefined && time !== undefined && runsBackwards(last, time)) run++;
        if (time?.nanos !== last?.nanos || pending.length >= pendingMax) flush(pending, file);
        const host = hasHosts ? event.host : undefined;
        const key = { file: undefined, host, node: event.node ?? host, run, tie: pending.length }[
          kind
        ];
        const writer = byKey.get(key) ?? new WriterLog(scratch);
        byKey.set(key, writer);
        pending.push({ writer, event, time });
      }
      flush(pending, file);
    }
    return [...byKey.values()];
  });
  const problem = writers.length > 1 ? clocks.problem() : undefined;
  if (problem !== undefined) throw new TraceError(problem);
  return writers;
}

function* timedEvents(
  file: LogFile,
  how: Interpretation,
  clocks: Clocks,
): Generator<Omit<Pending, 'writer'>> {
  const shift = BigInt(how.offsetOf?.(file) ?? 0) * minute;
  let time: Timestamp | undefined;
  for (const stored of how.eventsOf?.(file) ?? file.events()) {
    if (stored.only !== undefined && stored.only !== (how.indented ?? 'apart')) continue;
    const event = how.reread === undefined ? stored : how.reread(stored, file);
    if (event === undefined) continue;
    time = clocks.add(parseTime(event.time), `${file.name}:${event.line}`, time);
    const by = time?.kind === 'absolute' ? 0n : shift;
    yield {
      event,
      time: time && { ...time, nanos: time.nanos - by, resolution: file.resolutionOf(time) },
    };
  }
}

/** Events with one timestamp are most likely spread evenly over its interval. */
function flush(pending: Pending[], { name }: LogFile): void {
  for (const [i, { writer, event, time }] of pending.entries()) {
    writer.backwards.add(time, name, event.line);
    writer.add(event, time, (i + 1) / (pending.length + 1));
  }
  pending.length = 0;
}
