/**
 * One instance of an object per key, as in jepsen.independent: inputs have an extra `key` field.
 * Keys never interact, so each is a partition, and every state is that of one instance.
 */
import type { AnyObject } from '../linearizability/steps.ts';

interface Keyed {
  readonly key: string;
}

export function perKey(object: AnyObject): AnyObject {
  return {
    ...object,
    partition(input: Keyed) {
      const inner = object.partition?.(input);
      return inner === undefined ? String(input.key) : `${input.key}: ${inner}`;
    },
    describe: (input: Keyed, output, outcome) =>
      `${input.key}: ${object.describe(input, output, outcome)}`,
  };
}
