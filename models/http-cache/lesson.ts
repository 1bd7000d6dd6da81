/**
 * The study site's picture of HTTP caching: the copies in each cache with their ages, and the
 * requests that wait.
 */
import type { Cell, Lesson } from 'lockstep/model';
import { timeOf } from 'lockstep/model';
import { tickCache } from '../../impl/http-cache/cache.ts';
import type { Cache } from '../../impl/http-cache/cache-state.ts';
import type { Origin } from '../../impl/http-cache/origin.ts';
import type { Stored } from '../../impl/http-cache/store.ts';

const short = (text: string): string => (text.length > 12 ? `…${text.slice(-11)}` : text);

function cellsOf({ now }: Cache, { request, response, born, policy }: Stored): readonly Cell[] {
  const age = now - born;
  const isUsable = age < Math.max(policy.whileRevalidate, policy.ifError);
  const tone = age < policy.lifetime ? 'solid' : isUsable ? 'bad' : 'faint';
  const freshness = { solid: 'fresh', bad: 'stale', faint: 'expired' }[tone];
  return [
    { text: short(request.uri) },
    { text: short(response.body || `${response.status}`), group: response.body },
    { text: `${age} s, ${freshness}`, tone },
  ];
}

export const lesson: Lesson = {
  picture(world) {
    const { nodes } = world;
    const origin = nodes.get('origin')?.state as Origin | undefined;
    const caches = [...nodes]
      .filter(([label]) => label !== 'origin')
      .map(([label, { state }]) => ({ label, cache: state as Cache | undefined }));
    const pages = [...(origin?.pages.values() ?? [])].map(({ uri, body = '' }) => ({
      label: 'origin',
      cells: [{ text: short(uri) }, { text: short(body), group: body }, { text: 'current' }],
    }));
    const copies = caches.flatMap(({ label, cache }) => {
      const stored = [...(cache?.pages.values() ?? [])].flat();
      if (cache === undefined || stored.length === 0)
        return [{ label, note: cache ? 'empty' : 'down', cells: [] }];
      const note = cache.setting.isShared ? 'shared' : 'private';
      return stored.map((one) => ({
        label,
        note,
        cells: cellsOf(tickCache(cache, timeOf(world, label)), one),
      }));
    });
    const waiting = caches.map(({ label, cache }) => ({
      label,
      cells: [...(cache?.open.values() ?? [])].map(
        ({ request: { method }, askers, good }): Cell => ({
          text: askers.length === 0 ? 'revalidate' : `${method} for ${askers.length}`,
          tone: good || method !== 'GET' ? 'pending' : 'bad',
        }),
      ),
    }));
    return [
      {
        kind: 'table',
        title: 'Pages and their copies',
        columns: ['URI', 'content', 'age'],
        rows: [...(origin ? pages : [{ label: 'origin', note: 'down', cells: [] }]), ...copies],
      },
      { kind: 'queue', title: 'Upstream requests in flight', rows: waiting },
    ];
  },
};
