/**
 * A portfolio of searches for one failing run: the random histories of replay, the guided search in the fixed scope and
 * in drawn settings, checked runs of what that has reached, and runs with one preemption. Only a checked run of an ordinary
 * event list can fail, so every failure replays. The searches take turns by counted effort and never by time, so a seed
 * determines all runs.
 */
import type { Spec } from '../../tla/spec.ts';
import { activate } from '../../tla/variants.ts';
import type { Model } from '../model/model.ts';
import { hasSpecification } from '../model/no-specification.ts';
import type { Feature } from '../replay/features.ts';
import { allHistories } from '../replay/histories.ts';
import { drawSetting, type Staged } from '../replay/varied-histories.ts';
import { noCounts } from '../result/fuzz-result.ts';
import { createRandom, type Random } from '../run/random.ts';
import { checksOf, type Run, runEvents } from '../run/run.ts';
import { type Stage, stageOf } from '../run/stage.ts';
import { inVariation } from '../run/variation.ts';
import { canExplore, Explorer, type Outcome } from './explorer.ts';
import { odds } from './odds.ts';
import { preemptions } from './preemptions.ts';
import { restore, type StoredCorpus, stored } from './stored-corpus.ts';
import { eventsOf } from './trail.ts';

export interface FuzzerOptions {
  readonly seed: number;
  /** Called with each abstract state that is new in its scope. */
  readonly onState?: (state: Feature) => void;
  /** False leaves only the histories of replay, for comparison. */
  readonly isGuided?: boolean;
}

/** The share of the effort that each search gets, if the model allows it. */
const shares = { histories: 15, fixed: 60, setting: 60, settled: 10, checked: 20, preempted: 10 };
type Search = keyof typeof shares;

/** The effort of one event, relative to one of a walk: with the simulator's strict checks and a specification, and without. */
const [checkedEffort, settledEffort] = [12, 4];
/** The histories of the fixed scope that share their coverage and caches. */
const batchSize = 32;
/** The walks in one setting get this share of all events so far, so that a search grows both wider and deeper. */
const [settingShare, settingEventsMin] = [0.04, 1_000];

/** A guided search, with the stage on which its runs are checked. A setting's is made on demand, because that compiles the specification. */
interface Guided {
  readonly model: Model;
  readonly explorer: Explorer;
  stage?: Stage;
}

export class Fuzzer {
  readonly counts = noCounts();
  failing: Staged | undefined;
  readonly #spec: Spec;
  readonly #options: FuzzerOptions;
  readonly #random: Random;
  readonly #spent = { histories: 0, fixed: 0, setting: 0, settled: 0, checked: 0, preempted: 0 };
  readonly #fixed: Required<Guided>;
  readonly #preempted: Guided;
  readonly #preemptions: Generator<Outcome, never>;
  #setting: Guided | undefined;
  #histories: Iterator<Staged> | undefined;
  /** The latest walk of each kind that has had no checked run. */
  readonly #waiting = new Map<Outcome['kind'], readonly [Guided, Outcome]>();

  /** `spec` must be loaded with the configuration of `model.replay`. Throws what `replay` throws. */
  constructor(model: Model, spec: Spec, options: FuzzerOptions) {
    this.#spec = spec;
    this.#options = options;
    this.#random = createRandom(options.seed);
    this.#fixed = {
      model,
      stage: stageOf(model, spec),
      explorer: new Explorer(model, this.#random, options),
    };
    const random = createRandom(options.seed);
    this.#preempted = { ...this.#fixed, explorer: new Explorer(model, random) };
    this.#preemptions = preemptions(this.#preempted.explorer, random);
  }

  get effort(): number {
    return Object.values(this.#spent).reduce((sum, each) => sum + each);
  }

  /** Makes one run of the search that is furthest behind its share. */
  next(): void {
    const search = (Object.keys(shares) as Search[])
      .filter((each) => this.#isPossible(each))
      .reduce((a, b) => (this.#spent[b] / shares[b] < this.#spent[a] / shares[a] ? b : a));
    const before = this.counts.events;
    const [run, effort] = {
      histories: [() => this.#playHistory(), checkedEffort] as const,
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

  /** Adds the worlds of a stored corpus, one part of a trail at a time. Events that the scope does not allow are left out. */
  *restore(corpus: StoredCorpus): Generator<void> {
    if (!this.#isPossible('fixed')) return;
    for (const suspect of restore(corpus, this.#fixed.explorer)) {
      if (suspect !== undefined) this.#check(this.#fixed, { kind: 'suspect', trail: suspect });
      yield;
    }
  }

  corpus(): StoredCorpus {
    return stored(this.#fixed.explorer);
  }

  #isPossible(search: Search): boolean {
    if (search === 'histories') return true;
    if (this.#options.isGuided === false) return false;
    const { model } = this.#fixed;
    if (search === 'checked' && !hasSpecification(model.replay)) return false;
    if (search === 'fixed') return canExplore(model);
    if (search === 'preempted')
      return canExplore(model) && model.replay.protocol.clients.length > 1;
    if (search !== 'setting') return this.#waiting.size > 0;
    const { settings, clock = { share: 0 } } = model.replay;
    return canExplore(model) && (settings !== undefined || (clock.share > 0 && clock.share < 1));
  }

  #playHistory(): void {
    const { model } = this.#fixed;
    activate(this.#fixed.stage.session.spec);
    let next = this.#histories?.next();
    if (next === undefined || next.done === true) {
      this.#fixed.stage = stageOf(model, this.#spec);
      const batch = { seed: this.#random.below(2 ** 31), histories: batchSize, judged: true };
      this.#histories = allHistories(model, this.#fixed.stage.session, batch);
      next = this.#histories.next();
    }
    const { run, ...stage } = next.value as Staged;
    this.#conclude(stage, run);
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
      const explorer = new Explorer(model, this.#random, { ...this.#options, hasClock });
      this.#setting = { model, explorer };
    }
    this.#explore(canExplore(this.#setting.model) ? this.#setting : this.#fixed);
  }

  #explore(guided: Guided): void {
    const outcome = this.#walk(guided, () => guided.explorer.explore());
    if (outcome.kind !== 'suspect') this.#waiting.set(outcome.kind, [guided, outcome]);
  }

  /** Counts one walk, and checks it if it is suspect. */
  #walk(guided: Guided, walk: () => Outcome): Outcome {
    const { explorer } = guided;
    const { events, operations } = explorer;
    const outcome = walk();
    this.counts.runs += 1;
    this.counts.events += explorer.events - events;
    this.counts.operations += explorer.operations - operations;
    if (outcome.kind === 'suspect') this.#check(guided, outcome);
    return outcome;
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
    this.#count(run);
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
    this.#count(run);
    this.counts.checkedRuns += 1;
    if (run.unjudged !== undefined) this.counts.unjudged += 1;
    if (run.found !== undefined) this.failing = { ...stage, run };
  }

  #count({ steps, world }: Run): void {
    this.counts.runs += 1;
    this.counts.events += steps.length;
    this.counts.operations += world.history.filter((each) => each.return !== undefined).length;
  }
}
