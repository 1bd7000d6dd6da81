/**
 * Lockstep's own format: one JSON object per operation, one per line or all in one JSON list, in
 * any order.
 *
 *     {"process":"c1","input":{"type":"put","key":"x","value":1},"invoke":0,"return":3,"outcome":"ok","output":null}
 *     {"process":"c2","input":{"type":"get","key":"x"},"invoke":1,"outcome":"info"}
 *     {"fault":"partition n1 | n2 n3","from":2.5,"to":9}
 *
 * The last line records an injected fault, which is reported but not checked; without `to` it never
 * ended. `return` is required unless the outcome is `info`. `output` is allowed only with `ok`
 * (absent means undefined). `error` and `node` are remarks, and `final` marks a final read. Other
 * fields are rejected, so that a misspelt one is not silently lost. Porcupine's operations are read
 * as well (porcupine-operations.ts).
 */
import type { Fault } from '../faults.ts';
import type { History, Operation } from '../history.ts';
import {
  type FormatProblem,
  HistoryFormatError,
  type Parsed,
  problemsMax,
} from './format-problem.ts';
import type { Accept } from './interpret.ts';
import type { Form } from './json-forms.ts';
import { fromPorcupine } from './porcupine-operations.ts';
import { formsOf, located, locatedProblems, type Source, startOf } from './source.ts';
import { asWritten, inNumbers } from './times.ts';
import { Unread, unreadIn } from './unread.ts';

const fields = new Set([
  'process',
  'input',
  'invoke',
  'return',
  'outcome',
  'output',
  'error',
  'node',
  'final',
]);

/** Parses a history. validate.ts checks whether it is well formed. */
export function parseNdjson(text: string, accept?: Accept): Parsed<History> {
  const read = readNdjson(text, accept);
  return read.ok ? { ok: true, value: read.value.history } : read;
}

/** The faults recorded in a text, or none if it cannot be parsed. */
export function readNdjsonFaults(source: Source): readonly Fault[] {
  const read = readNdjson(source);
  return read.ok ? read.value.faults : [];
}

/** The contents of a history file: the operations and the injected faults. */
export interface Recording {
  readonly history: History;
  readonly faults: readonly Fault[];
}

