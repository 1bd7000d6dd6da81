/**
 * Compares two or three spec states down to the innermost path that differs, such as
 * `log[s1][2].term`. Used only for reports. It omits nothing but equal parts.
 */

import type { Spec, State } from '../../tla/spec.ts';
import { show } from '../../tla/values/print.ts';
import {
  argumentAt,
  imagesOf,
  isFunction,
  type SetValue,
  Tag,
  type Value,
} from '../../tla/values/value.ts';
import { columns, indent } from '../lib/text.ts';

/** A path at which the states differ. `values` has the printed value for each state. */
export interface Difference {
  readonly variable: string;
  /** A TLA+ expression that can be pasted into the REPL, such as `votedFor[s1]`. */
  readonly path: string;
  readonly values: readonly string[];
}

/**
 * All innermost paths at which the states differ. Sets are shown by the elements added to and
 * removed from the first.
 */
export function differences(
  spec: Spec,
  states: readonly State[],
  showSets: ShowSets = setTexts,
): readonly Difference[] {
  return spec.variables.flatMap((variable, index) => {
    const found: Difference[] = [];
    const values = states.map((state) => state[index] as Value);
    collect({ variable, path: variable, showSets }, values, found);
    return found;
  });
}

/**
 * Like `differences`, for two values. Each `path` is relative to the value, such as `[s1].term`.
 */
export function placesApart(
  a: Value,
  b: Value,
  showSets: ShowSets = setTexts,
): readonly Difference[] {
  const found: Difference[] = [];
  collect({ variable: '', path: '', showSets }, [a, b], found);
  return found;
}

/** The variables in which two states differ. */
export function differingVariables(spec: Spec, a: State, b: State): readonly string[] {
  return spec.variables.filter((_, index) => a[index] !== b[index]);
}

/**
 * Descends into functions and records of one domain, and appends whatever else differs to `found`.
 */
function collect(
  { variable, path, showSets }: { variable: string; path: string; showSets: ShowSets },
  values: readonly Value[],
  found: Difference[],
): void {
  const first = values[0] as Value;
  if (values.every((value) => value === first)) return;
  if (sameDomain(values)) {
    for (let i = 0; i < imagesOf(first as never).length; i++) {
      const images = values.map((value) => imagesOf(value as never)[i] as Value);
      collect({ variable, path: `${path}${selectorText(first, i)}`, showSets }, images, found);
    }
    return;
  }
  const sets = values.filter(isEnumerated);
  const texts = sets.length === values.length ? showSets(sets) : values.map(show);
  found.push({ variable, path, values: texts });
}

function sameDomain(values: readonly Value[]): boolean {
  const [first, ...others] = values;
  if (first === undefined || !isFunction(first)) return false;
  return others.every((other) => {
    if (!isFunction(other) || imagesOf(other).length !== imagesOf(first).length) return false;
    return imagesOf(first).every((_, i) => argumentAt(first, i) === argumentAt(other, i));
  });
}

/** The text that selects the image with this index: `.term` in a record, or else `[s1]`. */
export function selectorText(value: Value, i: number): string {
  if (!isFunction(value)) return '';
  const argument = argumentAt(value, i);
  if (value.tag === Tag.record && typeof argument === 'object' && argument.tag === Tag.str) {
    return `.${argument.text}`;
  }
  return `[${show(argument)}]`;
}

function isEnumerated(value: Value): value is SetValue {
  return typeof value === 'object' && value.tag === Tag.set;
}

/** Prints the sets that the compared states have in one place, with one text for each. */
type ShowSets = (sets: readonly SetValue[]) => readonly string[];

/** Shows each set with `...` in place of the elements that all of them have. */
export function withoutCommon(sets: readonly SetValue[]): readonly string[] {
  return sets.map(({ items }) => {
    const distinctive = items.filter((item) => sets.some((other) => !other.items.includes(item)));
    return `{${[...distinctive.map(show), ...(distinctive.length < items.length ? ['...'] : [])].join(', ')}}`;
  });
}

/**
 * Shows how each set differs from the first, because sets of messages grow to dozens of records.
 */
function setTexts(sets: readonly SetValue[]): readonly string[] {
  const first = sets[0] as SetValue;
  return sets.map((set, index) => {
    if (index === 0) return first.items.length > 3 ? `a set of ${first.items.length}` : show(first);
    const added = set.items
      .filter((item) => !first.items.includes(item))
      .map((item) => `+ ${show(item)}`);
    const removed = first.items
      .filter((item) => !set.items.includes(item))
      .map((item) => `- ${show(item)}`);
    return added.length + removed.length === 0 ? 'the same' : [...added, ...removed].join('  ');
  });
}

/** A state as a table, with one line for each variable. */
export function stateLines(spec: Spec, state: State): readonly string[] {
  return indent(columns(spec.variables.map((name, i) => [name, show(state[i] as never)])));
}
