/**
 * Trace validation. A forward pass finds the states that match each line (search.ts). A backward pass then discards the
 * states from which the rest of the trace cannot be explained, because the system was never in them. Invariants are
 * checked only on the remaining states: a violation on a dead end means nothing. This is why TLC cannot soundly check
 * ordinary invariants while it validates a trace.
 */
import { EvaluationError } from '../../tla/diagnostic.ts';
import type { Spec, State } from '../../tla/spec.ts';
import { createStateTable } from '../mapping/state-table.ts';
import type { OnProgress, ValidateResult, Verdict } from '../result.ts';
import { reportInvariant, reportRejection } from './rejection.ts';
import { type Candidate, pathTo, type Searched, searchTrace } from './search.ts';
import { placeOf, type Trace, withOpenStutters } from './trace.ts';
import type { TraceFailure } from './trace-failure.ts';

export interface ValidateOptions {
  readonly onProgress?: OnProgress;
  /** The limit on matching states at one position; default 20,000. Beyond it the verdict is `unknown`. */
  readonly frontierMax?: number;
  /** The command that reproduces a failure, for the last line of the report. */
  readonly reproduce?: string;
  /** Milliseconds, from any origin. */
  readonly clock?: () => number;
}

const frontierMaxDefault = 20_000;

/**
 * Checks that a recorded trace is a behaviour of a specification, and that the invariants hold along it.
 *
 * @param spec The specification, from `loadFor`.
 * @param trace The trace, from `readTrace`.
 * @param options The limit on matching states, and progress reporting.
 * @returns The verdict and counts. A rejected trace or an evaluation error is a result with `failure`, not an
 *   exception.
 * @example
 * const spec = await loadFor({ specs: 'specs/lamp' }, 'MCLamp.cfg');
 * const result = validate(spec, readTrace(readFileSync('run.ndjson', 'utf8'), spec));
 * if (result.failure !== undefined) console.error(result.failure.story);
 */
export function validate(spec: Spec, trace: Trace, options: ValidateOptions = {}): ValidateResult {
  const clock = options.clock ?? (() => performance.now());
  const begun = clock();
  const finish = (
    found: Omit<ValidateResult, 'seconds' | 'module' | 'events' | 'invariants'>,
  ): ValidateResult => ({
    ...found,
    seconds: (clock() - begun) / 1000,
    module: spec.module,
    events: trace.events.length,
    invariants: spec.invariants,
  });
  try {
    const strict = checkTrace(spec, trace, options);
    // Open stutters enumerate every successor, so they are tried only if the trace needs them.
    const isRejected = strict.verdict === 'violation' && strict.explained < trace.events.length;
    const retries = isRejected && trace.added !== undefined;
    return finish(retries ? checkTrace(spec, withOpenStutters(trace), options) : strict);
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return finish({ ...nothing, verdict: 'violation', failure: evaluationFailure(error) });
  }
}

const nothing = {
  explained: 0,
  states: 0,
  widest: 0,
  surviving: 0,
  unlogged: 0,
  actions: {},
} as const;

function checkTrace(
  spec: Spec,
  trace: Trace,
  options: ValidateOptions,
): Omit<ValidateResult, 'seconds' | 'module' | 'events' | 'invariants'> {
  const total = trace.events.length;
  const frontierMax = options.frontierMax ?? frontierMaxDefault;
  const searched = searchTrace(spec, trace, createStateTable(), {
    frontierMax,
    onProgress: (done, frontier) => {
      const detail = `${frontier} states match`;
      options.onProgress?.({ done, total, unit: 'events', detail });
    },
  });
  const { explained, states, widest, overflow } = searched;
  const counts = { ...nothing, explained, states, widest };
  if (overflow) {
    const finer = trace.sequences === undefined ? '' : ' use finer timestamps or a smaller skew,';
    const error = `more than ${frontierMax} states match after ${explained} events: log more variables,${finer} or raise the limit`;
    return { ...counts, verdict: 'unknown', error };
  }
  const last = searched.layers.at(-1) as readonly Candidate[];
  if (explained < total || last.length === 0) {
    return {
      ...counts,
      verdict: 'violation',
      failure: reportRejection(spec, trace, searched, options.reproduce),
    };
  }
  const surviving = survivors(searched);
  const path = pathTo(last[0] as Candidate);
  const witness = {
    surviving: surviving.reduce((sum, layer) => sum + layer.length, 0),
    unlogged: path.filter(({ isHidden }) => isHidden).length,
    actions: actionCounts(path),
  };
  const checked = checkInvariants(spec, trace, surviving, options.reproduce);
  const verdict: Verdict =
    checked.failure !== undefined ? 'violation' : saysNothing(trace) ? 'vacuous' : 'ok';
  return { ...counts, ...witness, verdict, ...checked };
}

