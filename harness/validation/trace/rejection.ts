/**
 * Explains why a trace was rejected. The search stopped at a line that no state of the frontier can
 * explain. For each such state and each action, the report gives the first false conjunct, or how
 * the action's result differs from the log. Several states are reported, because the first one
 * found may not be the relevant one.
 */

import { whyDisabled } from '../../conformance/mapping/allowed-steps.ts';
import { differences } from '../../conformance/mapping/difference.ts';
import { truncated } from '../../lib/text.ts';
import { EvaluationError, orError } from '../../tla/diagnostic.ts';
import type { Falsehood, Spec, State } from '../../tla/spec.ts';
import { show } from '../../tla/values/print.ts';
import { nextEvents } from './event-order.ts';
import { type Mismatch, mismatches, withLogged } from './logged.ts';
import type { Candidate, Fault } from './moves.ts';
import { nearestAction } from './nearest-action.ts';
import { beginsLate } from './start-states.ts';
import { stepsOf, take, unknownArguments } from './steps.ts';
import { type LoggedAction, placeOf, showLogged, type Trace, type TraceEvent } from './trace.ts';
import type { RefusedAction, TraceFailure } from './validate-result.ts';

/** The limit on frontier states in the result. */
const statesMax = 20;
const notInNext = 'Next never takes it';
/** The limit on frontier states in the text report. */
const listedMax = 3;
const midRunHint = 'If the log begins in mid-run, use --mid-run or --init.';

/**
 * `layer` has the candidates that explain the most events. `isExhaustive`: no order was left
 * untried.
 */
export function reportRejection(
  spec: Spec,
  trace: Trace,
  layer: readonly Candidate[],
  isExhaustive = true,
): TraceFailure {
  const [end] = layer;
  const refused =
    end === undefined
      ? []
      : nextEvents(trace, end.cut).map(({ event }) => evaluable(spec, trace, event, end.state));
  const [event] = refused;
  if (end === undefined || event === undefined) return reportInitialMismatch(spec, trace);
  const frontier = layer.filter((candidate) => candidate.cut.key === end.cut.key);
  if (trace.isObserved) return reportChange(spec, trace, frontier, event);
  const context =
    event.file === undefined ? undefined : mergedContext(trace, end, refused, isExhaustive);
  const found = isExhaustive ? '' : ' that was tried';
  const isEarly = event.file !== undefined && end.cut.size === 0 && !beginsLate(trace);
  const summary = `no behaviour of ${spec.module}${found} explains ${placeOf(event, trace.file)}, ${describeEvent(event)}`;
  const states = frontier
    .map(({ state }) => ({ state, ...refusals(spec, trace, event, state) }))
    .sort((a, b) => a.distance - b.distance)
    .slice(0, statesMax);
  const head = `${end.cut.size} of ${trace.events.length} events are explained; ${
    frontier.length === 1 ? 'one state matches' : `${frontier.length} states match`
  } at that point.`;
  const reports = states
    .slice(0, listedMax)
    .map(({ state, actions }, i) => stateReport(spec, state, actions, i, frontier.length));
  const more =
    frontier.length > listedMax ? [`and ${frontier.length - listedMax} more states.`] : [];
  return {
    kind: 'rejected',
    summary,
    story: paragraphs([
      `${summary}.`,
      event.text && `The line is: ${event.text}`,
      head,
      context,
      ...reports,
      ...more,
      isEarly ? midRunHint : undefined,
    ]),
    ...locationOf(event),
    ...(event.actions?.[0] === undefined ? {} : { name: event.actions[0].name }),
    frontier: states.map(({ state, actions }) => ({ state: stateText(spec, state), actions })),
  };
}

/** The report is written when it is read, because shrinking rejects many traces and shows one. */
function reportChange(
  spec: Spec,
  trace: Trace,
  frontier: readonly Candidate[],
  event: TraceEvent,
): TraceFailure {
  const states = frontier.map(({ state }) => state);
  const before = states[0] as State;
  const start = frontier[0]?.cut.size === 0 ? ' from an initial state' : '';
  const summary = `${spec.module} does not allow the change${start} to ${placeOf(event, trace.file)}`;
  return {
    kind: 'rejected',
    summary,
    ...locationOf(event),
    get story(): string {
      const found = orError(() => nearestAction(spec, states, event));
      const nearest = found instanceof EvaluationError ? undefined : found;
      const changes = differences(spec, [before, withLogged(event.after, before) ?? before]).map(
        ({ path, values }) => `${path}: ${values.map(cut).join(' -> ')}`,
      );
      const conjunct = falsehoodText(nearest?.falsehood);
      return paragraphs([
        [`${summary}:`, ...changes].join('\n  '),
        nearest &&
          `The nearest action is ${cut(showLogged(nearest.action))}${conjunct ? `, in which this is false:\n${conjunct}` : '.'}`,
        `The state before it:\n${stateText(spec, nearest?.from ?? before)}`,
      ]);
    },
  };
}

