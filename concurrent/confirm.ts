/**
 * Turns a failing run into a report. A mistake in the test can look like a bug in the code, so the
 * failure must pass these stages before it is reported as a violation:
 *
 * 1. It repeats with the same calls and the same schedule.
 * 2. It is shrunk, and the shrunk run repeats too.
 * 3. It does not depend on state that earlier runs have left behind.
 * 4. It does not depend on the date at which the virtual clock starts.
 */
import { seededRandom } from '../harness/lib/random.ts';
import { type Doubt, type Finding, unknown } from './finding.ts';
import type { Test } from './options.ts';
import { type Report, reportUnknown, reportViolation } from './result.ts';
import { planChooser, randomChooser } from './search/choosers.ts';
import { shrinkGuided } from './search/guided/shrink.ts';
import { randomPrograms } from './search/programs.ts';
import { repeat, repeatAll } from './search/repeat.ts';
import { shrink, stepCostOf } from './search/shrink.ts';
import {
  type Attempt,
  differenceOf,
  fingerprint,
  leakQuestion,
  notRepeatable,
  planOf,
  type Trial,
} from './search/trial.ts';

/** How often a failure is repeated after a random run, to detect state that survives runs. */
const leakRounds = 12;
/** Those rounds end early once their runs have taken this many steps together. */
const leakStepsMax = 10_000;

/** What the confirmation needs from the search that found the failure. */
export interface Confirmation {
  readonly test: Test;
  /** Whether time is left for shrinking. It is asked before each run of the shrinker. */
  mayShrink(): boolean;
  /** Makes a run, and checks it with all oracles. */
  readonly attempt: Attempt;
  /** Makes a run, and skips the oracles that need further runs, such as `object: 'serial'`. */
  readonly play: Attempt;
  /** The first runs of the search that passed. */
  readonly passingTrials: readonly Trial[];
}

/** Reports a violation if the failure passes all four stages, and otherwise `unknown`. */
export async function confirm(confirmation: Confirmation, original: Trial): Promise<Report> {
  const { test, attempt } = confirmation;
  const difference = await repeatAll(attempt, trialsToRepeat(confirmation, original));
  if (difference !== undefined) return reportUnknown(difference, original);

  const { shrunk, shrinkRuns } = isShrinkingEnabled(test)
    ? await shrinkWithinTime(confirmation, original)
    : { shrunk: original, shrinkRuns: 0 };

  // Only this repetition records the source lines that the report shows.
  const detailed = await repeat(attempt, shrunk, true);
  const { finding, recording } = detailed;
  if (finding?.verdict === 'unknown') return reportUnknown(finding, detailed);
  if (finding === undefined || fingerprint(detailed) !== fingerprint(shrunk))
    return reportUnknown(recording.doubt ?? differenceOf(shrunk, detailed), original);

  const testMistake =
    recording.suspicion ??
    findSharedObject(detailed, original) ??
    (await findLeakedState(confirmation, detailed, original));
  if (testMistake !== undefined) return reportUnknown(testMistake, detailed);

  const report = await reportUnlessDueToDate(attempt, detailed, finding);
  return report.verdict === 'violation' ? { ...report, shrinkRuns } : report;
}

// Repeating and shrinking.

function isShrinkingEnabled(test: Test): boolean {
  return test.shrink !== false && test.replay === undefined;
}

/**
 * The runs that must repeat before shrinking begins. The passing runs come first, so that any state
 * which survives runs has changed by the time the failure is repeated.
 */
function trialsToRepeat({ test, passingTrials }: Confirmation, failure: Trial): readonly Trial[] {
  if (!failure.recording.hasOnlyFileHosts) return [...passingTrials, failure];
  // A host that runs a file is slow to start, and loads its modules afresh, so fewer repetitions
  // are made. Without shrinking, the detailed run for the report already repeats this failure.
  const firstPassing = passingTrials.slice(0, 1);
  return isShrinkingEnabled(test) ? [...firstPassing, failure] : firstPassing;
}

