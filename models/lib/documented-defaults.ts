/** Lets a model check a protocol's default options. */
import { type Scenario, scenario } from 'lockstep/model';

/**
 * The options without those that equal their documented default. The protocol then takes its own defaults, while the model's
 * properties expect the documented ones.
 */
export function withoutDefaults<Options extends object>(
  options: Options,
  documented: Partial<Options>,
): Partial<Options> {
  const given = Object.entries(options).filter(
    ([name, value]) => documented[name as keyof Options] !== value,
  );
  return Object.fromEntries(given) as Partial<Options>;
}

/** For defaults and limits that no run uses, such as a TTL of minutes. Prefer `withoutDefaults` where a run can use them. */
export function documentedDefaults<Values extends object>(
  actual: Values,
  documented: Partial<Values>,
): Scenario {
  const valuesOf = (values: Partial<Values>): string =>
    Object.keys(documented)
      .map((name) => `${name} ${JSON.stringify(values[name as keyof Values])}`)
      .join(', ');
  return scenario('defaults and limits are as documented')
    .from('the documentation of the options')
    .expect(() => valuesOf(actual), valuesOf(documented));
}
