/**
 * Finds the times at the top and the bottom of a file, whether or not those lines are events. They
 * show its direction.
 */
import type { Timestamp } from './dates.ts';
import { fieldOf, type LogRecord } from './log-records.ts';
import { parseTime, timeFields } from './timestamps.ts';

/**
 * A title, a footer or a stack trace has no time, so this many records are searched at each end.
 */
const searchedMax = 64;

export class Edges {
  readonly #top: LogRecord[] = [];
  readonly #bottom: LogRecord[] = [];

  add(record: LogRecord): void {
    if (this.#top.length < searchedMax) this.#top.push(record);
    if (this.#bottom.push(record) > searchedMax) this.#bottom.shift();
  }

  /** Only times of the events' `kind` can be compared. */
  times(
    kind: Timestamp['kind'] | undefined,
    field: string | undefined,
  ): readonly (Timestamp | undefined)[] {
    const names = field === undefined ? timeFields : [field];
    return [this.#top, this.#bottom.toReversed()].map((records) =>
      records
        .flatMap(({ head, fields, outer }) => [
          head,
          ...names.map((name) => fieldOf({ ...outer, ...fields }, name)),
        ])
        .map(parseTime)
        .find((time) => time?.kind === kind),
    );
  }
}
