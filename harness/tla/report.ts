/**
 * Formats the outcome of a check for users: the trace with each state's changes, and why the
 * property is false.
 */

import type { EvaluationError } from './diagnostic.ts';
import type { DisabledAction } from './explore/deadlock.ts';
import type { Rejection, Violation } from './explore/violation.ts';
import type { CheckOutcome, Counterexample } from './outcomes.ts';
import { sourceText } from './source-text.ts';
import type { Falsehood } from './spec.ts';
import type { Specification } from './specification.ts';
import type { Span } from './syntax/ast.ts';
import { evaluationAdvice, guardAdvice } from './syntax/javascript-advice.ts';
import { changesOf, whole } from './trace/changes.ts';
import { closingStep, type TraceState } from './trace/label.ts';
import { namedStep, namedSteps } from './trace/step-names.ts';
import { show } from './values/print.ts';
import { Tag, type Value } from './values/value.ts';

/** `File.tla:12:3`. */
export function place(span: Span): string {
  return `${span.file}:${span.line}:${span.column}`;
}

/**
 * Formats the counterexamples of a check: each trace, and why the property is false.
 *
 * @param spec The specification that was checked.
 * @param outcome The result of `check`.
 * @returns Several lines of text, or the empty string if there is no violation.
 */
export function describeOutcome(spec: Specification, outcome: CheckOutcome): string {
  const { violation, counterexamples } = outcome;
  const lines: string[] = [];
  const all = counterexamples ?? (violation === undefined ? [] : [{ ...outcome, violation }]);
  for (const [i, each] of all.slice(0, shownMax).entries()) {
    if (i > 0) lines.push('');
    if (all.length > 1) lines.push(`Violation ${i + 1} of ${all.length}`);
    lines.push(...describeCounterexample(spec, each));
  }
  if (all.length > shownMax) lines.push('', `(and ${all.length - shownMax} more)`);
  return lines.join('\n');
}

/** The maximum number of counterexamples shown. `--json` has all of them. */
const shownMax = 20;

function describeCounterexample(
  spec: Specification,
  { violation, trace, loop }: Counterexample,
): string[] {
  const lines = formatTrace(spec, namedSteps(spec, trace));
  if (loop !== undefined) {
    const closing = closingStep(spec, trace, loop);
    const end = { before: trace.at(-1)?.state, level: trace.length };
    const back = closing && namedStep(spec, closing, end);
    const by = back === undefined || back.action === 'Stuttering' ? '' : `${callOf(back)}: `;
    lines.push(`     ${by}${loopText(loop)}`);
  }
  if (trace.length > 0) lines.push('');
  return [...lines, violation.message, ...violationLines(spec, violation)];
}

/** How a lasso ends. `loop` is the index of the state to which it returns. */
export function loopText(loop: number): string {
  return `back to state ${loop + 1}, for ever`;
}

/** The lines below a violation's message: the false conjunct, the error, or the false guards. */
export function violationLines(spec: Specification, violation: Violation): string[] {
  const { falsehood, error, bindings } = violation;
  return [
    ...(falsehood === undefined ? [] : formatFalsehood(falsehood)),
    ...(error === undefined ? [] : describeError(spec, error, bindings)),
    ...describeDisabled(violation),
  ];
}

/** Why no action is enabled, after a deadlock or at the line at which a log is rejected. */
function describeDisabled({ disabled = [], rejection }: Violation): string[] {
  const actions = disabled.flatMap(formatDisabled);
  if (rejection === undefined) return actions;
  const { others } = rejection;
  const more = others.length > othersMax ? `, and ${others.length - othersMax} more` : '';
  const names = `${others.slice(0, othersMax).join(', ')}${more}`;
  const rest = others.length === 0 ? [] : [`  for other kinds of line: ${names}`];
  return ['', ...formatRejection(rejection), ...actions, ...rest];
}

const othersMax = 6;

