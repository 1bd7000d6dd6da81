/**
 * Recognises how a specification stores its messages, from the values of a variable alone. The
 * variable is a container, or a function from channels to containers. The functions here only
 * describe and propose: no verdict rests on a name that they have guessed.
 */
import type { State } from '../../tla/spec.ts';
import { domainOf } from '../../tla/values/functions.ts';
import { intern } from '../../tla/values/intern.ts';
import { makeFunction, makeSet } from '../../tla/values/make.ts';
import {
  argumentAt,
  type FunctionValue,
  imagesOf,
  isFunction,
  type SetValue,
  Tag,
  type Value,
} from '../../tla/values/value.ts';

export interface NetworkShape {
  /** A bag is a function from each message to the number of its copies. */
  readonly container: 'set' | 'bag' | 'queue';
  /** The number of indexes that lead to a container: 0 for `msgs`, 2 for `msgs[from][to]`. */
  readonly depth: number;
}

/** One copy of a message in a network variable. */
export interface PlacedMessage {
  /** The indexes of its container. An index `<<from, to>>` counts as two. */
  readonly channel: readonly Value[];
  readonly message: Value;
}

/** A function to larger numbers, such as balances or times, is not taken for a bag. */
const copiesMax = 1000;

/**
 * The shape of a variable, from its values in some states. Undefined if the values cannot hold
 * messages. An empty bag equals an empty queue, so include states in which something was sent.
 */
export function networkShapeOf(values: readonly Value[]): NetworkShape | undefined {
  if (values.length === 0) return undefined;
  if (values.every(isSet)) return { container: 'set', depth: 0 };
  if (!values.every(isFunction)) return undefined;
  const images = [...new Set(values.flatMap(imagesOf))];
  const areCounts = images.every(
    (image) => typeof image === 'number' && image >= 0 && image <= copiesMax,
  );
  if (hasFixedDomain(values)) {
    if (areCounts) return { container: 'bag', depth: 0 };
    // A flag for each of the nodes `1..N` is a tuple, but no queue.
    if (images.every((image) => typeof image === 'boolean')) return undefined;
    const inner = networkShapeOf(images);
    if (inner !== undefined) return { ...inner, depth: inner.depth + 1 };
  }
  if (values.every(({ tag }) => tag === Tag.tuple)) return { container: 'queue', depth: 0 };
  return areCounts ? { container: 'bag', depth: 0 } : undefined;
}

function isSet(value: Value): boolean {
  return typeof value === 'object' && value.tag === Tag.set;
}

function hasFixedDomain(values: readonly FunctionValue[]): boolean {
  const first = values[0] as FunctionValue;
  const { length } = imagesOf(first);
  const isLikeFirst = (value: FunctionValue): boolean =>
    imagesOf(value).length === length &&
    imagesOf(value).every((_, index) => argumentAt(value, index) === argumentAt(first, index));
  return length > 0 && values.every(isLikeFirst);
}

/** Every copy of every message in the value. The messages of a queue are in their order. */
export function messagesIn({ container, depth }: NetworkShape, value: Value): PlacedMessage[] {
  const found: PlacedMessage[] = [];
  const visit = (part: Value, channel: readonly Value[], levels: number): void => {
    if (levels === 0) {
      for (const message of contentOf(container, part)) found.push({ channel, message });
    } else if (isFunction(part)) {
      for (const [index, image] of imagesOf(part).entries())
        visit(image, [...channel, ...partsOf(argumentAt(part, index))], levels - 1);
    }
  };
  visit(value, [], depth);
  return found;
}

/** The value of a variable whose containers are sets, with only some of its messages. */
export function filterSets(
  value: Value,
  isKept: (placed: PlacedMessage) => boolean,
  channel: readonly Value[] = [],
): Value {
  if (typeof value === 'object' && value.tag === Tag.set)
    return intern(makeSet(value.items.filter((message) => isKept({ channel, message }))));
  if (!isFunction(value)) return value;
  const images = imagesOf(value).map((image, index) =>
    filterSets(image, isKept, [...channel, ...partsOf(argumentAt(value, index))]),
  );
  return intern(makeFunction(intern(domainOf(value)) as SetValue, images));
}

