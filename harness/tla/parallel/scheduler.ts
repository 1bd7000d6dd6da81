/**
 * The main thread's loop in a parallel search. It hands out consecutive batches, evaluates some
 * itself, and commits the results strictly in order. A batch that is refused or late runs through
 * the ordinary sequential code instead. So the outcome depends neither on timing nor on whether a
 * worker survives.
 */
import type { Stepwise } from '../explore/stepwise.ts';
import { vocabulary } from '../values/intern.ts';
import { type Batch, type Evaluator, type Refusal, refusals, resultMax } from './batch.ts';
import { Lane, laneMemory, Status } from './lane.ts';
import type { WorkerPool } from './pool.ts';
import { createStartRule } from './start-rule.ts';

/** A search over numbered items, which are states or behaviours. */
export interface Job {
  /** The first item that is not done. */
  readonly position: number;
  /** The number of items that exist so far. */
  readonly known: number;
  isDone(): boolean;
  /** Gives a batch what its thread cannot read elsewhere. */
  fill?(batch: Batch): void;
  /** Called once, before the workers start. */
  share?(): void;
  /** How far a batch that starts at this item may reach. */
  spanFrom(from: number): Span;
  /** Handles the items before `end` sequentially. */
  runUntil(end: number): void;
  /**
   * Applies the result of the batch at `position`. Returns false, without any change, if it must
   * run sequentially.
   */
  commit(batch: Batch): boolean;
}

export interface Span {
  readonly end: number;
  readonly level: number;
}

const overdueMilliseconds = 10_000;
/**
 * The time that a batch should take. Neighbouring states share memoized results, so long batches
 * are faster.
 */
const batchMilliseconds = 40;
/** The least work that is worth waking another thread for. */
const handOverMilliseconds = 0.2;
const waitMillisecondsMin = 4;
const batchSizeMax = 1 << 13;
/** How many batches the main thread may evaluate ahead of a slow worker. */
const ownCapacity = 8;
/** If the workers refuse more than half of this many batches, they are stopped. */
const windowSize = 64;
const testMilliseconds = 60_000;

export class Scheduler {
  /** Why the workers were stopped. */
  fallback: string | undefined;
  /** The number of items whose results came from workers. */
  delegated = 0;
  parallelMilliseconds = 0;
  private readonly job: Job;
  private readonly evaluator: Evaluator;
  private readonly pool: WorkerPool;
  private readonly clock: () => number;
  private readonly own = new Lane(laneMemory(ownCapacity));
  /** The lane of each uncommitted batch, oldest first. */
  private readonly queue: Lane[] = [];
  /** The first item that is in no batch. */
  private next = 0;
  private itemMilliseconds = batchMilliseconds;
  /** The largest batch whose result is expected to fit. */
  private sizeMax = batchSizeMax;
  private window: (Refusal | undefined)[] = [];

  constructor(job: Job, evaluator: Evaluator, pool: WorkerPool, clock: () => number) {
    this.job = job;
    this.evaluator = evaluator;
    this.pool = pool;
    this.clock = clock;
    this.own.advanceTo(Status.ready);
  }

  *run(): Stepwise<void> {
    const { job, pool } = this;
    if (pool.batchSize === undefined) yield* this.runAlone();
    if (job.isDone()) return;
    job.share?.();
    const startAt = this.clock();
    try {
      pool.start(pool.batchSize === undefined ? 0 : testMilliseconds);
      while (!job.isDone() && this.fallback === undefined) yield this.step();
    } finally {
      if (!pool.hasStarted && this.clock() > startAt + overdueMilliseconds)
        this.fallback ??= 'no other thread started';
      pool.close();
    }
    while (!job.isDone()) yield this.runDirectly(job.position + this.size);
  }

  /** Returns when the search is done, or looks long enough for workers. */
  private *runAlone(): Stepwise<void> {
    const { job } = this;
    const start = this.clock();
    const isWorthStarting = createStartRule(job);
    while (!job.isDone() && !isWorthStarting(this.clock() - start, this.itemMilliseconds))
      yield this.runDirectly(job.position + this.size);
  }

  private get size(): number {
    const size = this.pool.batchSize ?? Math.floor(batchMilliseconds / this.itemMilliseconds);
    return Math.max(1, Math.min(size, this.sizeMax));
  }

  private step(): void {
    const { job, queue, pool } = this;
    const [head] = queue;
    if (vocabulary.hasWalkedSettledSet)
      this.fallback = 'an action branches over a union whose order depends on earlier steps';
    else if (head?.isOldestFinished() === true) this.settle(head, true);
    else {
      if (head === undefined) this.next = job.position;
      pool.publish(job.position, job.known);
      const share = this.share();
      // In tests the workers come first, so that they get work from the smallest models too.
      if (pool.batchSize !== undefined) this.issueTo(pool.lanes, share);
      if (!this.workOnOwn(share)) this.waitFor(queue[0] as Lane);
    }
  }

