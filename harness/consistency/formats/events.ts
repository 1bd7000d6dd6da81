/**
 * Pairs invocation and completion events into operations. An event's position is its index in the
 * file, so nothing depends on clocks. An operation without a completion has an unknown outcome.
 */
import type { NemesisEvent } from '../faults.ts';
import type { History, Operation } from '../history.ts';
import { type FormatProblem, type Parsed, problemsMax } from './format-problem.ts';

export interface HistoryEvent {
  readonly line: number;
  readonly time?: number | string | undefined;
  readonly process: string;
  /** `fail` means that the operation did not happen, whatever its kind. */
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  /** The function and value: the arguments in an invocation, the result in a completion. */
  readonly f: string;
  readonly value: unknown;
  readonly key?: unknown;
  /**
   * Set on a `fail` that means "happened and returned false", in formats that have no other way to
   * express that.
   */
  readonly isAnswer?: boolean;
  /** Jepsen's `:final?`. */
  readonly isFinal?: boolean;
}

/** The events of a file: client events in order, and the nemesis events among them. */
export interface Recorded {
  readonly events: readonly HistoryEvent[];
  readonly nemesis: readonly NemesisEvent[];
}

type Interpreted = Pick<Operation, 'input' | 'outcome' | 'output'>;

/**
 * Translates an invocation and its completion (absent if it never completed) into an operation of
 * an object. Returns several operations if the event stands for a sequence of them, or an error
 * message.
 */
export type Interpret = (
  invocation: HistoryEvent,
  completion: HistoryEvent | undefined,
) => Interpreted | readonly Interpreted[] | string;

export function pairEvents(events: Iterable<HistoryEvent>, interpret: Interpret): Parsed<History> {
  // Pairs arrive in the order of their completions, and are stored in the order of their
  // invocations. An entry is a list if its pair stands for no operation, or for several.
  const operations: (Operation | Operation[])[] = [];
  const errors: FormatProblem[] = [];
  const unmatched = forEachPair(events, (pair) => {
    const { invocation, completion, ordinal } = pair;
    const meaning = interpret(invocation, completion);
    while (operations.length <= ordinal) operations.push(noOperations);
    if (typeof meaning !== 'string') operations[ordinal] = operationsOf(pair, meaning);
    else errors.push({ line: invocation.line, message: meaning });
  });
  const problems = [...unmatched, ...errors];
  if (problems.length > 0) return { ok: false, problems: inLines(problems) };
  const isFlat = !operations.some(Array.isArray);
  return { ok: true, value: isFlat ? (operations as Operation[]) : operations.flat() };
}

const noOperations: Operation[] = [];

function operationsOf(
  { invocation, completion, from, to }: Pair,
  meaning: Interpreted | readonly Interpreted[],
): Operation | Operation[] {
  const { process } = invocation;
  const { line, time } = completion ?? invocation;
  if (Array.isArray(meaning))
    return spreadBetween(meaning, process, [from, to!]).map((operation) => ({
      ...operation,
      line,
      time,
    }));
  const { input, outcome, output } = meaning as Interpreted;
  const end = to === undefined || outcome === 'info' ? Number.POSITIVE_INFINITY : to;
  const operation =
    outcome === 'ok'
      ? { process, input, invoke: from, outcome, return: end, output, line, time }
      : { process, input, invoke: from, outcome, return: end, line, time };
  return invocation.isFinal || completion?.isFinal ? { ...operation, isFinal: true } : operation;
}

/**
 * Places several operations between two events of a process. If no other event lies between the
 * two, they are sequential. Otherwise each may have happened anywhere in the interval, and so gets
 * a process of its own.
 */
function spreadBetween(
  operations: readonly Interpreted[],
  process: string,
  [from, to]: readonly [number, number],
): Operation[] {
  const step = (to - from) / (2 * operations.length);
  const isUninterrupted = to === from + 1;
  return operations.map((operation, at) =>
    isUninterrupted
      ? { process, invoke: from + 2 * at * step, return: from + (2 * at + 1) * step, ...operation }
      : { process: `${process} (${at + 1})`, invoke: from, return: to, ...operation },
  );
}

/** The first problems, in the order of their lines. */
export function inLines(problems: FormatProblem[]): FormatProblem[] {
  return problems.sort((a, b) => a.line - b.line).slice(0, problemsMax);
}

/** Positions of an invocation and of its completion. */
export interface Span {
  readonly from: number;
  to?: number | undefined;
}

interface Pair extends Span {
  /** The number of earlier invocations. */
  readonly ordinal: number;
  readonly invocation: HistoryEvent;
  completion: HistoryEvent | undefined;
}

/** Matches completions with invocations, in invocation order. */
export function matchEvents(events: readonly HistoryEvent[]): {
  spans: Span[];
  problems: FormatProblem[];
} {
  const spans: Span[] = [];
  const problems = forEachPair(events, (pair) => spans.push(pair));
  return { spans: spans.sort((a, b) => a.from - b.from), problems };
}

/**
 * Calls `take` for each operation when it completes, and at the end for those that never do.
 * Returns the errors.
 */
function forEachPair(events: Iterable<HistoryEvent>, take: (pair: Pair) => void): FormatProblem[] {
  const problems: FormatProblem[] = [];
  // Each process keeps one slot for its open operation, so an event needs a single look-up.
  const processes = new Map<string, { open: Pair | undefined }>();
  let position = -1;
  let ordinal = 0;
  for (const event of events) {
    position++;
    const { process, type, f, line } = event;
    let slot = processes.get(process);
    if (slot === undefined) {
      slot = { open: undefined };
      processes.set(process, slot);
    }
    const current = slot.open;
    if (process === '') problems.push({ line, message: 'an event has no process' });
    else if (type === 'invoke') {
      if (current !== undefined) {
        problems.push({ line, message: `process ${process} already has an open operation` });
        take(current);
      }
      slot.open = {
        from: position,
        to: undefined,
        ordinal: ordinal++,
        invocation: event,
        completion: undefined,
      };
    } else if (current === undefined) {
      problems.push({ line, message: `process ${process} has a completion without an invocation` });
    } else {
      const invoked = current.invocation.f;
      if (f !== invoked)
        problems.push({
          line,
          message: `process ${process} completes ${f}, but invoked ${invoked}`,
        });
      current.to = position;
      current.completion = event;
      take(current);
      slot.open = undefined;
    }
  }
  for (const { open } of processes.values()) if (open !== undefined) take(open);
  return problems;
}