function partsOf(index: Value): readonly Value[] {
  return typeof index === 'object' && index.tag === Tag.tuple ? index.items : [index];
}

function contentOf(container: NetworkShape['container'], value: Value): readonly Value[] {
  if (typeof value === 'object' && value.tag === Tag.set) return value.items;
  if (!isFunction(value)) return [];
  if (value.tag === Tag.tuple && container !== 'bag') return value.items;
  const copies: Value[] = [];
  for (const [index, count] of imagesOf(value).entries())
    for (let copy = 0; copy < Number(count); copy++) copies.push(argumentAt(value, index));
  return copies;
}

/** The shape in words, such as `a queue for each channel`. */
export function describeShape({ container, depth }: NetworkShape): string {
  return depth === 0 ? `a ${container}` : `a ${container} for each channel`;
}

const envelopeNames = {
  type: /^(m|msg_?)?(type|kind|method|tag)$/i,
  source: /^(m|msg_?)?(source|src|from|sender)$/i,
  dest: /^(m|msg_?)?(dest|destination|dst|to|receiver|recipient|target)$/i,
} as const;

export type EnvelopePart = keyof typeof envelopeNames;

/** The part of an envelope for which specifications commonly use this field, such as `mdest`. */
export function envelopePartOf(field: string): EnvelopePart | undefined {
  const parts = Object.keys(envelopeNames) as EnvelopePart[];
  return parts.find((part) => envelopeNames[part].test(field));
}

/** The fields of a record by their names. Undefined for any other value. */
export function fieldsOf(value: Value): ReadonlyMap<string, Value> | undefined {
  if (typeof value !== 'object' || value.tag !== Tag.record) return undefined;
  return new Map(value.shape.names.map(({ text }, index) => [text, value.values[index] as Value]));
}

/**
 * The type, sender and addressee of a message, as far as its fields or its channel tell them. By
 * convention, one index is the addressee, and two are the sender and the addressee.
 */
export function envelopeOf(placed: PlacedMessage): { [Part in EnvelopePart]?: Value } {
  const envelope: { [Part in EnvelopePart]?: Value } = {};
  const [dest, source] = placed.channel.toReversed();
  if (dest !== undefined) envelope.dest = dest;
  if (source !== undefined) envelope.source = source;
  for (const [field, value] of fieldsOf(placed.message) ?? []) {
    const part = envelopePartOf(field);
    if (part !== undefined) envelope[part] = value;
  }
  return envelope;
}

const networkNames =
  /msg|message|network|^net($|_|[A-Z])|chan(nel)?s?$|(in|out|mail)box|queue|wire|links?$|transit|^m_|^sent$/i;

export function isNetworkName(name: string): boolean {
  return networkNames.test(name) || /[a-z]Qs?$/.test(name);
}

/**
 * The variables that look like the network in the states of one run, with their shapes. A variable
 * qualifies by its name, or because it holds records with a sender or an addressee.
 */
export function proposeNetwork(
  variables: readonly string[],
  states: readonly State[],
): ReadonlyMap<string, NetworkShape> {
  const proposed = new Map<string, NetworkShape>();
  for (const [index, name] of variables.entries()) {
    const values = [...new Set(states.map((state) => state[index] as Value))];
    const shape = networkShapeOf(values);
    if (shape === undefined) continue;
    if (
      isNetworkName(name) ||
      values.some((value) => messagesIn(shape, value).some(hasAddressField))
    )
      proposed.set(name, shape);
  }
  return proposed;
}

/** A single queue of plain names or numbers is more often a waiting line than a network. */
export function isComposite(value: Value): boolean {
  return typeof value === 'object' && (value.tag === Tag.record || value.tag === Tag.tuple);
}

export function hasAddressField({ message }: PlacedMessage): boolean {
  const { source, dest } = envelopeOf({ channel: [], message });
  return source !== undefined || dest !== undefined;
}
