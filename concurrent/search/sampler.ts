/**
 * Draws the calls and the chooser of each random run. The strategy `guided` applies once a run has
 * had several hosts, and no real server. The runs of a corpus follow the first run, which shows
 * whether there is a real server, and loads the modules. Variations and continuations have their
 * own random numbers, so they do not change the other runs.
 */
import { seededRandom } from '../../harness/lib/random.ts';
import type { Accounts } from '../accounts.ts';
import type { Test } from '../options.ts';
import { type Chooser, isFault, type Program, type Variation } from '../run/events.ts';
import type { Corpus } from './campaign.ts';
import { forking, randomChooser } from './choosers.ts';
import { type Arrival, Continuations } from './continuations.ts';
import { drawPhases, Walk } from './guided/walk.ts';
import { odds } from './odds.ts';
import { drawnCalls, randomPrograms, redrawnCalls } from './programs.ts';
import { fitted, type RandomSchedule, type Recipe } from './recipe.ts';
import type { Trial } from './trial.ts';
import { type Variations, variedChooser } from './variations.ts';

/**
 * Faults are spread a little beyond the average length of a run, so that they reach the end of
 * longer ones.
 */
const lengthMargin = 1.2;

/**
 * Unguided runs find the races inside a process, and inject every fault. They get the first runs,
 * and this share of the steps.
 */
const unguidedRuns = 5;
const unguidedShare = 0.1;
/** Their share while some fault has never been injected. */
const owedShare = 0.5;
/**
 * After the first runs, one in so many unguided ones is varied, and one in so many of all is a
 * continuation.
 */
const plainRuns = 8;
const runsPerVariation = 4;
const runsPerContinuation = 3;

/** The new phases of a guided continuation. */
const furtherPhases = 10;

export interface Sample {
  readonly program: Program;
  readonly chooser: Chooser;
  recipe(): Recipe;
}

export class Sampler {
  readonly #test: Test;
  readonly #accounts: Accounts;
  readonly #variations: Variations;
  readonly #continuations: Continuations;
  readonly #fullPrograms: Generator<Program, never>;
  readonly #random: () => number;
  readonly #programs: Generator<Program, never>;
  readonly #otherRandom: () => number;
  readonly #variedPrograms: Generator<Program, never>;
  /** A crash cuts calls short, so only the runs without one measure the steps of a call. */
  readonly #measured = { calls: 1, steps: 10 };
  readonly #unguided = { runs: 0, steps: 0, longest: 0 };
  /** The stored runs that have yet to be repeated. */
  readonly #failed: Recipe[];
  readonly #rare: Recipe[];
  #numbersDrawn = 0;
  #runs = 0;
  #variedRuns = 0;
  #steps = 0;
  #hasPeers = false;
  #hasRealTarget = false;
  #hasOutages = false;

