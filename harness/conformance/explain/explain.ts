/**
 * Builds the text report of a failure: the events; the forbidden step, with its TLA+ action and TypeScript function;
 * the first false conjunct with its values; the state according to spec and code; the closest allowed step; the client
 * history; and the side likely at fault. This file only formats, and runs no check.
 */
import { explainViolation } from '../../consistency/linearizability/explain.ts';
import { alignColumns, describeEffect } from '../../simulation/describe.ts';
import type { Falsehood, Spec, State } from '../../tla/spec.ts';
import type { Span } from '../../tla/syntax/ast.ts';
import { show } from '../../tla/values/print.ts';
import { type NamedAction, showAction } from '../mapping/dictionary.ts';
import { differences, placesApart } from '../mapping/difference.ts';
import { stepsOf } from '../mapping/named-steps.ts';
import { remarksOnRecords } from '../mapping/record-or-function.ts';
import type { Forbidden, Session } from '../mapping/session.ts';
import type { Run } from '../replay/run.ts';
import { variationLines } from '../replay/variation.ts';
import type { Variation } from '../settings.ts';
import type { Consequence } from './consequence.ts';
import type { Blame } from './decide-blame.ts';
import { eventLines, stepLines } from './event-table.ts';
import { type Finding, showSequence, summaryOf } from './finding.ts';
import type { FunctionOf } from './function-of-action.ts';
import { actionsWithoutCrash } from './interrupted-steps.ts';
import { nearestSteps } from './nearest-steps.ts';

export interface Report {
  readonly story: string;
  /** The report without truncation. Present only if the tables of `story` truncate something. */
  readonly whole?: string;
}

/** Formats the report of a failing run. `reproduce` becomes its last line. */
export function formatReport(
  session: Session,
  run: Run,
  found: Finding,
  about: {
    readonly blame: Blame;
    readonly functionOf: FunctionOf;
    readonly reproduce?: string | undefined;
    readonly variation?: Variation | undefined;
  },
): Report {
  const { blame, functionOf, reproduce } = about;
  const middle = [
    ...interruptedLines(session, run, functionOf),
    ...foundLines(session, found, (action) => functionOf(action, run.steps.at(-1)?.node)),
    remarksOnRecords(session.spec, session.mapping, run.steps.at(-1)?.after ?? session.initial),
  ];
  const [story = '', whole] = [false, true].map((isWhole) =>
    [
      [capital(summaryOf(found)), ...variationLines(about.variation)],
      eventLines(session, run, { functionOf, isWhole }),
      ...middle,
      ...consequenceLines(blame.consequence, isWhole),
      [`Likely at fault: ${blame.party}`, `  ${blame.reason}.`],
      reproduce === undefined ? [] : [reproduce],
    ]
      .filter((lines) => lines.length > 0)
      .map((lines) => lines.join('\n'))
      .join('\n\n'),
  );
  return { story, ...(whole === undefined || whole === story ? {} : { whole }) };
}

function foundLines(
  session: Session,
  found: Finding,
  functionOf: FunctionOf,
): readonly (readonly string[])[] {
  const { spec } = session;
  switch (found.kind) {
    case 'step':
      return [
        sideBySide(session, found.forbidden, functionOf),
        triedLines(found.tried),
        falsehoodLines(found.falsehood),
        threeWay(spec, found.forbidden),
        nearestLines(spec, found.forbidden),
      ];
    case 'initial':
      return [initialLines(spec, found.state)];
    case 'invariant':
      return [falsehoodLines(found.falsehood), ['In the state', ...stateLines(spec, found.state)]];
    case 'property':
      return [found.details];
    case 'consistency':
    case 'condition':
      return [historyLines(found)];
    case 'settled':
    case 'scenario':
      return [];
    case 'exception':
      return [exceptionLines(found.error)];
  }
}

