/**
 * Protocol-independent features of a step, for coverage guidance: its input, its effects and its
 * state changes. Each feature is a hash. Node names, digits in names and magnitudes are ignored, so
 * the same situation at another node or in a later term has the same features. Features only steer
 * the random choice, so a collision cannot change a verdict.
 */

import type { Effect, NodeId } from '../../../impl/protocol.ts';
import type { Event } from '../../simulation/event.ts';
import type { Answer } from '../../simulation/step.ts';
import { timerKind } from '../model/common-properties.ts';

export type Feature = number;
type Nodes = ReadonlyMap<NodeId, unknown>;

/** Combines two hashes, with the constants of MurmurHash3. The result fits V8's small integers. */
export function mix(a: Feature, b: number): Feature {
  const first = (Math.imul(a ^ (a >>> 15), 0x85ebca6b) + b) | 0;
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
  return (second ^ (second >>> 16)) & 0x3fffffff;
}

/** The hash of a text without its digits, so that `r1` and `r2` have the same feature. */
export function word(text: string): Feature {
  let hash = 7;
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code < 48 || code > 57) hash = Math.imul(hash ^ code, 16_777_619);
  }
  return hash & 0x3fffffff;
}

function typeOf(content: unknown): Feature {
  const type = isObject(content) ? (content as { type?: unknown }).type : content;
  return typeof type === 'string' ? word(type) : 0;
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

/** The message, operation or input that an event carries. */
export function contentOf(event: Event): unknown {
  if (event.type === 'deliver' || event.type === 'drop' || event.type === 'duplicate')
    return event.message;
  if (event.type === 'call') return event.operation;
  return event.type === 'input' ? event.input : undefined;
}

/** The kind of an event: `deliver Vote`, `timer election`, a crash that tears a write. */
export function kindOf(event: Event): Feature {
  const type = word(event.type);
  if (event.type === 'timer') return mix(type, word(timerKind(event.timer)));
  if (event.type === 'sync') return mix(mix(type, word(event.tag)), word(event.outcome ?? ''));
  if (event.type !== 'crash' || event.kept === undefined)
    return mix(type, typeOf(contentOf(event)));
  const { writes, torn } = event.kept;
  return mix(type, word(writes === 'cache' ? writes : torn === undefined ? 'whole' : 'torn'));
}

/** The kind of an event with the kinds of its effects, in order. A broadcast is one effect. */
export function shapeOf(event: Event, answer: Answer): Feature {
  let shape = mix(kindOf(event), answer === undefined ? 0 : 1);
  let last: Feature | undefined;
  for (const effect of answer?.effects ?? []) {
    const kind = kindOfEffect(effect);
    if (kind !== last) shape = mix(shape, kind);
    last = kind;
  }
  return shape;
}

function kindOfEffect(effect: Effect): Feature {
  if (effect.kind === 'send') return typeOf(effect.message);
  if (effect.kind === 'persist') return mix(typeOf(effect.record), 1);
  return effect.kind === 'complete' ? typeOf(effect.outcome) : word(effect.kind);
}

/** A number in a state or a message. */
export interface NumberField {
  /** The hash of the nearest field name, such as `term`. */
  readonly name: Feature;
  /** The hash of all field names that lead to the number. */
  readonly path: Feature;
  readonly value: number;
}

/** Features look this many levels into a state. */
const depthMax = 3;
const entriesMax = 3;
/**
 * In a path, this stands for any index, any key of a map, and any field that is named as a node.
 */
const anyItem = 1;

/**
 * The numbers in a state or a message. Only the last item of a list and the first few entries of a
 * map are used.
 */
export function numbersOf(whole: unknown, nodes: Nodes): readonly NumberField[] {
  const collector = new NumberCollector(nodes);
  collector.visit(whole, 0, 0, 0);
  return collector.numbers;
}

class NumberCollector {
  readonly numbers: NumberField[] = [];
  readonly #nodes: Nodes;

  constructor(nodes: Nodes) {
    this.#nodes = nodes;
  }

  visit(value: unknown, path: Feature, name: Feature, depth: number): void {
    if (typeof value === 'number') this.numbers.push({ name, path, value });
    if (!isObject(value) || value instanceof Set || depth === depthMax) return;
    if (Array.isArray(value)) this.visit(value.at(-1), mix(path, anyItem), name, depth + 1);
    else if (value instanceof Map) {
      let count = 0;
      for (const item of value.values()) {
        if (count++ === entriesMax) break;
        this.visit(item, mix(path, anyItem), name, depth + 1);
      }
    } else this.#visitFields(value as Fields, path, name, depth);
  }

  #visitFields(record: Fields, path: Feature, name: Feature, depth: number): void {
    for (const key in record) {
      const field = record[key];
      if (typeof field !== 'number' && !isObject(field)) continue;
      if (this.#nodes.has(key)) this.visit(field, mix(path, anyItem), name, depth + 1);
      else this.visit(field, mix(path, word(key)), word(key), depth + 1);
    }
  }
}

type Fields = Readonly<Record<string, unknown>>;

/**
 * How the numbers of an input compare with those of the same name in the state: a stale term, a
 * later one, the same.
 */
export function comparisonsOf(
  input: readonly NumberField[],
  state: readonly NumberField[],
): Feature[] {
  const features: Feature[] = [];
  for (const received of input) {
    for (const stored of state) {
      if (stored.name !== received.name) continue;
      features.push(mix(mix(received.path, stored.path), Math.sign(received.value - stored.value)));
    }
  }
  return features;
}

/**
 * Features for each change and its direction: a number decreased, a list grew by one, a role became
 * `Leader`.
 */
export function changesOf(before: unknown, after: unknown, nodes: Nodes): Feature[] {
  const collector = new ChangeCollector(nodes);
  collector.visit(before, after, 0, 0);
  return collector.features;
}

class ChangeCollector {
  readonly features: Feature[] = [];
  readonly #nodes: Nodes;

  constructor(nodes: Nodes) {
    this.#nodes = nodes;
  }

  visit(before: unknown, after: unknown, path: Feature, depth: number): void {
    if (before === after) return;
    const change = changeOf(before, after, this.#nodes);
    if (change !== undefined) this.features.push(mix(path, change));
    if (!isObject(before) || !isObject(after) || depth > depthMax) return;
    const itemPath = mix(path, anyItem);
    if (before instanceof Map && after instanceof Map) {
      for (const [key, item] of after)
        if (before.has(key)) this.visit(before.get(key), item, itemPath, depth + 1);
    } else if (Array.isArray(before) && Array.isArray(after)) {
      // If the length has changed, the items at one index need not correspond.
      if (before.length !== after.length) return;
      for (let index = 0; index < after.length; index++)
        this.visit(before[index], after[index], itemPath, depth + 1);
    } else this.#visitFields(before as Fields, after as Fields, path, depth);
  }

  #visitFields(before: Fields, after: Fields, path: Feature, depth: number): void {
    for (const key in after) {
      if (before[key] === after[key]) continue;
      const fieldPath = mix(path, this.#nodes.has(key) ? anyItem : word(key));
      this.visit(before[key], after[key], fieldPath, depth + 1);
    }
  }
}

const numberChanges = { decreased: -1, incremented: -2, jumped: -3 } as const;

/**
 * Classifies the change between two values that are not identical. Undefined if they differ only
 * inside, or not at all.
 */
function changeOf(before: unknown, after: unknown, nodes: Nodes): Feature | undefined {
  if (typeof before === 'number' && typeof after === 'number') {
    if (after < before) return numberChanges.decreased;
    return after === before + 1 ? numberChanges.incremented : numberChanges.jumped;
  }
  if (!isObject(before) || !isObject(after))
    return mix(classOf(before, nodes), classOf(after, nodes));
  const newSize = sizeOf(after) ?? 0;
  const growth = newSize - (sizeOf(before) ?? 0);
  // Large sizes and large changes share one class, so that the number of features stays small.
  return growth === 0 ? undefined : mix(Math.min(newSize, 4), Math.max(-2, Math.min(2, growth)));
}

/** A text that looks like the member of an enumeration, such as `Leader`, and not like data. */
const wordPattern = /^[a-z][a-z -]{2,14}$/i;

/**
 * Classifies a value: null, true, false, zero, another number, a word such as `Leader`, other text,
 * a record, or a collection by size. The numbers only have to differ.
 */
function classOf(value: unknown, nodes: Nodes): Feature {
  if (typeof value === 'boolean') return value ? 1 : 2;
  if (typeof value === 'number') return value === 0 ? 3 : 4;
  if (typeof value === 'string')
    return wordPattern.test(value) && !nodes.has(value) ? word(value) : 5;
  if (!isObject(value)) return 0;
  const size = sizeOf(value);
  return size === undefined ? 6 : 7 + Math.min(size, 3);
}

function sizeOf(value: object): number | undefined {
  if (Array.isArray(value)) return value.length;
  return value instanceof Map || value instanceof Set ? value.size : undefined;
}
