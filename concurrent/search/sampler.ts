/**
 * Draws the calls and the chooser of each random run. The strategy `guided` applies once a run has had several hosts, and no real server.
 * The runs of a corpus follow the first run, which shows whether there is a real server, and loads the modules.
 */
import { seededRandom } from '../../harness/tla/modules/host.ts';
import type { Accounts } from '../accounts.ts';
import type { Test } from '../options.ts';
import { type Chooser, isFault, type Program } from '../run/events.ts';
import type { Corpus } from './campaign.ts';
import { randomChooser } from './choosers.ts';
import { drawPhases, Walk } from './guided/walk.ts';
import { drawnCalls, randomPrograms, redrawnCalls } from './programs.ts';
import { fitted, type RandomSchedule, type Recipe } from './recipe.ts';
import type { Trial } from './trial.ts';

/** Faults are spread a little beyond the average length of a run, so that they reach the end of longer ones. */
const lengthMargin = 1.2;

/** Unguided runs find the races inside a process, and inject every fault. They get the first runs, and this share of the steps. */
const [unguidedRuns, unguidedShare] = [5, 0.1];
/** Their share while some fault has never been injected. */
const owedShare = 0.5;

interface Sample {
  readonly program: Program;
  readonly chooser: Chooser;
  recipe(): Recipe;
}

export class Sampler {
  readonly #test: Test;
  readonly #accounts: Accounts;
  readonly #fullPrograms: Generator<Program, never>;
  readonly #random: () => number;
  readonly #programs: Generator<Program, never>;
  /** A crash cuts calls short, so only the runs without one measure the steps of a call. */
  readonly #measured = { calls: 1, steps: 10 };
  readonly #unguided = { runs: 0, steps: 0, longest: 0 };
  /** The stored runs that have yet to be repeated. */
  readonly #failed: Recipe[];
  readonly #rare: Recipe[];
  #numbersDrawn = 0;
  #steps = 0;
  #hasPeers = false;
  #hasRealTarget = false;

  constructor(test: Test, accounts: Accounts, corpus: Corpus | undefined) {
    this.#test = test;
    this.#accounts = accounts;
    this.#failed = [...(corpus?.failed ?? [])];
    this.#rare = [...(corpus?.rare ?? [])];
    const random = seededRandom(test.seed ?? 1);
    this.#random = () => {
      this.#numbersDrawn++;
      return random();
    };
    this.#programs = randomPrograms(test, this.#random);
    this.#fullPrograms = randomPrograms(test, this.#random, true);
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
    const program = this.#programs.next().value;
    const { length } = program.clients.flat();
    const expected = (lengthMargin * length * this.#measured.steps) / this.#measured.calls;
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

  #guided(): Sample {
    const { clients, seed } = this.#fullPrograms.next().value;
    const program = { clients, seed, isGuided: true, phases: drawPhases(this.#random) };
    return {
      program,
      chooser: new Walk(this.#test, program),
      recipe: () => ({ seed, clients: drawnCalls(program), schedule: { phases: program.phases } }),
    };
  }

  /** Undefined if the test no longer has such runs. */
  #restored(stored: Recipe): Sample | undefined {
    const [test, { seed, schedule }] = [this.#test, stored];
    const fitting = fitted(stored, test);
    if (fitting === undefined) return undefined;
    const clients = redrawnCalls(test, fitting);
    const recipe = (): Recipe => stored;
    if ('phases' in schedule) {
      const program = { clients, seed, isGuided: true, phases: schedule.phases };
      return this.#hasRealTarget
        ? undefined
        : { program, chooser: new Walk(test, program), recipe };
    }
    const { stream, lengths, owedFaults, hasTicks } = schedule;
    const chooser = randomChooser(seededRandom(...stream), test, ...lengths, owedFaults);
    return { program: { clients, seed, hasTicks }, chooser, recipe };
  }

  add({ program, recording: { steps, hasPeers, hasRealTarget } }: Trial): void {
    this.#steps += steps.length;
    this.#hasPeers ||= hasPeers && !hasRealTarget;
    if (hasRealTarget) this.#hasRealTarget = true;
    if (program.isGuided) return;
    this.#unguided.runs++;
    this.#unguided.steps += steps.length;
    this.#unguided.longest = Math.max(this.#unguided.longest, steps.length);
    if (steps.some(isFault)) return;
    this.#measured.calls += program.clients.flat().length;
    this.#measured.steps += steps.length;
  }
}
