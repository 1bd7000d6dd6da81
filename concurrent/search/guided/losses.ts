/**
 * Notices when a list in a host's `app` becomes shorter, as when a log is truncated. A peer soon
 * repairs such a loss, so it does harm only if that peer fails at once. No getter or proxy is
 * called, which could change the run.
 */
import { types } from 'node:util';

type Length = () => number;

const depthMax = 2;
const fieldsMax = 50;

const fieldOf = (owner: object, name: string): unknown =>
  Object.getOwnPropertyDescriptor(owner, name)?.value;

const isList = (value: unknown): value is unknown[] =>
  !types.isProxy(value) && Array.isArray(value);

function listsOf(owner: unknown, depth: number): readonly Length[] {
  if (typeof owner !== 'object' || owner === null || depth === depthMax) return [];
  if (types.isProxy(owner) || ArrayBuffer.isView(owner)) return [];
  return Object.keys(owner)
    .slice(0, fieldsMax)
    .flatMap((name) => {
      if (!isList(fieldOf(owner, name))) return listsOf(fieldOf(owner, name), depth + 1);
      return () => {
        const list = fieldOf(owner, name);
        return isList(list) ? list.length : 0;
      };
    });
}

export class Losses {
  readonly #lists = new Map<unknown, readonly Length[]>();

  /** Returns a function that names a host which has had a loss since its last call. */
  watch(apps: ReadonlyMap<string, unknown>): () => string | undefined {
    const lists = [...apps].flatMap(([host, app]) => {
      if (!this.#lists.has(app)) this.#lists.set(app, listsOf(app, 0));
      return this.#lists.get(app)!.map((read) => ({ host, read, length: read() }));
    });
    return () =>
      lists.find((list) => {
        const before = list.length;
        list.length = list.read();
        return list.length < before;
      })?.host;
  }
}