/** Reports an invariant that is false in a logged state, whatever led there. */
export function reportObservedInvariant(trace: Trace, fault: Fault): TraceFailure {
  const { spec, kind, name, state, event } = fault;
  const summary = describeFault(trace, fault);
  const report = paragraphs([`${summary}.`, falsehoodText(spec.explainInvariant(name, state))]);
  return { kind, summary, story: report, ...locationOf(event), name };
}

function falsehoodText(falsehood: Falsehood | undefined): string | undefined {
  const { conjunct, at, because } = conjunctOf(falsehood);
  return conjunct && [`${conjunct}  (${at})`, ...new Set(because)].join('\n  ');
}

/** The first reading of the event whose types the specification can evaluate. */
function evaluable(spec: Spec, trace: Trace, event: TraceEvent, state: State): TraceEvent {
  const hasValue = (reading: TraceEvent): boolean =>
    !(orError(() => stepsOf(spec, trace, reading, state)) instanceof EvaluationError);
  return hasValue(event) ? event : (event.readings?.().find(hasValue) ?? event);
}

export function describeEvent({ actions }: TraceEvent): string {
  const names = actions?.map(showLogged).join(', then ');
  return names === undefined ? 'a step' : names === '' ? 'a stutter' : names;
}

export function locationOf(event: TraceEvent | undefined): Pick<TraceFailure, 'file' | 'line'> {
  return { line: event?.line ?? 1, ...(event?.file === undefined ? {} : { file: event.file }) };
}

/** The order in which the lines of several logs were taken, which no single file shows. */
function mergedContext(
  trace: Trace,
  end: Candidate,
  refused: readonly TraceEvent[],
  isExhaustive: boolean,
): string {
  const row = (mark: string) => (event: TraceEvent) =>
    [mark, placeOf(event), event.time ?? [], cut(describeEvent(event))].flat().join('  ');
  const title =
    trace.sequences === undefined || !isExhaustive
      ? 'The last events, in order:'
      : 'The times allow several orders, and none explains more events than this one:';
  return [title, ...end.recent.map(row(' ')), ...refused.map(row('>'))].join('\n');
}

function reportInitialMismatch(spec: Spec, trace: Trace): TraceFailure {
  const summary = `no initial state of ${spec.module} matches the initial state of the trace`;
  const near = spec
    .initialStates(trace.header.init)
    .map((state) => mismatches(trace.initial, state, state))
    .sort((a, b) => a.length - b.length)[0];
  const lines = (near ?? []).map(mismatchText).map((text) => `  ${text}`);
  return {
    kind: 'rejected',
    summary,
    story: paragraphs([`${summary}.`, lines.join('\n')]),
    line: 1,
  };
}

interface Refusals {
  readonly actions: readonly RefusedAction[];
  /** The distance of the closest action from the log. 0 would be a match. */
  readonly distance: number;
}

/** The action that the line names first, then all others, the nearest first. */
function refusals(spec: Spec, trace: Trace, event: TraceEvent, state: State): Refusals {
  const named = event.actions?.[0];
  const after = withLogged(event.after, state) ?? state;
  const others = spec.steps
    .filter((name) => name !== named?.name)
    .map((name): LoggedAction => ({ name, args: unknownArguments(spec, name) }));
  const refusal = (action: LoggedAction) => refuse(spec, trace, event, { action, state, after });
  // The rejection does not rest on the other actions, whose arguments may come from infinite sets.
  const rest = others
    .map((action) => orError(() => refusal(action)))
    .filter((one): one is Refusal => !(one instanceof EvaluationError))
    .sort((a, b) => a.distance - b.distance);
  const all = named === undefined ? rest : [refusal(named), ...rest];
  return {
    actions: all.map(({ refused }, i) => ({ ...refused, logged: named !== undefined && i === 0 })),
    distance: Math.min(...all.map(({ distance }) => distance)),
  };
}

interface Refusal {
  readonly refused: RefusedAction;
  readonly distance: number;
}

/** The distance of a disabled action, which is larger than any number of differing paths. */
const disabled = 1_000;

function refuse(
  spec: Spec,
  trace: Trace,
  event: TraceEvent,
  { action, state, after }: { action: LoggedAction; state: State; after: State },
): Refusal {
  const text = showLogged(action);
  const before = mismatches(event.before, state, state);
  if (before.length > 0) {
    const because = before.map((mismatch) => `before: ${mismatchText(mismatch)}`);
    return { refused: { action: text, logged: false, because }, distance: before.length };
  }
  const steps = take(spec, action, state).map((step) => ({
    ...step,
    wrong: wrongPlaces(spec, trace, event, state, step.state),
  }));
  const [nearest] = steps.sort((a, b) => a.wrong.length - b.wrong.length);
  if (nearest !== undefined) {
    const args = nearest.by[0]?.args ?? action.args;
    const because = nearest.wrong.map(mismatchText);
    return {
      refused: { action: showLogged({ name: action.name, args }), logged: false, because },
      distance: nearest.wrong.length + 1,
    };
  }
  const falsehood = explain(spec, action, state, after);
  return { refused: { action: text, logged: false, ...conjunctOf(falsehood) }, distance: disabled };
}

