/** Draws the calls and the chooser of each random run. The strategy `guided` applies once a run has had several hosts, and no real server. */
import { seededRandom } from '../../harness/tla/modules/host.ts';
import type { Accounts } from '../accounts.ts';
import type { Test } from '../options.ts';
import { type Chooser, isFault, type Program } from '../run/events.ts';
import { randomChooser } from './choosers.ts';
import { drawPhases, Walk } from './guided/walk.ts';
import { randomPrograms } from './programs.ts';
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
  #steps = 0;
  #hasPeers = false;

  constructor(test: Test, accounts: Accounts) {
    this.#test = test;
    this.#accounts = accounts;
    this.#random = seededRandom(test.seed ?? 1);
    this.#programs = randomPrograms(test, this.#random);
    this.#fullPrograms = randomPrograms(test, this.#random, true);
  }

  next(): Sample {
    const { runs, steps, longest } = this.#unguided;
    const share = this.#accounts.owesFaults ? owedShare : unguidedShare;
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
    return {
      program,
      chooser: randomChooser(this.#random, this.#test, longest, expected, this.#accounts),
    };
  }

  #guided(): Sample {
    const { clients, seed } = this.#fullPrograms.next().value;
    const program = { clients, seed, isGuided: true, phases: drawPhases(this.#random) };
    return { program, chooser: new Walk(this.#test, program) };
  }

  add({ program, recording: { steps, hasPeers, hasRealTarget } }: Trial): void {
    this.#steps += steps.length;
    this.#hasPeers ||= hasPeers && !hasRealTarget;
    if (program.isGuided) return;
    this.#unguided.runs++;
    this.#unguided.steps += steps.length;
    this.#unguided.longest = Math.max(this.#unguided.longest, steps.length);
    if (steps.some(isFault)) return;
    this.#measured.calls += program.clients.flat().length;
    this.#measured.steps += steps.length;
  }
}
