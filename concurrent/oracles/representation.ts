/**
 * Recognises an observed state that has the right content in the wrong type. That is a mistake of
 * `observe`, not of the code.
 */
import type { State } from '../../harness/tla/spec.ts';
import { show } from '../../harness/tla/values/print.ts';
import {
  argumentAt,
  imagesOf,
  isFunction,
  Tag,
  type Value,
} from '../../harness/tla/values/value.ts';
import type { Place } from '../../harness/validation/trace/state-path.ts';

/** Describes the difference, if `observed` resembles an `allowed` state without being one. */
export function wrongRepresentation(
  allowed: readonly State[],
  observed: State,
  places: readonly Place[],
): string | undefined {
  const differing = (state: State): readonly Place[] =>
    places.filter(({ variable }) => state[variable] !== observed[variable]);
  if (allowed.some((state) => differing(state).length === 0)) return undefined;
  const near = allowed.find((state) =>
    places.every(({ variable }) => resembles(state[variable]!, observed[variable]!)),
  );
  if (near === undefined) return undefined;
  const { text, variable } = differing(near)[0]!;
  return (
    `observe returned ${show(observed[variable]!)} for ${text}, which differs only in type from ${show(near[variable]!)} in the specification. ` +
    'Use a Set for a set, an array for a sequence and a Map for a function, and give no model value the name of a string.'
  );
}

function resembles(wanted: Value, given: Value): boolean {
  if (wanted === given) return true;
  if (typeof wanted !== 'object' || typeof given !== 'object') return false;
  if (wanted.tag === Tag.set || given.tag === Tag.set)
    return 'items' in wanted && 'items' in given && haveSameItems(wanted.items, given.items);
  if (!isFunction(wanted) || !isFunction(given)) return nameOf(wanted) === nameOf(given);
  // An array may stand for a function whose domain begins at 0.
  const isShifted = given.tag === Tag.tuple && argumentAt(wanted, 0) === 0;
  const images = new Map(
    imagesOf(given).map((image, at) => [nameOf(isShifted ? at : argumentAt(given, at)), image]),
  );
  return (
    imagesOf(given).length === imagesOf(wanted).length &&
    imagesOf(wanted).every((image, at) => {
      const other = images.get(nameOf(argumentAt(wanted, at)));
      return other !== undefined && resembles(image, other);
    })
  );
}

function haveSameItems(wanted: readonly Value[], given: readonly Value[]): boolean {
  return (
    wanted.length === given.length &&
    wanted.every((item) => given.some((other) => resembles(item, other))) &&
    given.every((other) => wanted.some((item) => resembles(item, other)))
  );
}

function nameOf(value: Value): string {
  return typeof value === 'object' && value.tag === Tag.str ? value.text : show(value);
}
