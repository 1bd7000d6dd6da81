/** Distributes the parts of a verification over the workers, and combines their results. */
import {
  combineMutants,
  type MutantsResult,
  type Part,
  type PartResult,
  type Progress,
  type ProtocolResult,
} from '../../harness/conformance/api.ts';
import { isViolation, partsOf, resultOfParts, skippedMutants } from '../../harness/verify.ts';
import { count } from '../command/output.ts';
import type { ProgressLine } from '../command/progress.ts';
import { type LocatedModel, locateModel } from '../models/located-model.ts';
import type { PendingFailures } from './failure-output.ts';
import { untilInterrupted } from './interruption.ts';
import type { PartJob } from './part-job.ts';
import { type PartPool, partPool } from './part-pool.ts';
import { type cachedResults, isOk } from './result-cache.ts';
import { sharesFor } from './shares.ts';
import type { Workers } from './workers.ts';

/**
 * The slowest parts start first, so that one of them does not run alone at the end. The mutants
 * follow these. `replay` precedes `unchecked`, which also plays the scenarios and could change what
 * their moves remember.
 */
const longestFirst: readonly Part[] = ['drive', 'replay', 'unchecked', 'refine', 'check', 'fuzz'];

/** What `verify --watch` gives to each of its verifications. */
export interface Watching {
  /** The number of this verification. */
  readonly edition: number;
  readonly workers: Workers;
  /** The parts that did not pass when they last ran, as `replay counter`. Kept up to date here. */
  readonly failed: Set<string>;
  /** Ends the verification with an exception. */
  readonly signal: AbortSignal;
}

interface RunContext {
  readonly jobs: number;
  readonly line: ProgressLine;
  readonly kept: ReturnType<typeof cachedResults>;
  readonly onProtocol: (result: ProtocolResult) => void;
  readonly pending: PendingFailures;
  readonly watching: Watching | undefined;
}

export async function verifyAll(
  names: readonly string[],
  options: PartJob['options'],
  context: RunContext,
): Promise<readonly ProtocolResult[]> {
  const { line, onProtocol, pending, watching } = context;
  const parts = partsOf(options);
  const runs = new PartRuns(options, context, names.length * parts.length);
  const verifyOne = async (model: LocatedModel): Promise<ProtocolResult> => {
    const { word } = model;
    // Only the loaded model shows whether it has a soak.
    const own = partsOf(options, model);
    runs.total += own.length - parts.length;
    const others = own.filter((part) => part !== 'mutants').map((part) => runs.run(word, part));
    const ended = await withMutants(others, {
      running: runs.run(word, 'mutants'),
      cancel: () => runs.pool.cancel(word, 'mutants'),
      skipped: skippedMutants(model),
    });
    const result = resultOf(model, ended);
    line.clear();
    pending.reported(word);
    onProtocol(result);
    return result;
  };
  const verifyEach = async (): Promise<readonly ProtocolResult[]> => {
    // An edit is most likely meant to repair the last failure.
    for (const name of watching?.failed.size ? names : [])
      for (const part of partsOf(options, await locateModel(name)))
        if (runs.hasFailed(name, part)) runs.run(name, part);
    const order = [...new Set([...longestFirst, ...parts])].filter((part) => part !== 'mutants');
    const begun = names.flatMap((name) =>
      order.filter((part) => parts.includes(part)).map((part) => runs.run(name, part)),
    );
    // Load the models while the workers are already running. They keep this process alive, so
    // only they can notice an endless top-level await.
    const loaded = Promise.all(names.map(locateModel));
    await Promise.race([loaded, Promise.all(begun)]);
    return Promise.all((await loaded).map(verifyOne));
  };
  // Closing the pool rejects its jobs.
  const close = (): void => runs.pool.close();
  try {
    watching?.signal.throwIfAborted();
    watching?.signal.addEventListener('abort', close);
    const reached = () => `after ${runs.done} of ${runs.total} parts`;
    return await untilInterrupted(verifyEach(), reached, () => pending.printAll());
  } finally {
    watching?.signal.removeEventListener('abort', close);
    line.clear();
    close();
  }
}

const nameOf = ({ part, protocol }: Pick<PartJob, 'part' | 'protocol'>): string =>
  `${part} ${protocol}`;

/** The parts of one verification, and their progress. */
class PartRuns {
  readonly pool: PartPool;
  total: number;
  done = 0;
  readonly #options: PartJob['options'];
  readonly #context: RunContext;
  readonly #failed: Set<string>;
  readonly #begun = new Map<string, Promise<FinishedPart>>();
  /** The progress of each running part. */
  readonly #running = new Map<string, string>();
  /** For each part that has reused a search, the time of the oldest. */
  readonly #reused = new Map<string, string>();