export function readNdjson(
  source: Source,
  accept: Accept = (operation) => operation,
): Parsed<Recording> {
  const { forms, problems } = formsAndSyntaxErrors(source);
  const withNumericTimes = inNumbers(forms);
  if (typeof withNumericTimes === 'string')
    return locatedProblems(source, [{ line: forms[0]!.line, message: withNumericTimes }]);
  const operations: Operation[] = [];
  const faults: Fault[] = [];
  // A list may be on a single line, so errors also give the operation's index.
  const isList = /^\s*\[/.test(startOf(source));
  for (const [index, { value, line }] of withNumericTimes.entries()) {
    const record = isFault(value)
      ? faultIn(value)
      : acceptedOperation(value, forms[index]!, accept);
    if (typeof record === 'string')
      problems.push({ line, message: isList ? `operation ${index}: ${record}` : record });
    else if ('label' in record) faults.push(record);
    else operations.push(record);
  }
  if (problems.length === 0)
    return { ok: true, value: { history: located(source, operations), faults } };
  return locatedProblems(source, problems.sort((a, b) => a.line - b.line).slice(0, problemsMax));
}

/** The forms that could be parsed are returned too, so that one run reports all errors. */
function formsAndSyntaxErrors(source: Source): {
  forms: readonly Form[];
  problems: FormatProblem[];
} {
  const forms: Form[] = [];
  const problems: FormatProblem[] = [];
  try {
    for (const form of formsOf(source, true)) forms.push(form);
  } catch (error) {
    if (!(error instanceof HistoryFormatError)) throw error;
    problems.push(...error.problems);
  }
  return { forms: fromPorcupine(forms), problems };
}

function acceptedOperation(value: unknown, written: Form, accept: Accept): Operation | string {
  const operation = parseOperation(value, written);
  return typeof operation === 'string' ? operation : accept(operation);
}

const isFault = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && 'fault' in value;

function faultIn({ fault, from, to = null, ...rest }: Record<string, unknown>): Fault | string {
  const [unknownField] = Object.keys(rest);
  if (unknownField !== undefined) return `a fault has no field ${JSON.stringify(unknownField)}`;
  if (typeof fault !== 'string' || typeof from !== 'number')
    return 'fault must be a string, and from must be a number';
  if (to !== null && typeof to !== 'number') return 'to must be a number';
  return { label: fault, from, to };
}

/** An operation with the remarks that ndjson allows. No verdict depends on them. */
export interface AnnotatedOperation extends Operation {
  /** Why the operation failed, or why its outcome is unknown. */
  readonly error?: string;
  /** The server that was asked. */
  readonly node?: string;
}

/**
 * One line per operation or fault, each ending in a newline. Throws TypeError for a value that JSON
 * cannot represent.
 */
export function formatNdjson(
  history: readonly AnnotatedOperation[],
  faults: readonly Fault[] = [],
): string {
  const records = faults.map(({ label, from, to }) => ({
    fault: label,
    from,
    to: to ?? undefined,
  }));
  const lines = [...history.map(formatLine), ...records.map((record) => JSON.stringify(record))];
  return lines.map((line) => `${line}\n`).join('');
}

const shown = (value: unknown) =>
  value instanceof Unread ? value.text : (JSON.stringify(value) ?? 'missing');

/**
 * Converts parsed JSON to an operation, or returns an error message. `written` has the times as
 * they are in the file.
 */
function parseOperation(value: unknown, written: Form): Operation | string {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return 'not a JSON object';
  const record = value as Record<string, unknown>;
  for (const name in record)
    if (!fields.has(name)) return `there is no field ${JSON.stringify(name)}`;
  const { process, input, invoke, outcome, output } = record;
  if (typeof process !== 'string') return `process must be a string, not ${shown(process)}`;
  if (input === undefined) return 'input is missing';
  if (typeof invoke !== 'number') return `invoke must be a number, not ${shown(invoke)}`;
  if (outcome !== 'ok' && outcome !== 'fail' && outcome !== 'info')
    return `outcome must be "ok", "fail" or "info", not ${shown(outcome)}`;
  const unread = unreadIn(input) ?? unreadIn(output);
  if (unread !== undefined) return unread.reason;
  const { return: returned } = record;
  if (outcome === 'info' && returned !== undefined)
    return 'an operation of unknown outcome must not have a return';
  if (outcome !== 'info' && typeof returned !== 'number')
    return `return must be a number, not ${shown(returned)}`;
  if (outcome !== 'ok' && output !== undefined)
    return `an operation with outcome ${outcome} must not have an output`;
  if (record.final !== undefined && typeof record.final !== 'boolean')
    return `final must be true or false, not ${shown(record.final)}`;
  // The fields are listed, not spread: repeated copying would dominate the time for a million
  // operations.
  const end = outcome === 'info' ? Number.POSITIVE_INFINITY : (returned as number);
  const time = asWritten((written.value as Record<string, unknown>).invoke);
  const operation: Operation =
    outcome === 'ok'
      ? { process, input, invoke, outcome, return: end, output, line: written.line, time }
      : { process, input, invoke, outcome, return: end, line: written.line, time };
  return record.final === true ? { ...operation, isFinal: true } : operation;
}

// Rejects values that JSON would change silently (NaN becomes null), so that another checker gets
// the same history.
function formatLine(operation: AnnotatedOperation): string {
  const { process, input, invoke, outcome, output, error, node, isFinal } = operation;
  return JSON.stringify({
    process,
    input: exact(input),
    invoke: exact(invoke),
    return: outcome === 'info' ? undefined : exact(operation.return),
    outcome,
    output: outcome === 'ok' ? exact(output) : undefined,
    error,
    node,
    final: isFinal,
  });
}

/** Returns the value, or throws TypeError if JSON cannot represent it. */
export function exact<T>(value: T): T {
  if (typeof value === 'object' && value !== null) {
    const isPlain =
      Array.isArray(value) || [null, Object.prototype].includes(Object.getPrototypeOf(value));
    if (!isPlain) throw new TypeError(`${value.constructor.name} is not plain data`);
    for (const part of Object.values(value)) exact(part);
  } else if (
    typeof value === 'function' ||
    typeof value === 'symbol' ||
    typeof value === 'bigint'
  ) {
    throw new TypeError(`JSON cannot hold a ${typeof value}`);
  } else if (typeof value === 'number' && !Number.isFinite(value)) {
    throw new TypeError(`JSON cannot hold ${value}`);
  }
  return value;
}
