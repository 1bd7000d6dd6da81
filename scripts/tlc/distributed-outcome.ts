/**
 * Interprets a run of TLC's distributed mode. The server exits with 0 whatever it found, and prints
 * only a behaviour for a violated invariant, a deadlock or an evaluation error alike. So only the
 * success message gives `ok`, and the engine looks for the cause of a behaviour.
 */
import type { CheckResult } from '../../harness/conformance/api.ts';
import { faultAtEnd, type LoadedSpec } from '../../harness/tla/api.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { codes } from './messages.ts';
import { outcomeOf, type TlcResult, type TlcRun } from './outcome.ts';

const unnamed =
  'TLC stopped here, and its distributed mode does not report why. The cause is a violated invariant or action property, a deadlock, or an evaluation error. The trace may start in the middle of the behaviour.';

export function distributedOutcome(run: TlcRun): TlcResult {
  const { messages, lines, exitCode } = run;
  const has = (code: number): boolean => messages.some((message) => message.code === code);
  // The server exits with 1, whereas standalone TLC has a code for each kind of error.
  const outcome = outcomeOf({ ...run, exitCode: exitCode === 1 ? exitCodes.tlcError : exitCode });
  if (exitCode === 0 && has(codes.success)) return outcome;
  // The length of the behaviour and the name of the violated property are unknown.
  const { traceLength: _length, violated: _name, ...found } = outcome;
  const initial = messages.find(({ severity, text }) => severity === 'error' && isInitial(text));
  if (initial !== undefined) {
    const violated = initialViolation.exec(initial.text)?.[1] as string;
    const error = initial.text.trim();
    return { ...found, verdict: 'violation', exitCode: exitCodes.safety, violated, error };
  }
  if (has(codes.behaviorSoFar)) {
    return { ...found, verdict: 'violation', exitCode: exitCodes.tlcError, error: unnamed };
  }
  // The server was killed, so the workers' last output is the only explanation.
  if (exitCode === null) return { ...found, error: lines.slice(-20).join('\n').trim() };
  return found;
}

const faultCodes = {
  invariant: exitCodes.safety,
  actionProperty: exitCodes.liveness,
  deadlock: exitCodes.deadlock,
};

/** The result with the cause of its behaviour, if the engine finds one in the last states. */
export function withCause<Result extends CheckResult>(
  result: Result,
  spec: LoadedSpec,
  checksDeadlock: boolean,
): Result {
  if (result.error !== unnamed) return result;
  const texts = result.story?.split(/^\d+: .*$/m).slice(1) ?? [];
  const fault = faultAtEnd(spec, texts);
  if (fault === undefined || (fault.kind === 'deadlock' && !checksDeadlock)) return result;
  const what = fault.kind === 'deadlock' ? 'Deadlock reached' : `${fault.name} is violated`;
  const error = `${what}, as the engine found from TLC's last states. The trace may start in the middle of the behaviour.`;
  return { ...result, exitCode: faultCodes[fault.kind], violated: fault.name, error };
}

const initialViolation = /^Error: (?:Invariant|Property) (.+?) is violated/;

function isInitial(text: string): boolean {
  return initialViolation.test(text);
}
