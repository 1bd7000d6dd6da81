/**
 * Trace validation: which search runs, and what its outcome means. A trace with one order and a
 * known start must keep the invariants and properties on every behaviour that explains it
 * (search.ts). Where the order, the start or the actions are open, one such behaviour is enough,
 * because the system may have taken it, so the search for a witness runs first (witness.ts).
 */

import type { OnProgress } from '../../conformance/result/result.ts';
import { EvaluationError, orError } from '../../tla/diagnostic.ts';
import type { Spec } from '../../tla/spec.ts';
import { nextEvents } from './event-order.ts';
import { searchFocused } from './focused-witness.ts';
import { isWholeState } from './logged.ts';
import { type Candidate, type Fault, Moves, unloggedMaxDefault } from './moves.ts';
import {
  describeEvent,
  describeFault,
  locationOf,
  reportFault,
  reportRejection,
} from './rejection.ts';
import { againstRivals, doubted, type Outcome, withRemark } from './rivals.ts';
import { searchAll } from './search.ts';
import { beginsLate, startStates } from './start-states.ts';
import { placeOf, type Trace, type TraceEvent, withOpenStutters } from './trace.ts';
import type { TraceFailure, ValidateResult } from './validate-result.ts';
import { type Attempt, searchWitness } from './witness.ts';

export interface ValidateOptions {
  readonly onProgress?: OnProgress;
  /**
   * The limit on matching states at one position; default 20,000. Beyond it the verdict is
   * `unknown`.
   */
  readonly frontierMax?: number;
  /** The time limit. After it the verdict is `unknown`. */
  readonly seconds?: number;
  /** The command that reproduces a failure, for the last line of the report. */
  readonly reproduce?: string;
  /** Milliseconds, from any origin. */
  readonly clock?: () => number;
}

const frontierMaxDefault = 20_000;
/**
 * A rejection is confirmed with this many unlogged steps, in this many polls plus a multiple of the
 * first search's.
 */
const confirmation = { unloggedMax: 64, polls: 400, factor: 16 } as const;
const timeIsUp = Symbol('time is up');

/**
 * Checks that a recorded trace is a behaviour of a specification, and that the invariants and
 * action properties hold along it.
 *
 * @param spec The specification, from `loadFor`.
 * @param trace The trace, from `readTrace`.
 * @param options The limits on matching states and time, and progress reporting.
 * @returns The verdict and counts. A rejected trace or an evaluation error is a result with
 * `failure`, not an exception.
 * @example
 * const spec = await loadFor({ specs: 'specs/lamp' }, 'MCLamp.cfg');
 * const result = validate(spec, readTrace(readFileSync('run.ndjson', 'utf8'), spec));
 * if (result.failure !== undefined) console.error(result.failure.story);
 */
export function validate(spec: Spec, trace: Trace, options: ValidateOptions = {}): ValidateResult {
  const { clock = () => performance.now(), seconds = Infinity, reproduce } = options;
  const begun = clock();
  const total = trace.events.length;
  const search: Search = (read, pollsMax = Infinity) => {
    let polls = 0;
    const moves: Moves = new Moves(spec, read, options.frontierMax ?? frontierMaxDefault, () => {
      const { explained, states } = moves.counts;
      options.onProgress?.({ done: explained, total, unit: 'events', detail: `${states} states` });
      if (++polls > pollsMax || clock() - begun >= seconds * 1000) throw timeIsUp;
    });
    const outcome = { ...outcomeOf(moves), ...moves.counts };
    const { retyped, isCutShort } = moves;
    const remark =
      retyped &&
      `${placeOf(retyped)} is the first line that fits only with other types, as ${describeEvent(retyped)}`;
    return { outcome: remark ? withRemark(outcome, remark) : outcome, isCutShort, polls };
  };
  const run = (read: Trace): Outcome => withinUnloggedLimit(read, search);
  const strict = run(trace);
  // Open stutters enumerate every successor, so they are tried only if the trace needs them.
  const isRejected = (strict.failure ?? strict.suspect)?.kind === 'rejected';
  const likeliest = isRejected && trace.added !== undefined ? run(withOpenStutters(trace)) : strict;
  const outcome = againstRivals(likeliest, trace.rivals ?? [], run);
  const { failure } = outcome;
  return {
    explained: 0,
    states: 0,
    widest: 0,
    surviving: 0,
    unlogged: 0,
    actions: {},
    ...outcome,
    ...(failure &&
      reproduce && { failure: { ...failure, story: `${failure.story}\n\n${reproduce}` } }),
    seconds: (clock() - begun) / 1000,
    module: spec.module,
    events: total,
    invariants: spec.invariants,
    properties: spec.properties,
    unchecked: spec.undecided,
  };
}

