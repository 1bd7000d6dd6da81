/** The table-driven test of a protocol's option validation. */
import { expect } from 'vitest';

/**
 * `create` throws a RangeError with the text for each case, and accepts the `valid` options, which
 * are just inside a limit.
 */
export function expectRefusedOptions<Options>(
  create: (options: Options) => unknown,
  cases: readonly (readonly [options: NoInfer<Options>, text: string])[],
  valid: readonly NoInfer<Options>[] = [],
): void {
  for (const [options, text] of cases)
    for (const wanted of [RangeError, text])
      expect(() => create(options), JSON.stringify(options)).toThrow(wanted);
  for (const options of valid) expect(() => create(options)).not.toThrow();
}
