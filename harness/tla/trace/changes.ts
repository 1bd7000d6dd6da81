/**
 * Describes the difference between two values of a variable, by path:
 * `phase[rm1]: "working" -> "prepared"`. Sets and function domains list additions and removals, and
 * sequences list appended items. Large values are abbreviated.
 */
import { fieldStep } from '../../lib/text.ts';
import { show, showPretty } from '../values/print.ts';
import {
  argumentAt,
  type FunctionValue,
  imagesOf,
  isFunction,
  Tag,
  type Value,
} from '../values/value.ts';

/** With more differences than this in one variable, the new value is shown whole. */
const differencesMax = 4;

/** Longer values are abbreviated in the middle. */
const charactersMax = 2000;

/** `x = 1`, on several lines if it takes them. */
export function whole(name: string, value: Value): string {
  return `${name} = ${folded(showPretty(value, 8 + name.length))}`;
}

function folded(text: string): string {
  if (text.length <= charactersMax) return text;
  const half = charactersMax / 2;
  return `${text.slice(0, half)} … (${text.length - charactersMax} characters more) … ${text.slice(-half)}`;
}

/** Lines; none if the values are the same. */
export function changesOf(name: string, before: Value, after: Value): string[] {
  if (before === after) return [];
  const differences = differencesIn(name, before, after);
  if (differences === undefined || differences.length > differencesMax) return [whole(name, after)];
  return differences;
}

function differencesIn(path: string, before: Value, after: Value): string[] | undefined {
  if (before === after) return [];
  if (typeof before !== 'object' || typeof after !== 'object') return simple(path, before, after);
  if (before.tag === Tag.set && after.tag === Tag.set) {
    const old = new Set(before.items);
    const kept = new Set(after.items);
    return [
      ...after.items
        .filter((item) => !old.has(item))
        .map((item) => `${path}: + ${folded(show(item))}`),
      ...before.items
        .filter((item) => !kept.has(item))
        .map((item) => `${path}: - ${folded(show(item))}`),
    ];
  }
  if (!isFunction(before) || !isFunction(after)) return simple(path, before, after);
  const oldImages = imagesOf(before);
  const newImages = imagesOf(after);
  if (
    before.tag === Tag.tuple &&
    after.tag === Tag.tuple &&
    newImages.length > oldImages.length &&
    oldImages.every((item, i) => item === newImages[i])
  ) {
    return newImages
      .slice(oldImages.length)
      .map((item) => `${path}: appended ${folded(show(item))}`);
  }
  if (before.tag === Tag.tuple && after.tag === Tag.tuple && oldImages.length !== newImages.length)
    return undefined;
  return differencesByArgument(path, before, after);
}

/** Compares the images of common arguments, and lists the others as added or removed. */
function differencesByArgument(
  path: string,
  before: FunctionValue,
  after: FunctionValue,
): string[] | undefined {
  const images = imagesOf(after);
  const left = new Map(imagesOf(before).map((image, i) => [argumentAt(before, i), { image, i }]));
  // Without a common argument it is another function, and better shown whole.
  if (!images.some((_, i) => left.has(argumentAt(after, i)))) return undefined;
  const lines: string[] = [];
  for (const [i, image] of images.entries()) {
    const argument = argumentAt(after, i);
    const old = left.get(argument);
    left.delete(argument);
    const inner =
      old === undefined
        ? [`${path}: + ${folded(entry(argument, image))}`]
        : differencesIn(`${path}${step(after, i)}`, old.image, image);
    if (inner === undefined) return undefined;
    lines.push(...inner);
  }
  for (const [argument, { image }] of left)
    lines.push(`${path}: - ${folded(entry(argument, image))}`);
  return lines;
}

function entry(argument: Value, image: Value): string {
  return `${show(argument)} :> ${show(image)}`;
}

/** One line if the values fit there; the path may be long, where a message is an argument. */
function simple(path: string, before: Value, after: Value): string[] | undefined {
  const line = `${show(before)} -> ${show(after)}`;
  return line.length > 110 ? undefined : [`${path}: ${line}`];
}

function step(f: FunctionValue, i: number): string {
  const argument = argumentAt(f, i);
  if (f.tag === Tag.record && typeof argument === 'object' && argument.tag === Tag.str)
    return fieldStep(argument.text);
  return `[${show(argument)}]`;
}
