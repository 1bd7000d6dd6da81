/** Functions, ranges and sums, as mappings and properties need them. */

/** The function `[key \in keys |-> value(key)]`. */
export function mapOf<Key, Value>(
  keys: readonly Key[],
  value: (key: Key, index: number) => Value,
): Map<Key, Value> {
  return new Map(keys.map((key, index) => [key, value(key, index)]));
}

/** The numbers 1 to `last`. */
export const upTo = (last: number): number[] =>
  Array.from({ length: last }, (_, index) => index + 1);

export function sumOf<Item>(items: readonly Item[], amount: (item: Item) => number): number {
  return items.reduce((sum, item) => sum + amount(item), 0);
}