type Search = (
  trace: Trace,
  pollsMax?: number,
) => { readonly outcome: Outcome; readonly isCutShort: boolean; readonly polls: number };

/**
 * The header's `unloggedMax` is a statement about the system. The default is only a limit of the
 * search.
 */
function withinUnloggedLimit(trace: Trace, search: Search): Outcome {
  const { outcome, isCutShort, polls } = search(trace);
  const mayBeAvoided = outcome.failure?.kind === 'rejected' || isOpen(trace);
  if (outcome.verdict !== 'violation' || !isCutShort || !mayBeAvoided) return outcome;
  const { header } = trace;
  if (header.unloggedMax !== undefined)
    return withRemark(
      outcome,
      `the verdict assumes at most ${header.unloggedMax} unlogged steps in a row, as "unloggedMax" states`,
    );
  const { unloggedMax, factor } = confirmation;
  const deeper = search(
    withHeader(trace, { ...header, unloggedMax }),
    confirmation.polls + factor * polls,
  );
  const { verdict, failure } = deeper.outcome;
  if (verdict === 'violation' && !deeper.isCutShort && failure?.kind !== 'evaluation')
    return deeper.outcome;
  const error = `the search is limited to ${unloggedMaxDefault} unlogged steps in a row, and more ${verdict === 'ok' ? '' : 'may '}explain the trace: set "unloggedMax" to the most that the system can take`;
  return { ...doubted(outcome, error), reasonCode: 'unlogged-steps' };
}

function withHeader({ renewal, ...trace }: Trace, header: Trace['header']): Trace {
  if (renewal === undefined) return { ...trace, header };
  const renew: typeof renewal.renew = (states) => {
    const fresh = renewal.renew(states);
    return { ...fresh, trace: withHeader(fresh.trace, header) };
  };
  return { ...trace, header, renewal: { ...renewal, renew } };
}

function outcomeOf(moves: Moves): Outcome {
  const stuck: { suspect?: TraceFailure; remarks?: readonly string[] } = {};
  let hasUntried = false;
  try {
    let start = startStates(moves.spec, moves.trace, moves.limit);
    const likely = infersHiddenSteps(moves) && searchFocused(moves, moves.first(start.states));
    if (likely) return accepted(moves.trace, likely, likely.cut.size + 1);
    if (isOpen(moves.trace)) {
      const { spec } = moves;
      const attempt = searchWitness(moves, moves.first(start.states));
      const { furthest, avoided } = attempt;
      const total = moves.trace.events.length;
      if (furthest?.cut.size === total) return accepted(moves.trace, furthest, total + 1, avoided);
      hasUntried = !attempt.isExhaustive || !start.isComplete;
      Object.assign(stuck, obstacleOf(moves, attempt));
      if (moves.spec !== spec) start = startStates(moves.spec, moves.trace, moves.limit);
    }
    const { layer, surviving } = searchAll(moves, moves.first(start.states));
    if (layer === undefined)
      return {
        verdict: 'unknown',
        reasonCode: 'trace-limit',
        error: overflowText(moves),
        ...stuck,
      };
    const outcome = concluded(moves, layer, surviving);
    if (start.isComplete || outcome.failure === undefined) return outcome;
    const error = `none of the first ${moves.limit} reachable states can begin this trace: give the first state in "initial", name its predicate with --init, or raise the limit`;
    return { verdict: 'unknown', reasonCode: 'trace-limit', error, suspect: outcome.failure };
  } catch (error) {
    if (error === timeIsUp)
      return {
        verdict: 'unknown',
        reasonCode: 'trace-limit',
        error: 'the time limit was reached',
        ...stuck,
      };
    if (!(error instanceof EvaluationError)) throw error;
    const { spec, trace, tried, expanded } = moves;
    error.span ??= spec.actions.get(tried?.actions?.[0]?.name ?? '')?.span;
    error.span ??= expanded && spec.spanOfError(error, expanded);
    const outcome = failed(
      trace,
      evaluationFailure(error, tried),
      tried === undefined ? [] : [tried],
    );
    return hasUntried
      ? doubted(
          outcome,
          'an evaluation error ended the search before all orders and first states were tried',
        )
      : outcome;
  }
}