function formatRejection({ from, depth, line }: Rejection): string[] {
  const state = from === 'last' ? 'the last state' : `the furthest state, at depth ${depth}`;
  if (line === undefined) return [`No step is possible from ${state}:`];
  const { log, number, count, value } = line;
  const subject = from === 'last' ? 'No step from the last state' : 'No step';
  return [`${subject} matches line ${number} of ${count}:`, `  ${log}[${number}] = ${show(value)}`];
}

function formatDisabled({ action, guard, tried }: DisabledAction): string[] {
  const ways = tried > 1 ? ` (the furthest of ${tried} ways)` : '';
  const why = guard === undefined ? [] : guardLines(guard);
  return [`  ${action} is not enabled${ways}`, ...why.map((line) => `  ${line}`)];
}

/** The false guard of an action, with advice if it was meant as an assignment. */
export function guardLines(guard: Falsehood): string[] {
  return [...formatFalsehood(guard), ...formatHint(guardAdvice(guard.text))];
}

/** One block for each state: the action that led there, then what it changed. */
export function formatTrace(spec: Specification, trace: readonly TraceState[]): string[] {
  return trace.flatMap((step, i) => {
    const shown = shownFields(spec, step);
    const before = i === 0 ? undefined : shownFields(spec, trace[i - 1] as TraceState);
    const changes = [...shown].flatMap(([name, value]) => {
      const old = before?.get(name);
      return old === undefined ? [whole(name, value)] : changesOf(name, old, value);
    });
    return [
      `${String(i + 1).padStart(3)}  ${callOf(step)}`,
      ...(changes.length === 0
        ? ['     (nothing changes)']
        : changes.map((line) => `     ${line}`)),
    ];
  });
}

function callOf({ action, args }: TraceState): string {
  return args.length === 0 ? action : `${action}(${args.map(show).join(', ')})`;
}

/** The variables, or what the ALIAS shows in their place. */
export function shownFields(
  spec: Specification,
  { state, alias }: Pick<TraceState, 'state' | 'alias'>,
): ReadonlyMap<string, Value> {
  if (typeof alias === 'object' && alias.tag === Tag.record) {
    return new Map(alias.shape.names.map((name, i) => [name.text, alias.values[i] as Value]));
  }
  return new Map(spec.variables.map(({ name, index }) => [name, state[index] ?? false]));
}

export function formatFalsehood(falsehood: Falsehood): string[] {
  const { text, span, left, right, bindings, path } = falsehood;
  const lines = [
    `  false: ${text}`,
    `     at  ${place(span)}${path.length === 0 ? '' : ` in ${path.map(({ name }) => name).join(' > ')}`}`,
  ];
  const shown = new Set<string>();
  for (const side of [left, right]) {
    if (side === undefined || isLiteral(side.text) || shown.has(side.text)) continue;
    shown.add(side.text);
    const value = show(side.value);
    if (value !== side.text) lines.push(`         ${side.text} = ${value}`);
  }
  return [...lines, ...formatBindings(bindings)];
}

function formatBindings(bindings: Falsehood['bindings']): string[] {
  const where = [
    ...new Map(bindings.map(({ name, value }) => [name, `${name} = ${show(value)}`])).values(),
  ];
  return where.length === 0 ? [] : [`  where  ${where.join(', ')}`];
}

function formatHint(hint: string | undefined): string[] {
  return hint === undefined ? [] : [`   hint  ${hint}`];
}

function isLiteral(text: string): boolean {
  return /^("[^"]*"|-?\d+|TRUE|FALSE)$/.test(text);
}

/** The undefined subexpression, its position, the call chain, and advice on a common slip. */
export function describeError(
  spec: Specification,
  error: EvaluationError,
  bindings: Falsehood['bindings'] = [],
): string[] {
  const end = [...formatBindings(bindings), ...formatHint(evaluationAdvice(error, spec.texts))];
  if (error.span === undefined) return end;
  const text = sourceText(spec.texts)(error.span);
  return [
    `     in: ${text}`,
    `     at  ${place(error.span)}`,
    ...error.frames.map((frame) => `   from  ${frame.operator} at ${place(frame.span)}`),
    ...end,
  ];
}
