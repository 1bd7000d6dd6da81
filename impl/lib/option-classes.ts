/**
 * Declares a protocol's options, so that the runtime can refuse a change that would alter the
 * meaning of stored data.
 */
import type { Protocol, ProtocolOptions } from '../protocol.ts';

/** The names of the options: see `ProtocolOptions`. */
interface Classes<Fixed, Changeable> {
  readonly fixed: readonly Fixed[];
  readonly changeable: readonly Changeable[];
  readonly growing?: readonly NoInfer<Fixed>[];
}

/**
 * Every fixed option must be present, with its default. A new option does not compile until it is
 * classified.
 */
type Resolved<Values, Fixed extends string, Changeable> = Values & {
  readonly [Name in Fixed]: unknown;
} & {
  readonly [Name in Exclude<
    keyof Values,
    Fixed | Changeable
  > as `classify ${Name & string}`]: never;
};

/**
 * Splits the options. Other properties are left out: a caller may pass its whole configuration,
 * with a secret in it.
 */
export function classified<
  Values extends object,
  Fixed extends keyof Values & string,
  Changeable extends keyof Values & string,
>(
  values: Resolved<Values, NoInfer<Fixed>, NoInfer<Changeable>>,
  { fixed, changeable, growing = [] }: Classes<Fixed, Changeable>,
): ProtocolOptions {
  const only = (names: readonly string[]): ProtocolOptions['fixed'] =>
    Object.fromEntries(Object.entries(values).filter(([name]) => names.includes(name)));
  return { fixed: only(fixed), changeable: only(changeable), growing };
}

/** The protocol with `classified` options. */
export function withOptions<
  P extends Protocol,
  Values extends object,
  Fixed extends keyof Values & string,
  Changeable extends keyof Values & string,
>(
  protocol: P,
  values: Resolved<Values, NoInfer<Fixed>, NoInfer<Changeable>>,
  classes: Classes<Fixed, Changeable>,
): P {
  return { ...protocol, options: classified<Values, Fixed, Changeable>(values, classes) };
}
