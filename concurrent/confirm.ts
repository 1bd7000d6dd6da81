/**
 * From a failing run to its report: repeat it, shrink it, and rule out the mistakes of the test
 * that look like a bug. A start of a host from a file is slow, and shares no modules, so it is
 * repeated less.
 */
import { seededRandom } from '../harness/tla/modules/host.ts';
import { type Doubt, type Finding, unknown } from './finding.ts';
import type { Test } from './options.ts';
import { type Report, reportUnknown, reportViolation } from './result.ts';
import { planChooser, randomChooser } from './search/choosers.ts';
import { shrinkGuided } from './search/guided/shrink.ts';
import { randomPrograms } from './search/programs.ts';
import { repeat, repeatAll } from './search/repeat.ts';
import { shrink } from './search/shrink.ts';
import {
  type Attempt,
  differenceOf,
  fingerprint,
  leakQuestion,
  notRepeatable,
  planOf,
  type Trial,
} from './search/trial.ts';

/**
 * How often a failure is repeated after some other run, to detect state that survives, and the
 * limit on the steps of that.
 */
const leakRounds = 12;
const leakStepsMax = 10_000;

export interface Confirmation {
  readonly test: Test;
  /** Asked before each run of the shrinker. */
  mayShrink(): boolean;
  readonly attempt: Attempt;
  /** Like `attempt`, but without the serial runs of `'serial'`. */
  readonly play: Attempt;
  /** The first runs of the search, which passed. */
  readonly witnesses: readonly Trial[];
}

const realDate =
  'The virtual clock starts in 2030, and this run passes if it starts today. Does a fixture have a real date, such as a token that was made at import? Make it in create.';

export async function confirm(setting: Confirmation, first: Trial): Promise<Report> {
  const { test, mayShrink, attempt, witnesses } = setting;
  const { hasOnlyPrograms } = first.recording;
  const shrinks = test.shrink !== false && test.replay === undefined;
  // The other runs come first, so that state which survives them has changed.
  const others = hasOnlyPrograms ? witnesses.slice(0, 1) : witnesses;
  const difference = await repeatAll(attempt, [
    ...others,
    ...(shrinks || !hasOnlyPrograms ? [first] : []),
  ]);
  if (difference !== undefined) return reportUnknown(difference, first);
  let shrinkRuns = 0;
  // Once the time is over, the remaining candidates count as passed, and are not run.
  const limited: Attempt = async (...run) => {
    if (!mayShrink()) return { ...first, finding: undefined };
    shrinkRuns++;
    return attempt(...run);
  };
  const shrinker = first.program.isGuided ? shrinkGuided : shrink;
  const smallest = shrinks ? await shrinker(test, first, limited) : first;
  const last = await repeat(attempt, smallest, true);
  const { finding, recording } = last;
  if (finding?.verdict === 'unknown') return reportUnknown(finding, last);
  if (finding === undefined || fingerprint(last) !== fingerprint(smallest))
    return reportUnknown(recording.doubt ?? differenceOf(smallest, last), first);
  const doubt = recording.suspicion ?? (await findLeak(setting, last, first));
  if (doubt !== undefined) return reportUnknown(doubt, last);
  const report = await reportAtAnyDate(attempt, last, finding);
  return report.verdict === 'violation' ? { ...report, shrinkRuns } : report;
}

export async function reportAtAnyDate(
  attempt: Attempt,
  failure: Trial,
  finding: Finding,
): Promise<Report> {
  if (!(await passesToday(attempt, failure))) return reportViolation(failure, finding);
  // A race may well need one date, such as the start of a window.
  return failure.recording.hasOverlap
    ? reportViolation(failure, finding, [realDate])
    : reportUnknown(unknown('date', 'real-date', realDate), failure);
}

/** start-date.ts does this for a database. */
async function passesToday(attempt: Attempt, { program, recording }: Trial): Promise<boolean> {
  if (!recording.uses.has('clock') || recording.hasDatabase || program.startsToday) return false;
  const today = await attempt({ ...program, startsToday: true }, planChooser(planOf(recording)));
  return today.finding === undefined;
}

/** False for an object literal that has only methods. */
function mayHaveState(object: unknown): boolean {
  const members = Object.values(Object(object));
  return members.length === 0 || members.some((member) => typeof member !== 'function');
}

/**
 * A run that only reads what earlier runs left behind repeats exactly, so it takes more to tell it
 * from a bug.
 */
async function findLeak(
  { test, attempt, play }: Confirmation,
  failure: Trial,
  earlier: Trial,
): Promise<Doubt | undefined> {
  const { objects, hasOnlyPrograms, stepCost, steps: own } = failure.recording;
  const shared = [...objects].find(([object]) => earlier.recording.objects.has(object));
  if (
    shared !== undefined &&
    failure.program.clients.filter(({ length }) => length > 0).length === 1 &&
    mayHaveState(shared[0])
  ) {
    const text = `${shared[1]} is the same object in every run, and one client is enough to fail. ${leakQuestion}`;
    return unknown(notRepeatable.kind, 'not-repeatable', text);
  }
  if (test.replay !== undefined) return undefined;
  const random = seededRandom(0);
  const programs = test.scenario === undefined ? randomPrograms(test, random) : undefined;
  const rounds = hasOnlyPrograms ? 1 : leakRounds;
  for (let round = 0, steps = 0; round < rounds && steps < leakStepsMax; round++) {
    // This run only has to change the state that survives, so its steps need no inference.
    const program = { ...(programs?.next().value ?? earlier.program), skipsInference: true };
    const other = await play(program, randomChooser(random, test));
    if (other.finding?.verdict === 'unknown') break;
    if (fingerprint(await repeat(attempt, failure)) !== fingerprint(failure)) return notRepeatable;
    steps += (other.recording.steps.length + own.length) * stepCost;
  }
  return undefined;
}
