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

export function mix(a: Feature, b: number): Feature {
  const first = (Math.imul(a ^ (a >>> 15), 0x85ebca6b) + b) | 0;
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
  return (second ^ (second >>> 16)) & 0x3fffffff;
}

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

export interface NumberField {
  readonly name: Feature;
  readonly path: Feature;
  readonly value: number;
}

/** Features look this many levels into a state. */
const depthMax = 3;
const entriesMax = 3;
const anyItem = 1;

/**
 * The numbers in a state or a message. Only the last item of a list and the first few entries of a
 * map are used.
 */
export function numbersOf(whole: unknown, nodes: Nodes): readonly NumberField[] {
  const numbers: NumberField[] = [];
  const visit = (value: unknown, path: Feature, name: Feature, depth: number): void => {
    if (typeof value === 'number') numbers.push({ name, path, value });
    if (!isObject(value) || value instanceof Set || depth === depthMax) return;
    const inner = mix(path, anyItem);
    if (Array.isArray(value)) visit(value.at(-1), inner, name, depth + 1);
    else if (value instanceof Map) {
      let count = 0;
      for (const item of value.values()) {
        if (count++ === entriesMax) break;
        visit(item, inner, name, depth + 1);
      }
    } else {
      for (const key in value) {
        const item = (value as Fields)[key];
        if (typeof item !== 'number' && !isObject(item)) continue;
        if (nodes.has(key)) visit(item, inner, name, depth + 1);
        else visit(item, mix(path, word(key)), word(key), depth + 1);
      }
    }
  };
  visit(whole, 0, 0, 0);
  return numbers;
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
  for (const theirs of input) {
    for (const own of state) {
      if (own.name === theirs.name)
        features.push(mix(mix(theirs.path, own.path), Math.sign(theirs.value - own.value)));
    }
  }
  return features;
}

/**
 * Features for each change and its direction: a number decreased, a list grew by one, a role became
 * `Leader`.
 */
export function changesOf(before: unknown, after: unknown, nodes: Nodes): Feature[] {
  const features: Feature[] = [];
  const visit = (was: unknown, is: unknown, path: Feature, depth: number): void => {
    if (was === is) return;
    const change = changeOf(was, is, nodes);
    if (change !== undefined) features.push(mix(path, change));
    if (!isObject(was) || !isObject(is) || depth > depthMax) return;
    const inner = mix(path, anyItem);
    if (is instanceof Map && was instanceof Map) {
      for (const [key, item] of is) if (was.has(key)) visit(was.get(key), item, inner, depth + 1);
    } else if (Array.isArray(is) && Array.isArray(was)) {
      if (is.length !== was.length) return;
      for (let at = 0; at < is.length; at++) visit(was[at], is[at], inner, depth + 1);
    } else {
      for (const key in is) {
        const old = (was as Fields)[key];
        const now = (is as Fields)[key];
        if (old !== now) visit(old, now, nodes.has(key) ? inner : mix(path, word(key)), depth + 1);
      }
    }
  };
  visit(before, after, 0, 0);
  return features;
}

/**
 * Classifies the change between two values that are not identical. Undefined if they differ only
 * inside, or not at all.
 */
function changeOf(was: unknown, is: unknown, nodes: Nodes): Feature | undefined {
  if (typeof was === 'number' && typeof is === 'number')
    return is < was ? -1 : is === was + 1 ? -2 : -3;
  if (!isObject(was) || !isObject(is)) return mix(sortOf(was, nodes), sortOf(is, nodes));
  const [from = 0, to = 0] = [sizeOf(was), sizeOf(is)];
  return from === to ? undefined : mix(Math.min(to, 4), Math.max(-2, Math.min(2, to - from)));
}

/**
 * Classifies a value: null, true, false, zero, another number, a word such as `Leader`, other text,
 * a record, or a collection by size.
 */
function sortOf(value: unknown, nodes: Nodes): Feature {
  if (typeof value === 'boolean') return value ? 1 : 2;
  if (typeof value === 'number') return value === 0 ? 3 : 4;
  if (typeof value === 'string') return isWord.test(value) && !nodes.has(value) ? word(value) : 5;
  return isObject(value) ? 7 + Math.min(sizeOf(value) ?? -1, 3) : 0;
}
const isWord = /^[a-z][a-z -]{2,14}$/i;

function sizeOf(value: object): number | undefined {
  if (Array.isArray(value)) return value.length;
  return value instanceof Map || value instanceof Set ? value.size : undefined;
}
