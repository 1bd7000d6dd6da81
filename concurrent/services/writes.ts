/**
 * The writes of one process to its connections, numbered in their order. The kernel sends what a
 * crashed process has written. But a crash may stand for one just before the last writes, as long
 * as nothing shows that the process got past them.
 */
export class Writes {
  #count = 0;
  #lastCertain = 0;
  #firstLost = Infinity;

  /** Returns the number of the new write. */
  add(): number {
    return ++this.#count;
  }

  /** The process got past this write, or past all of them. */
  confirm(write = this.#count): void {
    this.#lastCertain = Math.max(this.#lastCertain, write);
  }

  /** Moves the crash before this write, if that is still possible. */
  lose(write: number): void {
    if (write > this.#lastCertain) this.#firstLost = Math.min(this.#firstLost, write);
  }

  isLost(write: number): boolean {
    return write >= this.#firstLost;
  }
}