function explain(spec: Spec, action: LoggedAction, before: State, after: State) {
  const { name, args } = action;
  const known = args.filter((value) => value !== undefined);
  return known.length === args.length
    ? whyDisabled(spec, { name, args: known }, before, after)
    : spec.explainInferred(name, args, before, after);
}

/**
 * The paths at which the spec's state differs from the log, including unmentioned ones that must be
 * unchanged.
 */
function wrongPlaces(
  spec: Spec,
  trace: Trace,
  event: TraceEvent,
  before: State,
  after: State,
): readonly Mismatch[] {
  const logged = mismatches(event.after, before, after);
  const wanted = withLogged(event.after, before);
  if (trace.header.unmentioned !== 'unchanged' || wanted === undefined) return logged;
  const seen = new Set(event.after.map(({ place }) => place.variable));
  const others = differences(spec, [wanted, after]).filter(({ variable }) => {
    const index = spec.variables.indexOf(variable);
    return trace.hidden[index] !== true && !seen.has(index);
  });
  return [
    ...logged,
    ...others.map(({ path, values: [was = '', is = ''] }) => ({
      place: path,
      logged: `${was} as before`,
      found: is,
    })),
  ];
}

function conjunctOf(
  falsehood: Falsehood | undefined,
): Pick<RefusedAction, 'conjunct' | 'at' | 'because'> {
  if (falsehood === undefined || falsehood.inNext === 'missing') return { because: [notInNext] };
  const { text, span, left, right, bindings } = falsehood;
  const sides = [left, right].flatMap((side) => {
    if (side === undefined) return [];
    const written = oneLine(side.text);
    const value = cut(show(side.value));
    return written === value ? [] : [`${written} = ${value}`];
  });
  const named = bindings.map(({ name, value }) => `${name} = ${cut(show(value))}`);
  return {
    conjunct: oneLine(text),
    at: `${span.file}:${span.line}:${span.column}`,
    because: [...sides, ...named],
  };
}

function mismatchText({ place, logged, found }: Mismatch): string {
  return `${place} = ${cut(found)}, logged ${cut(logged)}`;
}

/** Reports an invariant or property that is false on a behaviour that explains the whole trace. */
export function reportFault(trace: Trace, fault: Fault, certainty: string): TraceFailure {
  const { spec, kind, name, before, state, event } = fault;
  const summary = `${describeFault(trace, fault)}, on a behaviour that explains the whole trace`;
  const falsehood =
    kind === 'invariant'
      ? spec.explainInvariant(name, state)
      : before && spec.explainStepProperty(name, before, state);
  return {
    kind,
    summary,
    story: paragraphs([
      `${summary}.`,
      falsehoodText(falsehood),
      certainty,
      before === undefined
        ? stateText(spec, state)
        : ['The step leads from', stateText(spec, before), 'to', stateText(spec, state)].join('\n'),
    ]),
    ...locationOf(event),
    name,
  };
}

export function describeFault(trace: Trace, { kind, name, event, error }: Fault): string {
  const where =
    event === undefined ? 'before the first event' : `after ${placeOf(event, trace.file)}`;
  const what = error ? 'an invariant or property has no value' : `${kind} ${name} is false`;
  return `${what} ${where}`;
}

function stateReport(
  spec: Spec,
  state: State,
  actions: readonly RefusedAction[],
  index: number,
  count: number,
): string {
  const title = count === 1 ? 'In the state' : `In state ${index + 1} of ${count}`;
  const lines = actions.map((refused) => {
    const { action, logged, conjunct, because } = refused;
    const more = conjunct === undefined || !logged ? [] : because.map((text) => `\n      ${text}`);
    return `  ${logged ? '> ' : '  '}${cut(action)} ${reasonOf(refused)}${more.join('')}`;
  });
  return [title, stateText(spec, state), 'the actions are', ...lines].join('\n');
}

function reasonOf({ conjunct, at, because }: RefusedAction): string {
  if (conjunct !== undefined) return `is not enabled: ${conjunct}  (${at})`;
  if (because[0] === notInNext)
    return 'is not a step: the next-state relation has no disjunct for it';
  return because.length === 0 ? 'is enabled' : `leads to a different state: ${because.join('; ')}`;
}

function stateText(spec: Spec, state: State): string {
  const width = Math.max(...spec.variables.map((name) => name.length));
  return spec.variables
    .map((name, i) => `  ${name.padEnd(width)} = ${show(state[i] as never)}`)
    .join('\n');
}

function paragraphs(parts: readonly (string | undefined)[]): string {
  return parts.filter((part) => part !== undefined && part !== '').join('\n\n');
}

function oneLine(text: string): string {
  return text.replace(/\s+/g, ' ');
}

function cut(text: string): string {
  return truncated(text, 120);
}
