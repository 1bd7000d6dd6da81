/**
 * The state logged on one line of a trace: values at paths, and the elements added to or removed
 * from sets. A line is partial. What it does not mention is unknown or, if the header says so,
 * unchanged.
 */
import { printable } from '../../printable.ts';
import type { Spec, State } from '../../tla/spec.ts';
import { intern } from '../../tla/values/intern.ts';
import { show } from '../../tla/values/print.ts';
import { difference, union } from '../../tla/values/sets.ts';
import { type SetValue, Tag, type Value } from '../../tla/values/value.ts';
import { fromTraceJson } from './json.ts';
import { type Place, parsePath, replacedAt, valueAt } from './state-path.ts';

export type Logged =
  | { readonly place: Place; readonly is: Value }
  /** A set that changed by exactly these elements. */
  | { readonly place: Place; readonly plus: Value; readonly minus: Value };

/** A path at which a state differs from the trace. */
export interface Mismatch {
  readonly place: string;
  readonly logged: string;
  /** `nothing` if the path does not exist in the state. */
  readonly found: string;
}

/** Throws TypeError, with the path, for an invalid path or value. */
export function parseLogged(spec: Spec, json: unknown): readonly Logged[] {
  if (json === undefined) return [];
  if (typeof json !== 'object' || json === null || Array.isArray(json)) {
    throw new TypeError('the state must be an object that maps variables or paths to values');
  }
  return Object.entries(json).map(([text, value]) => {
    const place = parsePath(spec, text);
    try {
      return parseOne(spec, place, value);
    } catch (error) {
      if (error instanceof TypeError) throw new TypeError(`${text}: ${error.message}`);
      throw error;
    }
  });
}

function parseOne(spec: Spec, place: Place, json: unknown): Logged {
  if (typeof json === 'object' && json !== null && ('#plus' in json || '#minus' in json)) {
    const { '#plus': plus = [], '#minus': minus = [] } = json as Record<string, unknown>;
    const setOf = (items: unknown) => spec.toValue(fromTraceJson({ '#set': items }));
    return { place, plus: setOf(plus), minus: setOf(minus) };
  }
  return { place, is: spec.toValue(fromTraceJson(json)) };
}

/** Whether the step from `before` to `after` matches the logged state. */
export function agrees(logged: readonly Logged[], before: State, after: State): boolean {
  return logged.every((item) => {
    const value = valueAt(after, item.place);
    return value !== undefined && value === wantedAt(item, before);
  });
}

/** Whether the logged values determine every variable. */
export function isWholeState({ variables }: Spec, logged: readonly Logged[]): boolean {
  const whole = logged.filter((item) => 'is' in item && item.place.steps.length === 0);
  return whole.length === variables.length;
}

/**
 * The value that the line requires at the path. Undefined if it changes a set that did not exist.
 */
export function wantedAt(logged: Logged, before: State): Value | undefined {
  if ('is' in logged) return logged.is;
  const old = valueAt(before, logged.place);
  return old === undefined ? undefined : changed(old, logged);
}

function changed(old: Value, { plus, minus }: { plus: Value; minus: Value }): Value | undefined {
  if (!isSet(old)) return undefined;
  return intern(difference(union(old, plus), minus));
}

/**
 * Applies the logged values to `before`. Returns undefined if a path does not exist. If unmentioned
 * state is unchanged, the result is the next state.
 */
export function withLogged(logged: readonly Logged[], before: State): State | undefined {
  const after = [...before];
  for (const item of logged) {
    const { variable, steps } = item.place;
    const value = replacedAt(after[variable] as Value, steps, (old) =>
      'is' in item ? item.is : changed(old, item),
    );
    if (value === undefined) return undefined;
    after[variable] = value;
  }
  return after;
}

/** The paths at which the state differs from the line. */
export function mismatches(
  logged: readonly Logged[],
  before: State,
  after: State,
): readonly Mismatch[] {
  return logged.flatMap((item) => {
    const found = valueAt(after, item.place);
    const wanted = wantedAt(item, before);
    if (found !== undefined && found === wanted) return [];
    const place = printable(item.place.text);
    if (isSet(found) && isSet(wanted)) return [setMismatch(place, found, wanted)];
    return [
      {
        place,
        logged: wanted === undefined ? describe(item) : show(wanted),
        found: found === undefined ? 'nothing' : show(found),
      },
    ];
  });
}

/** Message sets grow large, so only the differing elements are shown. */
function setMismatch(place: string, found: SetValue, wanted: SetValue): Mismatch {
  const without = (a: SetValue, b: SetValue): string => show(intern(difference(a, b)));
  return {
    place,
    logged: `a set that also contains ${without(wanted, found)}`,
    found: `a set that also contains ${without(found, wanted)}`,
  };
}

function isSet(value: Value | undefined): value is SetValue {
  return typeof value === 'object' && value.tag === Tag.set;
}

function describe(logged: Logged): string {
  if ('is' in logged) return show(logged.is);
  return `a set, with ${show(logged.plus)} and without ${show(logged.minus)}`;
}
