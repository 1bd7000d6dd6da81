/** A lock for async tasks. `Lock` lets two tasks in, and `FixedLock` does not. */

/**
 * The bug: the lock is free between the release and the moment at which the woken task runs. A new
 * task can take it.
 */
export class Lock {
  readonly #waiting: (() => void)[] = [];
  #isHeld = false;

  async run(task: () => Promise<void>): Promise<void> {
    if (this.#isHeld) await new Promise<void>((wake) => this.#waiting.push(wake));
    this.#isHeld = true;
    try {
      await task();
    } finally {
      this.#isHeld = false;
      this.#waiting.shift()?.();
    }
  }
}

/** The fix: the lock stays held while it is handed to the next task. */
export class FixedLock {
  readonly #waiting: (() => void)[] = [];
  #isHeld = false;

  async run(task: () => Promise<void>): Promise<void> {
    if (this.#isHeld) await new Promise<void>((wake) => this.#waiting.push(wake));
    this.#isHeld = true;
    try {
      await task();
    } finally {
      const next = this.#waiting.shift();
      this.#isHeld = next !== undefined;
      next?.();
    }
  }
}
