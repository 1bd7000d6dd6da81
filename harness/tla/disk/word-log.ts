/**
 * An append-only file of 32-bit words, with a running checksum. V8 may terminate a search at any
 * call or loop, so the fields change together, without either in between.
 */
import { CheckpointError, type Extent, type LogName, type Storage } from './storage.ts';

const bufferLength = 1 << 16;
const windowLength = 1 << 14;

export class WordLog {
  /** The array to which the last result of `locate` refers. */
  view: Int32Array = new Int32Array(0);
  private readonly storage: Storage;
  private readonly name: LogName;
  /** The words after the first `flushed`, of which `used` are valid. */
  private buffer: Int32Array = new Int32Array(0);
  private used = 0;
  private flushed = 0;
  private checksum = 0;
  /** The words that were read last. */
  private window: Int32Array = new Int32Array(0);
  private windowStart = 0;
  private windowEnd = 0;
  private readonly single = new Int32Array(1);

  constructor(storage: Storage, name: LogName) {
    this.storage = storage;
    this.name = name;
  }

  get length(): number {
    return this.flushed + this.used;
  }

  get extent(): Extent {
    return { length: this.length, checksum: this.checksum };
  }

  /** Appends all of the first `count` words, or none. */
  append(words: Int32Array, count = words.length): void {
    if (this.used + count > this.buffer.length) {
      this.flush();
      if (count > this.buffer.length) this.buffer = new Int32Array(Math.max(count, bufferLength));
    }
    const { buffer, used } = this;
    let { checksum } = this;
    for (let i = 0; i < count; i++) {
      const word = words[i] as number;
      buffer[used + i] = word;
      checksum = summed(checksum, word);
    }
    this.used = used + count;
    this.checksum = checksum;
  }

  push(word: number): void {
    this.single[0] = word;
    this.append(this.single);
  }

  flush(): void {
    if (this.used === 0) return;
    this.storage.write(this.name, this.flushed, this.buffer.subarray(0, this.used));
    this.flushed += this.used;
    this.used = 0;
  }

  /** The offset in `view` of `count` words, which one call must have appended. */
  locate(position: number, count: number): number {
    if (position >= this.flushed) {
      this.view = this.buffer;
      return position - this.flushed;
    }
    if (position < this.windowStart || position + count > this.windowEnd)
      this.load(position, Math.min(Math.max(count, windowLength), this.flushed - position));
    this.view = this.window;
    return position - this.windowStart;
  }

  at(position: number): number {
    const offset = this.locate(position, 1);
    return this.view[offset] as number;
  }

  /** Continues an existing file after this extent. Throws CheckpointError if it is damaged. */
  reopen({ length, checksum }: Extent): void {
    let sum = 0;
    for (let position = 0; position < length; position += bufferLength) {
      const count = Math.min(bufferLength, length - position);
      this.load(position, count);
      const { window } = this;
      for (let i = 0; i < count; i++) sum = summed(sum, window[i] as number);
    }
    if (sum !== checksum)
      throw new CheckpointError(`${this.storage.pathOf(this.name)} is damaged: wrong checksum`);
    this.flushed = length;
    this.checksum = checksum;
  }

  private load(position: number, count: number): void {
    this.windowEnd = 0;
    if (count > this.window.length) this.window = new Int32Array(count);
    this.storage.read(this.name, position, this.window.subarray(0, count));
    this.windowStart = position;
    this.windowEnd = position + count;
  }
}

/** A bijection in each argument, so a change of one word always changes the final checksum. */
function summed(checksum: number, word: number): number {
  const product = (Math.imul(checksum ^ word, 0x21f0aaad) + 0x9e3779b9) | 0;
  return product ^ (product >>> 15);
}
