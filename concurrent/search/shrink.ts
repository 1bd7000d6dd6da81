/**
 * Shrinks a failing run. Each candidate is run, and is kept only if it fails in the same way and is
 * smaller. fast-check cannot do this for us, because removing one call changes the meaning of all
 * later random choices.
 */

import { isDeepStrictEqual } from 'node:util';
import { seededRandom } from '../../harness/lib/random.ts';
import type { Test } from '../options.ts';
import { type Call, type Chooser, isFault, type Program, type Step } from '../run/events.ts';
import type { Recording } from '../run/recording.ts';
import { planChooser, randomChooser } from './choosers.ts';
import { odds } from './odds.ts';
import { faultCount } from './outages.ts';
import { simplerValues } from './programs.ts';
import { isJson } from './token.ts';
import { type Attempt, isSameViolation, planOf, type Trial } from './trial.ts';

const runsMax = 3000;
const stepsMax = 100_000;
const databaseMillisMax = 20_000;
/** How many random schedules are tried for each call that might be removed. */
const reschedules = 25;

interface Candidate {
  readonly program: Program;
  readonly chooser: Chooser;
  /** The candidate has simpler values, so it need not have fewer calls or steps. */
  readonly isSimpler?: boolean;
}

/** A timer, a delay, a fault of a host, or a recovery. */
const isOfNoCall = ({ label }: Step): boolean => /^[tdfr]/.test(label);

/** The id of the call that a step belongs to, or NaN. */
const callOf = (step: Step): number =>
  isOfNoCall(step) ? Number.NaN : Number.parseInt(step.label.slice(1), 10);

/**
 * Calls, faults, shared turns, clients, steps, and switches between calls, in order of importance.
 */
function sizeOf({ program, recording: { steps } }: Trial): readonly number[] {
  const count = (counts: (step: Step, at: number) => boolean) => steps.filter(counts).length;
  return [
    program.clients.flat().length,
    count(isFault),
    count(({ gap }) => gap !== undefined),
    program.clients.length,
    steps.length,
    count((step, at) => at > 0 && callOf(step) !== callOf(steps[at - 1]!)),
  ];
}

function compare(a: Trial, b: Trial): number {
  const other = sizeOf(b);
  return sizeOf(a).reduce((order, size, at) => order || size - other[at]!, 0);
}

/** The rough cost of a step, relative to a wrapped request. */
export function stepCostOf({ hasDatabase, hasServices }: Recording): number {
  if (hasDatabase) return 8;
  return hasServices ? 3 : 1;
}

export async function shrink(test: Test, first: Trial, attempt: Attempt): Promise<Trial> {
  let best = first;
  let runs = 0;
  let steps = 0;
  const deadline = first.recording.hasDatabase ? performance.now() + databaseMillisMax : Infinity;
  search: for (;;) {
    for (const { program, chooser, isSimpler } of candidates(test, best)) {
      // A run without calls can fail only for another reason.
      if (program.clients.flat().length === 0) continue;
      if (runs++ >= runsMax || steps >= stepsMax || performance.now() > deadline) return best;
      const trial = await attempt(program, chooser);
      steps += trial.recording.steps.length * stepCostOf(trial.recording);
      if (!isSameViolation(trial, first)) continue;
      if (compare(trial, best) >= (isSimpler ? 1 : 0)) continue;
      best = trial;
      continue search;
    }
    return best;
  }
}

function* candidates(test: Test, { program, recording }: Trial): Generator<Candidate> {
  const plan = planOf(recording);
  const ids = program.clients.flat().map(({ id }) => id);
  const without = (...removed: readonly number[]): Program => withoutCalls(test, program, removed);
  for (const id of ids) yield { program: without(id), chooser: planChooser(plan) };
  for (const pair of pairsOf(ids)) yield { program: without(...pair), chooser: planChooser(plan) };
  if (recording.hasServices && program.hasTicks)
    yield { program: { ...program, hasTicks: false }, chooser: planChooser(plan), isSimpler: true };
  if (recording.hasServices) yield* smallerRuns(test, program, recording);
  for (const simpler of simplerPlans(plan)) yield { program, chooser: planChooser(simpler) };
  for (const shorter of shorterDelays(plan))
    yield { program, chooser: planChooser(shorter), isSimpler: true };
  if (test.scenario === undefined)
    for (const merged of fewerClients(program, recording.steps))
      yield { program: merged, chooser: planChooser(plan) };
  for (const simpler of simplerArguments(test, program))
    yield { program: simpler, chooser: planChooser(plan), isSimpler: true };
  yield* randomSchedules(test, program, plan);
}

function* pairsOf(ids: readonly number[]): Generator<readonly [number, number]> {
  for (const lower of ids) for (const higher of ids) if (lower < higher) yield [lower, higher];
}

/** Each plan has one delay that is ten times shorter. The step `d3` is a delay of 10^3 ms. */
function* shorterDelays(plan: readonly Step[]): Generator<readonly Step[]> {
  for (const [at, { label }] of plan.entries())
    if (/^d[2-9]/.test(label)) yield plan.with(at, { label: `d${Number(label.slice(1)) - 1}` });
}

