/** What the ways of spoiling a history have in common. */

/** What a history lacks, from the least to the most that it has. */
export const lacks = {
  operations: 'no operation was invoked',
  success: 'no operation completed successfully',
  update: 'no operation changes anything, so there was nothing to observe; add updates',
  acknowledgement: 'no update was acknowledged, so no read could have missed one',
  observation:
    'no successful operation returns anything that depends on an update; read after writing',
  rejection: 'the check also accepts other outputs, and histories without their updates',
} as const;

export type Lack = keyof typeof lacks;

/**
 * Yields histories that a faulty system could have produced instead of the given one, the cheapest
 * first. Returns what the history lacks if it has none, and `undefined` if some were left out.
 */
export type Spoiler<Spoiled> = Generator<Spoiled, Lack | undefined>;

/** A value of the same shape that differs from `value`, or `undefined` if there is none. */
export function otherThan(value: unknown): unknown {
  if (typeof value === 'boolean') return !value;
  if (typeof value === 'number') return value + 1;
  if (typeof value === 'bigint') return value + 1n;
  if (typeof value === 'string') return `${value}'`;
  if (typeof value !== 'object' || value === null) return undefined;
  if (Array.isArray(value)) return value.length === 0 ? [0] : value.slice(0, -1);
  const fields = Object.entries(value);
  const changed = fields.map(([name, part]) => [name, otherThan(part) ?? part]);
  return fields.length === 0 ? undefined : Object.fromEntries(changed);
}