async function shrinkWithinTime(
  { test, mayShrink, attempt }: Confirmation,
  failure: Trial,
): Promise<{ shrunk: Trial; shrinkRuns: number }> {
  let shrinkRuns = 0;
  const attemptWithinTime: Attempt = async (...run) => {
    // Once the time is over, the remaining candidates count as passed, so the shrinker drops them.
    if (!mayShrink()) return { ...failure, finding: undefined };
    shrinkRuns++;
    return attempt(...run);
  };
  const shrinker = failure.program.isGuided ? shrinkGuided : shrink;
  const shrunk = await shrinker(test, failure, attemptWithinTime);
  return { shrunk, shrinkRuns };
}

// State that earlier runs have left behind. A run that only reads such state repeats exactly, so
// repetition alone cannot tell that run from a bug.

/**
 * `create` must return new objects for each run. If two runs have used the same object, and the
 * failure needs no second client, the contents of that object are the likely cause.
 */
function findSharedObject(failure: Trial, earlier: Trial): Doubt | undefined {
  const shared = [...failure.recording.objects].find(([object]) =>
    earlier.recording.objects.has(object),
  );
  if (shared === undefined) return undefined;
  const [sharedObject, name] = shared;
  const activeClients = failure.program.clients.filter((calls) => calls.length > 0);
  if (activeClients.length !== 1 || !mayHaveState(sharedObject)) return undefined;
  const text = `${name} is the same object in every run, and one client is enough to fail. ${leakQuestion}`;
  return unknown(notRepeatable.kind, 'not-repeatable', text);
}

/**
 * An object literal that has only methods holds no state itself. An object without visible members
 * may have private fields.
 */
function mayHaveState(object: unknown): boolean {
  const members = Object.values(Object(object));
  return members.length === 0 || members.some((member) => typeof member !== 'function');
}

/**
 * Makes random runs, which change any state that survives, and repeats the failure after each of
 * them. If a repetition differs, the failure depends on that state.
 */
async function findLeakedState(
  { test, attempt, play }: Confirmation,
  failure: Trial,
  original: Trial,
): Promise<Doubt | undefined> {
  if (test.replay !== undefined) return undefined;
  const { hasOnlyFileHosts, steps: failureSteps } = failure.recording;
  const random = seededRandom(0);
  // A scenario has fixed calls, so only its schedule varies.
  const programs = test.scenario === undefined ? randomPrograms(test, random) : undefined;
  const rounds = hasOnlyFileHosts ? 1 : leakRounds;
  let stepsSpent = 0;
  for (let round = 0; round < rounds && stepsSpent < leakStepsMax; round++) {
    // This run only has to change the state that survives, so its steps need no inference.
    const program = { ...(programs?.next().value ?? original.program), skipsInference: true };
    const randomRun = await play(program, randomChooser(random, test));
    if (randomRun.finding?.verdict === 'unknown') break;
    const repetition = await repeat(attempt, failure);
    if (fingerprint(repetition) !== fingerprint(failure)) return notRepeatable;
    stepsSpent +=
      (randomRun.recording.steps.length + failureSteps.length) * stepCostOf(failure.recording);
  }
  return undefined;
}

// The date at which the virtual clock starts.

const realDateAdvice =
  'The virtual clock starts in 2030, and this run passes if it starts today. Does a fixture have a real date, such as a token that was made at import? Make it in create.';

/** A fixture with a real date may have expired by 2030, which is not a bug in the tested code. */
export async function reportUnlessDueToDate(
  attempt: Attempt,
  failure: Trial,
  finding: Finding,
): Promise<Report> {
  if (!(await passesToday(attempt, failure))) return reportViolation(failure, finding);
  // A real race may need a certain time too, such as the start of a rate limiter's window. So a
  // failure with overlapping calls stays a violation, and the report mentions the date.
  return failure.recording.hasOverlap
    ? reportViolation(failure, finding, [realDateAdvice])
    : reportUnknown(unknown('date', 'real-date', realDateAdvice), failure);
}

/**
 * Whether the run passes if its clock starts at the real date. A run with a database is not tried
 * here, because start-date.ts repeats the whole check for a database that contains real dates.
 */
async function passesToday(attempt: Attempt, { program, recording }: Trial): Promise<boolean> {
  if (!recording.uses.has('clock') || recording.hasDatabase || program.startsToday) return false;
  const today = await attempt({ ...program, startsToday: true }, planChooser(planOf(recording)));
  return today.finding === undefined;
}