  constructor(options: PartJob['options'], context: RunContext, total: number) {
    const { watching, jobs, pending } = context;
    this.total = total;
    this.#options = options;
    this.#context = context;
    this.#failed = watching?.failed ?? new Set();
    // An edit may interrupt a part after it has announced its failure.
    this.pool = partPool(watching?.workers ?? jobs, {
      onFailure: (job, failure) => {
        this.#failed.add(nameOf(job));
        pending.note(job, failure);
      },
      onViolation: (job, checked) => {
        this.#failed.add(nameOf(job));
        pending.noteViolation(job, checked);
      },
      onReused: (job, at) => {
        const known = this.#reused.get(nameOf(job));
        if (known === undefined || at < known) this.#reused.set(nameOf(job), at);
      },
    });
  }

  hasFailed(protocol: string, part: Part): boolean {
    return this.#failed.has(nameOf({ protocol, part }));
  }

  /** Starts the part, unless it has begun. */
  run(protocol: string, part: Part): Promise<FinishedPart> {
    const name = nameOf({ protocol, part });
    const begun = this.#begun.get(name) ?? this.#finish(protocol, part);
    // A rejection is reported when the promise is awaited. Until then it needs a handler.
    begun.catch(() => {});
    this.#begun.set(name, begun);
    return begun;
  }

  async #finish(protocol: string, part: Part): Promise<FinishedPart> {
    const { kept, watching } = this.#context;
    const isUrgent = this.hasFailed(protocol, part);
    const job = { protocol, part, options: this.#options, edition: watching?.edition, isUrgent };
    const name = nameOf(job);
    const found = kept(job);
    const result = found?.result ?? (await this.#compute(job));
    if (isOk(result)) this.#failed.delete(name);
    else this.#failed.add(name);
    this.done += 1;
    this.#updateProgress();
    return { part, result, at: found?.at ?? this.#reused.get(name) };
  }

  /** The mutants take most of the time of a thorough run, so the workers divide them. */
  async #compute(job: PartJob): Promise<PartResult> {
    const { jobs } = this.#context;
    const { part, options } = job;
    const name = nameOf(job);
    if (part !== 'mutants' || options.thorough !== true || jobs === 1)
      return this.#inWorker(job, name);
    const shares = sharesFor(jobs).map((share) =>
      this.#inWorker({ ...job, options: { ...options, share } }, `${name} #${share.index + 1}`),
    );
    const results = await Promise.all(shares);
    return results.some(Array.isArray) ? [] : combineMutants(results as MutantsResult[]);
  }

  async #inWorker(job: PartJob, name: string): Promise<PartResult> {
    const { shrinkSeconds } = this.#context.pending;
    const result = this.pool.run({ ...job, shrinkSeconds }, (what, progress) => {
      this.#running.set(name, what === '' ? amount(progress) : what);
      this.#updateProgress();
    });
    return (await result.finally(() => this.#running.delete(name))) as PartResult;
  }

  #updateProgress(): void {
    const detail = [...this.#running].map(([name, words]) => `${name} ${words}`).join(', ');
    this.#context.line.update({ done: this.done, total: this.total, unit: 'parts', detail });
  }
}

/** `at`: when the result was computed, if it comes from the cache. */
interface FinishedPart {
  readonly part: Part;
  readonly result: PartResult;
  readonly at?: string | undefined;
}

interface PendingMutants {
  readonly running: Promise<FinishedPart>;
  readonly cancel: () => void;
  readonly skipped: MutantsResult;
}

/**
 * The mutants run beside the other parts, and are cancelled as soon as one of those finds a
 * violation.
 */
async function withMutants(
  others: readonly Promise<FinishedPart>[],
  { running, cancel, skipped }: PendingMutants,
): Promise<readonly FinishedPart[]> {
  const ended = await Promise.all(
    others.map(async (other) => {
      if (isViolation((await other).result)) cancel();
      return other;
    }),
  );
  const hasFailed = ended.some(({ result }) => isViolation(result));
  return [...ended, hasFailed ? { part: 'mutants', result: skipped } : await running];
}

function resultOf(model: LocatedModel, ended: readonly FinishedPart[]): ProtocolResult {
  const results = new Map(ended.map(({ part, result }) => [part, result]));
  const dates = ended.flatMap(({ part, at }) => (at === undefined ? [] : [[part, at]]));
  const kept = dates.length === 0 ? {} : { kept: Object.fromEntries(dates) };
  return { ...resultOfParts(model, results), ...kept };
}

/** `12/15`: the progress of one running part. */
function amount({ done, total }: Progress): string {
  return total === undefined ? count(done) : `${count(done)}/${count(total)}`;
}
