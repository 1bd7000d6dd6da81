/**
 * The study site's picture of the lease cache: each key in the database and in the cache, and the
 * order of eviction.
 */
import type { Cell, Lesson } from 'lockstep/model';
import type { Entry } from '../../impl/lease-cache/cache.ts';
import { databaseOf } from './daemon-mapping.ts';
import { cacheOf } from './mapping.ts';

const show = (value: string | null): string => (value === null ? 'no row' : value.slice(0, 12));

function cachedCell(entry: Entry | undefined, row: string | null): Cell {
  if (entry === undefined) return { text: 'empty', tone: 'faint' };
  if (entry.value === undefined) return { text: `lease ${entry.token}`, tone: 'pending' };
  return { text: show(entry.value), tone: entry.value === row ? 'solid' : 'bad' };
}

export const lesson: Lesson = {
  picture(world) {
    const cache = cacheOf(world);
    const { rows, due } = databaseOf(world);
    const keys = [...new Set([...rows.keys(), ...(cache?.entries.keys() ?? [])])].sort();
    const queue = [...(cache?.queue.values() ?? [])].map(
      (key): Cell => ({ text: cache?.entries.get(key)?.used ? `${key}, read` : key, group: key }),
    );
    const size = cache ? { capacity: Math.min(8, cache.setting.capacity) } : { note: 'down' };
    return [
      {
        kind: 'table',
        title: 'Each key and its cached copy',
        columns: ['database', 'cache', 'daemon'],
        rows: keys.map((key) => ({
          label: key,
          cells: [
            { text: show(rows.get(key) ?? null), tone: 'solid' },
            cachedCell(cache?.entries.get(key), rows.get(key) ?? null),
            due.has(key) ? { text: 'due', tone: 'pending' } : { text: 'idle', tone: 'faint' },
          ],
        })),
      },
      {
        kind: 'queue',
        title: 'Order of eviction',
        rows: [{ label: 'cache', cells: queue, ...size }],
      },
    ];
  },
};
