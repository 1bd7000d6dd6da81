/** The picture of the bucket and the shares for the study site. */
import { type Cell, type Lesson, setupOf, type Widget, type World } from 'lockstep/model';
import { full, tokensIn } from '../../impl/rate-limiter/bucket.ts';
import type { Local } from '../../impl/rate-limiter/local.ts';
import { unused, type Windows, windowsAt } from '../../impl/rate-limiter/sliding-window.ts';
import { charts } from './charts.ts';
import { limiterIn, type Setup, storeIn } from './scopes.ts';

const tokens = (count: number, text = 'token'): readonly Cell[] =>
  Array.from({ length: count }, () => ({ text, group: text }));

const down = (label: string) => ({ label, note: 'down', cells: [] });

function picture(world: World): readonly Widget[] {
  const { keys, limiters, locals, rate, share, alone } = setupOf<Setup>(world);
  const [key = ''] = keys;
  const bucketRow = (label: string, fullAt: unknown, now: number) => ({
    label,
    note: 'token bucket',
    capacity: rate.burst,
    cells: tokens(tokensIn((fullAt as number | undefined) ?? full, now, rate)),
  });
  const shares = limiters.map((label) => {
    const limiter = limiterIn(world, label);
    if (limiter === undefined) return down(label);
    const { spent, open, fallback } = limiter;
    const extra = fallback === undefined ? 0 : alone - (fallback.get(key) ?? 0);
    return {
      label,
      note: fallback ? 'fails open' : open ? 'awaits a refill' : 'share',
      capacity: share,
      cells: [...tokens(share - (spent.get(key) ?? 0)), ...tokens(extra, 'fallback')],
    };
  });
  const localRows = locals.map(([label, kind]) => {
    const local = world.nodes.get(label)?.state as Local | undefined;
    if (local === undefined) return down(label);
    const count = local.counts.get(key);
    if (kind === 'bucket') return bucketRow(label, count, local.now);
    const { before, current } = windowsAt(
      (count as Windows | undefined) ?? unused,
      local.now,
      rate,
    );
    const cells = [...tokens(before, 'previous'), ...tokens(current, 'current')];
    return { label, note: 'passed, by window', cells };
  });
  const store = storeIn(world);
  const bucket = store ? bucketRow('store', store.buckets.get(key), store.now) : down('store');
  const widgets = [
    { kind: 'queue', title: `Shared limit: the tokens of ${key}`, rows: [bucket, ...shares] },
    { kind: 'queue', title: 'Limits on one node', rows: localRows },
  ] as const;
  return widgets.filter(({ rows }) => rows.length > 0);
}

export const lesson: Lesson = { picture, charts };