  constructor(test: Test, accounts: Accounts, variations: Variations, corpus: Corpus | undefined) {
    this.#test = test;
    this.#accounts = accounts;
    this.#variations = variations;
    this.#failed = [...(corpus?.failed ?? [])];
    this.#rare = [...(corpus?.rare ?? [])];
    const random = seededRandom(test.seed ?? 1);
    this.#random = () => {
      this.#numbersDrawn++;
      return random();
    };
    this.#programs = randomPrograms(test, this.#random);
    this.#fullPrograms = randomPrograms(test, this.#random, true);
    this.#otherRandom = seededRandom(~(test.seed ?? 1));
    this.#variedPrograms = randomPrograms(test, this.#otherRandom);
    this.#continuations = new Continuations(this.#otherRandom);
  }

  /** Whether a run that once failed has yet to be repeated. */
  get hasFailedRuns(): boolean {
    return this.#failed.length > 0;
  }

  next(): Sample {
    while (this.#unguided.runs > 0 && this.#failed.length + this.#rare.length > 0) {
      const sample = this.#restored(this.#failed.shift() ?? this.#rare.shift()!);
      if (sample !== undefined) return sample;
    }
    const isDue = (count: number, period: number): boolean =>
      count >= plainRuns && count % period === 0;
    const arrival = isDue(this.#runs, runsPerContinuation) && this.#continuations.choose();
    const continued = arrival && this.#restored(this.#continued(arrival));
    if (continued) return continued;
    const { owedFaults } = this.#accounts;
    const { runs, steps, longest } = this.#unguided;
    const share = owedFaults.length > 0 ? owedShare : unguidedShare;
    if (
      this.#test.strategy === 'guided' &&
      this.#hasPeers &&
      runs >= unguidedRuns &&
      steps >= share * this.#steps
    )
      return this.#guided();
    // The accounts come first, and the other runs have more of what they ask for.
    const mayVary = isDue(runs + this.#variedRuns, runsPerVariation) && !this.#accounts.isOwed;
    const variation = mayVary && this.#variations.next();
    if (variation) return this.#varied(variation);
    // The harm of an outage often shows only several calls later.
    const isFull = this.#hasOutages && this.#random() < odds.allCalls;
    const program = (isFull ? this.#fullPrograms : this.#programs).next().value;
    const expected = this.#expectedLength(program);
    const schedule: RandomSchedule = {
      stream: [this.#test.seed ?? 1, this.#numbersDrawn],
      lengths: [longest, expected],
      owedFaults,
      hasTicks: program.hasTicks === true,
    };
    return {
      program,
      chooser: randomChooser(this.#random, this.#test, longest, expected, owedFaults),
      recipe: () => ({ seed: program.seed, clients: drawnCalls(program), schedule }),
    };
  }

  #expectedLength({ clients }: Program): number {
    return (lengthMargin * clients.flat().length * this.#measured.steps) / this.#measured.calls;
  }

  #seed(): number {
    return Math.floor(this.#otherRandom() * 2 ** 31);
  }

  #varied(variation: Variation): Sample {
    const program = { ...this.#variedPrograms.next().value, variation };
    const schedule: RandomSchedule = {
      stream: [this.#seed(), 0],
      lengths: [this.#expectedLength(program), this.#variations.longest],
      owedFaults: [],
      hasTicks: program.hasTicks === true,
      variation,
    };
    return {
      program,
      chooser: this.#chooserOf(schedule),
      recipe: () => ({ seed: program.seed, clients: drawnCalls(program), schedule }),
    };
  }

  #guided(): Sample {
    const { clients, seed } = this.#fullPrograms.next().value;
    const program = { clients, seed, isGuided: true, phases: drawPhases(this.#random) };
    return {
      program,
      chooser: new Walk(this.#test, program),
      recipe: () => ({ seed, clients: drawnCalls(program), schedule: { phases: program.phases } }),
    };
  }

  /** The same run up to the arrival, and another one from there. */
  #continued({ recipe, steps, phases: kept }: Arrival): Recipe {
    const { schedule } = recipe;
    if (!('phases' in schedule)) {
      const forks = (schedule.forks ?? []).filter(([step]) => step < steps);
      return { ...recipe, schedule: { ...schedule, forks: [...forks, [steps, this.#seed()]] } };
    }
    const phases = [
      ...schedule.phases.slice(0, kept),
      ...drawPhases(this.#otherRandom, furtherPhases),
    ];
    const cuts = (schedule.cuts ?? []).filter((step) => step < steps);
    // Half of the walks disturb the cluster at once, since a predicate may hold for one step only.
    if (this.#otherRandom() < 0.5) cuts.push(steps);
    return { ...recipe, schedule: { phases, cuts } };
  }

  #chooserOf({ stream, lengths, owedFaults, variation, forks }: RandomSchedule): Chooser {
    const test = this.#test;
    const random = seededRandom(...stream);
    const first = variation
      ? variedChooser(variation, random, test, lengths)
      : randomChooser(random, test, ...lengths, owedFaults);
    return forks === undefined ? first : forking(first, forks, test, lengths[1]);
  }

  /** Undefined if the test no longer has such runs. */
  #restored(stored: Recipe): Sample | undefined {
    const test = this.#test;
    const { seed, schedule } = stored;
    const fitting = fitted(stored, test);
    if (fitting === undefined) return undefined;
    const clients = redrawnCalls(test, fitting);
    const recipe = (): Recipe => stored;
    if ('phases' in schedule) {
      const program = { clients, seed, isGuided: true, ...schedule };
      return this.#hasRealTarget
        ? undefined
        : { program, chooser: new Walk(test, program), recipe };
    }
    const { hasTicks, variation } = schedule;
    const program = { clients, seed, hasTicks, variation };
    return { program, chooser: this.#chooserOf(schedule), recipe };
  }

  add({ recipe, chooser }: Sample, { program, recording }: Trial): void {
    const { steps, hasPeers, hasRealTarget, reached } = recording;
    this.#runs++;
    if (program.variation !== undefined) return void this.#variedRuns++;
    this.#steps += steps.length;
    this.#hasPeers ||= hasPeers && !hasRealTarget;
    if (hasRealTarget) this.#hasRealTarget = true;
    this.#hasOutages ||= steps.some(({ fault }) => fault === 'outage');
    if (reached.size > 0) this.#addArrivals(recipe(), chooser, reached);
    if (program.isGuided) return;
    this.#unguided.runs++;
    this.#unguided.steps += steps.length;
    this.#unguided.longest = Math.max(this.#unguided.longest, steps.length);
    if (steps.some(isFault)) return;
    this.#measured.calls += program.clients.flat().length;
    this.#measured.steps += steps.length;
  }

  /** A continuation repeats the arrivals of its first part, which count only once. */
  #addArrivals(recipe: Recipe, chooser: Chooser, reached: ReadonlyMap<string, number>): void {
    const { schedule } = recipe;
    const walk = chooser instanceof Walk ? chooser : undefined;
    for (const [name, steps] of reached) {
      const phases = walk?.phasesUntil(steps) ?? 0;
      const isNew =
        'phases' in schedule
          ? schedule.cuts === undefined || phases > schedule.phases.length - furtherPhases
          : steps > (schedule.forks?.at(-1)?.[0] ?? -1);
      if (isNew) this.#continuations.add(name, { recipe, steps, phases });
    }
  }
}
