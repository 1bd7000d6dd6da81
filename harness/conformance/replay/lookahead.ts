/**
 * Previews the effect of each enabled event as features (features.ts). Handlers are pure, so they
 * can run before the event is chosen. Results are cached until the node or the time that it reads
 * changes. Nothing is checked here.
 */
import type { Effect, NodeId } from '../../../impl/protocol.ts';
import { trial } from '../../simulation/apply.ts';
import { nodeOfStep } from '../../simulation/enabled.ts';
import type { Event } from '../../simulation/event.ts';
import { ProgramError } from '../../simulation/program-error.ts';
import type { Answer } from '../../simulation/step.ts';
import { deepFreeze } from '../../simulation/strict.ts';
import type { NodeWorld, World, WorldOptions } from '../../simulation/world.ts';
import { ModelError } from '../mapping/dictionary.ts';
import {
  changesOf,
  comparisonsOf,
  contentOf,
  type Feature,
  kindOf,
  mix,
  type NumberField,
  numbersOf,
  shapeOf,
} from './features.ts';

export interface Preview {
  readonly shape: Feature;
  /** The shape, and the features that distinguish this step from others of that shape. */
  readonly features: readonly Feature[];
  readonly state: unknown;
  readonly effects: readonly Effect[];
  /** `idle`: the handler does nothing. `fault`: no handler runs. */
  readonly outcome: 'acts' | 'idle' | 'fault';
}

/** The previews of one node. They are valid for as long as `node` and `now` stay the same. */
interface NodeCache {
  readonly node: NodeWorld;
  /** The true time, if the protocol reads the clock. */
  readonly now: number | undefined;
  /** The numbers in the node's state, once a preview has needed them. */
  numbers?: readonly NumberField[];
  /** By message, timer or sync. */
  readonly previews: Map<unknown, Preview>;
  /** Calls and inputs, which a workload makes anew for each world, by the hash of their content. */
  readonly offers: Map<number, { readonly event: Event; readonly preview: Preview }>;
}

export class Lookahead {
  readonly #caches = new Map<NodeId, NodeCache>();

  /** The event must be enabled in this world. */
  previewOf(world: World, event: Event): Preview {
    const name = nodeOfStep(event);
    const node = name === undefined ? undefined : world.nodes.get(name);
    if (name === undefined || node === undefined) return previewWithoutAnswer(event, 'fault');
    let cache = this.#caches.get(name);
    const now = world.protocol.readsClock === true ? world.clock?.now : undefined;
    if (cache?.node !== node || cache.now !== now) {
      cache = { node, now, previews: new Map(), offers: new Map() };
      this.#caches.set(name, cache);
    }
    if (event.type === 'call' || event.type === 'input') return previewOffer(world, event, cache);
    const key = inputKey(event);
    let preview = cache.previews.get(key);
    if (preview === undefined) {
      preview = previewStep(world, event, cache);
      cache.previews.set(key, preview);
    }
    return preview;
  }
}

function inputKey(event: Event): unknown {
  if (event.type === 'deliver') return event.message;
  if (event.type === 'timer') return `timer ${event.timer}`;
  if (event.type === 'sync') return `sync ${event.outcome} ${event.tag}`;
  return event.type;
}

function previewOffer(world: World, event: Event, cache: NodeCache): Preview {
  const content = contentOf(event);
  const hash = hashOf(content, 0);
  const cached = cache.offers.get(hash);
  if (cached?.event.type === event.type && sameInOrder(contentOf(cached.event), content))
    return cached.preview;
  if (world.options.strict === true) freezeOffer(content);
  const preview = previewStep(world, event, cache);
  cache.offers.set(hash, { event, preview });
  return preview;
}

/** A handler that modifies its operation would otherwise change the event before it is taken. */
function freezeOffer(content: unknown): void {
  try {
    deepFreeze(content);
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    throw new ModelError(`the workload offers an invalid operation or input: ${error.message}`);
  }
}

/**
 * Unlike `sameData`, this tells `{a, b}` from `{b, a}`, because a handler may send its messages in
 * that order.
 */
function sameInOrder(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false;
  if (a instanceof Map || a instanceof Set) return sameInOrder([...a], [...(b as typeof a)]);
  if (Array.isArray(a))
    return (
      a.length === (b as typeof a).length &&
      a.every((item, at) => sameInOrder(item, b[at as never]))
    );
  if (Object.getPrototypeOf(a) !== Object.prototype) return false;
  const names = Object.keys(b);
  let at = 0;
  for (const name in a)
    if (name !== names[at++] || !sameInOrder(a[name as never], b[name as never])) return false;
  return at === names.length;
}

/**
 * A hash reads this many levels of a value, and this many characters of a string. A collision does
 * no harm: the contents are compared too, and the preview is computed again if they differ.
 */
const hashedDepth = 5;
const hashedLength = 48;

function hashOf(value: unknown, depth: number): number {
  let hash = typeof value === 'number' ? value | 0 : Number(value === true);
  if (typeof value === 'string')
    for (let at = Math.min(value.length, hashedLength) - 1; at >= 0; at--)
      hash = (Math.imul(hash, 31) + value.charCodeAt(at)) | 0;
  else if (typeof value === 'object' && depth < hashedDepth)
    for (const name in value) hash = mix(hash, hashOf(value[name as never], depth + 1));
  return hash;
}

function previewWithoutAnswer(event: Event, outcome: Preview['outcome']): Preview {
  const shape = kindOf(event);
  return { shape, features: [shape], state: undefined, effects: [], outcome };
}

function previewStep(world: World, event: Event, cache: NodeCache): Preview {
  let answer: Answer;
  try {
    answer = trial(lenient(world), event);
  } catch (error) {
    // The handler will throw again if the step is taken, and that is reported.
    if (error instanceof ProgramError) return previewWithoutAnswer(event, 'acts');
    throw error;
  }
  const { nodes } = world;
  const before = cache.node.state;
  const { state = before, effects = [] } = answer ?? {};
  const details = changesOf(before, state, nodes);
  const numbers = numbersOf(contentOf(event), nodes);
  if (numbers.length > 0) {
    cache.numbers ??= numbersOf(before, nodes);
    details.push(...comparisonsOf(numbers, cache.numbers));
  }
  const shape = shapeOf(event, answer);
  const features = [shape];
  for (const detail of details) features.push(mix(shape, detail));
  const isIdle = state === before && effects.length === 0;
  return { shape, features, state, effects, outcome: isIdle ? 'idle' : 'acts' };
}

const lenientOptions = new WeakMap<WorldOptions, WorldOptions>();

/** Strict checks run when a step is taken. In a preview they would only cost time. */
function lenient({
  protocol,
  options: strict,
  nodes,
  network,
  time,
  history,
  clock,
}: World): World {
  if (!lenientOptions.has(strict)) lenientOptions.set(strict, { ...strict, strict: false });
  const options = lenientOptions.get(strict) as WorldOptions;
  return { protocol, options, nodes, network, time, history, clock };
}
