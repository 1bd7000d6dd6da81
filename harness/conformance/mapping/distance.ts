/**
 * Measures how a value lies between the value before a step and the value after it. The measures
 * order and prune a search for actions. They never decide that a step is allowed.
 */
import {
  argumentAt,
  type FunctionValue,
  imagesOf,
  isFunction,
  Tag,
  type Value,
} from '../../tla/values/value.ts';

/** A greater difference between two numbers counts as this much. */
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

/** For each place, by how much it lies beyond both its old and its new value. */
export type Overshoot = Map<string, number>;

/** Adds the numbers outside the range of a step, and the collections that are larger than it. */
export function addOvershoot(
  found: Overshoot,
  place: string,
  [from, value, to]: readonly [from: Value, value: Value, to: Value],
): void {
  if (value === from || value === to) return;
  if (haveSameDomain(value, from) && haveSameDomain(to, from)) {
    const olds = imagesOf(from as FunctionValue);
    for (const [at, image] of imagesOf(value).entries())
      addOvershoot(found, `${place}.${at}`, [olds[at] as Value, image, imagesOf(to)[at] as Value]);
    return;
  }
  const above = sizeOf(value) - Math.max(sizeOf(from), sizeOf(to));
  const below = typeof value === 'number' ? Math.min(sizeOf(from), sizeOf(to)) - value : 0;
  if (above > 0 || below > 0) found.set(place, Math.max(above, below));
}

export function haveSameDomain(value: Value, other: Value): value is FunctionValue {
  if (!isFunction(value) || !isFunction(other)) return false;
  const { length } = imagesOf(value);
  if (length !== imagesOf(other).length) return false;
  for (let index = 0; index < length; index++)
    if (argumentAt(value, index) !== argumentAt(other, index)) return false;
  return true;
}

function sizeOf(value: Value): number {
  if (typeof value !== 'object') return typeof value === 'number' ? value : 0;
  if (value.tag === Tag.set) return value.items.length;
  return isFunction(value) ? imagesOf(value).length : 0;
}
