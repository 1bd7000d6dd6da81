/**
 * The searches of the Code tab. They are those of `lockstep replay`, `refine` and `fuzz`, with the
 * same seeds and effort, so they find the same failures.
 */
import { type FuzzOptions, fuzz, seedOfProcess } from '../../harness/conformance/checks/fuzz.ts';
import { refine, together } from '../../harness/conformance/checks/refine.ts';
import type { ReportOptions } from '../../harness/conformance/explain/failure.ts';
import { FuzzTally } from '../../harness/conformance/fuzz/tally.ts';
import { historyCount } from '../../harness/conformance/lib/text.ts';
import { defineModel } from '../../harness/conformance/model/define-model.ts';
import type { Model } from '../../harness/conformance/model/model.ts';
import {
  type Account,
  notCheckedRemark,
  type Shortfall,
  sumAccounts,
} from '../../harness/conformance/result/accounts.ts';
import type { Failure, RefineResult, Verdict } from '../../harness/conformance/result/result.ts';
import { defaultSeed, roundsMax } from '../../harness/conformance/run/rounds.ts';
import { Investigation } from '../../harness/conformance/shrink/investigation.ts';
import { Audit } from '../../harness/conformance/unchecked/audit.ts';
import { auditedReplay } from '../../harness/conformance/unchecked/audited-replay.ts';
import type { CodeChange } from './data.ts';
import type { Player } from './player.ts';
import { plural } from './words.ts';

export interface CodePlan {
  readonly change?: CodeChange | undefined;
  /** The limit of the guided search. Default: it goes on for some minutes. */
  readonly events?: number;
  /** The time for shrinking and explaining a failure. Default: that of the commands. */
  readonly shrinkSeconds?: number;
}

/** `model` has the plan's change. */
export interface Subject extends CodePlan {
  readonly player: Player;
  readonly model: Model;
}

/** A failure, or else the verdict with what has been searched. */
export type Searched =
  | { readonly failure: Failure }
  | { readonly verdict: Verdict; readonly words: string };

type OnProgress = (words: string) => void;

/** The page's copy of a model lacks these. */
const notInPage = ['configs', 'soak.checks', 'soak.bounds', 'soak.stress'] as const;
const progressMilliseconds = 500;

function reportOptions(
  { player, shrinkSeconds = 10 }: Subject,
  onProgress: OnProgress,
): ReportOptions {
  const files = player.data.texts.filter(([path]) => path.endsWith('.ts'));
  return {
    sources: () => files.map(([path, text]) => ({ path, text })),
    callsIn: player.callsIn,
    investigation: new Investigation({
      seconds: shrinkSeconds,
      onFailure: () => onProgress('A run has failed, and is being shortened'),
    }),
  };
}

/** A reader cannot edit the model, so its advice is left out. */
export const describeShortfall = ({ text }: Shortfall): string => text;

/** The words for a search that has found no violation, but has tested too little. */
export function withShortfalls(passed: string, shortfalls: readonly string[]): string {
  return `${passed}, but ${shortfalls.join('; ')}.`;
}

/** A fast search would otherwise flood the page with messages. */
function throttled(onProgress: OnProgress): OnProgress {
  let shownAt = Number.NEGATIVE_INFINITY;
  return (words) => {
    if (performance.now() - shownAt < progressMilliseconds) return;
    shownAt = performance.now();
    onProgress(words);
  };
}

export async function searchAtRandom(subject: Subject, onProgress: OnProgress): Promise<Searched> {
  const { player, model, change } = subject;
  const show = throttled(onProgress);
  let done = 0;
  const result = await auditedReplay(model, player.spec(model.replay.config), {
    ...reportOptions(subject, onProgress),
    audit: new Audit({
      texts: () => player.data.texts.map(([, text]) => text),
      reload: () => player.withModel(player.data.model).model(change),
    }),
    roundsMax,
    describeShortfall,
    onHistory: () => show(`${historyCount(++done)} so far`),
  });
  const { verdict, failure, histories, events, shortfalls } = result;
  if (failure !== undefined) return { failure };
  const scenarios = model.scenarios?.length ?? 0;
  const amount = `${historyCount(histories)} with ${plural(events, 'event')}`;
  const passed = `No violation in ${amount}${scenarios > 0 ? `, and ${plural(scenarios, 'scenario')}` : ''}`;
  if (verdict !== 'ok') return { verdict, words: withShortfalls(passed, shortfalls) };
  const missing = [...notInPage, ...(scenarios > 0 ? [] : (['scenarios'] as const))].map(
    (kind): Account => ({ kind, name: '', count: 0, required: false }),
  );
  const remark = notCheckedRemark({ accounts: sumAccounts(result.accounts, missing) });
  return { verdict, words: `${passed}; ${remark}.` };
}

/** The model must be one for which `canRefine` holds. */
export function searchExhaustively(subject: Subject, onProgress: OnProgress): Searched {
  const { player, model } = subject;
  const show = throttled(onProgress);
  const others = model.refineAlso?.filter(({ config }) => !config.endsWith('Large.cfg')) ?? [];
  const results: RefineResult[] = [];
  for (const scope of [model.refine, ...others]) {
    const result = refine(defineModel({ ...model, refine: scope }), player.spec(scope.config), {
      ...reportOptions(subject, onProgress),
      failFast: true,
      onProgress: ({ done }) => show(`${plural(done, 'state')} of the code so far`),
    });
    if (result.failure !== undefined) return { failure: result.failure };
    results.push(result);
  }
  const { verdict, worlds, steps } = together(results as [RefineResult, ...RefineResult[]]);
  const amount = `${plural(steps, 'step')} between ${plural(worlds, 'state')} of the code`;
  const extent = verdict === 'ok' ? 'which are all' : 'but the search has not covered all';
  const words = `No violation in ${amount}, ${extent} in ${plural(results.length, 'small scope')}.`;
  return { verdict, words };
}

export function searchGuided(subject: Subject, onProgress: OnProgress): Promise<Searched> {
  const { player, model, events } = subject;
  const show = throttled(onProgress);
  return fuzzSample(player, model, {
    ...reportOptions(subject, onProgress),
    seed: seedOfProcess(defaultSeed, 0),
    events,
    mayContinue(progress) {
      show(`${fuzzed(progress.counts)} so far`);
      return true;
    },
  });
}

/** One round of the fuzzer, with the verdict that `lockstep fuzz` gives it. */
export async function fuzzSample(
  player: Player,
  model: Model,
  options: FuzzOptions,
): Promise<Searched> {
  const tally = new FuzzTally();
  tally.add(await fuzz(model, player.spec(model.replay.config), { ...options, isSample: true }), 0);
  const result = tally.result(model, options.seed);
  const { verdict, failure, shortfalls } = result;
  if (failure !== undefined) return { failure };
  if (verdict !== 'ok') return { verdict, words: withShortfalls(fuzzed(result), shortfalls) };
  return { verdict, words: `${fuzzed(result)}. This is a sample, and no proof.` };
}

function fuzzed({ runs, events }: { readonly runs: number; readonly events: number }): string {
  return `No violation in ${plural(runs, 'run')} with ${plural(events, 'event')}`;
}
