/**
 * The command that reproduces a failure. It is the last line of every failure, on the command line
 * and in tests.
 */

import { type SoakOptions, scaleOf } from '../../harness/conformance/checks/soak.ts';
import { isAsExpected } from '../../harness/conformance/result/expectation.ts';
import type { FuzzResult } from '../../harness/conformance/result/fuzz-result.ts';
import type { MutantsResult } from '../../harness/conformance/result/mutants-result.ts';
import type {
  CheckResult,
  DriveResult,
  Failure,
  RefineResult,
  ReplayResult,
} from '../../harness/conformance/result/result.ts';
import type { SoakFailure } from '../../harness/conformance/result/soak-result.ts';
import type { ProtocolResult } from '../../harness/conformance/result/verify-result.ts';
import { defaultSeed } from '../../harness/conformance/run/rounds.ts';
import { command } from '../command/output.ts';
import { reproduceAutomaticFailure } from '../mutants/automatic-report.ts';
import { saveFailure, textOfRun } from '../replay/failure-file.ts';
import { shortPath } from '../repository.ts';
import { soakCommand } from '../soak/soak-report.ts';

/**
 * The command for the protocol's first failing part; undefined if all pass. `name`: the
 * command-line argument.
 */
export function reproduce(
  { name: title, omitted = [], check, replay, fuzz, refine, drive, mutants }: ProtocolResult,
  name = title,
): string | undefined {
  return (
    (omitted.includes('check') ? undefined : reproduceCheck(name, check)) ??
    reproduceReplay(name, replay) ??
    (omitted.includes('refine') ? undefined : reproduceRefine(name, refine)) ??
    (drive === undefined ? undefined : reproduceDrive(name, drive)) ??
    (fuzz && reproduceFuzz(name, fuzz, { events: fuzz.events, jobs: 1 })) ??
    (omitted.includes('mutants') ? undefined : reproduceMutants(name, mutants, replay.seed))
  );
}

export function reproduceCheck(name: string, check: readonly CheckResult[]): string | undefined {
  if (check.length === 0) return lockstep('check', name);
  const bad = check.find((each) => !isAsExpected(each));
  return bad === undefined ? undefined : lockstep('check', name, '--config', bad.config);
}

/**
 * Saves the failing event list in a file that the command names. If no file can be written, the
 * events are inlined. `asked`: the value of `--histories`, if given, because another count
 * generates other histories.
 */
export function reproduceReplay(
  name: string,
  result: ReplayResult,
  asked?: number,
): string | undefined {
  const { verdict, failure, seed } = result;
  if (verdict === 'ok') return undefined;
  // Scenarios run on every random replay. Replaying only the events would skip the scenario's
  // expected result.
  if (failure?.kind === 'scenario') return lockstep('replay', name, '--seed', String(seed));
  if (failure === undefined || !isRepeatable(failure)) {
    const isOneRound = failure === undefined && result.rounds === undefined;
    const histories = isOneRound ? result.histories - (result.depth?.varied ?? 0) : asked;
    const random = ['--seed', String(seed), ...(failure === undefined ? [] : ['--twice'])];
    const many = histories === undefined ? [] : ['--histories', String(histories)];
    return lockstep('replay', name, ...random, ...many);
  }
  return reproduceFailure(name, failure);
}

/** `limits` has the flags that repeat the search, for a result without an event list that fails by itself. */
export function reproduceFuzz(
  name: string,
  { verdict, failure, seed }: FuzzResult,
  limits: object,
): string | undefined {
  if (verdict === 'ok') return undefined;
  if (failure !== undefined && isRepeatable(failure)) return reproduceFailure(name, failure);
  const given = Object.entries({ seed, ...limits }).filter(([, value]) => value !== undefined);
  return lockstep('fuzz', name, ...given.flatMap(([flag, value]) => [`--${flag}`, `${value}`]));
}

function isRepeatable({ kind }: Failure): boolean {
  return kind !== 'nondeterminism' && kind !== 'inconsistent check';
}

/** Saves the events of a failure, and returns the command that replays them. */
export function reproduceFailure(name: string, failure: Failure): string {
  const file = saveFailure(name, failure);
  const events =
    file === undefined ? ['--token', textOfRun(failure, '')] : ['--file', shortPath(file)];
  return lockstep('replay', name, ...events);
}

/** The command for a failure of a part that has not finished. */
export function reproduceFound(
  part: string,
  name: string,
  failure: Failure | SoakFailure,
  asked: Pick<SoakOptions, 'seed' | 'scale' | 'thorough'>,
): string {
  const seed = asked.seed ?? defaultSeed;
  if ('report' in failure)
    return soakCommand(name, { seed, scale: scaleOf(asked) }, ['--run', `${failure.run}`]);
  if (part === 'refine') return lockstep('refine', name);
  if (part === 'drive' || failure.kind === 'scenario')
    return lockstep(part, name, '--seed', `${seed}`);
  return reproduceFailure(name, failure);
}

export function reproduceRefine(name: string, result: RefineResult): string | undefined {
  return result.verdict === 'ok' ? undefined : lockstep('refine', name);
}

/** `verify` runs the same walks as `drive --no-cover`. */
export function reproduceDrive(name: string, result: DriveResult): string | undefined {
  if (result.verdict === 'ok') return undefined;
  const { seed, walks } = result.walks;
  const cover = result.cover === undefined ? ['--no-cover'] : [];
  return lockstep('drive', name, '--seed', `${seed}`, '--walks', `${walks}`, ...cover);
}

/** Without `seed`, the command uses its default seed. */
export function reproduceMutants(
  name: string,
  result: MutantsResult,
  seed?: number,
): string | undefined {
  if (result.verdict === 'ok' || result.skipped) return undefined;
  const { automatic, killed, total } = result;
  if (automatic?.failure !== undefined) return reproduceFailure(name, automatic.failure);
  if (killed === total && automatic !== undefined && automatic.verdict !== 'ok')
    return reproduceAutomaticFailure(name, automatic);
  return lockstep('mutants', name, ...(seed === undefined ? [] : ['--seed', String(seed)]));
}

function lockstep(...words: readonly string[]): string {
  return command('npx', 'lockstep', ...words);
}
