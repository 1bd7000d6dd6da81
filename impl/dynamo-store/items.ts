/**
 * The primary key of an item is a partition key and an optional sort key (Elhemali et al., "Amazon
 * DynamoDB", ATC 2022). The partition key alone places the item on the ring. Messages and records
 * have both in one string, the item key.
 */

/** Item keys with a sort key start with this, and so no partition key may. */
export const reservedPrefix = '\0item\0';

/**
 * Within a partition, item keys are in the order of their sort keys. The length keeps partitions
 * `a` and `ab` apart.
 */
export function itemKey(partition: string, sort: string | undefined): string {
  return sort === undefined
    ? partition
    : `${reservedPrefix}${partition.length}:${partition}${sort}`;
}

export function hasSortKey(key: string): boolean {
  // Records written before operations were validated may have other keys.
  return typeof key === 'string' && key.startsWith(reservedPrefix);
}

export function partitionOf(key: string): string {
  if (!hasSortKey(key)) return key;
  const colon = key.indexOf(':');
  const length = Number(key.slice(reservedPrefix.length, colon));
  return key.slice(colon + 1, colon + 1 + length);
}
