/**
 * A client contacts the owners of a key itself, in two phases. It reads the newest version of a
 * quorum. Then a `get` writes that entry back, and a `put` writes a newer one (Attiya, Bar-Noy and
 * Dolev, 1995; Lynch and Shvartsman, 1997, for many writers). When the client learns of a newer
 * view, it restarts the phase with the owners in that view.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import {
  abandonRequest,
  beginRequest,
  type ClientState,
  endRequest,
  type RequestRules,
  retryRequest,
  startClient,
} from '../lib/client/retrying-client.ts';
import { send } from '../lib/effects.ts';
import type { Operation as AnyOperation } from '../lib/key-value.ts';
import type { GiveUp, NodeId, Program, Step } from '../protocol.ts';
import {
  absent,
  type Entry,
  isNewer,
  type Message,
  type MessageOf,
  type RingEffect,
  ticks,
  type Version,
} from './message.ts';
import { isQuorum, ownersOf, type Setting, type View } from './view.ts';

/** There is no compare-and-set: quorums alone cannot do it. */
export type Operation = Exclude<AnyOperation, { type: 'cas' }>;

interface Open {
  readonly operation: Operation;
  /** The newest entry that an owner has reported. */
  readonly newest: Entry;
  /** The entry that the write phase stores at a quorum. Undefined during the read phase. */
  readonly wanted: Entry | undefined;
  /** The version that each owner has reported in this view. */
  readonly has: ReadonlyMap<NodeId, Version>;
}

export interface Client extends ClientState<Open> {
  readonly setting: Setting;
  readonly view: View;
}

type ClientStep = Step<Client, RingEffect>;

const rules: RequestRules<Client, Message> = {
  retryTicks: ticks.retry,
  request: requests,
  unanswered: () => ({ type: 'info', reason: 'no answer in time' }),
};

/** Requests are idempotent, so every old and new owner gets one, even if it has answered. */
function requests(state: Client, { operation, wanted }: Open): readonly Message[] {
  const { setting, self: source, view, number } = state;
  const { key } = operation;
  const owners = ownersOf(setting, view, key);
  return [...new Set([...owners.old, ...owners.new])].map((dest) => {
    const request = { source, dest, view, number, key };
    if (wanted === undefined) return { type: 'Read', ...request };
    return { type: 'Write', ...request, entry: wanted };
  });
}

function takeReply(state: Client, message: MessageOf<'Has'>): ClientStep | undefined {
  const { open, view, number } = state;
  if (open === undefined || message.number !== number || message.view !== view.version)
    return undefined;
  const { source, version, value } = message;
  const isNews = value !== undefined && isNewer(version, open.newest.version);
  const newest = isNews ? { version, value } : open.newest;
  return advance(state, { ...open, newest, has: new Map(open.has).set(source, version) });
}

/**
 * Ends a phase when a quorum has answered. A `get` skips the write phase if that quorum already has
 * the newest entry.
 */
function advance(state: Client, open: Open): ClientStep | undefined {
  const { operation, wanted, has } = open;
  const counted = [...has]
    .filter(([, version]) => wanted === undefined || !isNewer(wanted.version, version))
    .map(([node]) => node);
  if (!isQuorum(counted, ownersOf(state.setting, state.view, operation.key)))
    return { state: { ...state, open }, effects: [] };
  if (wanted !== undefined)
    return endRequest(state, {
      type: 'ok',
      output: operation.type === 'get' ? wanted.value : null,
    });
  const next = { ...open, wanted: wantedBy(state, open) };
  const step = advance(state, next);
  return step?.state.open === undefined
    ? step
    : { ...step, effects: requests(state, next).map(send) };
}

function wantedBy({ self, number }: Client, { operation, newest }: Open): Entry {
  if (operation.type === 'get') return newest;
  return { version: [newest.version[0] + 1, self, number], value: operation.value };
}

function takeView(state: Client, view: View): ClientStep | undefined {
  if (view.version <= state.view.version) return undefined;
  const open = state.open && { ...state.open, has: new Map() };
  const next = { ...state, view, open };
  return { state: next, effects: open ? requests(next, open).map(send) : [] };
}

export type ClientProgram = Program<Client, Message, BlockTaken, Operation, GiveUp, RingEffect>;

export function clientProgram(setting: Setting): ClientProgram {
  return {
    start: (self, records) => ({
      state: { ...startClient(self, records), setting, view: setting.first },
      effects: [],
    }),
    call(state, operation) {
      const open: Open = { operation, newest: absent, wanted: undefined, has: new Map() };
      return beginRequest(state, open, rules);
    },
    receive(state, message) {
      if (message.type === 'View') return takeView(state, message.view);
      return message.type === 'Has' ? takeReply(state, message) : undefined;
    },
    /**
     * All servers in the client's view may have left, so a retry also asks the service for the
     * newest view.
     */
    timeout(state) {
      const step = retryRequest(state, rules);
      const askForView = send({ type: 'Look', source: state.self, dest: setting.service });
      return step && { ...step, effects: [...step.effects, askForView] };
    },
    input: (state) => abandonRequest(state, rules),
  };
}
