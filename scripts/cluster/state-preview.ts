/**
 * A node's state is copied to the cluster's process several times a second, for the model's
 * `doing`, `outside` and `operator`. Copying a store of 100 MB would stall the node for longer than
 * an election timeout, so long texts of a large state are cut. The preview has only built-in Maps
 * and Sets: serialization would find those of impl/lib/collections empty.
 */

/** A state with no more characters than this keeps its texts whole. */
const charactersMax = 2 ** 22;
const textLengthMax = 256;

export function previewOf(state: unknown): unknown {
  const isSmall = charactersIn(state, new Set()) <= charactersMax;
  return shortened(state, isSmall ? Number.POSITIVE_INFINITY : textLengthMax, new Map());
}

function isContainer(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !ArrayBuffer.isView(value);
}

function charactersIn(value: unknown, seen: Set<object>): number {
  if (typeof value === 'string') return value.length;
  if (!isContainer(value) || seen.has(value)) return 0;
  seen.add(value);
  const parts =
    value instanceof Map || value instanceof Set ? value.values() : Object.values(value);
  let sum = 0;
  for (const part of parts) sum += charactersIn(part, seen);
  return sum;
}

/**
 * Keys and the elements of sets stay whole, so that sizes and look-ups are right. Shared parts stay
 * shared.
 */
function shortened(value: unknown, lengthMax: number, copies: Map<object, unknown>): unknown {
  if (typeof value === 'string') return value.slice(0, lengthMax);
  if (!isContainer(value)) return value;
  if (copies.has(value)) return copies.get(value);
  // A part that contains itself ends the recursion here.
  copies.set(value, value);
  const entry = ([key, part]: readonly [unknown, unknown]) =>
    [key, shortened(part, lengthMax, copies)] as const;
  let copy: unknown;
  if (value instanceof Map) copy = new Map([...value].map(entry));
  else if (value instanceof Set) copy = new Set(value);
  else if (Array.isArray(value)) copy = value.map((part) => shortened(part, lengthMax, copies));
  else copy = Object.fromEntries(Object.entries(value).map(entry));
  copies.set(value, copy);
  return copy;
}
