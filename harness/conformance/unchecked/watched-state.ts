/** Observes the fields of a node's state that a check reads. Paths are those of state-fields.ts. */
import type { NodeId } from '../../../impl/protocol.ts';
import type { World } from '../../simulation/world.ts';
import { hasFields, isRecord, pathBelow } from './state-fields.ts';

export interface Watcher {
  /** Gets the paths that were read by name, also those that the state lacks. */
  readonly named: Set<string>;
  /** Gets the paths of the records that were enumerated, as a comparison or a copy does. */
  readonly whole: Set<string>;
  readonly nodes: readonly NodeId[];
  /** Whether paths lead through the items of lists, as they do through the values of maps. */
  readonly entersLists?: boolean;
}

/**
 * States are frozen, and a proxy of a frozen object cannot return other values, so the proxy is of
 * a copy.
 */
export function watch(value: unknown, path: string, watcher: Watcher): unknown {
  if (value instanceof Map) {
    const below = pathBelow(path, '*');
    return new Map([...value].map(([key, item]) => [key, watch(item, below, watcher)]));
  }
  if (watcher.entersLists && Array.isArray(value))
    return value.map((item) => watch(item, pathBelow(path, '*'), watcher));
  if (!(path === '' ? isRecord(value) : hasFields(value, watcher.nodes))) return value;
  let isCopied = false;
  return new Proxy(
    { ...(value as object) },
    {
      ownKeys(target) {
        // A copy of the whole state says nothing about any one field.
        if (path === '') isCopied = true;
        else watcher.whole.add(path);
        return Reflect.ownKeys(target);
      },
      get(target, key) {
        const item: unknown = Reflect.get(target, key);
        if (typeof key !== 'string' || isCopied) return item;
        watcher.named.add(pathBelow(path, key));
        return watch(item, pathBelow(path, key), watcher);
      },
    },
  );
}

/** The world with the state that `stateOf` gives for each node. */
export function withStates(world: World, stateOf: (node: NodeId) => unknown): World {
  const nodes = [...world.nodes].map(([id, own]) => [id, { ...own, state: stateOf(id) }] as const);
  return { ...world, nodes: new Map(nodes) };
}

/** Replay and the soak report the errors of properties. */
export function ignoringErrors(run: () => unknown): void {
  try {
    run();
  } catch {
    // The reads up to the error still count.
  }
}
