/**
 * The client's side of a range query. Each item is read as a `get` reads it, so a query is not a
 * snapshot of its items.
 */
import { endRequest } from '../lib/client/retrying-client.ts';
import { sortedMap, withEntry, without } from '../lib/collections/sorted-map.ts';
import { ask, type Client, type ClientStep, limitOf, type Phase } from './client.ts';
import { itemKey } from './items.ts';
import type { MessageOf } from './message.ts';
import { mergePages } from './query.ts';

/**
 * With a read quorum of pages, sends the read repairs. A strong query waits until W replicas have
 * each item, as a strong get does.
 */
export function receivePage(
  state: Client,
  { source, page }: MessageOf<'Page'>,
): ClientStep | undefined {
  const { open, setting } = state;
  if (open?.phase !== 'scan') return undefined;
  const { operation } = open;
  const pages = withEntry(open.pages, source, page);
  if (pages.size < setting.readQuorum)
    return { state: { ...state, open: { ...open, pages } }, effects: [] };
  const { listing, covered } = mergePages(pages, limitOf(state, operation), setting.pageBytes);
  const repairing = (holdersMin: number): Phase<'repair'> => {
    const repairs = [...covered]
      .filter(([, { holders }]) => holders.length < holdersMin)
      .map(([sort, merged]) => [itemKey(operation.key, sort), merged] as const);
    return { phase: 'repair', operation, listing, repairs: sortedMap(repairs) };
  };
  const awaited = repairing(operation.strong ? setting.writeQuorum : 0);
  const sent = repairing(Math.max(pages.size, operation.strong ? setting.writeQuorum : 0));
  const ended = endQuery(state, awaited);
  return { state: ended.state, effects: [...ask({ ...state, open: sent }), ...ended.effects] };
}

/** One more replica has stored a read repair. */
export function countRepair(
  state: Client,
  open: Phase<'repair'>,
  { source, key }: MessageOf<'Stored'>,
): ClientStep | undefined {
  const repair = open.repairs.get(key);
  if (repair === undefined || repair.holders.includes(source)) return undefined;
  const holders = [...repair.holders, source];
  const repairs =
    holders.length < state.setting.writeQuorum
      ? withEntry(open.repairs, key, { ...repair, holders })
      : without(open.repairs, key);
  return endQuery(state, { ...open, repairs });
}

function endQuery(client: Client, open: Phase<'repair'>): ClientStep {
  const state = { ...client, open };
  if (open.repairs.size > 0) return { state, effects: [] };
  return endRequest(state, { type: 'ok', output: open.listing }) as ClientStep;
}
