/**
 * Copies, normalises and prints the values of the code under test. Types are recognised without
 * `instanceof`, because under Jest the values come from several realms.
 */

import { inspect, types } from 'node:util';
import { contentKey } from '../harness/consistency/plain.ts';
import { truncated } from '../harness/lib/text.ts';
import { printable } from '../harness/printable.ts';
import { blurSecrets, hideSecrets } from './redaction.ts';

export function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof (value as PromiseLike<unknown> | undefined)?.then === 'function';
}

function isPlainObject(value: object): boolean {
  const prototype = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** Copies arrays, plain objects, Maps and Sets at every depth. Other values go through `leaf`. */
export function copy(
  value: unknown,
  leaf: (value: unknown) => unknown = (same) => same,
  copies?: Map<object, unknown>,
): unknown {
  if (typeof value !== 'object' || value === null) return leaf(value);
  const known = copies ?? new Map<object, unknown>();
  if (known.has(value)) return known.get(value);
  const inner = (part: unknown) => copy(part, leaf, known);
  if (types.isMap(value) && value.constructor.name === 'Map') {
    const map = new Map();
    known.set(value, map);
    for (const [key, image] of value) map.set(key, inner(image));
    return map;
  }
  if (types.isSet(value) && value.constructor.name === 'Set') return new Set(value);
  if (!Array.isArray(value) && !isPlainObject(value)) return leaf(value);
  const result = Array.isArray(value) ? value.slice() : { ...value };
  known.set(value, result);
  for (const [key, part] of Object.entries(value)) Reflect.set(result, key, inner(part));
  return result;
}

/**
 * A snapshot as the plain data that the history checkers compare. A Set becomes a sorted array and
 * a Map an object, as they do in a TLA+ object. An instance of a class becomes its `toJSON()`, or
 * else its public fields. `onOpaque` is told of an instance that has neither, such as a `Response`.
 */
export function toData(
  value: unknown,
  onOpaque?: (className: string) => void,
  ancestors: readonly object[] = [],
): unknown {
  if (typeof value === 'function') return '[function]';
  if (typeof value === 'symbol') return String(value);
  if (typeof value !== 'object' || value === null) return value;
  if (ancestors.includes(value)) return '[circular]';
  const path = [...ancestors, value];
  const inner = (part: unknown) => toData(part, onOpaque, path);
  if (Array.isArray(value) || types.isTypedArray(value)) return [...value].map(inner);
  if (types.isAnyArrayBuffer(value)) return [...new Uint8Array(value)];
  if (types.isSet(value))
    return [...value].map(inner).sort((a, b) => (contentKey(a) < contentKey(b) ? -1 : 1));
  if (types.isNativeError(value) || types.isRegExp(value)) return String(value);
  if ('toJSON' in value && typeof value.toJSON === 'function') return inner(value.toJSON());
  const entries = types.isMap(value) ? [...value] : Object.entries(value);
  if (entries.length === 0 && !types.isMap(value) && !isPlainObject(value))
    onOpaque?.(String(value.constructor?.name || 'nameless instance'));
  const name = (key: unknown) => (typeof key === 'string' ? key : contentKey(inner(key)));
  return Object.fromEntries(entries.map(([key, part]) => [name(key), inner(part)]));
}

/** JSON, with Sets and Maps in the encoding of traces (harness/validation/trace/json.ts). */
export function toTraceText(data: unknown): string {
  return JSON.stringify(data, (_, value) => {
    if (types.isSet(value)) return { '#set': [...value] };
    if (types.isMap(value)) return { '#map': [...value] };
    return typeof value === 'bigint' ? { '#bigint': String(value) } : value;
  });
}

const charactersMax = 60;

/** A value on one short line. */
export function show(value: unknown): string {
  const text =
    typeof value === 'string'
      ? JSON.stringify(hideSecrets(value))
      : hideSecrets(
          types.isNativeError(value)
            ? errorText(value)
            : inspect(value, { breakLength: Infinity, compact: true, depth: 2 }),
        );
  const line = printable(text.replace(/\s*\n\s*/g, ' '));
  return truncated(line, charactersMax);
}

export function durationOf(millis: number): string {
  const units = { days: 86_400_000, hours: 3_600_000, minutes: 60_000, s: 1000 };
  const [unit, size] = Object.entries(units).find(([, length]) => millis >= length) ?? ['ms', 1];
  const count = Math.round(millis / size);
  return `${count} ${count === 1 && unit.length > 2 ? unit.slice(0, -1) : unit}`;
}

export function showCall(name: string, args: readonly unknown[]): string {
  return `${name}(${args.map(show).join(', ')})`;
}

/** `TypeError: x is not a function`, or any other thrown value as text. */
export function errorText(error: unknown): string {
  if (typeof error === 'string') return error;
  const { name = 'Error', message } = (error ?? {}) as Partial<Error>;
  return typeof message === 'string' ? `${name}: ${message}` : inspect(error);
}

/**
 * The first line of an error's message, without its numbers and ids, in quotes. Errors of one kind
 * agree on it.
 */
export function wordingOf(error: unknown): string {
  const { message = error } = Object(error);
  const [line = ''] = errorText(message).split('\n');
  return printable(JSON.stringify(line.slice(0, 200).replace(/[\w-]*\d[\w-]*/g, 'N')));
}

/** A regular expression for the start of an error's text, with any numbers in it. */
export function patternFor(text: string): RegExp {
  const start = blurSecrets(text.split('\n')[0]!).slice(0, 80);
  return new RegExp(start.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replace(/[\w-]*\d[\w-]*/g, '.+'));
}

/**
 * An error or a message in a report. Its further lines, such as the diff of an `expect`, are marked
 * as a quotation.
 */
export function quoted(error: unknown): string {
  return errorText(error).split('\n').map(printable).join('\n  > ');
}

/** An error, its causes, and the errors that they aggregate. */
export function causesOf(error: unknown): readonly unknown[] {
  const causes = new Set([error]);
  // The loop also visits the errors that it adds, and the set ends any cycle.
  for (const outer of causes) {
    const { cause, errors } = Object(outer) as Partial<AggregateError>;
    for (const inner of [cause, ...(Array.isArray(errors) ? errors : [])])
      if (inner !== undefined) causes.add(inner);
  }
  return [...causes];
}
