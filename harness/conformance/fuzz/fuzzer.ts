/**
 * A portfolio of searches for one failing run: the random histories of replay, the guided search in
 * the fixed scope and in drawn settings, checked runs of what that has reached, and runs with one
 * preemption. Only a checked run of an ordinary event list can fail, so every failure replays. The
 * searches take turns by counted effort and never by time, so a seed determines all runs.
 */

import type { Spec } from '../../tla/spec.ts';
import { activate } from '../../tla/variants.ts';
import type { Model } from '../model/model.ts';
import { hasSpecification } from '../model/no-specification.ts';
import type { Feature } from '../replay/features.ts';
import { drawSetting, type Staged } from '../replay/varied-histories.ts';
import { noCounts } from '../result/fuzz-result.ts';
import { Ledger } from '../run/ledger.ts';
import { createRandom, type Random, seedOf } from '../run/random.ts';
import { checksOf, type Run, runEvents } from '../run/run.ts';
import { type Stage, stageOf } from '../run/stage.ts';
import { inVariation, varies } from '../run/variation.ts';
import { canExplore, Explorer, type Outcome } from './explorer.ts';
import { focusOf } from './focus.ts';
import { batchOf, type HistoryKind } from './history-kinds.ts';
import { odds } from './odds.ts';
import { preemptions } from './preemptions.ts';
import { restore, type StoredCorpus, stored } from './stored-corpus.ts';
import { eventsOf, type Trail, withoutPrefixes } from './trail.ts';
import { TrailChecker } from './trail-checker.ts';

export interface FuzzerOptions {
  readonly seed: number;
  /** Called with each abstract state that is new in its scope. */
  readonly onState?: (state: Feature) => void;
  /** False leaves only the histories of replay, for comparison. */
  readonly isGuided?: boolean;
  /** The search is one part of a verification, and need not reach all that the model declares. */
  readonly isSample?: boolean | undefined;
}

/**
 * The share of the effort that each search gets, if the model allows it. Each has its first run
 * before any has a second.
 */
const shares = {
  // Random histories (history-kinds.ts).
  histories: 15,
  down: 4,
  drawn: 6,
  timed: 2,
  // Walks in the fixed scope, and in a drawn setting or on a clock.
  fixed: 60,
  setting: 60,
  // Earlier walks, repeated and settled: without the specification, and with it.
  settled: 10,
  checked: 20,
  // Walks with one preemption, and walks that aim at the nodes' states if the others aim at the
  // client history.
  preempted: 10,
  converging: 15,
};
export type Search = keyof typeof shares;

const allSearches = Object.keys(shares) as readonly Search[];

/**
 * The effort of one event, relative to one of a walk: with the simulator's strict checks and a
 * specification, and without.
 */
const checkedEffort = 12;
const settledEffort = 4;
/** The effort of drawing a batch that has no history of its kind. */
const emptyBatchEffort = 5_000;
/**
 * The share of all events up to which `unsettled` walks are settled at once. A slow protocol has
 * many that then pass.
 */
const confirmationShare = 0.2;
/**
 * The walks in one setting get this share of all events so far, so that a search grows both wider
 * and deeper.
 */
const settingShare = 0.04;
const settingEventsMin = 1_000;

/**
 * A guided search, with the stage on which its runs are checked. A setting's is made on demand,
 * because that compiles the specification.
 */
interface Guided {
  readonly model: Model;
  readonly explorer: Explorer;
  stage?: Stage;
}