/** Fewer calls, or whole turns, may fail under a schedule that is unlike the current plan. */
function* randomSchedules(
  test: Test,
  program: Program,
  plan: readonly Step[],
): Generator<Candidate> {
  const ids = program.clients.flat().map(({ id }) => id);
  const random = seededRandom(1);
  const wholeTurns = {
    ...test,
    microtasks: false,
    faultsMax: faultCount(plan),
  };
  const hasGaps = plan.some(({ gap }) => gap !== undefined);
  for (let round = 0; round < reschedules; round++) {
    for (const id of ids)
      yield {
        program: withoutCalls(test, program, [id]),
        chooser: randomChooser(random, { ...wholeTurns, microtasks: hasGaps }, 0, plan.length),
      };
    for (let more = hasGaps ? 4 : 1; more > 0; more--)
      yield { program, chooser: randomChooser(random, wholeTurns, 0, plan.length) };
  }
}

/**
 * Calls share connections, so the removal of one renumbers the packets of the others, and the plan
 * no longer fits. A new search among fewer calls gets further. Faults and outages go first, since
 * their steps are most of a long run.
 */
function* smallerRuns(test: Test, program: Program, recording: Recording): Generator<Candidate> {
  const plan = planOf(recording);
  yield { program, chooser: planChooser(plan.filter(({ label }) => !label.startsWith('t'))) };
  for (const [at, { label }] of plan.entries()) {
    if (!label.startsWith('f')) continue;
    const recovery = { label: `r${Number.parseInt(label.slice(1), 10)}` };
    yield { program, chooser: planChooser(plan.toSpliced(at, 1)) };
    yield { program, chooser: planChooser(plan.toSpliced(at + 1, 0, recovery)) };
  }
  const random = seededRandom(recording.steps.length);
  const calls = program.clients.flat();
  const options = { ...test, microtasks: false, faultsMax: faultCount(plan) };
  for (let round = 0; round < 10 * (calls.length - 1); round++) {
    const removed = calls.filter(() => random() < odds.removeCall).map(({ id }) => id);
    const length = recording.steps.length * (1 - removed.length / calls.length);
    yield {
      program: withoutCalls(test, program, removed),
      chooser: randomChooser(random, options, 0, length),
    };
  }
}

export function withoutCalls(
  { scenario }: Test,
  program: Program,
  removed: readonly number[],
): Program {
  const clients = program.clients.map((calls) => calls.filter(({ id }) => !removed.includes(id)));
  return {
    ...program,
    clients: clients.filter(({ length }) => length > 0 || scenario !== undefined),
  };
}

function* simplerPlans(plan: readonly Step[]): Generator<readonly Step[]> {
  for (let length = 0; length < plan.length; length = 2 * length + 1) yield plan.slice(0, length);
  if (plan.some(({ gap }) => gap !== undefined))
    yield plan.map((step) => ({ ...step, gap: undefined }));
  for (const [at, step] of plan.entries()) {
    if (step.fault !== undefined) yield plan.with(at, { ...step, fault: undefined });
    if (step.gap !== undefined) yield plan.with(at, { ...step, gap: undefined });
    if (isOfNoCall(step)) yield plan.toSpliced(at, 1);
    // Bring two steps of one call together, by moving either of them.
    const before = plan.findLastIndex(
      (other, index) => index < at && callOf(other) === callOf(step),
    );
    if (before < 0 || before === at - 1) continue;
    yield plan.toSpliced(at, 1).toSpliced(before + 1, 0, step);
    yield plan.toSpliced(before, 1).toSpliced(at - 1, 0, plan[before]!);
  }
}

/** One client makes the calls of two, in the order in which they started. */
function* fewerClients(program: Program, steps: readonly Step[]): Generator<Program> {
  const startOf = ({ id }: Call) => steps.findIndex(({ label }) => label === `s${id}`);
  for (const [at, calls] of program.clients.entries()) {
    for (const [earlier, others] of program.clients.slice(0, at).entries()) {
      const merged = [...others, ...calls].sort((a, b) => startOf(a) - startOf(b));
      yield { ...program, clients: program.clients.with(earlier, merged).toSpliced(at, 1) };
    }
  }
}

function* simplerArguments(test: Test, program: Program): Generator<Program> {
  if (program.seed !== 0) yield { ...program, seed: 0 };
  for (const call of program.clients.flat()) {
    for (const [name, { value: old }] of Object.entries(call.args)) {
      for (const value of simplerValues(test, call, name)) {
        // The token could not name a value that has no origin.
        if (!isJson(value)) continue;
        const replaced = (isChanged: (other: Call) => boolean): Program => ({
          ...program,
          clients: program.clients.map((calls) =>
            calls.map((other) =>
              isChanged(other) ? { ...other, args: { ...other.args, [name]: { value } } } : other,
            ),
          ),
        });
        // A key usually has to change in all calls at once. The new value must be one that each
        // generator can yield.
        yield replaced(
          ({ type, args }) =>
            isDeepStrictEqual(args[name]?.value, old) &&
            test.calls?.[type]?.[name]?.canShrinkWithoutContext(value) === true,
        );
        yield replaced((other) => other === call);
      }
    }
  }
}
