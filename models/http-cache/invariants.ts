/** Properties of every cache and all its pages; the specification looks at one page of one cache. */
import { nodeInvariant, stepProperty } from 'lockstep/model';
import type { Cache } from '../../impl/http-cache/cache-state.ts';
import type { Stored } from '../../impl/http-cache/store.ts';

const isCache = (_state: Cache, node: string): boolean => node !== 'origin';

const storedIn = ({ pages }: Cache): readonly Stored[] => [...pages.values()].flat();

const valuesOf = ({ response }: Stored, wanted: string): readonly string[] =>
  response.fields.filter(([name]) => name.toLowerCase() === wanted).map(([, value]) => value);

export const invariants = [
  nodeInvariant<Cache>(
    'pages and their variants fit the capacity',
    isCache,
    ({ pages, setting: { capacity } }) =>
      pages.size <= capacity && [...pages.values()].every(({ length }) => length <= capacity),
  ),
  nodeInvariant<Cache>('a stored response is no younger than its Age says', isCache, (cache) =>
    storedIn(cache).every(
      (stored) => cache.now - stored.born >= Number.parseInt(valuesOf(stored, 'age')[0] ?? '0', 10),
    ),
  ),
  nodeInvariant<Cache>('hop-by-hop fields are not stored', isCache, (cache) =>
    storedIn(cache).every((stored) =>
      ['connection', 'keep-alive', 'x-hop'].every((name) => valuesOf(stored, name).length === 0),
    ),
  ),
];

/** Otherwise the last of n users would wait for n responses, or for n timeouts. */
export const collapsedOnce = stepProperty<Cache>(
  'a request that has waited for the request of another user is not collapsed again',
  ({ node, before, after }) =>
    node !== 'origin' &&
    [...before.open].some(([id, { askers }]) => askers.length > 1 && !after.open.has(id)),
  ({ before, after }) =>
    [...after.open].every(
      ([id, { askers }]) => askers.length <= (before.open.get(id)?.askers.length ?? 1),
    ),
);
