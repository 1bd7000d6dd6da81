/**
 * The options that must not change, in the form in which a node records them in its folder and
 * sends them to its peers. Only options that both sides know are compared, so a later version may
 * add one, or make one changeable.
 */
import { createHash } from 'node:crypto';
import type { NamedValues, Protocol } from '../protocol.ts';

/** JSON values by name. */
export type FixedOptions = NamedValues<unknown>;

export interface OptionSources {
  readonly protocol: Protocol;
  readonly tickMillis?: number;
  readonly wallOriginMillis?: number;
}

/** A longer value is replaced by its hash, unless it is a growing list. */
const valueLengthMax = 512;

const hashOf = (text: string): string =>
  `sha256:${createHash('sha256').update(text).digest('hex')}`;

/** If a program stores or sends times in ticks, the clock's options are fixed too. */
export function fixedOptionsOf(sources: OptionSources): FixedOptions {
  const { protocol, tickMillis = 10, wallOriginMillis = 0 } = sources;
  const { fixed = {}, growing = [] } = protocol.options ?? {};
  const { storesTimes = protocol.readsClock } = protocol;
  const all = storesTimes === true ? { ...fixed, tickMillis, wallOriginMillis } : fixed;
  const entries = Object.entries(all).filter(([, value]) => typeof value !== 'function');
  return Object.fromEntries(
    entries.map(([name, value]) => {
      const text = JSON.stringify(value ?? null, canonical);
      if (text.length <= valueLengthMax || growing.includes(name)) return [name, JSON.parse(text)];
      return [name, hashOf(text)];
    }),
  );
}

/**
 * Other recorded names are dropped, because version 0.2.0 recorded every property that a protocol
 * was given, even a secret. The clock's stay, since stored times outlast a start without a clock.
 */
export function optionsToRecord(
  recorded: FixedOptions = {},
  ours: FixedOptions = {},
): FixedOptions {
  return { tickMillis: recorded.tickMillis, wallOriginMillis: recorded.wallOriginMillis, ...ours };
}

/** The order of an object's fields does not count. That of lists, maps and sets does. */
function canonical(_: string, value: unknown): unknown {
  if (value instanceof Map || value instanceof Set) return [...value];
  if (typeof value === 'bigint' || (typeof value === 'number' && !Number.isFinite(value)))
    return String(value);
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)));
}

export function isFixedOptions(value: unknown): value is FixedOptions {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/**
 * The options that differ, as in `copies 2, not 3`, or undefined if there are none. The lists named
 * in `growing` may be longer in `ours`.
 */
export function optionChanges(
  theirs: FixedOptions,
  ours: FixedOptions,
  growing: readonly string[] = [],
): string | undefined {
  const known = new Map(Object.entries(theirs));
  const changes = Object.entries(ours).flatMap(([name, value]) => {
    const other = known.get(name);
    // A long list was recorded as its hash before it was declared growing.
    if (
      typeof other === 'string' &&
      growing.includes(name) &&
      Array.isArray(value) &&
      value.some((_, last) => hashOf(JSON.stringify(value.slice(0, last + 1))) === other)
    )
      return [];
    const mayGrow = growing.includes(name) && Array.isArray(value) && Array.isArray(other);
    const start = JSON.stringify(mayGrow ? value.slice(0, other.length) : value);
    if (other === undefined || JSON.stringify(other) === start) return [];
    return `${name} ${JSON.stringify(other)}, not ${JSON.stringify(value)}`;
  });
  return changes.length === 0 ? undefined : changes.join('; ');
}
