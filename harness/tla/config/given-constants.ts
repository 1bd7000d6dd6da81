/** Replaces constants of a configuration by plain data, for runs whose constants are generated. */
import { fromPlain } from '../values/convert.ts';
import { intern } from '../values/intern.ts';
import { modelValue } from '../values/make.ts';
import type { Config } from './config.ts';
import type { Assignment, ConfigValue } from './entries.ts';

/** Values for constants, by name, as plain data (see `Spec.toValue`). */
export type GivenConstants = Readonly<Record<string, unknown>>;

/**
 * If the configuration gives a constant model values, names in its new value are model values too.
 * Throws TypeError for data that is not a TLA+ value.
 */
export function withConstants(config: Config, given: GivenConstants): Config {
  const isReplaced = ({ name }: Pick<Assignment, 'name'>) => Object.hasOwn(given, name.name);
  for (const { name, value } of config.constants.filter(isReplaced))
    if (hasModelValue(value)) declareNames(given[name.name]);
  const span = { file: config.file, line: 1, column: 1, endLine: 1, endColumn: 1 };
  const assignments = Object.entries(given).map(
    ([name, plain]): Assignment => ({
      name: { name, span },
      args: [],
      value: { kind: 'computed', compute: () => intern(fromPlain(plain)), span },
    }),
  );
  return {
    ...config,
    // They come last, so that the configuration's own model values exist by then.
    constants: [...config.constants.filter((entry) => !isReplaced(entry)), ...assignments],
    overrides: config.overrides.filter((entry) => !isReplaced(entry)),
  };
}

function hasModelValue(value: ConfigValue): boolean {
  return value.kind === 'modelValue' || (value.kind === 'set' && value.items.some(hasModelValue));
}

/**
 * A name with an underscore stays a string, because TLC would read `a_b` as a typed model value.
 */
function declareNames(plain: unknown): void {
  if (plain instanceof Set) for (const item of plain) declareNames(item);
  else if (typeof plain === 'string' && /^[A-Za-z][A-Za-z0-9]*$/.test(plain)) modelValue(plain);
}
