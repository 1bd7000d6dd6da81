/**
 * The `env` of one run, through which a test wraps dependencies, asserts, and records the actions
 * of a specification.
 */
import { sourceLine } from '../control/source-line.ts';
import { isThenable, quoted, showCall, toTraceText } from '../data.ts';
import { violation } from '../finding.ts';
import type { Env, Test } from '../options.ts';
import type { Requests, RunParts } from './requests.ts';

/** `services` is a function, so that a run without hosts or databases never creates them. */
export function createEnv(
  parts: RunParts,
  test: Test,
  requests: Requests,
  services: () => Pick<Env, 'host' | 'database'>,
): Env {
  return {
    wrap: (name, target, options) => requests.wrap(name, target, options),
    host: (name, main, options) => services().host(name, main, options),
    database: (url, options) => services().database(url, options),
    work: (name = 'work', caller = undefined) => requests.work(name, columnOfClient(caller ?? '')),
    assert: (condition, message = 'an assertion failed') =>
      checkAssertion(parts, condition, message),
    step: (action, ...args) => recordAction(parts, test, action, args),
  };
}

/** The client `c1` has the column 0 of a report. Undefined for a name that is no client's. */
function columnOfClient(name: string): number | undefined {
  const number = /^c([1-9]\d?)$/.exec(name)?.[1];
  return number === undefined ? undefined : Number(number) - 1;
}

function checkAssertion(parts: RunParts, condition: unknown, message: string): void {
  const { recording } = parts;
  if (isThenable(condition) || typeof condition === 'function') {
    const text = `env.assert at ${sourceLine()} was given a promise or a function, which is always true`;
    return recording.endWithMisuse(new TypeError(text));
  }
  if (!recording.isClosed || recording.isCleaningUp) recording.tried.add('env.assert');
  if (condition) return;
  addRow(parts, () => `  FAILED: ${message}`);
  // Shrinking must keep the kind of a finding, but changes the numbers in a message.
  const kind = `assert ${message.replace(/\d+(,\d+)*/g, '')}`;
  const finding = violation(kind, `Assertion failed: ${quoted(message)}`);
  recording.fail(finding);
  // The recording is closed during `cleanup`, so `fail` has ignored the finding.
  if (recording.isCleaningUp) recording.finding ??= finding;
}

/**
 * Implements `env.step`. With `spec.observe`, the action names a change of the observed state, to
 * which observer.ts assigns it. With only `spec`, it becomes a line of the trace that is validated.
 */
function recordAction(parts: RunParts, { spec }: Test, action: string, args: unknown[]): void {
  const { control, recording } = parts;
  if (recording.isClosed) return;
  const describe = (): string => (args.length > 0 ? showCall(action, args) : action);
  if (spec !== undefined && spec.observe === undefined) {
    recording.trace.push(toTraceText({ action, args }));
    // Line 1 of a trace is its header.
    const line = recording.trace.length + 1;
    addRow(parts, () => `  [steps:${line}] ${describe()}`);
    recording.rowCountByLine.set(line, recording.rows.length);
    return;
  }
  if (spec !== undefined)
    recording.unassignedActions.push({
      call: control.owner?.call,
      action: toTraceText([action, ...args]),
    });
  addRow(parts, () => `  ${describe()}`);
}

/** Adds a row to the report, in the column of the client or host whose code is running. */
function addRow({ control, recording }: RunParts, text: () => string): void {
  recording.addRow(control.owner?.column, text, recording.isDetailed ? sourceLine() : undefined);
}
