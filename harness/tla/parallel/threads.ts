/**
 * What a parallel search needs from its host, and what it reports. scripts/engine/search-threads.ts
 * is the host in Node.
 */

/**
 * One end of a connection between two threads. Messages are structured clones, and may contain
 * shared memory.
 */
export interface Channel {
  send(message: unknown): void;
  /** The next message, or `undefined` if none has arrived. It does not block. */
  receive(): unknown;
}

export interface Threads {
  /** The number of workers, including the calling thread. */
  readonly workers: number;
  /**
   * Makes the thread with this number, from 1, load the same specification and call `serve` with
   * `opening`. It does not block.
   */
  connect(thread: number, opening: unknown): Channel;
  /** Ends all threads. `connect` starts new ones. */
  dismiss?(): void;
  /**
   * For tests: the threads start at once, are offered every batch first, and are always waited for.
   * Batches have at most this size.
   */
  readonly batchSize?: number;
}

export interface WorkerStatistics {
  readonly workers: number;
  /** The share of the states or behaviours that other threads handled, from 0 to 1. */
  readonly delegated: number;
  /**
   * The time in which the main thread ran its own batches or waited for others. More workers
   * shorten only this part.
   */
  readonly parallelSeconds: number;
}