/** Explains why the client history is inconsistent. Empty for other findings. */
function historyLines(found: Finding): readonly string[] {
  if (found.kind === 'condition') return found.words.split('\n');
  if (found.kind !== 'consistency') return [];
  return explainViolation(found.history, found.object, found.verdict).split('\n');
}

/** The part of the report that shows the consequence of a forbidden step. */
function consequenceLines(
  consequence: Consequence | undefined,
  isWhole: boolean,
): readonly (readonly string[])[] {
  const found = consequence?.run.found;
  if (consequence === undefined || found === undefined) return [];
  const { run, start } = consequence;
  const further = run.steps.slice(start);
  const title =
    start === 0
      ? 'Consequence, in a separate run that is not compared with the specification'
      : `Consequence${further.length === 0 ? '' : ', if the run continues'}`;
  const words = historyLines(found);
  return [
    [title, ...indent(stepLines(further, isWhole))],
    [capital(summaryOf(found)), ...indent(words)],
  ];
}

function sideBySide(
  session: Session,
  forbidden: Forbidden,
  functionOf: FunctionOf,
): readonly string[] {
  const { actions, failing } = forbidden;
  const action = actions[failing];
  if (action === undefined) {
    return ['The mapping declares this event a stuttering step.'];
  }
  const rows = bothSides(session, action, functionOf);
  const others =
    actions.length > 1 ? [`It is action ${failing + 1} of: ${showSequence(actions)}`] : [];
  return ['The step that is not allowed', ...indent(columns(rows)), ...indent(others)];
}

/** Table rows for the TLA+ action and its TypeScript function. */
function bothSides(
  { spec }: Session,
  action: NamedAction,
  functionOf: FunctionOf,
): readonly (readonly string[])[] {
  const info = spec.actions.get(action.name);
  const place = functionOf(action.name);
  return [
    ['TLA+', showAction(action), info === undefined ? '' : placeOf(info.span)],
    place === undefined
      ? ['TypeScript', '(no function is tagged with this action)', '']
      : ['TypeScript', place.name, `${place.file}:${place.line}`],
  ];
}

/** Lists each earlier step that a crash interrupted. It may be the real cause of the later forbidden step. */
function interruptedLines(
  session: Session,
  { steps }: Run,
  functionOf: FunctionOf,
): readonly (readonly string[])[] {
  return steps.slice(0, -1).flatMap((step) =>
    actionsWithoutCrash(session, step).map((action) => {
      const rows = bothSides(session, action, (name) => functionOf(name, step.node));
      const undone = step.skipped.map(describeEffect).join(', ');
      return [
        `The step that a crash interrupted, event ${step.before.time}`,
        ...indent(columns([...rows, ['not done', undone]])),
      ];
    }),
  );
}

function triedLines(tried: Extract<Finding, { kind: 'step' }>['tried']): readonly string[] {
  if (tried === undefined) return [];
  const { states, attempts } = tried;
  const many = states === 1 ? '1 state explains' : `${states} states explain`;
  return [`${many} the run up to here; the steps tried from there:`, ...indent(attempts)];
}

function falsehoodLines(falsehood: Falsehood | undefined): readonly string[] {
  if (falsehood === undefined) return [];
  const { text, span, bindings, path, inNext } = falsehood;
  if (inNext === 'missing') {
    return [
      `${oneLine(text)}, ${placeOf(span)}, has no disjunct for this action`,
      '  Model checking explores only the steps of the next-state relation, so it has not seen this one.',
    ];
  }
  const rows = sideRows(falsehood);
  for (const { name, value } of bindings) rows.push(['with', name, show(value)]);
  const inside = path.map(({ name }) => name).join(' > ');
  return [
    `The first conjunct that is false, ${placeOf(span)}${inside === '' ? '' : ` in ${inside}`}`,
    ...indent(text.split('\n')),
    ...indent(columns(rows)),
  ];
}

/** If both sides together are longer than this, only their differences are shown. */
const sidesMax = 300;

