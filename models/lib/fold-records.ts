/** For mappings and conditions that read a node's durable records. */
import { cached } from './cached.ts';

interface Prefix<Facts> {
  readonly facts: Facts;
  readonly longer: WeakMap<object, Prefix<Facts>>;
}

/**
 * Folds records with a pure function. Lists that begin with the same records share the work, and
 * the results' identity.
 */
export function foldRecords<Facts, Durable extends object>(
  initial: Facts,
  next: (facts: Facts, record: Durable) => Facts,
): (records: readonly unknown[]) => Facts {
  const empty: Prefix<Facts> = { facts: initial, longer: new WeakMap() };
  return cached((records: readonly unknown[]) => {
    let prefix = empty;
    for (const record of records as readonly Durable[]) {
      let longer = prefix.longer.get(record);
      if (longer === undefined) {
        longer = { facts: next(prefix.facts, record), longer: new WeakMap() };
        prefix.longer.set(record, longer);
      }
      prefix = longer;
    }
    return prefix.facts;
  });
}
