/**
 * The `env` of one run, through which a test wraps dependencies, asserts, and records the actions
 * of a specification.
 */
import { sourceLine } from '../control/source-line.ts';
import { isThenable, quoted, showCall, toTraceText } from '../data.ts';
import { violation } from '../finding.ts';
import type { Env, Test } from '../options.ts';
import type { Requests, RunParts } from './requests.ts';

export function createEnv(
  { control, recording }: RunParts,
  test: Test,
  requests: Requests,
  services: () => Pick<Env, 'host' | 'database'>,
): Env {
  const note = (text: () => string) =>
    recording.add(control.owner?.column, text, recording.isDetailed ? sourceLine() : undefined);
  return {
    wrap: (name, target, options) => requests.wrap(name, target, options),
    host: (name, main, options) => services().host(name, main, options),
    database: (url, options) => services().database(url, options),
    work(name = 'work', caller) {
      const number = /^c([1-9]\d?)$/.exec(caller ?? '')?.[1];
      return requests.work(name, number === undefined ? undefined : Number(number) - 1);
    },
    assert(condition, message = 'an assertion failed') {
      if (isThenable(condition) || typeof condition === 'function') {
        const text = `env.assert at ${sourceLine()} was given a promise or a function, which is always true`;
        return recording.refuse(new TypeError(text));
      }
      if (!recording.isClosed || recording.isCleaningUp) recording.tried.add('env.assert');
      if (condition) return;
      note(() => `  FAILED: ${message}`);
      // Shrinking changes the numbers in a message.
      const finding = violation(
        `assert ${message.replace(/\d+(,\d+)*/g, '')}`,
        `Assertion failed: ${quoted(message)}`,
      );
      recording.fail(finding);
      if (recording.isCleaningUp) recording.finding ??= finding;
    },
    step(action, ...args) {
      if (recording.isClosed) return;
      if (test.spec?.observe !== undefined)
        recording.namedSteps.push({
          call: control.owner?.call,
          step: toTraceText([action, ...args]),
        });
      recording.hasNamedSteps = true;
      // Line 1 of a trace is its header.
      const line =
        test.spec === undefined || test.spec.observe !== undefined
          ? undefined
          : recording.trace.push(toTraceText({ action, args })) + 1;
      note(
        () =>
          `  ${line === undefined ? '' : `[steps:${line}] `}${args.length > 0 ? showCall(action, args) : action}`,
      );
      if (line !== undefined) recording.rowsByLine.set(line, recording.rows.length);
    },
  };
}
