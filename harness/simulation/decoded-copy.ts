/**
 * A real node decodes each copy of a message into new objects, whose fields are sorted. A program
 * that relies on the identity of a message, or on the order of its fields, would pass a simulation
 * that delivered the sender's own object.
 */
import { fromBytes, toBytes } from '../../impl/runtime/cbor.ts';

/** A trie of the lists of field names, with the decoded order of each list that has occurred. */
interface Orders {
  order: readonly string[] | undefined;
  readonly longer: Map<string, Orders>;
}

const orders: Orders = { order: undefined, longer: new Map() };
/** Names can be data, so the trie is cleared when it has this many nodes. */
const nodesMax = 50_000;
let nodes = 0;

/**
 * For JSON, the same as `fromBytes(toBytes(value))` with every object frozen, but several times
 * faster. Other data is not copied: strict worlds refuse it in a message.
 */
export function decodedCopy<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return Object.freeze(value.map(decodedCopy)) as T;
  if (Object.getPrototypeOf(value) !== Object.prototype) return value;
  const copy: Record<string, unknown> = {};
  for (const name of inDecodedOrder(Object.keys(value))) {
    const field = decodedCopy((value as Record<string, unknown>)[name]);
    if (field === undefined) continue;
    if (name !== '__proto__') copy[name] = field;
    else Object.defineProperty(copy, name, { value: field, enumerable: true });
  }
  return Object.freeze(copy) as T;
}

function inDecodedOrder(names: readonly string[]): readonly string[] {
  if (nodes > nodesMax) {
    orders.longer.clear();
    nodes = 0;
  }
  let at = orders;
  for (const name of names) {
    let next = at.longer.get(name);
    if (next === undefined) {
      next = { order: undefined, longer: new Map() };
      at.longer.set(name, next);
      nodes += 1;
    }
    at = next;
  }
  at.order ??= [...(fromBytes(toBytes(new Set(names))) as Set<string>)];
  return at.order;
}
