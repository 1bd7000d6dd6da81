/**
 * Hinted handoff (Dynamo, section 4.6): a fallback node keeps versions for unreachable replicas, on
 * disk, until those replicas have them. Readers do not ask it.
 */

import { isNewRequest, type RequestTable, recordRequest } from '../lib/client/request-table.ts';
import { sortedMap, withEntry, without } from '../lib/collections/sorted-map.ts';
import { send } from '../lib/effects.ts';
import { isWithin } from '../lib/version-vector.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import { join, type Known } from './entry.ts';
import {
  type HintRecord,
  type Message,
  type MessageOf,
  type StoreEffect,
  ticks,
} from './message.ts';

/** The hints for one replica. */
interface HintQueue {
  /** One for each key, however often the key is written. */
  readonly hints: ReadonlyMap<string, Known>;
  /**
   * The number of each client's last hint: a copy that arrives after the handoff is not kept again.
   */
  readonly taken: RequestTable;
}

export interface Spare {
  readonly self: NodeId;
  readonly kept: ReadonlyMap<NodeId, HintQueue>;
}

type SpareStep = Step<Spare, StoreEffect>;

const emptyQueue: HintQueue = { hints: new Map(), taken: new Map() };

/** @spec DynamoQuorum!KeepHint */
export function keepHint(
  state: Spare,
  { source: client, number, replica, key, known }: MessageOf<'Hint'>,
): SpareStep | undefined {
  const { hints, taken } = state.kept.get(replica) ?? emptyQueue;
  if (!isNewRequest(taken, client, number)) return undefined;
  const old = hints.get(key);
  const all = old === undefined ? known : join(old, known);
  const record: HintRecord = { type: 'hint', client, number, replica, key, known: all };
  // Restarting a running timer would postpone the handoff for as long as hints arrive.
  const timer = hasHints(state) ? [] : [handOffTimer];
  return { state: withRecord(state, record), effects: [{ kind: 'persist', record }, ...timer] };
}

const handOffTimer: StoreEffect = { kind: 'setTimer', timer: 'hand off', ticks: ticks.handOff };

/** Sends all hints. The timer repeats until none is left.
 *  @spec DynamoQuorum!HandOff */
export function handOff(state: Spare): SpareStep {
  const { self: source } = state;
  const stores = [...state.kept].flatMap(([dest, { hints }]) =>
    [...hints].map(([key, known]) => send({ type: 'Store', source, dest, key, number: 0, known })),
  );
  return { state, effects: [...stores, handOffTimer] };
}

/** The hint is dropped only if the replica has all of it: it may have grown since it was sent.
 *  @spec DynamoQuorum!DropHint */
export function dropHint(
  state: Spare,
  { source: replica, key, seen }: MessageOf<'Stored'>,
): SpareStep | undefined {
  const known = state.kept.get(replica)?.hints.get(key);
  if (known === undefined || !isWithin(known.context, seen)) return undefined;
  const record: HintRecord = { type: 'handed off', replica, key };
  const next = withRecord(state, record);
  const rest: StoreEffect[] = hasHints(next) ? [] : [{ kind: 'cancelTimer', timer: 'hand off' }];
  return { state: next, effects: [{ kind: 'persist', record }, ...rest] };
}

export function hasHints({ kept }: Spare): boolean {
  return [...kept.values()].some(({ hints }) => hints.size > 0);
}

/** Applies a record: at once, and again after a crash. */
function withRecord(state: Spare, record: HintRecord): Spare {
  const kept = queueAfter(state.kept.get(record.replica) ?? emptyQueue, record);
  return { ...state, kept: withEntry(state.kept, record.replica, kept) };
}

function queueAfter({ hints, taken }: HintQueue, record: HintRecord): HintQueue {
  switch (record.type) {
    case 'hint':
      return {
        hints: withEntry(hints, record.key, record.known),
        taken: recordRequest(taken, record.client, record.number),
      };
    case 'handed off':
      return { hints: without(hints, record.key), taken };
    case 'kept':
      return { hints: sortedMap(record.hints), taken: sortedMap(record.requests) };
  }
}

function recover(self: NodeId, records: readonly HintRecord[]): Spare {
  return records.reduce(withRecord, { self, kept: new Map() });
}

type Handlers = Program<Spare, Message, HintRecord, never, never, StoreEffect>;
export type SpareProgram = Handlers & Required<Pick<Handlers, 'compacted'>>;

export const spareProgram: SpareProgram = {
  compacted: (self, records) =>
    [...recover(self, records).kept].map(([replica, { hints, taken }]) => ({
      type: 'kept',
      replica,
      hints: [...hints],
      requests: [...taken],
    })),
  start(self, records) {
    const state = recover(self, records);
    return { state, effects: hasHints(state) ? [handOffTimer] : [] };
  },
  receive(state, message) {
    if (message.type === 'Stored') return dropHint(state, message);
    if (message.type !== 'Hint') return undefined;
    const { source: dest, dest: source, key, number, replica } = message;
    const kept = keepHint(state, message) ?? { state, effects: [] };
    const hinted = send({ type: 'Hinted', source, dest, key, number, replica });
    return { state: kept.state, effects: [...kept.effects, hinted] };
  },
  timeout: handOff,
};
