/**
 * The processes of `lockstep fuzz`. Each searches by itself, from a seed of its own, and is replaced after each round.
 * The first failure stops them all.
 */
import {
  type FuzzJob,
  type FuzzProgress,
  type FuzzRound,
  FuzzTally,
  type StoredCorpus,
  seedOfProcess,
} from '../../harness/conformance/api.ts';
import { count } from '../command/output.ts';
import type { ProgressLine } from '../command/progress.ts';
import { type FailureFlags, PendingFailures } from '../verify/failure-output.ts';
import { untilInterrupted } from '../verify/interruption.ts';
import { type PartPool, partPool } from '../verify/part-pool.ts';

export class FuzzWorkers {
  readonly tally = new FuzzTally();
  readonly #protocol: string;
  readonly #line: ProgressLine;
  readonly #pending: PendingFailures;
  #hasFailed = false;
  readonly #running = new Map<PartPool, FuzzProgress | undefined>();

  /** `protocol` is the command-line argument. */
  constructor(protocol: string, line: ProgressLine, flags: FailureFlags) {
    this.#pending = new PendingFailures(flags, line);
    this.#protocol = protocol;
    this.#line = line;
  }

  /** Returns the last corpus of each process, unless that ended while it was restoring the given ones. */
  async run(job: FuzzJob, jobs: number): Promise<readonly (StoredCorpus | undefined)[]> {
    const events = job.events && Math.ceil(job.events / jobs);
    const work = Array.from({ length: jobs }, (_, index) =>
      this.#rounds({ ...job, events, seed: seedOfProcess(job.seed, index) }),
    );
    try {
      const reached = () => `after ${count(this.#total('runs'))} runs`;
      return await untilInterrupted(Promise.all(work), reached, () => this.#pending.printAll());
    } finally {
      this.#line.clear();
      for (const pool of this.#running.keys()) pool.close();
    }
  }

  async #rounds(first: FuzzJob): Promise<StoredCorpus | undefined> {
    let [job, begun, eventsBefore] = [first, 0, 0];
    for (;;) {
      const { corpus, counts, seconds: taken } = await this.#round(job, begun, eventsBefore);
      eventsBefore += counts.events;
      begun += taken;
      const seconds = job.seconds && job.seconds - taken;
      const events = job.events && job.events - counts.events;
      const isSpent = [seconds, events].some((left) => left !== undefined && left <= 0);
      if (isSpent || corpus === undefined || counts.events === 0 || this.#hasFailed) return corpus;
      job = { seed: seedOfProcess(job.seed, 1), seconds, events, corpora: [corpus] };
    }
  }

  async #round(job: FuzzJob, begun: number, eventsBefore: number): Promise<FuzzRound> {
    const { note, shrinkSeconds } = this.#pending;
    const pool = partPool(1, (...found) => {
      note(...found);
      this.#stop();
    });
    this.#running.set(pool, undefined);
    const asked = { protocol: this.#protocol, part: 'fuzz', options: {}, alone: { job } } as const;
    const round = (await pool.run({ ...asked, shrinkSeconds }, (_, progress) => {
      this.#running.set(pool, progress as FuzzProgress);
      this.#show(begun + (progress as FuzzProgress).seconds);
    })) as FuzzRound;
    pool.close();
    this.#running.delete(pool);
    this.tally.add(round, begun, eventsBefore);
    if (round.failure !== undefined) this.#stop();
    return round;
  }

  #stop(): void {
    this.#hasFailed = true;
    for (const pool of this.#running.keys()) pool.stop();
  }

  #total(name: 'runs' | 'events'): number {
    const running = [...this.#running.values()].map((each) => each?.counts[name] ?? 0);
    return running.reduce((sum, each) => sum + each, this.tally.counts[name]);
  }

  /** Processes reach mostly the same states, so the line has the largest count and not the sum. */
  #show(seconds: number): void {
    const states = [...this.#running.values()].map((each) => each?.states ?? 0);
    const rate = `${count(this.#total('events') / seconds)} events/s`;
    const detail = `${rate}, ${count(Math.max(this.tally.states.size, ...states))} states`;
    this.#line.update({ done: this.#total('runs'), unit: 'runs', detail });
  }
}
