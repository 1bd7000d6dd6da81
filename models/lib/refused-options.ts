/** A scenario for the validation of a protocol's options, which no run can reach. */
import { type Scenario, scenario } from 'lockstep/model';

/**
 * `create` must throw a RangeError for each of the `cases`, with a message that contains the text. It must accept the
 * `valid` options, which are typically just inside a limit.
 */
export function refusedOptions<Options>(
  create: (options: Options) => unknown,
  cases: readonly (readonly [options: Options, text: string])[],
  valid: readonly Options[] = [],
): Scenario {
  const isRefused = ([options, text]: (typeof cases)[number]): boolean => {
    try {
      create(options);
      return false;
    } catch (error) {
      return error instanceof RangeError && error.message.includes(text);
    }
  };
  return scenario('invalid options are refused')
    .from('the documentation of the options')
    .check(() => {
      for (const options of valid) create(options);
      const accepted = cases.find((one) => !isRefused(one));
      return accepted && `${JSON.stringify(accepted[0])} is not refused with "${accepted[1]}"`;
    });
}
