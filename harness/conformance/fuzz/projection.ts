/**
 * The abstract state of one campaign: the joint value of a few fields on all nodes. The other views
 * compare two nodes, but a deep flaw needs three or four in one relation. With all fields, such
 * states would be too many to cover, so a projection draws a share of them.
 *
 * A field is a path of at most two names. A number counts only by its rank among the numbers of the
 * same name, and the name of a node only by that node's fields. Worlds that differ in their terms,
 * or by a renaming of the nodes, thus have the same abstract state.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import type { World } from '../../simulation/world.ts';
import { type Feature, mix, word } from '../replay/features.ts';

/** The position of a value in a node's state. */
interface Position {
  /** All names, keys and indices that lead to the value, except the names of nodes. */
  readonly path: Feature;
  /** The first names of the path, and how many names the path has. */
  readonly field: Feature;
  readonly names: number;
  /** The last name of the path. */
  readonly name: Feature;
  /** The index of the node that the value is about, as its key or as the value itself; or -1. */
  readonly about: number;
}

/** A scalar in a drawn field. */
interface Leaf {
  readonly path: Feature;
  /** For a number, the name under which it is ranked. Otherwise 0, and the value is a hash. */
  readonly scale: Feature;
  readonly value: number;
  readonly about: number;
}

const fieldNamesMax = 2;
/** These limits bound the time for one state, which may hold a long log, a deep tree or a cycle. */
const leavesMax = 200;
const valuesMax = 2_000;
const depthMax = 10;

const top: Position = { path: 1, field: 1, names: 0, name: 1, about: -1 };

export class Projection {
  readonly #indices: ReadonlyMap<unknown, number>;
  readonly #salt: number;
  readonly #share: number;
  readonly #known = new WeakMap<object, readonly Leaf[]>();
  /** How many more values of the current state may be read. */
  #valuesLeft = 0;

  /** The projection has about this `share` of the fields, and `salt` determines which. */
  constructor(nodes: readonly NodeId[], salt: number, share: number) {
    this.#indices = new Map(nodes.map((node, index) => [node, index]));
    this.#salt = salt;
    this.#share = share;
  }

  /**
   * Besides the fields, it tells which nodes are down or have unsynced writes, and whether a call
   * has ended: only then can a client be contradicted.
   */
  stateOf({ nodes, history }: World): Feature {
    const all = [...nodes.values()].map(({ state, up, disk }) => ({
      leaves: this.#leavesOf(state),
      label: Number(up) + 2 * Math.sign(disk.pending.length),
    }));
    const scales = scalesOf(all);
    const featureOf = ({ path, scale, value }: Leaf): Feature =>
      mix(path, scale === 0 ? value : rankOf(value, scales.get(scale) ?? []));
    // Sums do not depend on the order of nodes or of keys.
    for (const [index, node] of all.entries())
      for (const leaf of node.leaves)
        node.label = (node.label + mix(featureOf(leaf), Number(leaf.about === index))) | 0;
    let state = Number(history.some(({ outcome }) => outcome !== undefined));
    for (const { leaves, label } of all) {
      let withOthers = label;
      for (const leaf of leaves)
        if (leaf.about >= 0)
          withOthers = (withOthers + mix(featureOf(leaf), all[leaf.about]?.label ?? 0)) | 0;
      state = (state + mix(withOthers, 1)) | 0;
    }
    return state;
  }

  #leavesOf(state: unknown): readonly Leaf[] {
    const isObject = typeof state === 'object' && state !== null;
    const known = isObject ? this.#known.get(state) : undefined;
    if (known !== undefined) return known;
    const leaves: Leaf[] = [];
    this.#valuesLeft = valuesMax;
    this.#collect(state, top, 0, leaves);
    if (isObject) this.#known.set(state, leaves);
    return leaves;
  }

  #isFull(leaves: readonly Leaf[]): boolean {
    return leaves.length >= leavesMax || this.#valuesLeft <= 0;
  }

  #isDrawn({ field }: Position): boolean {
    return mix(this.#salt, field) % 1024 < 1024 * this.#share;
  }

  #collect(value: unknown, at: Position, depth: number, into: Leaf[]): void {
    this.#valuesLeft -= 1;
    if (depth > depthMax || (at.names === fieldNamesMax && !this.#isDrawn(at))) return;
    if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) {
      if (at.names >= fieldNamesMax || this.#isDrawn(at)) into.push(this.#leafOf(value, at));
      return;
    }
    if (Array.isArray(value) || value instanceof Set) {
      let index = 0;
      for (const item of value) {
        if (this.#isFull(into) || index >= leavesMax) return;
        // The order of nodes in a collection is mostly that of their replies, and means nothing.
        const step = this.#indices.has(item) ? 0 : ++index;
        this.#collect(item, within(at, step, at.about), depth + 1, into);
      }
    } else this.#collectEntries(value, at, depth, into);
  }

  #collectEntries(value: object, at: Position, depth: number, into: Leaf[]): void {
    const isMap = value instanceof Map;
    for (const [key, item] of isMap ? value : Object.entries(value)) {
      if (this.#isFull(into)) return;
      const node = this.#indices.get(key);
      if (node !== undefined) this.#collect(item, within(at, 0, node), depth + 1, into);
      else if (isMap) this.#collect(item, within(at, hashOf(key), at.about), depth + 1, into);
      else this.#collect(item, named(at, key), depth + 1, into);
    }
  }

  #leafOf(value: unknown, { path, name, about }: Position): Leaf {
    if (typeof value === 'number') return { path, scale: name, value, about };
    const node = this.#indices.get(value);
    return { path, scale: 0, value: node === undefined ? hashOf(value) : 0, about: node ?? about };
  }
}

function within({ path, field, names, name }: Position, step: number, about: number): Position {
  return { path: mix(path, step), field, names, name, about };
}

/** Keys that differ only in their digits, such as the slots of a log, are one field. */
function named({ path, field, names, about }: Position, key: string): Position {
  const name = word(key);
  return {
    path: mix(path, hashOf(key)),
    field: names < fieldNamesMax ? mix(field, name) : field,
    names: names + 1,
    name,
    about,
  };
}

/** Unlike `word`, it tells the values `v1` and `v2` apart. Bytes count only by their number. */
function hashOf(value: unknown): Feature {
  if (ArrayBuffer.isView(value)) return value.byteLength;
  if (typeof value === 'object') return 0;
  const text = String(value);
  let hash = text.length;
  for (let at = Math.max(0, text.length - 32); at < text.length; at++)
    hash = Math.imul(hash ^ text.charCodeAt(at), 16_777_619);
  return hash;
}

/** The distinct numbers of each name, on all nodes. */
function scalesOf(nodes: readonly { readonly leaves: readonly Leaf[] }[]): Map<Feature, number[]> {
  const scales = new Map<Feature, number[]>();
  for (const { leaves } of nodes)
    for (const { scale, value } of leaves) {
      if (scale === 0) continue;
      const numbers = scales.get(scale);
      if (numbers === undefined) scales.set(scale, [value]);
      else if (!numbers.includes(value)) numbers.push(value);
    }
  return scales;
}

function rankOf(value: number, numbers: readonly number[]): number {
  let rank = 0;
  for (const other of numbers) if (other < value) rank += 1;
  return rank;
}