export class Fuzzer {
  readonly counts = noCounts();
  /**
   * Of walks it counts only the properties of nodes and `sometimes`. The rest counts once a walk is
   * settled or checked.
   */
  readonly ledger: Ledger;
  failing: Staged | undefined;
  readonly #spec: Spec;
  readonly #options: FuzzerOptions;
  readonly #random: Random;
  /**
   * A second stream, so that the main searches draw the same numbers whichever others the model
   * has.
   */
  readonly #sideRandom: Random;
  readonly #spent = Object.fromEntries(allSearches.map((each) => [each, 0])) as typeof shares;
  #confirmationEvents = 0;
  readonly #trails = new TrailChecker();
  /** What the walks, and the checks of those that were not kept, have cost and found. */
  readonly #yields = { walks: { effort: 0, finds: 1 }, checks: { effort: 0, finds: 1 } };
  #trailEffort = 0;
  readonly #fixed: Required<Guided>;
  readonly #preempted: Guided;
  readonly #preemptions: Generator<Outcome, never>;
  #setting: Guided | undefined;
  readonly #converging: Guided;
  readonly #batches = new Map<HistoryKind, Iterator<Staged>>();
  /** The latest walk of each kind that has had no checked run. */
  readonly #waiting = new Map<Outcome['kind'], readonly [Guided, Outcome]>();

