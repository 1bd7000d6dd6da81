/**
 * A lane is the ring of batches between the main thread and one worker. The main thread issues
 * batches and releases them; the worker finishes them in the same order. The atomic counters also
 * order the accesses to all other shared memory.
 */
import { Batch } from './batch.ts';

const Word = { issued: 0, finished: 1, status: 2, position: 3, visible: 4 } as const;

export const Status = { starting: 0, ready: 1, closed: 2 } as const;

type StatusCode = (typeof Status)[keyof typeof Status];

/** What another thread needs to use a lane. */
export interface LaneMemory {
  readonly control: SharedArrayBuffer;
  readonly batches: readonly SharedArrayBuffer[];
}

export function laneMemory(capacity: number): LaneMemory {
  return {
    control: new SharedArrayBuffer(4 * Object.keys(Word).length),
    batches: Array.from({ length: capacity }, () => new Batch().buffer),
  };
}

export class Lane {
  private readonly control: Int32Array;
  private readonly batches: readonly Batch[];
  /** The number of batches whose results the main thread has used or given up. */
  private released = 0;

  constructor({ control, batches }: LaneMemory) {
    this.control = new Int32Array(control);
    this.batches = batches.map((buffer) => new Batch(buffer));
  }

  get status(): number {
    return Atomics.load(this.control, Word.status);
  }

  /** A closed lane stays closed. */
  advanceTo(status: StatusCode): void {
    if (status === Status.closed) Atomics.store(this.control, Word.status, status);
    else Atomics.compareExchange(this.control, Word.status, Status.starting, status);
    Atomics.notify(this.control, Word.status);
    Atomics.notify(this.control, Word.issued);
    Atomics.notify(this.control, Word.finished);
  }

  waitForStart(milliseconds: number): void {
    Atomics.wait(this.control, Word.status, Status.starting, milliseconds);
  }

  /** The first state or behaviour that the search has not yet handled. */
  get position(): number {
    return Atomics.load(this.control, Word.position);
  }

  /** The number of rows of the state table that the worker may read. */
  get visible(): number {
    return Atomics.load(this.control, Word.visible);
  }

  publish(position: number, visible: number): void {
    Atomics.store(this.control, Word.position, position);
    Atomics.store(this.control, Word.visible, visible);
  }

  private get issued(): number {
    return Atomics.load(this.control, Word.issued);
  }

  private get finished(): number {
    return Atomics.load(this.control, Word.finished);
  }

  /** A batch that was given up occupies its place until the worker has finished with it. */
  get hasRoom(): boolean {
    const inUse = this.issued - Math.min(this.released, this.finished);
    return inUse < this.batches.length && this.status === Status.ready;
  }

  /** The batch that `issue` hands over next. */
  get vacant(): Batch {
    return this.batch(this.issued);
  }

  issue(): void {
    Atomics.add(this.control, Word.issued, 1);
    Atomics.notify(this.control, Word.issued);
  }

  /** The oldest batch that has not been released. */
  get oldest(): Batch {
    return this.batch(this.released);
  }

  /** Whether the oldest batch is finished, after waiting at most this long. */
  isOldestFinished(milliseconds = 0): boolean {
    const { finished } = this;
    if (finished > this.released) return true;
    if (milliseconds === 0 || this.status === Status.closed) return false;
    Atomics.wait(this.control, Word.finished, finished, milliseconds);
    return this.finished > this.released;
  }

  release(): void {
    this.released++;
  }

  /**
   * The worker's next batch. It blocks until there is one, and returns `undefined` once the lane is
   * closed.
   */
  take(): Batch | undefined {
    const { finished } = this;
    while (this.status !== Status.closed) {
      if (this.issued > finished) return this.batch(finished);
      // The timeout covers a close between the test and the wait.
      Atomics.wait(this.control, Word.issued, finished, 1000);
    }
    return undefined;
  }

  finish(): void {
    Atomics.add(this.control, Word.finished, 1);
    Atomics.notify(this.control, Word.finished);
  }

  private batch(number: number): Batch {
    return this.batches[number % this.batches.length] as Batch;
  }
}
