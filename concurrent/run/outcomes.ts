/**
 * What the error or the HTTP status of a call means. A fault or a delay explains the calls that it
 * overlaps. A later call may be the first use of what it broke, so recovery.ts repeats that one.
 */
import type { OutcomeType } from '../../harness/consistency/history.ts';
import { lineOfError } from '../control/source-line.ts';
import { causesOf, errorText, quoted, show, toData, wordingOf } from '../data.ts';
import { originOf } from '../finding.ts';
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
  /** Undefined during an outage. */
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
    // A client that turns the status into an ordinary result answers for that result.
    const isShown = Object(value).status === status || toData(value) === status;
    if (this.#test.object !== 'serial' && !isShown) return { outcome: 'ok' };
    const wording = statusWording(status);
    if (!isUnavailable(status) || !this.#wasDisturbed(started))
      return { outcome: 'ok', failure: { kind: 'status', wording, text: wording } };
    this.#parts.recording.remarks.push(
      `After a fault or a delay, ${call.type} got ${wording}, which counted as indeterminate.`,
    );
    return { outcome: 'info' };
  }

  ofError(error: unknown, started: Attempted): Ending {
    const { call } = started;
    const text = errorText(error);
    const matches = (pattern: RegExp | undefined): boolean =>
      pattern !== undefined && text.search(pattern) >= 0;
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
      const what = show(text.replace(/\w*\d[\w-]*/g, 'N'));
      this.#parts.recording.remarks.push(
        `After a delay or an outage, ${call.type} threw ${what}, which counted as indeterminate.`,
      );
      return { outcome: 'info' };
    }
    const explain = (): string => {
      const where = lineOfError(error);
      const advice =
        'If this error is expected, match it with refusals (the call had no effect) or indeterminate (it may have had one).';
      return `Unexpected error from ${call.type}${where ? `, at ${where}` : ''}: ${quoted(error)}\n${advice}`;
    };
    const origin = originOf(error);
    this.#parts.recording.fail({ verdict: 'violation', kind: 'unexpected error', origin, explain });
    return { outcome: 'info' };
  }

  #wasDisturbed({ disturbances }: Attempted): boolean {
    return disturbances !== this.#parts.scheduler.disturbances;
  }

  /** Drivers have timeouts and limits on retries, whose errors may have any wording. */
  #wasHeldUp({ call, delays }: Attempted): boolean {
    const { scheduler } = this.#parts;
    return (
      scheduler.faults !== undefined &&
      (scheduler.delays > delays || this.#requests.refusedCalls.has(call.id))
    );
  }

  /** Whether the error is an injected one, or has one as its cause or in its message. */
  #isInjected(error: unknown): boolean {
    const { injected } = this.#requests;
    return (
      injected.size > 0 &&
      causesOf(error).some((one) => injected.has(one) || errorText(one).includes('injected error'))
    );
  }
}
