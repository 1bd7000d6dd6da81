/**
 * How a new owner gets its data. It asks all old nodes for what will be its own, piece by piece, until it has heard out so many that
 * a majority of the old owners of every key is among them. One old owner is not enough: it may have missed a write.
 */

import { isCopyComplete, isNextBatch, readBatch } from '../lib/batch-copier.ts';
import { persist, send } from '../lib/effects.ts';
import type { NodeId } from '../protocol.ts';
import {
  type MessageOf,
  type NamedEntry,
  type RingEffect,
  type ServerRecord,
  setTimer,
} from './message.ts';
import { newerThan, type Server, type ServerStep, withRecord } from './store.ts';
import { gains, ownersOf, type View } from './view.ts';

/** Views may come late, and some not at all.
 *  @spec ConsistentHashing!Hear
 *  @spec Streaming!Hear */
export function hear(state: Server, view: View): ServerStep | undefined {
  if (view.version <= state.view.version) return undefined;
  const record: ServerRecord = { type: 'view', view };
  const next = withRecord(state, record);
  return { state: next, effects: [persist(record), ...fetchAll(next)] };
}

/** Where the next piece of this node begins. */
const copiedFrom = ({ copied }: Server, node: NodeId): number => copied.get(node) ?? 0;

/** Those whose copy is not complete. */
function missing(state: Server): readonly NodeId[] {
  const { self, view } = state;
  return view.old.filter((node) => node !== self && !isCopyComplete(copiedFrom(state, node)));
}

/** Of the old owners of any key, fewer than half may be missing. */
export function isReady(state: Server): boolean {
  return !gains(state.view, state.self) || 2 * missing(state).length < state.setting.copies;
}

/** What this view still needs: at first, after a restart, and when something may have been lost. */
export function fetchAll(state: Server): readonly RingEffect[] {
  if (isReady(state)) return [];
  return [...missing(state).map((node) => fetchFrom(state, node)), setTimer('fetch')];
}

/** @spec Streaming!Ready */
export function ready({ self: source, setting, view }: Server): RingEffect {
  return send({ type: 'Ready', source, dest: setting.service, view: view.version });
}

function fetchFrom(state: Server, dest: NodeId): RingEffect {
  const { self: source, view } = state;
  return send({ type: 'Fetch', source, dest, view, piece: copiedFrom(state, dest) });
}

/** As many pieces as make a batch, and of them what the new owner gets.
 *  @spec Streaming!SendCopy */
export function sendCopy(
  { setting, view, entries: all }: Server,
  { source: dest, dest: source, piece }: MessageOf<'Fetch'>,
): RingEffect {
  const isGained = ([key]: NamedEntry) => {
    const owners = ownersOf(setting, view, key);
    return owners.new.includes(dest) && !owners.old.includes(dest) && owners.old.includes(source);
  };
  const { to: next, entries } = readBatch(all, piece, { size: setting.batch, filter: isGained });
  return send({ type: 'Copy', source, dest, view: view.version, piece, next, entries });
}

/** @spec ConsistentHashing!TakeCopy
 *  @spec Streaming!TakeCopy */
export function takeCopy(state: Server, message: MessageOf<'Copy'>): ServerStep | undefined {
  const { source: from, view, piece, next } = message;
  if (view !== state.view.version) return undefined;
  if (!isNextBatch(copiedFrom(state, from), { from: piece })) return undefined;
  const entries = newerThan(state, message.entries);
  const record: ServerRecord = { type: 'copied', from, next, entries };
  const after = withRecord(state, record);
  const then: readonly RingEffect[] = isReady(after)
    ? [ready(after)]
    : isCopyComplete(next)
      ? []
      : [fetchFrom(after, from)];
  return { state: after, effects: [persist(record), ...then] };
}
