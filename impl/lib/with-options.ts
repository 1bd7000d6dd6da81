/** Declares a protocol's options, so that the runtime can refuse a change that would alter the meaning of stored data. */
import type { Protocol, ProtocolOptions } from '../protocol.ts';

/** Every option that is not changeable must be present, with its default. A new option does not compile until it is classified. */
type Resolved<Values, Changeable> = Values & {
  readonly [Name in Exclude<keyof Values, Changeable>]: unknown;
};

/** Splits the options. An option is fixed unless `changeable` names it. */
export function classified<Values extends object, Changeable extends keyof Values & string>(
  values: Resolved<Values, NoInfer<Changeable>>,
  changeable: readonly Changeable[],
): ProtocolOptions {
  const [entries, names] = [Object.entries(values), new Set<string>(changeable)];
  return {
    fixed: Object.fromEntries(entries.filter(([name]) => !names.has(name))),
    changeable: Object.fromEntries(entries.filter(([name]) => names.has(name))),
  };
}

/** The protocol with `classified` options. `growing`: see `ProtocolOptions`. */
export function withOptions<
  P extends Protocol,
  Values extends object,
  Changeable extends keyof Values & string,
>(
  protocol: P,
  values: Resolved<Values, NoInfer<Changeable>>,
  changeable: readonly Changeable[],
  growing: readonly (keyof Values & string)[] = [],
): P {
  return {
    ...protocol,
    options: { ...classified<Values, Changeable>(values, changeable), growing },
  };
}
