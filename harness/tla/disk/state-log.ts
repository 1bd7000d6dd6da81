/** The states of a search in a file, in the order of their discovery. Its end is the queue. */
import type { SharedValues } from '../parallel/shared-values.ts';
import type { WordLog } from './word-log.ts';

export class StateLog {
  readonly width: number;
  private readonly log: WordLog;
  private readonly values: SharedValues;
  private readonly stored: Int32Array;
  private readonly local: Int32Array;

  constructor(width: number, log: WordLog, values: SharedValues) {
    this.width = width;
    this.log = log;
    this.values = values;
    this.stored = new Int32Array(width);
    this.local = new Int32Array(width);
  }

  get size(): number {
    return this.log.length / this.width;
  }

  push(codes: Int32Array, offset: number): void {
    const { stored, values } = this;
    for (let i = 0; i < stored.length; i++)
      stored[i] = values.toShared(codes[offset + i] as number);
    this.log.append(stored);
  }

  /** The next call overwrites the result. */
  at(row: number): Int32Array {
    const { local, values, log, width } = this;
    const offset = log.locate(row * width, width);
    const { view } = log;
    for (let i = 0; i < width; i++) local[i] = values.toLocal(view[offset + i] as number);
    return local;
  }
}
