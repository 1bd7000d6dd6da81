/**
 * Validates the shape of events from untrusted files, because the simulator trusts its types.
 * Whether an event is enabled in a given state is a separate question, and not an error: see
 * `apply`.
 */
import { type EventType, eventTypes } from '../../harness/simulation/api.ts';

type Check = (value: unknown) => boolean;

const isText: Check = (value) => typeof value === 'string';
const isCount: Check = (value) => Number.isInteger(value) && (value as number) >= 0;
const isTicks: Check = (value) => isCount(value) && (value as number) <= 2 ** 40;

const checks = {
  text: isText,
  count: isCount,
  ticks: isTicks,
  integer: Number.isSafeInteger,
  any: (value) => value !== undefined,
  nodes: (value) => Array.isArray(value) && value.every(isText),
  message: (value) =>
    isObject(value) && ['type', 'source', 'dest'].every((field) => isText(value[field])),
  kept: (value) =>
    isObject(value) &&
    (value.writes === 'cache' || (Array.isArray(value.writes) && value.writes.every(isCount))) &&
    (value.torn === undefined || isCount(value.torn)) &&
    (value.tornWrite === undefined || isCount(value.tornWrite)),
  syncError: (value) => value === 'io error' || value === 'no space',
  time: (value) => isObject(value) && isTicks(value.monotonic) && isCount(value.wall),
  rate: (value) => typeof value === 'number' && value >= 0.001 && value <= 1000,
} satisfies Record<string, Check>;

/** Describes what is wrong with an event; undefined if it is valid. */
export function eventProblem(value: unknown): string | undefined {
  if (!isObject(value) || typeof value.type !== 'string') return 'is not an object with a `type`';
  if (!Object.hasOwn(eventTypes, value.type)) {
    return `has the type ${JSON.stringify(value.type)}; the known types are ${Object.keys(eventTypes).join(', ')}`;
  }
  const shape: Record<string, keyof typeof checks> = eventTypes[value.type as EventType].fields;
  const fields = Object.entries(shape).map(([name, kind]) => ({
    name: name.replace('?', ''),
    isOptional: name.endsWith('?'),
    check: checks[kind],
  }));
  for (const { name, isOptional, check } of fields) {
    if (value[name] === undefined && isOptional) continue;
    if (!check(value[name])) return `of type ${value.type} has a missing or invalid \`${name}\``;
  }
  const names = ['type', ...fields.map(({ name }) => name)];
  const unknownName = Object.keys(value).find((name) => !names.includes(name));
  return unknownName === undefined
    ? undefined
    : `of type ${value.type} has no field \`${unknownName}\``;
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
