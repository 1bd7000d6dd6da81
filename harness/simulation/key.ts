/**
 * Canonical keys. Two pieces of plain data have the same key exactly when they have the same
 * content, regardless of insertion order. Keys are exact, never hashes, because a search must not
 * lose a world to a collision. They are cached by object, so structure that a step shares with its
 * predecessor costs nothing. That is sound because worlds are immutable, which `strict` (world.ts)
 * enforces.
 */
import type { Envelope, NodeId } from '../../impl/protocol.ts';
import type { Disk } from './disk.ts';
import { assumptionOf, queueOf } from './link.ts';
import {
  changed,
  type Network,
  type NodeWorld,
  type RecordedOperation,
  type World,
} from './world.ts';

const texts = new WeakMap<object, string>();

/**
 * The canonical text of plain data. Two values have the same key exactly when they have the same
 * content.
 *
 * @param value JSON data, `undefined`, a bigint, a Map or a Set. A property whose value is
 * `undefined` counts as absent, as in JSON. Keys are cached by object, so the value must not be
 * modified afterwards.
 * @throws TypeError for a function, a symbol or a class instance. Their content is opaque, and
 * treating them as equal would merge different worlds.
 * @example
 * keyOf({ a: 1, b: 2 }) === keyOf({ b: 2, a: 1 }); // true
 */
export function keyOf(value: unknown): string {
  switch (typeof value) {
    case 'string':
      return quoted(value);
    case 'number':
    case 'boolean':
      return String(value); // -0 prints as 0, as it does in JSON
    case 'undefined':
      return 'undefined';
    case 'bigint':
      return `${value}n`;
    case 'object':
      return value === null ? 'null' : objectKey(value);
    default:
      throw new TypeError(`a ${typeof value} is not plain data`);
  }
}

/** Like `keyOf`, for an object that is seen only once. Caching would cost more than its key. */
export function uncachedKeyOf(value: unknown): string {
  return typeof value === 'object' && value !== null ? textOf(value, uncachedKeyOf) : keyOf(value);
}

/** Like `JSON.stringify`, with a faster path for printable ASCII without escapes. */
function quoted(text: string): string {
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code < 0x20 || code > 0x7e || code === 0x22 || code === 0x5c) return JSON.stringify(text);
  }
  return `"${text}"`;
}

function objectKey(value: object): string {
  let text = texts.get(value);
  if (text === undefined) {
    text = textOf(value);
    texts.set(value, text);
  }
  return text;
}

function textOf(value: object, partKey = keyOf): string {
  if (Array.isArray(value)) return `[${value.map(partKey).join()}]`;
  if (value instanceof Map) {
    const entries = [...value].map(([key, item]) => `${partKey(key)}:${partKey(item)}`);
    return `Map{${entries.sort().join()}}`;
  }
  if (value instanceof Set) return `Set{${[...value].map(partKey).sort().join()}}`;
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null) {
    throw new TypeError(`an instance of ${value.constructor.name} is not plain data`);
  }
  const record = value as Readonly<Record<string, unknown>>;
  let text = '';
  for (const name of Object.keys(record).sort()) {
    if (record[name] === undefined) continue;
    text += `${text === '' ? '{' : ','}${quoted(name)}:${partKey(record[name])}`;
  }
  return text === '' ? '{}' : `${text}}`;
}

/**
 * The key of a world. It covers everything except `time` and the positions of operations in the
 * history. Worlds with equal keys offer the same events, up to their order, and have the same
 * abstraction unless the mapping reads positions. So the key includes each client's operations and
 * outcomes, and `everSent` even in a network of copies.
 */
export function worldKey(world: World): string {
  return worldParts(world).join('\n');
}

/**
 * Short keys for one search: each distinct part of a world (a node, a message) is numbered the
 * first time it is seen. Keys of one numbering compare exactly as `worldKey` does and cost a tenth
 * of its memory; they mean nothing outside it. Worlds in different `context`s get different keys.
 */
export function numberedWorldKeys(): (world: World, context?: string) => string {
  const numbering = new WorldNumbering();
  // Most worlds of a run already differ in their outline. The full key is computed only when an
  // outline repeats.
  const firsts = new Map<string, { readonly world: World; key?: string }>();
  return (world, context = '') => {
    const outline = `${context}\n${outlineOf(world)}`;
    const first = firsts.get(outline);
    if (first === undefined) {
      firsts.set(outline, { world });
      return outline;
    }
    first.key ??= numbering.keyOf(first.world);
    const key = numbering.keyOf(world);
    return key === first.key ? outline : `${context}\n${key}`;
  };
}

/**
 * A cheap summary that is equal for worlds with equal keys. It has no semicolon, so it never equals
 * a numbered key.
 */
function outlineOf({ network, history, nodes, clock }: World): string {
  let hash = 0;
  for (const { disk, records, timers, clock: own } of nodes.values()) {
    const size = 1024 * records.length + 32 * timers.size + disk.pending.length;
    hash = (Math.imul(hash, 0x01000193) + size + (own?.reading ?? 0)) & 0x3fffffff;
  }
  return `${network.everSent.length} ${network.inFlight.length} ${history.length} ${clock?.now} ${hash}`;
}

export class WorldNumbering {
  readonly #numbers = new Map<string, string>();
  readonly #sent = new WeakMap<readonly Envelope[], string>();
  readonly #nodes = new WeakMap<NodeWorld, string>();
  readonly #disks = new WeakMap<Disk, string>();
  /** The first object seen for each number. */
  readonly #firstNodes = new Map<string, NodeWorld>();
  readonly #firstSent = new Map<string, readonly Envelope[]>();
  readonly #firstMessages = new Map<string, Envelope>();

