/** Puts the times of all logs on one axis, and says what that assumes, or why it cannot be done. */
import type { Timestamp } from './dates.ts';
import { parseTime, smaller } from './timestamps.ts';

export const minute = 60_000_000_000n;
const day = 1440n * minute;
const periods: Partial<Record<Timestamp['kind'], bigint>> = { dateless: day, yearless: 366n * day };
const lacks: Partial<Record<Timestamp['kind'], string>> = {
  count: 'is no date',
  dateless: 'has no date',
  yearless: 'has no year',
};

/** The first time of a kind and zone. */
interface Example extends Timestamp {
  /** `10:00:00 at a.log:1`. */
  readonly shown: string;
}

export class Clocks {
  readonly #examples = new Map<string, Example>();
  #untimed: string | undefined;
  /**
   * Of the times without a year or a date: the first, their range, and whether any may be in
   * another year or day.
   */
  #origin: bigint | undefined;
  #range: readonly [bigint, bigint] | undefined;
  #wraps = false;

  /** `before` is the time of the file's previous event. Returns the time on the common axis. */
  add(logged: Timestamp | undefined, at: string, before?: Timestamp): Timestamp | undefined {
    if (logged === undefined) {
      this.#untimed ??= at;
      return undefined;
    }
    const key = `${logged.kind} ${logged.zone} ${logged.offset}`;
    if (!this.#examples.has(key))
      this.#examples.set(key, { ...logged, shown: `${logged.text} at ${at}` });
    const period = periods[logged.kind];
    if (period === undefined) return logged;
    this.#origin ??= logged.nanos;
    const time = this.#placed(logged);
    const { nanos } = time;
    const [low, high] = this.#range ?? [nanos, nanos];
    const isNextPeriod = (before?.nanos ?? nanos) - nanos > period / 24n;
    const top = isNextPeriod ? nanos + period : nanos;
    this.#range = [smaller(nanos, low), top > high ? top : high];
    this.#wraps ||= time !== logged || isNextPeriod;
    return time;
  }

  /** The time that was added with this text. */
  timeOf(text: string | undefined): Timestamp | undefined {
    const time = parseTime(text);
    return time && this.#placed(time);
  }

  /** A missing day or year is the one that puts the time nearest to the first. */
  #placed(time: Timestamp): Timestamp {
    const period = periods[time.kind];
    if (period === undefined) return time;
    const distance = time.nanos - (this.#origin ?? time.nanos);
    if (2n * distance > period) return { ...time, nanos: time.nanos - period };
    return 2n * distance < -period ? { ...time, nanos: time.nanos + period } : time;
  }

  /** Why the times of different writers cannot be compared. */
  problem(): string | undefined {
    if (this.#untimed !== undefined)
      return `${this.#untimed}: this line has no time in a known form, such as 2030-01-31 12:00:00, so it cannot be merged with other nodes' lines; if a field has it, name that with --time-field`;
    const all = [...this.#examples.values()];
    for (const { kind, zone, offset, shown } of all) {
      const lack = lacks[kind];
      const unlike = all.find((other) => other.kind !== kind);
      if (lack !== undefined && unlike !== undefined)
        return `the time ${shown} ${lack}, so it cannot be compared with ${unlike.shown}`;
      const elsewhere = all.find((other) => other.zone !== zone);
      if (zone !== undefined && offset === undefined && elsewhere !== undefined)
        return `${zone} names several time zones, so ${shown} cannot be compared with ${elsewhere.shown}; replace it by its offset, such as +05:30`;
      const [low, high] = this.#range ?? [0n, 0n];
      const period = periods[kind];
      if (period !== undefined && this.#wraps && 4n * (high - low) > period)
        return `the time ${shown} ${lack}, and the logs span too long a time to infer it; log full dates, or validate a shorter part`;
    }
    return undefined;
  }

  /** If some times have no zone: the offsets other than 0 that the rest have, in minutes. */
  otherOffsets(): readonly number[] {
    const offsets = [...this.#examples.values()].map(({ offset }) => offset);
    return offsets.includes(undefined)
      ? [...new Set(offsets.flatMap((offset) => offset || []))]
      : [];
  }

  assumptions(countsSeconds = false): readonly string[] {
    const all = [...this.#examples.values()];
    const unzoned = all.some(({ kind }) => kind === 'absolute') ? 'as UTC' : 'as one zone';
    const said = all.flatMap(({ kind, zone, offset }) => {
      if (kind === 'count') return [`as ${countsSeconds ? '' : 'milli'}seconds on a common clock`];
      return [
        ...(kind === 'yearless' ? ['no year, so within six months of the first'] : []),
        ...(kind === 'dateless' ? ['no date, so within 12 hours of the first'] : []),
        ...(offset === undefined ? [`${zone ?? 'no time zone'}, read ${unzoned}`] : []),
        ...(zone !== undefined && offset ? [`${zone} as ${utcPlus(offset)}`] : []),
      ];
    });
    return [...new Set(said)];
  }
}

export function utcPlus(minutes: number): string {
  return `UTC${minutes < 0 ? '' : '+'}${minutes / 60}`;
}
