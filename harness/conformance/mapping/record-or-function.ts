/**
 * Detects the most common mistake in a mapping: a plain object where the specification has a
 * function over model values. The object becomes a record with string fields, which prints almost
 * like the function but never equals it. The record may be intended, so this is only a remark on a
 * failure, not an error.
 */
import type { World } from '../../simulation/world.ts';
import type { Spec } from '../../tla/spec.ts';
import { ModelValue } from '../../tla/values/value.ts';
import type { Mapping } from '../model/mapping.ts';
import { abstractionOf } from './dictionary.ts';

/** One remark for each variable that contains such an object. */
export function remarksOnRecords(spec: Spec, mapping: Mapping, world: World): readonly string[] {
  return remarksOnObjects(spec, plainOf(mapping, world));
}

/** The same for the values of the variables. */
export function remarksOnObjects(
  spec: Spec,
  values: Readonly<Record<string, unknown>>,
): readonly string[] {
  const isModelValue = (name: string) => spec.toValue(name) instanceof ModelValue;
  return Object.entries(values).flatMap(([variable, plain]) => {
    const keys = suspectIn(plain, isModelValue);
    if (keys === undefined) return [];
    const names = `${keys.join(', ')} ${keys.length === 1 ? 'is a model value' : 'are model values'}`;
    return [
      `${variable} has a plain object with the ${keys.length === 1 ? 'key' : 'keys'} ${keys.join(', ')}. ` +
        `That is a record, whose fields are strings, but ${names}: use a Map for a function over them.`,
    ];
  });
}

/** The mapping with each such object replaced by a Map, which is most likely what was meant. */
export function withFunctions(spec: Spec, mapping: Mapping): Mapping {
  const isModelValue = (name: string) => spec.toValue(name) instanceof ModelValue;
  return {
    ...mapping,
    abstraction: (world) =>
      mapValues(mapping.abstraction(world), (plain) => asFunctions(plain, isModelValue)),
  };
}

function asFunctions(plain: unknown, isModelValue: (name: string) => boolean): unknown {
  const inner = (part: unknown) => asFunctions(part, isModelValue);
  if (typeof plain !== 'object' || plain === null) return plain;
  if (Array.isArray(plain)) return plain.map(inner);
  if (plain instanceof Set) return new Set([...plain].map(inner));
  if (plain instanceof Map)
    return new Map([...plain].map(([key, part]) => [inner(key), inner(part)]));
  const keys = Object.keys(plain);
  const fields = mapValues(plain as Readonly<Record<string, unknown>>, inner);
  return keys.length > 0 && keys.every(isModelValue) ? new Map(Object.entries(fields)) : fields;
}

function mapValues(
  fields: Readonly<Record<string, unknown>>,
  change: (value: unknown) => unknown,
): Readonly<Record<string, unknown>> {
  return Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, change(value)]));
}

function plainOf(mapping: Mapping, world: World): Readonly<Record<string, unknown>> {
  try {
    return abstractionOf(mapping, world);
  } catch {
    return {}; // This error is already reported as the failure.
  }
}

/** The keys of the first object whose keys are all model values. */
function suspectIn(
  plain: unknown,
  isModelValue: (name: string) => boolean,
): readonly string[] | undefined {
  if (typeof plain !== 'object' || plain === null) return undefined;
  const isList = plain instanceof Map || plain instanceof Set || Array.isArray(plain);
  const keys = isList ? [] : Object.keys(plain);
  if (keys.length > 0 && keys.every(isModelValue)) return keys;
  const parts: Iterable<unknown> = isList ? plain.values() : Object.values(plain);
  for (const part of parts) {
    const found = suspectIn(part, isModelValue);
    if (found !== undefined) return found;
  }
  return undefined;
}