function sideRows({ left, right }: Falsehood): string[][] {
  const sides = [left, right].flatMap((side, i) =>
    side === undefined ? [] : [{ ...side, name: i === 0 ? 'left' : 'right' }],
  );
  const whole = sides.map(({ name, text, value }) => [name, oneLine(text), show(value)]);
  if (left === undefined || right === undefined) return whole;
  if (whole.reduce((sum, [, , value = '']) => sum + value.length, 0) <= sidesMax) return whole;
  const apart = placesApart(left.value, right.value);
  if (apart.length === 0) return whole;
  return apart.flatMap(({ path, values }) =>
    sides.map(({ name, text }, i) => [name, `${oneLine(text)}${path}`, values[i] as string]),
  );
}

/** The differences between the state before, the spec's successor (if it is unique) and the code's. */
function threeWay(
  spec: Spec,
  { actions, failing, from, before, after }: Forbidden,
): readonly string[] {
  const action = actions[failing];
  const successors = action === undefined ? [] : stepsOf(spec, action, from);
  const bySpec = successors.length === 1 ? successors[0]?.state : undefined;
  const states = bySpec === undefined ? [before, after] : [before, bySpec, after];
  const names = bySpec === undefined ? ['before', 'code'] : ['before', 'spec', 'code'];
  const lines = differences(spec, states).flatMap(({ path, values }) => [
    path,
    ...indent(columns(names.map((name, i) => [name, values[i] as string]))),
  ]);
  const why =
    bySpec !== undefined || action === undefined
      ? []
      : [
          `(${action.name} ${successors.length === 0 ? 'is not enabled here' : `has ${successors.length} results here`})`,
        ];
  return [`What changed: ${names.join(', ')}`, ...indent(lines), ...indent(why)];
}

function nearestLines(spec: Spec, { before, after }: Forbidden): readonly string[] {
  const steps = nearestSteps(spec, before, after);
  if (steps === undefined)
    return ['The steps that the specification allows in this state cannot be listed.'];
  const [nearest] = steps;
  if (nearest === undefined) return ['The specification allows no step in this state.'];
  if (nearest.differing.length === 0) return [`It would have been allowed as ${nearest.text}.`];
  const lines = differences(spec, [nearest.state, after]).map(
    ({ path, values: [bySpec, byCode] }) => `${path}: ${bySpec} in the spec, ${byCode} in the code`,
  );
  return [`The closest allowed step is ${nearest.text}`, ...indent(lines)];
}

function initialLines(spec: Spec, state: State): readonly string[] {
  const candidates = spec.initialStates().map((initial) => differences(spec, [initial, state]));
  const [fewest = []] = candidates.sort((a, b) => a.length - b.length);
  const lines = fewest.map(
    ({ path, values: [bySpec, byCode] }) => `${path}: ${bySpec} in Init, ${byCode} in the code`,
  );
  return [
    'The initial state of the code differs from the closest one of the specification in',
    ...indent(lines),
  ];
}

export function stateLines(spec: Spec, state: State): readonly string[] {
  return indent(columns(spec.variables.map((name, i) => [name, show(state[i] as never)])));
}

function exceptionLines(error: Error): readonly string[] {
  const cause =
    error.cause instanceof Error ? (error.cause.stack ?? '').split('\n').slice(0, 6) : [];
  return [`${error.name}: ${error.message}`, ...indent(cause)];
}

function placeOf({ file, line, column }: Span): string {
  return `${file}:${line}:${column}`;
}

// `alignColumns` right-aligns its first column, which suits numbers. An empty first column keeps names left-aligned.
function columns(rows: readonly (readonly string[])[]): readonly string[] {
  if (rows.length === 0) return [];
  return alignColumns(rows.map((row) => ['', ...row]))
    .split('\n')
    .map((line) => line.slice(2));
}

function indent(lines: readonly string[]): readonly string[] {
  return lines.map((line) => `  ${line}`.trimEnd());
}

function oneLine(text: string): string {
  return text.replace(/\s+/g, ' ');
}

function capital(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}