  /**
   * `spec` must be loaded with the configuration of `model.replay`. Throws what `replay` throws.
   */
  constructor(model: Model, spec: Spec, options: FuzzerOptions) {
    this.#spec = spec;
    this.#options = options;
    this.ledger = new Ledger(model, options.isSample ? 'sample' : 'search');
    this.ledger.declareSpecification(spec, model);
    this.#random = createRandom(options.seed);
    this.#fixed = {
      model,
      stage: stageOf(model, spec),
      explorer: new Explorer(this.ledger.counting(model), this.#random, options),
    };
    const random = createRandom(options.seed);
    this.#preempted = {
      ...this.#fixed,
      explorer: new Explorer(this.ledger.counting(model), random),
    };
    this.#preemptions = preemptions(this.#preempted.explorer, random);
    this.#sideRandom = createRandom(seedOf(options.seed, 0, 'model'));
    // Its states are not reported, because a stored corpus has only the runs of the main search.
    const explorer = new Explorer(this.ledger.counting(model), this.#sideRandom, {
      focus: 'nodes',
    });
    this.#converging = { ...this.#fixed, explorer };
  }

  get effort(): number {
    return Object.values(this.#spent).reduce((sum, each) => sum + each, this.#trailEffort);
  }

  /** Whether the search `timed` is possible, and has a timed property that no run has decided. */
  get needsTimedHistories(): boolean {
    const { timed = [] } = this.#fixed.model;
    const isUndecided = timed.some(({ name }) => this.ledger.isShortfall('timed', name));
    return isUndecided && this.#isPossible('timed');
  }

  /**
   * Makes one run of the search that is furthest behind its share. One of them must be possible.
   */
  next(among = allSearches): void {
    const search = among
      .filter((each) => this.#isPossible(each))
      .reduce((a, b) => (this.#spent[b] / shares[b] < this.#spent[a] / shares[a] ? b : a));
    const before = this.counts.events;
    const [run, effort] = {
      histories: [() => this.#playHistory('histories'), checkedEffort] as const,
      down: [() => this.#playHistory('down'), checkedEffort] as const,
      drawn: [() => this.#playHistory('drawn'), checkedEffort] as const,
      timed: [() => this.#playHistory('timed'), checkedEffort] as const,
      converging: [() => this.#explore(this.#converging), 1] as const,
      fixed: [() => this.#explore(this.#fixed), 1] as const,
      setting: [() => this.#exploreSetting(), 1] as const,
      settled: [() => this.#settle(...this.#nextWaiting()), settledEffort] as const,
      checked: [() => this.#check(...this.#nextWaiting()), checkedEffort] as const,
      preempted: [
        () => this.#walk(this.#preempted, () => this.#preemptions.next().value),
        1,
      ] as const,
    }[search];
    run();
    this.#spent[search] += effort * (1 + this.counts.events - before);
  }

  /**
   * Adds the worlds of a stored corpus, one part of a trail at a time. Events that the scope does
   * not allow are left out.
   */
  *restore(corpus: StoredCorpus): Generator<void> {
    if (!this.#isPossible('fixed')) return;
    for (const suspect of restore(corpus, this.#fixed.explorer)) {
      if (suspect !== undefined) this.#check(this.#fixed, { kind: 'suspect', trail: suspect });
      yield;
    }
    if (!hasSpecification(this.#fixed.model.replay)) return;
    // The code or the specification may have changed since these runs were checked.
    for (const trail of withoutPrefixes(this.#fixed.explorer.corpus.takeKept()))
      yield this.#checkSteps(this.#fixed, trail, true);
  }

  corpus(): StoredCorpus {
    return stored(this.#fixed.explorer);
  }

  #isPossible(search: Search): boolean {
    if (search === 'histories') return true;
    const { model } = this.#fixed;
    const { settings, clock = { share: 0 } } = model.replay;
    const isPartlyTimed = clock.share > 0 && clock.share < 1;
    if (search === 'down') return varies(model);
    if (search === 'drawn') return settings !== undefined;
    if (search === 'timed') return isPartlyTimed;
    if (this.#options.isGuided === false) return false;
    if (search === 'converging') return canExplore(model) && focusOf(model) === 'clients';
    if (search === 'checked' && !hasSpecification(model.replay)) return false;
    if (search === 'fixed') return canExplore(model);
    if (search === 'preempted')
      return canExplore(model) && model.replay.protocol.clients.length > 1;
    if (search !== 'setting') return this.#waiting.size > 0;
    return canExplore(model) && (settings !== undefined || isPartlyTimed);
  }

  #playHistory(kind: HistoryKind): void {
    const { model } = this.#fixed;
    activate(this.#fixed.stage.session.spec);
    let next = this.#batches.get(kind)?.next();
    if (next === undefined || next.done === true) {
      if (kind === 'histories') this.#fixed.stage = stageOf(model, this.#spec);
      const seed = (kind === 'histories' ? this.#random : this.#sideRandom).below(2 ** 31);
      const batch = batchOf(kind, model, { spec: this.#spec, stage: this.#fixed.stage, seed });
      this.#batches.set(kind, batch);
      next = batch.next();
    }
    if (next.done === true) this.#spent[kind] += emptyBatchEffort;
    else {
      const { run, ...stage } = next.value;
      this.#conclude(stage, run);
    }
  }

  /** The walks that the fixed search lacks: in a drawn setting, or on a clock. */
  #exploreSetting(): void {
    const eventsMax = Math.max(settingEventsMin, settingShare * this.counts.events);
    // A setting in which nothing can happen must not keep the turn.
    const spent = this.#setting?.explorer.events ?? 0;
    if (this.#setting === undefined || spent === 0 || spent > eventsMax) {
      const setting = drawSetting(this.#fixed.model, this.#random.below(2 ** 31));
      const model = inVariation(this.#fixed.model, { setting });
      const hasClock = setting === undefined || this.#random.chance(model.replay.clock?.share ?? 0);
      const explorer = new Explorer(this.ledger.counting(model), this.#random, {
        ...this.#options,
        hasClock,
      });
      this.#setting = { model, explorer };
    }
    this.#explore(canExplore(this.#setting.model) ? this.#setting : this.#fixed);
  }

  #explore(guided: Guided): void {
    const outcome = this.#walk(guided, () => guided.explorer.explore());
    const { kind } = outcome;
    const { events } = this.counts;
    if (kind === 'unsettled' && this.#confirmationEvents <= confirmationShare * events) {
      this.#settle(guided, outcome);
      this.#confirmationEvents += this.counts.events - events;
    } else if (kind !== 'suspect' && guided !== this.#converging)
      this.#waiting.set(kind === 'unsettled' ? 'stuck' : kind, [guided, outcome]);
  }

  /** Counts one walk, and checks it in full if it is suspect. */
  #walk(guided: Guided, walk: () => Outcome): Outcome {
    const { explorer } = guided;
    const { events, operations } = explorer;
    const states = explorer.corpus.size;
    const outcome = walk();
    this.counts.runs += 1;
    this.counts.events += explorer.events - events;
    this.counts.operations += explorer.operations - operations;
    for (const name of explorer.predicates.endRun()) this.ledger.add('sometimes', name);
    this.#yields.walks.effort += explorer.events - events;
    this.#yields.walks.finds += Number(explorer.corpus.size > states);
    if (outcome.kind === 'suspect') this.#check(guided, outcome);
    const kept = explorer.corpus.takeKept();
    if (hasSpecification(guided.model.replay)) this.#checkWalk(guided, outcome, kept);
    return outcome;
  }

  /**
   * What the corpus has kept always meets the specification. Checks of other walks get effort in
   * proportion to their finds.
   */
  #checkWalk(guided: Guided, outcome: Outcome, kept: readonly (Trail | undefined)[]): void {
    const { walks, checks } = this.#yields;
    const isKept = kept.length > 0;
    if (!isKept && checks.effort / checks.finds > walks.effort / walks.finds) return;
    if (outcome.kind !== 'suspect') this.counts.comparedRuns += 1;
    for (const trail of withoutPrefixes([...kept, outcome.trail]))
      this.#checkSteps(guided, trail, isKept);
  }

  #checkSteps(guided: Guided, trail: Trail | undefined, isKept: boolean): void {
    if (this.failing !== undefined) return;
    const { checks } = this.#yields;
    guided.stage ??= stageOf(guided.model, this.#spec);
    const result = this.#trails.check(guided.stage, guided.explorer.initial, trail);
    this.#trailEffort += checkedEffort * result.steps;
    if (!isKept) {
      checks.effort += checkedEffort * result.steps;
      checks.finds += Number(result.isNew);
    }
    if (result.isSuspect) this.#check(guided, { kind: 'suspect', trail });
  }

  #nextWaiting(): readonly [Guided, Outcome] {
    const order: Outcome['kind'][] = this.#random.chance(odds.stuckFirst)
      ? ['stuck', 'new']
      : ['new'];
    const [other] = this.#waiting.keys();
    const kind = order.find((each) => this.#waiting.has(each)) ?? (other as Outcome['kind']);
    const next = this.#waiting.get(kind) as readonly [Guided, Outcome];
    this.#waiting.delete(kind);
    return next;
  }

  /** Settles a walk as replay does, with the checks that need no specification. */
  #settle(guided: Guided, outcome: Outcome): void {
    const { model, explorer } = guided;
    const plain = { ...this.#fixed.stage.session, scope: model.replay, initial: explorer.initial };
    const ofCode = { ...checksOf(model), steps: false, invariants: false };
    const run = runEvents(plain, ofCode, eventsOf(outcome.trail));
    this.#count(run, model);
    if (run.found !== undefined) this.#check(guided, { ...outcome, kind: 'suspect' });
  }

  #check(guided: Guided, { kind, trail }: Outcome): void {
    guided.stage ??= stageOf(guided.model, this.#spec);
    const { stage } = guided;
    activate(stage.session.spec);
    const run = runEvents(stage.session, stage.checks, eventsOf(trail));
    if (kind === 'suspect' && run.found === undefined) this.counts.unconfirmed += 1;
    this.#conclude(stage, run);
  }

  #conclude(stage: Stage, run: Run): void {
    this.#count(run, stage.checks.model);
    this.counts.checkedRuns += 1;
    if (run.unjudged !== undefined) this.counts.unjudged += 1;
    if (run.found !== undefined) this.failing = { ...stage, run };
  }

  #count(run: Run, model: Model): void {
    const { steps, world } = run;
    this.ledger.addRun(run, model);
    this.counts.runs += 1;
    this.counts.events += steps.length;
    this.counts.operations += world.history.filter((each) => each.return !== undefined).length;
  }
}
