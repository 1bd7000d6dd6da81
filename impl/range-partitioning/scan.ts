/**
 * Range scans. A scan is a series of pages, each read atomically from one range. The client holds
 * the cursor, which is a key, so a server keeps nothing between pages, and ranges may split, merge
 * and move during a scan.
 */
import { entriesFrom } from '../lib/collections/sorted-map.ts';
import { send } from '../lib/effects.ts';
import type { MessageOf, Row } from './message.ts';
import { endOf, rangeAt } from './shard-map.ts';
import { currentOf, type Server, type ServerStep, serves } from './shards.ts';

/** `null` is the end of the key space. */
const isBefore = (key: string, end: string | null): boolean => end === null || key < end;

/**
 * At most one batch of rows, up to the end of the range. The time is logarithmic in the number of
 * keys, plus the rows.
 * @spec RangeScan!ReadPage
 */
export function readPage(state: Server, request: MessageOf<'Scan'>): ServerStep | undefined {
  const { source: dest, dest: source, epoch, number, from, to, limit } = request;
  const range = rangeAt(state.map, from);
  if (!serves(state, range, epoch)) return undefined;
  const rowsMax = Math.min(limit, state.setting.batch);
  const rows: Row[] = [];
  let end = endOf(state.map, range);
  for (const [key] of entriesFrom(state.index, from)) {
    if (!isBefore(key, end) || !isBefore(key, to)) break;
    if (rows.length === rowsMax) {
      end = key;
      break;
    }
    rows.push([key, currentOf(state, key)]);
  }
  const next = end !== null && isBefore(end, to) ? end : null;
  return { state, effects: [send({ type: 'Page', source, dest, number, from, rows, next })] };
}