  /** The size of the next batches: the known items are divided among the threads. */
  private share(): number {
    const even = Math.ceil((this.job.known - this.next) / (this.pool.lanes.length + 1));
    return Math.min(this.size, Math.max(even, this.leastSize));
  }

  private get leastSize(): number {
    const size = Math.ceil(handOverMilliseconds / this.itemMilliseconds);
    return this.pool.batchSize === undefined ? Math.min(size, this.size) : 1;
  }

  /**
   * Takes a batch, gives the following ones to the workers, and evaluates it. Returns false if it
   * could take none.
   */
  private workOnOwn(share: number): boolean {
    const { own, pool, queue } = this;
    if (queue.length === 0) {
      this.next += share;
      const end = this.next;
      this.issueTo(pool.lanes, share);
      this.timed(() => this.runDirectly(end), queue.length > 0);
      return true;
    }
    const hasBatch = own.hasRoom && this.issue(own, share);
    this.issueTo(pool.lanes, share);
    if (!hasBatch) return false;
    const batch = own.take() as Batch;
    const milliseconds = this.timed(() => batch.evaluate(this.evaluator), true);
    if (batch.refusal === undefined) this.estimate(milliseconds, batch.to - batch.from);
    own.finish();
    return true;
  }

  /** Fills the lanes in turn. */
  private issueTo(lanes: readonly Lane[], share: number): void {
    let needed = this.leastSize;
    for (let isIssuing = true; isIssuing; ) {
      isIssuing = false;
      for (const lane of lanes)
        if (this.job.known - this.next >= needed && lane.hasRoom)
          isIssuing = this.issue(lane, share);
      // A further round must leave work for the main thread.
      needed = 2 * share;
    }
  }

  private issue(lane: Lane, size: number): boolean {
    const { end, level } = this.job.spanFrom(this.next);
    if (this.next >= end) return false;
    const to = Math.min(this.next + size, end);
    lane.vacant.assign(this.next, to, level);
    this.job.fill?.(lane.vacant);
    lane.issue();
    this.queue.push(lane);
    this.next = to;
    return true;
  }

  /** Waits about as long as it takes to run the batch here, and then does so. */
  private waitFor(lane: Lane): void {
    const { from, to } = lane.oldest;
    const expected = Math.max((to - from) * this.itemMilliseconds, waitMillisecondsMin);
    const limit = this.pool.batchSize === undefined ? expected : testMilliseconds;
    this.timed(() => lane.isOldestFinished(limit), true);
    this.settle(lane, lane.isOldestFinished());
  }

  /** Commits the oldest batch, or runs it sequentially. */
  private settle(lane: Lane, isFinished: boolean): void {
    const batch = lane.oldest;
    const { from, to } = batch;
    const isCommitted = isFinished && batch.refusal === undefined && this.job.commit(batch);
    if (!isCommitted) this.runDirectly(to);
    if (isFinished) this.adaptSize(batch);
    if (isFinished && lane !== this.own) this.count(batch.refusal);
    if (isCommitted && lane !== this.own) this.delegated += to - from;
    lane.release();
    this.queue.shift();
  }

  /** Smaller batches are refused less often. */
  private adaptSize({ from, to, length, refusal }: Batch): void {
    if (refusal !== undefined || length > resultMax / 4)
      this.sizeMax = Math.max(1, Math.min(this.sizeMax, (to - from) >> 1));
    else if (length < resultMax / 8)
      this.sizeMax = Math.min(batchSizeMax, Math.ceil(this.sizeMax * 1.1));
  }

  private count(refusal: Refusal | undefined): void {
    if (this.window.push(refusal) < windowSize) return;
    const refused = this.window.filter((each) => each !== undefined);
    if (2 * refused.length > windowSize) this.fallback = refusals[refused[0] as Refusal];
    this.window = [];
  }

  private runDirectly(end: number): void {
    const { job } = this;
    const from = job.position;
    const milliseconds = this.timed(() => job.runUntil(end), false);
    this.estimate(milliseconds, job.position - from);
  }

  /**
   * Averages the time per item. The estimate at most halves in one step, so batches grow gradually.
   */
  private estimate(milliseconds: number, items: number): void {
    if (items > 0) this.itemMilliseconds = (this.itemMilliseconds + milliseconds / items) / 2;
  }

  private timed(action: () => unknown, isParallel: boolean): number {
    const start = this.clock();
    action();
    const milliseconds = this.clock() - start;
    if (isParallel) this.parallelMilliseconds += milliseconds;
    return milliseconds;
  }
}
