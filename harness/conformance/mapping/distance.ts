/**
 * Two measures of a state that a search for actions has reached (action-search.ts). The *distance*
 * to the goal orders the search, and the *overshoot* prunes it. They never decide that a step is
 * allowed. Both look at *places*, which are the numbers and collections within a state.
 */
import {
  argumentAt,
  type FunctionValue,
  imagesOf,
  isFunction,
  Tag,
  type Value,
} from '../../tla/values/value.ts';

/**
 * The most that one difference in size adds to a distance, so that a large number does not
 * dominate.
 */
const gapMax = 64;

/** Zero for equal values. Otherwise it grows with the number of places that differ. */
export function distanceBetween(value: Value, target: Value): number {
  if (value === target) return 0;
  if (!haveSameDomain(value, target))
    return 1 + Math.min(gapMax, Math.abs(sizeOf(value) - sizeOf(target)));
  const targets = imagesOf(target as FunctionValue);
  return imagesOf(value).reduce<number>(
    (sum, image, index) => sum + distanceBetween(image, targets[index] as Value),
    0,
  );
}

/**
 * For each place, by how much it lies beyond both its old and its new value. If a step raises a
 * term from 1 to 2, the term 5 overshoots by 3, and the term 0 by 1. Other places have no entry.
 */
export type Overshoot = Map<string, number>;

/**
 * Adds the places within `value` that overshoot. `from` and `to` are the values before and after
 * the step. A collection overshoots only by being larger than both.
 */
export function addOvershoot(
  found: Overshoot,
  place: string,
  [from, value, to]: readonly [from: Value, value: Value, to: Value],
): void {
  if (value === from || value === to) return;
  if (haveSameDomain(value, from) && haveSameDomain(to, from)) {
    const oldImages = imagesOf(from as FunctionValue);
    for (const [at, image] of imagesOf(value).entries())
      addOvershoot(found, `${place}.${at}`, [
        oldImages[at] as Value,
        image,
        imagesOf(to)[at] as Value,
      ]);
    return;
  }
  const above = sizeOf(value) - Math.max(sizeOf(from), sizeOf(to));
  const below = typeof value === 'number' ? Math.min(sizeOf(from), sizeOf(to)) - value : 0;
  if (above > 0 || below > 0) found.set(place, Math.max(above, below));
}

/** Whether both values are functions of the same arguments, so that their images correspond. */
export function haveSameDomain(value: Value, other: Value): value is FunctionValue {
  if (!isFunction(value) || !isFunction(other)) return false;
  const { length } = imagesOf(value);
  if (length !== imagesOf(other).length) return false;
  for (let index = 0; index < length; index++)
    if (argumentAt(value, index) !== argumentAt(other, index)) return false;
  return true;
}

/** A number itself, or the number of elements of a collection. Any other value has the size 0. */
function sizeOf(value: Value): number {
  if (typeof value !== 'object') return typeof value === 'number' ? value : 0;
  if (value.tag === Tag.set) return value.items.length;
  return isFunction(value) ? imagesOf(value).length : 0;
}
