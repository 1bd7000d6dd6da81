/**
 * The command that reproduces a failure. It is the last line of every failure, on the command line
 * and in tests. `name` is always the command-line argument.
 */

import {
  type CheckingPart,
  defaultSeed,
  type Failure,
  type Flags,
  fails,
  findingsOf,
  type PartResult,
  type ProtocolResult,
  partTable,
  type SoakFailure,
  type SoakOptions,
  scaleOf,
  verdictOfPart,
} from '../../harness/conformance/api.ts';
import { command } from '../command/output.ts';
import { saveFailure, textOfRun } from '../replay/failure-file.ts';
import { shortPath } from '../repository.ts';

/** The command for the protocol's first finding; undefined if all parts pass. */
export function reproduce(result: ProtocolResult, name = result.name): string | undefined {
  const part = findingsOf(result).find(fails)?.part;
  return part && reproducePart(part, name, result[part]!, { seed: result.replay.seed });
}

/** Undefined if the part passes. `asked` has the flags that it ran with. */
export function reproducePart<P extends CheckingPart>(
  part: P,
  name: string,
  result: PartResult<P>,
  asked: Flags = {},
): string | undefined {
  if (verdictOfPart(result) === 'ok') return undefined;
  const { replayed, flags } = partTable[part];
  const failure = replayed?.(result);
  return failure ? reproduceFailure(name, failure) : lockstep([part, name], flags(result, asked));
}

/**
 * Saves the events of a failure, and returns the command that replays them. If no file can be
 * written, they are inlined.
 */
export function reproduceFailure(name: string, failure: Failure): string {
  if (failure.unstorable)
    return 'The events are not saved, because an operation or input is not JSON, or is outside the scope.';
  const file = saveFailure(name, failure);
  const events = file === undefined ? { token: textOfRun(failure, '') } : { file: shortPath(file) };
  return lockstep(['replay', name], events);
}

/** The command for a failure of a part that has not finished. */
export function reproduceFound(
  part: string,
  name: string,
  failure: Failure | SoakFailure,
  asked: Pick<SoakOptions, 'seed' | 'scale' | 'thorough'> & {
    readonly histories?: number | undefined;
  },
): string {
  const seed = asked.seed ?? defaultSeed;
  const scale = scaleOf(asked);
  if ('report' in failure)
    return lockstep(['soak', name], {
      seed,
      run: failure.run,
      ...(failure.name === 'growth' ? { growth: true } : { scale: scale !== 1 && scale }),
    });
  if (part === 'refine') return lockstep([part, name], {});
  if (part === 'drive' || failure.kind === 'scenario') return lockstep([part, name], { seed });
  if (failure.unstorable && part === 'replay')
    return lockstep([part, name], { seed, histories: asked.histories });
  return reproduceFailure(name, failure);
}

export function lockstep(words: readonly string[], flags: Flags): string {
  const given = Object.entries(flags).flatMap(([flag, value = false]) => {
    if (value === false) return [];
    return value === true ? [`--${flag}`] : [`--${flag}`, `${value}`];
  });
  return command('npx', 'lockstep', ...words, ...given);
}
