/**
 * Decides what the error or the HTTP status of a call means: no effect (`fail`), an unknown effect
 * (`info`), or a bug. A fault or a delay explains the failure of a call that it overlaps. A later
 * call may fail too, as the first use of a broken connection, so recovery.ts repeats such a call.
 */
import type { OutcomeType } from '../../harness/consistency/history.ts';
import { lineOfError } from '../control/source-line.ts';
import { causesOf, errorText, patternFor, quoted, toData, wordingOf } from '../data.ts';
import { originOf, type Violation } from '../finding.ts';
import type { Test } from '../options.ts';
import type { Call } from './events.ts';
import type { Failure } from './recording.ts';
import type { Requests, RunParts } from './requests.ts';

/** Errors that the JavaScript engine throws for a programming mistake. */
export const mistakes = /^(TypeError|ReferenceError|RangeError|SyntaxError|AssertionError)\b/;

/** A call, with the scheduler's counts at its start. */
export interface Attempted {
  readonly call: Call;
  readonly delays: number;
  /** Undefined if the call started during an outage, so that it always counts as disturbed. */
  readonly disturbances: number | undefined;
}

export interface Ending {
  readonly outcome: OutcomeType;
  /** Set if the call failed, although no fault or delay overlapped it. */
  readonly failure?: Failure;
}

/**
 * An answer of PostgreSQL or of the file system, which is no timeout: bad data, a violated
 * constraint, a deadlock, a missing file.
 */
function isRejection(error: unknown): boolean {
  const { code, original } = Object(error);
  return /^((22|23|40|42|P0)\w{3}|ENOENT|EEXIST)$/.test(String(code ?? original?.code));
}

const isUnavailable = (status: number): boolean => status === 408 || status >= 500;
const isContention = (status: number): boolean => [409, 423, 429].includes(status);

export const statusWording = (status: number | undefined): string => `the status ${status}`;

function unexpectedError(call: Call, error: unknown): Violation {
  const explain = (): string => {
    const where = lineOfError(error);
    const advice = `If this error is intended, add the option below. If the call may have had an effect, write indeterminate instead.\nrefusals: ${patternFor(errorText(error))}`;
    return `Unexpected error from ${call.type}${where ? `, at ${where}` : ''}: ${quoted(error)}\n${advice}`;
  };
  return { verdict: 'violation', kind: 'unexpected error', origin: originOf(error), explain };
}

export class Outcomes {
  readonly #parts: RunParts;
  readonly #test: Test;
  readonly #requests: Requests;

  constructor(parts: RunParts, test: Test, requests: Requests) {
    this.#parts = parts;
    this.#test = test;
    this.#requests = requests;
  }

  /** `fetch` does not throw for an error status, so a call that returns may have failed too. */
  ofResult(value: unknown, started: Attempted): Ending {
    const { call } = started;
    const status = this.#requests.statuses.get(call.id) ?? 0;
    if (!isUnavailable(status) && !isContention(status)) return { outcome: 'ok' };
    // If a client hides the status behind an ordinary result, that result is checked like any
    // other.
    const returnsStatus = Object(value).status === status || toData(value) === status;
    if (this.#test.object !== 'serial' && !returnsStatus) return { outcome: 'ok' };
    const wording = statusWording(status);
    if (!isUnavailable(status) || !this.#wasDisturbed(started))
      return { outcome: 'ok', failure: { kind: 'status', wording, text: wording } };
    return { outcome: 'info' };
  }

  ofError(error: unknown, started: Attempted): Ending {
    const { call } = started;
    const text = errorText(error);
    const matches = (pattern: RegExp | undefined): boolean =>
      pattern !== undefined && text.search(pattern) >= 0;
    // A failure is kept for recovery.ts only if no fault or delay overlapped the call.
    const ending = (outcome: OutcomeType, kind: Failure['kind']): Ending =>
      this.#wasDisturbed(started)
        ? { outcome }
        : { outcome, failure: { kind, wording: wordingOf(error), text } };
    if (matches(this.#test.indeterminate)) return ending('info', 'declared');
    const isRefusal = matches(this.#test.refusals);
    // An injected error is indeterminate even if it matches `refusals`, because its request may
    // have taken effect.
    if (this.#isInjected(error)) return ending('info', isRefusal ? 'declared' : 'after a fault');
    if (isRefusal) return ending('fail', 'refusal');
    if (this.#requests.isExplained?.(error)) return ending('info', 'after a fault');
    // Code often replaces a dependency's error with its own.
    if (this.#requests.faultedCalls.has(call.id) && !mistakes.test(text))
      return ending('info', 'after a fault');
    if (this.#wasHeldUp(started) && !mistakes.test(text) && !causesOf(error).some(isRejection)) {
      this.#parts.recording.remarks.push(
        `After a delay or an outage, ${call.type} threw ${wordingOf(error)}, which counted as indeterminate. If that error is intended, add indeterminate: ${patternFor(text)}.`,
      );
      return { outcome: 'info' };
    }
    this.#parts.recording.fail(unexpectedError(call, error));
    return { outcome: 'info' };
  }

  /** Whether a fault, a recovery or a delay has occurred since the call started. */
  #wasDisturbed({ disturbances }: Attempted): boolean {
    return disturbances !== this.#parts.scheduler.disturbances;
  }

  /**
   * Whether a call to a host or a database was delayed or refused. Drivers then give up through
   * their timeouts and their limits on retries, with errors that may have any wording.
   */
  #wasHeldUp({ call, delays }: Attempted): boolean {
    const { scheduler } = this.#parts;
    return (
      scheduler.faults !== undefined &&
      (scheduler.delays > delays || this.#requests.refusedCalls.has(call.id))
    );
  }

  /** Whether the error was injected, or has an injected error as its cause or in its message. */
  #isInjected(error: unknown): boolean {
    const { injected } = this.#requests;
    return (
      injected.size > 0 &&
      causesOf(error).some(
        (cause) => injected.has(cause) || errorText(cause).includes('injected error'),
      )
    );
  }
}
