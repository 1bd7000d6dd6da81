/**
 * Reassembles length-prefixed messages from fragments. Fragments are joined once, however small
 * they are.
 */
import type { Bytes } from '../../protocol.ts';

export class Pieces {
  readonly #headerBytes: number;
  readonly #sizeOf: (header: Bytes) => number;
  #bytes: Bytes = '';
  #wanted: number;

  /** How much follows a header: throws if it is too much. */
  constructor(headerBytes: number, sizeOf: (header: Bytes) => number) {
    this.#headerBytes = headerBytes;
    this.#sizeOf = sizeOf;
    this.#wanted = headerBytes;
  }

  /** No message is incomplete. */
  get isEmpty(): boolean {
    return this.#bytes === '';
  }

  add(bytes: Bytes): void {
    this.#bytes += bytes;
  }

  /** With its header. Undefined: there is more to come. */
  next(): Bytes | undefined {
    if (this.#bytes.length < this.#wanted) return undefined;
    if (this.#wanted === this.#headerBytes)
      this.#wanted += this.#sizeOf(this.#bytes.slice(0, this.#headerBytes));
    if (this.#bytes.length < this.#wanted) return undefined;
    const whole = this.#bytes.slice(0, this.#wanted);
    this.#bytes = this.#bytes.slice(this.#wanted);
    this.#wanted = this.#headerBytes;
    return whole;
  }
}
