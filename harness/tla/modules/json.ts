/** The module Json. File access goes through the host, and fails if the host has none. */

import { JsonError, parseJson, withExactIntegers } from '../../json.ts';
import { fieldStep } from '../../lib/text.ts';
import { EvaluationError } from '../diagnostic.ts';
import { asFunction } from '../values/functions.ts';
import { makeRecord, makeTuple, str } from '../values/make.ts';
import { isSet } from '../values/membership.ts';
import { toTlcJson } from '../values/tlc-json.ts';
import type { Str, Value } from '../values/value.ts';
import { readText, replacing, writeText } from './file-access.ts';
import { asText, binary, type NativeModule, unary, wrongArgument } from './native.ts';
import { sequenceItems } from './sequences.ts';

function toJson(value: Value): Value {
  return str(JSON.stringify(toTlcJson(value)));
}

/** A function that is not a sequence stays an object. */
function toJsonArray(value: Value): Value {
  if (isSet(value) || asFunction(value) !== undefined) return toJson(value);
  throw wrongArgument('argument', 'ToJsonArray', 'a function or a set', value);
}

/** The items of a sequence get the keys "0", "1" and so on. */
function toJsonObject(value: Value): Value {
  if (asFunction(value) === undefined)
    throw wrongArgument('argument', 'ToJsonObject', 'a function', value);
  return str(JSON.stringify({ ...(toTlcJson(value) as object) }));
}

/**
 * Converts JSON as TLC does: a string stays a string even if a model value has that name, and
 * numbers are truncated, so that logs with fractional seconds can be read. TLC keeps only the low
 * 32 bits of a large number. Here it is exact, so that milliseconds since 1970 stay ordered. An
 * integer beyond 2^53 arrives as the string of its digits, so it is an error only where it is used
 * as a number.
 */
function fromJson(json: unknown, keys: (string | number)[]): Value {
  const inner = (part: unknown, key: string | number): Value => {
    keys.push(key);
    const value = fromJson(part, keys);
    keys.pop();
    return value;
  };
  switch (typeof json) {
    case 'number':
      if (!Number.isSafeInteger(Math.trunc(json)))
        throw new TypeError(`${json} is too large${fieldOf(keys)}`);
      // Adding 0 turns -0 into 0.
      return Math.trunc(json) + 0;
    case 'boolean':
      return json;
    case 'string':
      return str(json);
    default:
  }
  if (json === null) throw new TypeError(`null has no TLA+ value${fieldOf(keys)}`);
  if (Array.isArray(json)) return makeTuple(json.map((item, i) => inner(item, i + 1)));
  const names: Str[] = [];
  const values: Value[] = [];
  for (const [name, part] of Object.entries(json as object)) {
    names.push(str(name));
    values.push(inner(part, name));
  }
  return makeRecord(names, values);
}

/** The path to a part of a value, as TLA+ selects it: `, at .peers[2].id`. */
function fieldOf(keys: readonly (string | number)[]): string {
  const path = keys.map((key) => (typeof key === 'number' ? `[${key}]` : fieldStep(key))).join('');
  return path === '' ? '' : `, at ${path}`;
}

/** `line`: the line of the file that `text` is, if the file has one value on each line. */
function parse(text: string, path: string, operator: string, line?: number): Value {
  try {
    return fromJson(parseJson(withExactIntegers(text)), []);
  } catch (error) {
    const at = line ?? (error instanceof JsonError ? error.line : undefined);
    const place = at === undefined ? path : `line ${at} of ${path}`;
    throw new EvaluationError(
      `${operator}: ${place} does not contain JSON that converts to a TLA+ value: ${(error as Error).message}`,
    );
  }
}

function deserialize(file: Value): Value {
  const path = asText(file, 'JsonDeserialize', 'argument');
  return parse(readText(path, 'JsonDeserialize'), path, 'JsonDeserialize');
}

/** One value on each line that is not empty. */
function deserializeLines(file: Value): Value {
  const operator = 'ndJsonDeserialize';
  const path = asText(file, operator, 'argument');
  const lines = readText(path, operator).split('\n');
  return makeTuple(
    lines.flatMap((line, i) => (line.trim() === '' ? [] : [parse(line, path, operator, i + 1)])),
  );
}

/** The items of a sequence, one on each line. */
export function jsonLines(values: Value, operator: string, which: string): string {
  const items = sequenceItems(values, operator, which);
  return items.map((value) => `${JSON.stringify(toTlcJson(value))}\n`).join('');
}

function write(file: Value, text: string, operator: string): true {
  const path = asText(file, operator, 'first argument');
  return writeText(path, text, operator, { ...replacing, makesFolders: true });
}

export const json: NativeModule = {
  name: 'Json',
  extends: [],
  operators: {
    ToJson: unary(toJson),
    ToJsonArray: unary(toJsonArray),
    ToJsonObject: unary(toJsonObject),
    JsonSerialize: binary((file, value) =>
      write(file, JSON.stringify(toTlcJson(value)), 'JsonSerialize'),
    ),
    JsonDeserialize: unary(deserialize),
    ndJsonSerialize: binary((file, values) =>
      write(file, jsonLines(values, 'ndJsonSerialize', 'second argument'), 'ndJsonSerialize'),
    ),
    ndJsonDeserialize: unary(deserializeLines),
  },
};