/** Layer by layer, the candidates from which the rest of the trace can be explained. */
function survivors({ layers }: Searched): readonly (readonly Candidate[])[] {
  const alive = new Set<Candidate>();
  const waiting: Candidate[] = [...(layers.at(-1) as readonly Candidate[])];
  for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
    if (alive.has(next)) continue;
    alive.add(next);
    waiting.push(...next.from);
  }
  return layers.map((layer) => layer.filter((candidate) => alive.has(candidate)));
}

function actionCounts(path: readonly Candidate[]): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const { by = [] } of path) {
    for (const { name } of by) counts[name] = (counts[name] ?? 0) + 1;
  }
  return counts;
}

/**
 * Finds the first invariant that is false on a behaviour that explains the trace. Where the order of events is open,
 * that is a failure only if no behaviour keeps all invariants, because the system may have taken that one.
 */
function checkInvariants(
  spec: Spec,
  trace: Trace,
  surviving: readonly (readonly Candidate[])[],
  reproduce: string | undefined,
): Pick<ValidateResult, 'failure' | 'remarks'> {
  const violations = new Map<State, string | undefined>();
  const violated = ({ state }: Candidate): string | undefined => {
    if (!violations.has(state)) violations.set(state, spec.violatedInvariant(state));
    return violations.get(state);
  };
  const holds = (candidate: Candidate): boolean => violated(candidate) === undefined;
  const layer = surviving.find((each) => !each.every(holds));
  const first = layer?.find((candidate) => !holds(candidate));
  if (layer === undefined || first === undefined) return {};
  const name = violated(first) as string;
  if (trace.sequences !== undefined && hasPathWithin(surviving, holds)) {
    const where = first.event === undefined ? 'at the start' : `after ${placeOf(first.event)}`;
    return {
      remarks: [`invariant ${name} is false ${where} on another behaviour that the logs allow`],
    };
  }
  const about = {
    name,
    state: first.state,
    event: first.event,
    others: layer.filter(holds).length,
  };
  return { failure: reportInvariant(spec, trace, about, reproduce) };
}

/** Whether some behaviour explains the trace with allowed candidates alone. */
function hasPathWithin(
  layers: readonly (readonly Candidate[])[],
  isAllowed: (candidate: Candidate) => boolean,
): boolean {
  const reached = new Set(layers.at(-1)?.filter(isAllowed));
  for (const { by, from } of reached) {
    if (by === undefined) return true;
    for (const earlier of from) if (isAllowed(earlier)) reached.add(earlier);
  }
  return false;
}

function saysNothing({ events }: Trace): boolean {
  return events.every(
    ({ actions, before, after }) =>
      actions === undefined && before.length === 0 && after.length === 0,
  );
}

function evaluationFailure(error: EvaluationError): TraceFailure {
  const { file, line, column } = error.span ?? { file: '?', line: 0, column: 0 };
  const summary = `evaluation error in the specification at ${file}:${line}:${column}: ${error.message.split('\n')[0]}`;
  return { kind: 'evaluation', summary, story: `${summary}\n${error.message}`, line: 0 };
}