  keyOf(world: World): string {
    const { network, history, nodes } = world;
    let key = `${this.#ofSent(network.everSent)};${this.#ofText(flightKey(world))}`;
    key += `;${this.#ofText(blockedKey(network))};${this.#ofText(historyKey(history))}`;
    for (const node of nodes.values()) key += `;${this.#ofNode(node)}`;
    return world.clock === undefined ? key : `${key};${keyOf(world.clock)}`;
  }

  /**
   * An equal world built from the node and message objects that were seen first, so that their
   * cached results apply. Equal nodes with different names stay separate, because a node's state
   * need not contain its name.
   */
  shared(world: World): World {
    const nodes = new Map<NodeId, NodeWorld>();
    for (const [name, node] of world.nodes)
      nodes.set(name, firstOf(this.#firstNodes, `${name} ${this.#ofNode(node)}`, node));
    const { inFlight, everSent, blocked } = world.network;
    const key = this.#ofSent(everSent);
    const sent =
      this.#firstSent.get(key) ??
      everSent.map((message) =>
        firstOf(this.#firstMessages, this.#ofText(keyOf(message)), message),
      );
    firstOf(this.#firstSent, key, sent);
    this.#sent.set(sent, key);
    return changed(world, { nodes, network: { inFlight, everSent: sent, blocked } });
  }

  #ofText(part: string): string {
    let number = this.#numbers.get(part);
    if (number === undefined) {
      number = this.#numbers.size.toString(36);
      this.#numbers.set(part, number);
    }
    return number;
  }

  #ofNode(node: NodeWorld): string {
    let number = this.#nodes.get(node);
    if (number === undefined) {
      const { disk, ...rest } = node;
      number = this.#ofText(`${this.#ofDisk(disk)} ${textOf(rest)}`);
      this.#nodes.set(node, number);
    }
    return number;
  }

  /**
   * Files can be long and rarely change, so their bytes are numbered directly, without building a
   * key from them.
   */
  #ofDisk(disk: Disk): string {
    let number = this.#disks.get(disk);
    if (number === undefined) {
      const { inodes, ...rest } = disk;
      const files = [...inodes].map(([inode, bytes]) => `${inode}:${this.#ofText(bytes)}`);
      number = this.#ofText(`${files.sort().join()} ${textOf(rest)}`);
      this.#disks.set(disk, number);
    }
    return number;
  }

  #ofSent(everSent: readonly Envelope[]): string {
    let messages = this.#sent.get(everSent);
    if (messages === undefined) {
      messages = everSent
        .map((message) => this.#ofText(keyOf(message)))
        .sort()
        .join();
      this.#sent.set(everSent, messages);
    }
    return messages;
  }
}

function firstOf<T>(known: Map<string, T>, key: string, item: T): T {
  const first = known.get(key);
  if (first !== undefined) return first;
  known.set(key, item);
  return item;
}

function worldParts(world: World): string[] {
  const parts = [sentKey(world.network), flightKey(world), blockedKey(world.network)];
  parts.push(historyKey(world.history));
  for (const node of world.nodes.values()) parts.push(nodeKey(node));
  if (world.clock !== undefined) parts.push(keyOf(world.clock));
  return parts;
}

/** One node: `nodes` is always in the protocol's order, so its name need not be in the text. */
function nodeKey(node: NodeWorld): string {
  return objectKey(node);
}

const sentKeys = new WeakMap<readonly Envelope[], string>();

function sentKey({ everSent }: Network): string {
  let text = sentKeys.get(everSent);
  if (text === undefined) {
    text = everSent.map(keyOf).sort().join();
    sentKeys.set(everSent, text);
  }
  return text;
}

const flightKeys = new WeakMap<readonly Envelope[], string>();

/**
 * The copies in flight, in order for each link. The order matters on unordered links too: without
 * the fault `reordering`, only the oldest copy can be delivered.
 */
function flightKey(world: World): string {
  const { inFlight } = world.network;
  let text = flightKeys.get(inFlight);
  if (text === undefined) {
    const links = new Map<string, string>();
    for (const message of inFlight) {
      const link = queueOf(message, assumptionOf(world, message));
      const before = links.get(link);
      links.set(link, before === undefined ? keyOf(message) : `${before},${keyOf(message)}`);
    }
    text = [...links.values()].sort().join(';');
    flightKeys.set(inFlight, text);
  }
  return text;
}

function blockedKey({ blocked }: Network): string {
  return blocked.size === 0 ? '' : objectKey(blocked);
}

const historyKeys = new WeakMap<readonly RecordedOperation[], string>();

/**
 * Each client's operations in its own order; the positions, and so the order between clients, are
 * left out.
 */
function historyKey(history: readonly RecordedOperation[]): string {
  if (history.length === 0) return '';
  let text = historyKeys.get(history);
  if (text === undefined) {
    const processes = new Map<string, string>();
    for (const { process, operation, outcome } of history) {
      const before = processes.get(process) ?? keyOf(process);
      processes.set(process, `${before},${keyOf(operation)}=${keyOf(outcome)}`);
    }
    text = [...processes.values()].sort().join(';');
    historyKeys.set(history, text);
  }
  return text;
}

const orderKeys = new WeakMap<readonly RecordedOperation[], string>();

/** What `worldKey` leaves out of a history: which client invoked or returned after which. */
export function orderKey(history: readonly RecordedOperation[]): string {
  let text = orderKeys.get(history);
  if (text === undefined) {
    const clients: string[] = [];
    for (const operation of history) {
      clients[operation.invoke] = operation.process;
      if (operation.return !== undefined) clients[operation.return] = operation.process;
    }
    text = keyOf(clients.flat());
    orderKeys.set(history, text);
  }
  return text;
}
