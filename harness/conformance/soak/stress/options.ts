/**
 * Derives further options from those of a cluster: the defaults, and other values for the
 * changeable ones.
 */
import type { Protocol } from '../../../../impl/protocol.ts';
import { changedOptions } from '../../run/other-options.ts';

export type Options = Readonly<Record<string, unknown>>;

export interface Builder {
  readonly build: (options: Options) => Protocol;
  readonly isKept: (option: string) => boolean;
}

/** A fixed option `a.b` is the field `b` of the option `a`. */
export function optionsOf({ options }: Protocol): Options {
  return Object.entries({ ...options?.changeable, ...options?.fixed }).reduce<Options>(
    (all, [name, value]) => withValue(all, name.split('.'), value),
    {},
  );
}

export function isRecord(value: unknown): value is Options {
  return typeof value === 'object' && value !== null && value.constructor === Object;
}

export function isDuration(name: string): boolean {
  return /ticks|timeout/i.test(name);
}

/** Undefined removes the field. */
function withValue(options: Options, [name = '', ...rest]: readonly string[], value: unknown) {
  const inner: unknown =
    rest.length === 0 ? value : withValue((options[name] ?? {}) as Options, rest, value);
  if (Array.isArray(options)) return options.with(Number(name), inner) as unknown as Options;
  const { [name]: _, ...others } = options;
  return inner === undefined ? others : { ...options, [name]: inner };
}

/** The numbers and flags among the options, at any depth, by their dotted names. */
function scalarsOf(value: unknown, name?: string): (readonly [string, number | boolean])[] {
  if (typeof value === 'number' || typeof value === 'boolean') return [[name ?? '', value]];
  if (!isRecord(value) && !Array.isArray(value)) return [];
  return Object.entries(value).flatMap(([field, inner]) =>
    scalarsOf(inner, name === undefined ? field : `${name}.${field}`),
  );
}

/** Undefined if the protocol refuses the options. */
function tryBuild({ build }: Builder, options: Options): Protocol | undefined {
  try {
    return build(options);
  } catch {
    return undefined;
  }
}

/**
 * The options with the default of each number and flag for which the protocol's `options` show one.
 */
export function defaultOptions(protocol: Protocol, builder: Builder): Options {
  let options = optionsOf(protocol);
  const names = scalarsOf(options).flatMap(([name]) => (builder.isKept(name) ? [] : [name]));
  // A default may be valid only beside another one, so the second round tries again.
  for (const name of [...names, ...names]) {
    const built = tryBuild(builder, withValue(options, name.split('.'), undefined));
    const value = built && new Map(scalarsOf(optionsOf(built))).get(name);
    if (value !== undefined) options = withValue(options, name.split('.'), value);
  }
  return options;
}

/**
 * The cluster with every changeable flag inverted, and every number halved or doubled, as far as
 * the protocol accepts that. Durations only grow, because a timeout below the round trip stops any
 * protocol.
 */
export function withOtherOptions(
  protocol: Protocol,
  builder: Builder,
  prefersLess: boolean,
): { readonly restarted: Protocol; readonly changes: readonly string[] } {
  let options = optionsOf(protocol);
  let restarted = protocol;
  const changes: string[] = [];
  for (const [name, old] of scalarsOf(protocol.options?.changeable)) {
    if (builder.isKept(name)) continue;
    for (const value of otherValues(old, prefersLess && !isDuration(name))) {
      const next = withValue(options, name.split('.'), value);
      const built = tryBuild(builder, next);
      if (built === undefined || changedOptions(restarted, built).length === 0) continue;
      [options, restarted] = [next, built];
      changes.push(`${name} ${old} -> ${value}`);
      break;
    }
  }
  return { restarted, changes };
}

function otherValues(value: number | boolean, prefersLess: boolean): readonly unknown[] {
  if (typeof value === 'boolean') return [!value];
  if (value === Number.POSITIVE_INFINITY) return [2 ** 16];
  const more = 2 * value || 1;
  const less = Number.isInteger(value) ? Math.floor(value / 2) : value / 2;
  return prefersLess && less > 0 ? [less, more] : [more];
}
