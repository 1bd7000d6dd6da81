/**
 * Writes a counterexample in TLC's `-tool` format. The error message starts with TLC's sentence and
 * continues with the engine's explanation. One message for each state follows.
 */
import {
  type CheckOutcome,
  type Counterexample,
  codeOf,
  describeOutcome,
  place,
  type Specification,
  showPretty,
  signatureOf,
  Tag,
  type TlcAction,
  type TraceState,
  tlcLocation,
  tlcSteps,
  type Value,
  type Violation,
  variableOrder,
} from '../../harness/tla/api.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { identifier, linkedLocation, printMessage, type toolCodes } from './tool-format.ts';

/** A finished check. */
export interface Checked {
  readonly spec: Specification;
  readonly outcome: CheckOutcome;
}

export function printViolations(checked: Checked): void {
  const { outcome } = checked;
  const { violation, counterexamples } = outcome;
  if (violation === undefined) return;
  for (const found of counterexamples ?? [{ ...outcome, violation }]) {
    const [code, headline] = headlineOf(checked, found);
    const text = [headline, ...explanationOf(checked, found.violation)].join('\n');
    printMessage(code, text, 'error');
    const isInitial = code === 'invariantViolatedInitially' || code === 'propertyViolatedInitially';
    if (!isInitial && found.trace.length > 0) printTrace(checked, found);
  }
}

function headlineOf(
  { spec, outcome }: Checked,
  { violation, trace }: Counterexample,
): readonly [code: keyof typeof toolCodes, text: string] {
  const { kind, name, message, span, error } = violation;
  const initial = trace.length === 1 ? trace[0] : undefined;
  const byInitial = initial && `is violated by the initial state:\n${stateText(spec, initial)}`;
  if (kind === 'assumption' && error !== undefined) return ['assumptionEvaluationFailed', message];
  if (outcome.exitCode === exitCodes.invariantEvaluation && error !== undefined)
    return ['invariantEvaluationFailed', `Evaluating an invariant failed.\n${message}`];
  const postcondition = spec.postconditions.find((each) => each.name === name);
  if (kind === 'postcondition' && postcondition !== undefined) {
    const named = `${name} at ${tlcLocation(postcondition.expr.span)}`;
    return error === undefined
      ? ['postconditionFalse', `Postcondition ${named} is false.`]
      : ['postconditionEvaluationFailed', `Evaluating postcondition ${named} failed.\n${message}`];
  }
  if (kind === 'assert') return ['assertionFailed', message];
  if (error !== undefined) return ['general', message];
  switch (kind) {
    case 'invariant':
      return byInitial === undefined
        ? ['invariantViolated', `Invariant ${name} is violated.`]
        : ['invariantViolatedInitially', `Invariant ${name} ${byInitial}`];
    case 'initial':
      return ['propertyViolatedInitially', `Property ${name} ${byInitial ?? 'is violated.'}`];
    case 'action':
      return ['actionPropertyViolated', `Action property ${name} is violated.`];
    case 'deadlock':
      return ['deadlock', 'Deadlock reached.'];
    case 'liveness':
      return ['temporalPropertyViolated', `Temporal property ${name} was violated.`];
    case 'assumption':
      return ['assumptionFalse', `Assumption ${span ? tlcLocation(span) : name} is false.`];
    default:
      return ['general', message];
  }
}

/** The lines that the ordinary report has below the message, with locations that become links. */
function explanationOf({ spec, outcome }: Checked, violation: Violation): readonly string[] {
  const { span, falsehood, error, disabled = [] } = violation;
  const counterexamples = [{ violation: { ...violation, message: '' }, trace: [] }];
  const lines = describeOutcome(spec, { ...outcome, counterexamples })
    .split('\n')
    .slice(1);
  if (lines.length === 0) return span === undefined ? [] : [`     at  ${linkedLocation(span)}`];
  const located = [falsehood, error, ...(error?.frames ?? []), ...disabled.map((d) => d.guard)];
  const spans = located.flatMap((each) => each?.span ?? []);
  return lines.map((line) => {
    const named = spans.find((each) => `${line} `.includes(` ${place(each)} `));
    return named === undefined ? line : line.replace(place(named), linkedLocation(named));
  });
}

function printTrace(checked: Checked, { trace, loop }: Counterexample): void {
  const { spec } = checked;
  const steps = tlcSteps(spec, { trace, ...(loop !== undefined && { loop }) });
  const labels = ['<Initial predicate>', ...steps.map(({ action }) => actionLabel(action))];
  if (loop === undefined)
    printMessage('behaviorSoFar', 'The behavior up to this point is:', 'error');
  else
    printMessage(
      'counterExample',
      'The following behavior constitutes a counter-example:',
      'error',
    );
  for (const [i, step] of trace.entries())
    printMessage('state', `${i + 1}: ${labels[i]}\n${stateText(spec, step)}\n`, 'state');
  if (loop === undefined) return;
  const rows = trace.slice(loop).map(({ state }) => Int32Array.from(state, codeOf));
  const first = rows[0] as Int32Array;
  if (rows.every((row) => row.every((code, i) => code === first[i]))) {
    printMessage('stuttering', `${trace.length + 1}: Stuttering`, 'state');
    return;
  }
  printMessage('backToState', `${loop + 1}: Back to state: ${labels.at(-1)}\n`, 'state');
}

/** `<Send(1,"a") line 3, col 9 to line 5, col 20 of module M>`. */
function actionLabel(action: TlcAction): string {
  const name = action.name.split('!').map(identifier).join('!');
  return `<${signatureOf({ ...action, name })} ${tlcLocation(action.span)}>`;
}

/** The variables in TLC's order, or the fields of the ALIAS. */
function stateText(spec: Specification, { state, alias }: TraceState): string {
  const fields =
    typeof alias === 'object' && alias.tag === Tag.record
      ? alias.shape.names.map(({ text }, i) => [text, alias.values[i]] as const)
      : variableOrder(spec).map((i) => [spec.variables[i]?.name, state[i]] as const);
  const bullet = fields.length === 1 ? '' : '/\\ ';
  return fields
    .map(([name, value]) => `${bullet}${name} = ${showPretty(value as Value)}`)
    .join('\n');
}