function infersHiddenSteps({ spec, trace, unloggedMax }: Moves): boolean {
  if (trace.isObserved !== true || unloggedMax === 0) return false;
  const last = trace.events.at(trace.events.length - 1);
  return !(last && isWholeState(spec, last.after));
}

function isOpen(trace: Trace): boolean {
  return trace.sequences !== undefined || trace.isObserved === true || beginsLate(trace);
}

/** What stopped the search for a witness. */
function obstacleOf(
  { spec, trace }: Moves,
  { furthest, avoided }: Attempt,
): Pick<ValidateResult, 'suspect' | 'remarks'> {
  if (avoided !== undefined && avoided.position > (furthest?.cut.size ?? -1))
    return {
      remarks: [`${describeFault(trace, avoided)}, and no behaviour that was tried gets further`],
    };
  const suspect = furthest && orError(() => reportRejection(spec, trace, [furthest], false));
  if (suspect instanceof EvaluationError) return { suspect: evaluationFailure(suspect, undefined) };
  return suspect === undefined ? {} : { suspect };
}

function overflowText({ trace, limit, counts }: Moves): string {
  return trace.sequences === undefined
    ? `more than ${limit} states match after ${counts.explained} events: log more variables, or raise the limit`
    : `no order that was tried explains more than ${counts.explained} events, and more than ${limit} states match in the others: use finer timestamps or a smaller skew, or raise the limit`;
}

/** The verdict on the last layer of an exhaustive search. */
function concluded(moves: Moves, layer: readonly Candidate[], surviving: number): Outcome {
  const { spec, trace } = moves;
  const [end] = layer;
  if (end === undefined || end.cut.size < trace.events.length) {
    const refused = layer.flatMap(({ cut }) => nextEvents(trace, cut).map(({ event }) => event));
    moves.tried = refused[0];
    return failed(trace, reportRejection(spec, trace, layer), refused);
  }
  const sound = layer.find(({ fault }) => fault === undefined);
  const [fault] = layer.flatMap((each) => each.fault ?? []).sort((a, b) => a.position - b.position);
  if (fault === undefined || (sound !== undefined && isOpen(trace)))
    return accepted(trace, sound ?? end, surviving, fault);
  const certainty =
    sound === undefined
      ? 'An invariant or property is false on every behaviour that explains it.'
      : 'It holds on other behaviours that explain it; the trace does not determine which one occurred.';
  const { error, event } = fault;
  const failure = error ? evaluationFailure(error, event) : reportFault(trace, fault, certainty);
  const { actions, unlogged } = end;
  return { surviving, actions, unlogged, ...failed(trace, failure, event ? [event] : []) };
}

function accepted(trace: Trace, end: Candidate, surviving: number, avoided?: Fault): Outcome {
  const error = trace.doubt?.();
  const remark = avoided && `${describeFault(trace, avoided)} on another behaviour that was tried`;
  return {
    verdict: error !== undefined ? 'unknown' : saysNothing(trace) ? 'vacuous' : 'ok',
    surviving,
    actions: end.actions,
    unlogged: end.unlogged,
    ...(error && { error }),
    ...(remark && { remarks: [remark] }),
  };
}

/** A failure at one of `events` is a violation, unless it may be due to what could not be read. */
function failed(trace: Trace, failure: TraceFailure, events: readonly TraceEvent[]): Outcome {
  const doubts = [...new Set(events)].map((event) => event.caveat ?? trace.doubt?.(event));
  const error = doubts.find((doubt) => doubt !== undefined);
  return error === undefined
    ? { verdict: 'violation', failure }
    : { verdict: 'unknown', error, suspect: failure };
}

function saysNothing({ events }: Trace): boolean {
  for (const { actions, before, after } of events)
    if (actions !== undefined || before.length > 0 || after.length > 0) return false;
  return true;
}

function evaluationFailure(error: EvaluationError, event: TraceEvent | undefined): TraceFailure {
  const { span } = error;
  const at = span === undefined ? '' : ` at ${span.file}:${span.line}:${span.column}`;
  const summary = `evaluation error in the specification${at}: ${error.message.split('\n')[0]}`;
  const report = `${summary}\n${error.message}`;
  return {
    kind: 'evaluation',
    summary,
    story: report,
    ...(event ? locationOf(event) : { line: 0 }),
  };
}
