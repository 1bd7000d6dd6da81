/** Runs the fuzzer within a budget, and shrinks and reports its failure as replay does. */

import type { Spec } from '../../tla/spec.ts';
import { activate } from '../../tla/variants.ts';
import type { ReportOptions } from '../explain/failure.ts';
import { shrinkAndReport } from '../explain/shrink-and-report.ts';
import { Fuzzer, type FuzzerOptions, type Search } from '../fuzz/fuzzer.ts';
import type { StoredCorpus } from '../fuzz/stored-corpus.ts';
import type { FuzzRound } from '../fuzz/tally.ts';
import type { Model } from '../model/model.ts';
import type { Feature } from '../replay/features.ts';
import type { Account, AccountKind } from '../result/accounts.ts';
import type { FuzzCounts } from '../result/fuzz-result.ts';
import type { Progress } from '../result/result.ts';
import { type Auditor, Ledger } from '../run/ledger.ts';
import { failingScenario } from '../run/play-scenario.ts';
import { seedOf } from '../run/random.ts';
import { stageOf } from '../run/stage.ts';

/** The seed of the process with this index, from that of the whole search. */
export function seedOfProcess(seed: number, index: number): number {
  return seedOf(seed, index, 'load');
}

/** The work of one process, as plain data. */
export interface FuzzJob {
  readonly seed: number;
  /** The search ends at the first of these limits. */
  readonly seconds?: number | undefined;
  readonly events?: number | undefined;
  /** The corpora to continue from. */
  readonly corpora?: readonly StoredCorpus[];
  /** How often the progress includes the round so far. By default it never does. */
  readonly saveSeconds?: number | undefined;
}

export interface FuzzOptions extends FuzzJob, ReportOptions, Pick<FuzzerOptions, 'isSample'> {
  /** Also looks for mistakes in the test itself. */
  readonly audit?: Auditor;
  /** Awaited about ten times a second. The search ends if it gives false. */
  readonly mayContinue?: (progress: FuzzProgress) => boolean | Promise<boolean>;
}

/** `done` counts the runs. */
export interface FuzzProgress extends Progress {
  readonly counts: FuzzCounts;
  readonly seconds: number;
  readonly states: number;
  readonly round?: FuzzRound;
}

/**
 * A round ends at this effort, after a few minutes. The tables of a specification's states only
 * grow, so a longer search must continue from the corpus, in a new process.
 */
const effortMax = 15_000_000;
const pauseSeconds = 0.1;
/**
 * After this share of the budget, random histories run while an account is zero, up to twice the
 * model's number. They have every check and fault. Few of them run on a clock, so an undecided
 * timed property first gets the same number of histories that all do.
 */
const catchUpFrom = 0.6;
const catchingUp: readonly Search[] = ['histories', 'down', 'drawn', 'timed'];

/** `spec` must be loaded with the configuration of `model.replay`. Throws what `replay` throws. */
export async function fuzz(model: Model, spec: Spec, options: FuzzOptions): Promise<FuzzRound> {
  const { seed, seconds = Infinity, events = Infinity, corpora = [], mayContinue } = options;
  const begun = performance.now();
  const states = new Map<Feature, FuzzRound['states'][number]>();
  let now = 0;
  let pausedAt = 0;
  const onState = (state: Feature): void => {
    if (!states.has(state)) states.set(state, [state, now, counts.events]);
  };
  const fuzzer = new Fuzzer(model, spec, { seed, onState, isSample: options.isSample });
  const { counts, ledger } = fuzzer;
  let catchUpRuns = 2 * model.replay.histories;
  let timedCatchUpRuns = catchUpRuns;
  /** The searches that must catch up now, or undefined if all take their usual turns. */
  const dueSearches = (): readonly Search[] | undefined => {
    if (Math.max(now / seconds, counts.events / events) <= catchUpFrom) return undefined;
    if (fuzzer.needsTimedHistories && timedCatchUpRuns-- > 0) return ['timed'];
    // Walks reach a deep predicate sooner than random histories do.
    return ledger.hasShortfalls('sometimes') && catchUpRuns-- > 0 ? catchingUp : undefined;
  };
  let isRestored = false;
  function* work(): Generator<void> {
    for (const corpus of corpora) yield* fuzzer.restore(corpus);
    isRestored = true;
    // Runs count too, because those of an empty scope have no events.
    while (Math.max(counts.events, counts.runs) < events && fuzzer.effort < effortMax)
      yield fuzzer.next(dueSearches());
  }
  const roundSoFar = (): FuzzRound => ({
    counts,
    accounts: ledger.total(),
    seconds: now,
    states: [...states.values()],
    ...(isRestored && { corpus: fuzzer.corpus() }),
  });
  const { saveSeconds = Infinity } = options;
  let savedAt = 0;
  ledger.auditor = options.audit;
  for (const _ of work()) {
    now = (performance.now() - begun) / 1000;
    if (fuzzer.failing !== undefined || now >= seconds) break;
    if (now - pausedAt < pauseSeconds) continue;
    pausedAt = now;
    const progress = { done: counts.runs, unit: 'runs', counts, seconds: now, states: states.size };
    const isDue = now - savedAt >= saveSeconds;
    if (isDue) savedAt = now;
    if ((await mayContinue?.(isDue ? { ...progress, round: roundSoFar() } : progress)) === false)
      break;
  }
  const round = roundSoFar();
  if (fuzzer.failing === undefined) {
    const failure = await options.audit?.checkRestarts();
    return {
      ...round,
      accounts: besideScenarios(ledger, model, spec),
      ...(failure && { failure }),
    };
  }
  const { session, checks, run } = fuzzer.failing;
  activate(session.spec);
  return { ...round, failure: shrinkAndReport(session, checks, run, options) };
}

/**
 * A model may leave a property or a mapping to its scenarios. The search then only names its zero.
 */
function besideScenarios(ledger: Ledger, model: Model, spec: Spec): readonly Account[] {
  if (!ledger.hasShortfalls()) return ledger.total();
  const scripted = new Ledger(model, 'sample');
  const { session, checks } = stageOf(model, spec);
  failingScenario(session, checks, model.scenarios, (run) => scripted.addRun(run, model));
  const kinds: readonly AccountKind[] = ['specification', 'invariants', 'stepProperties'];
  const reached = scripted.total().filter(({ kind, count }) => count > 0 && kinds.includes(kind));
  return ledger
    .total()
    .map((account) =>
      reached.some(({ kind, name }) => kind === account.kind && name === account.name)
        ? { ...account, required: false }
        : account,
    );
}
