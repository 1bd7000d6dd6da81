/** A scenario for the validation of a protocol's options, which no run can reach. */
import { type Scenario, scenario } from 'lockstep/model';

/** `create` must throw a RangeError for each of these options, with a message that contains the text. */
export function refusedOptions<Options>(
  create: (options: Options) => unknown,
  cases: readonly (readonly [options: Options, text: string])[],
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
      const accepted = cases.find((one) => !isRefused(one));
      return accepted && `${JSON.stringify(accepted[0])} is not refused with "${accepted[1]}"`;
    });
}
