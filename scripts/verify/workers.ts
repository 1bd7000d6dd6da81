/**
 * The worker processes of part-pool.ts, and the queue of jobs that wait for them. A worker is
 * reused for the next job, which saves about a second of loading and JIT warm-up.
 */
import { type ChildProcess, fork } from 'node:child_process';
import { join } from 'node:path';
import { commandFlags, workerFlags } from '../../bin/v8-flags.js';
import { root } from '../repository.ts';
import { askToCancel, cancellableStdio } from './cancellation.ts';
import { inheritedFlags } from './inherited-flags.ts';
import type { Message, PartJob } from './part-job.ts';

export interface Waiting {
  readonly job: PartJob;
  readonly onMessage: (message: Message) => void;
  /** Called instead of a last message, if the worker has exited or the job was cancelled. */
  readonly onEnd: (how: string) => void;
}

interface Worker {
  readonly child: ChildProcess;
  /** The protocol that it ran last. Its code is already loaded and optimized there. */
  protocol?: string;
  running?: Waiting | undefined;
  /** How often it was asked to cancel a job. */
  cancellations: number;
  /** Set from such a request until the job ends. The timer kills the worker. */
  deadline?: NodeJS.Timeout | undefined;
}

/** For a worker that is blocked. One that computes ends its job sooner (cancellation.ts). */
const cancelMilliseconds = 20_000;

export class Workers {
  readonly #size: number;
  readonly #areLasting: boolean;
  readonly #all = new Set<Worker>();
  #queue: Waiting[] = [];

  /** `areLasting`: the workers serve many verifications, so cancelling a job spares its worker. */
  constructor(size: number, areLasting = false) {
    this.#size = size;
    this.#areLasting = areLasting;
  }

  /** Jobs start in call order, except that a worker prefers the protocol it ran last. */
  enqueue(waiting: Waiting): void {
    this.#queue.push(waiting);
    this.#next();
  }

  /** Drops these jobs, waiting or running. No further message of theirs is delivered. */
  cancel(isMeant: (job: PartJob) => boolean): void {
    const dropped = this.#queue.filter(({ job }) => isMeant(job));
    this.#queue = this.#queue.filter(({ job }) => !isMeant(job));
    for (const worker of this.#all) {
      const { running, child } = worker;
      if (running === undefined || !isMeant(running.job)) continue;
      dropped.push(running);
      worker.running = undefined;
      if (!this.#areLasting) child.kill();
      else {
        worker.cancellations += 1;
        worker.deadline = setTimeout(() => child.kill('SIGKILL'), cancelMilliseconds);
        askToCancel(child);
      }
    }
    for (const { onEnd } of dropped) onEnd('cancelled');
  }

  /** Asks the running jobs to end early, with the result that they have. Only `fuzz` does. */
  stop(): void {
    // A worker that has just exited needs no message.
    for (const { child, running } of this.#all) if (running) child.send('stop', () => {});
  }

  /** Drops the waiting jobs, and kills the workers, even busy ones. Later jobs get new ones. */
  kill(): void {
    this.#queue = [];
    // A worker of `fuzz` takes SIGTERM as a request to stop.
    for (const { child } of this.#all) child.kill('SIGKILL');
  }

  #next(): void {
    if (this.#queue.length === 0) return;
    const worker =
      [...this.#all].find(isIdle) ?? (this.#all.size < this.#size ? this.#start() : undefined);
    if (worker === undefined) return;
    const [waiting] = this.#queue.splice(this.#bestFor(worker), 1) as [Waiting];
    worker.running = waiting;
    worker.protocol = waiting.job.protocol;
    const cancellations = this.#areLasting ? worker.cancellations : undefined;
    // If the worker has just exited, its `exit` event ends the job.
    worker.child.send({ ...waiting.job, cancellations } satisfies PartJob, () => {});
  }

  #start(): Worker {
    // A lasting worker repays an early optimization, which `workerFlags` would delay.
    const flags = this.#areLasting ? commandFlags : workerFlags;
    const child = fork(join(root, 'bin', 'lockstep.js'), ['part-process'], {
      execArgv: [...inheritedFlags(), ...flags],
      ...(this.#areLasting && { stdio: cancellableStdio }),
    });
    const worker: Worker = { child, cancellations: 0 };
    this.#all.add(worker);
    child.on('message', (message: Message) => this.#receive(worker, message));
    child.once('exit', (code, signal) => {
      clearTimeout(worker.deadline);
      this.#all.delete(worker);
      worker.running?.onEnd(signal ?? `exit code ${code}`);
      worker.running = undefined;
      this.#next();
    });
    return worker;
  }

  #receive(worker: Worker, message: Message): void {
    worker.running?.onMessage(message);
    if (message.kind === 'stuck') worker.child.kill('SIGKILL');
    if (message.kind !== 'result' && message.kind !== 'error') return;
    clearTimeout(worker.deadline);
    worker.deadline = undefined;
    worker.running = undefined;
    this.#next();
  }

  /**
   * Prefers an urgent job, then one of the worker's last protocol, then one of a protocol that no
   * worker has loaded.
   */
  #bestFor(worker: Worker): number {
    const loaded = [...this.#all].map(({ protocol }) => protocol);
    const preferences: readonly ((job: PartJob) => boolean)[] = [
      ({ isUrgent }) => isUrgent === true,
      ({ protocol }) => protocol === worker.protocol,
      ({ protocol }) => !loaded.includes(protocol),
    ];
    const places = preferences.map((holds) => this.#queue.findIndex(({ job }) => holds(job)));
    return places.find((place) => place >= 0) ?? 0;
  }
}

/** A killed worker may still deliver its result, but must not get another job. */
function isIdle({ child, running, deadline }: Worker): boolean {
  return running === undefined && deadline === undefined && !child.killed;
}
