/**
 * A pool that opens connections on demand. `Pool` can leave a caller waiting for ever, and
 * `FixedPool` cannot.
 */

export type Connection = { readonly id: number };

/**
 * The bug: a failed connection attempt frees its slot, but does not wake a caller that waits for
 * one.
 */
export class Pool {
  readonly #idle: Connection[] = [];
  readonly #waiting: (() => void)[] = [];
  readonly #connect: () => Promise<Connection>;
  #slots: number;

  constructor(connect: () => Promise<Connection>, size: number) {
    this.#connect = connect;
    this.#slots = size;
  }

  async use(task: (connection: Connection) => Promise<void>): Promise<void> {
    while (this.#idle.length === 0 && this.#slots === 0)
      await new Promise<void>((wake) => this.#waiting.push(wake));
    const connection = this.#idle.pop() ?? (await this.#open());
    try {
      await task(connection);
    } finally {
      this.#idle.push(connection);
      this.wakeNext();
    }
  }

  protected wakeNext(): void {
    this.#waiting.shift()?.();
  }

  protected freeSlot(): void {
    this.#slots++;
  }

  async #open(): Promise<Connection> {
    this.#slots--;
    try {
      return await this.#connect();
    } catch (error) {
      this.freeSlot();
      throw error;
    }
  }
}

/** The fix: a free slot wakes a caller too. */
export class FixedPool extends Pool {
  protected override freeSlot(): void {
    super.freeSlot();
    this.wakeNext();
  }
}
