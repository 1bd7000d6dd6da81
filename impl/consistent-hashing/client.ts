/**
 * A client asks the owners of a key itself. First it finds the newest version that a quorum has. A `get` returns it, once a quorum
 * has it, and a `put` stores one that is newer (Attiya, Bar-Noy and Dolev, 1995; Lynch and Shvartsman, 1997, for many writers).
 * When it learns of a newer view, it begins the step again with the owners of that view.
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
  type Entry,
  isNewer,
  type Message,
  type MessageOf,
  nothing,
  type RingEffect,
  ticks,
  type Version,
} from './message.ts';
import { isQuorum, ownersOf, type Setting, type View } from './view.ts';

/** There is no compare-and-set: quorums alone cannot do it. */
export type Operation = Exclude<AnyOperation, { type: 'cas' }>;

interface Open {
  readonly operation: Operation;
  /** The newest that an owner has named. */
  readonly newest: Entry;
  /** What a quorum must have in the end; `undefined`: it is still being found out. */
  readonly wanted: Entry | undefined;
  /** What the owners have said in this view. */
  readonly has: ReadonlyMap<NodeId, Version>;
}

export interface Client extends ClientState<Open> {
  readonly setting: Setting;
  readonly view: View;
}

type ClientStep = Step<Client, RingEffect>;

const rules: RequestRules<Client, Message> = {
  retryTicks: ticks.retry,
  setsTimersFirst: true,
  request: ask,
  unanswered: () => ({ type: 'info', reason: 'no answer in time' }),
};

/** All owners are asked, also those that have answered: a request does no harm twice. */
function ask(state: Client, { operation, wanted }: Open): readonly Message[] {
  const { setting, self: source, view, number } = state;
  const { key } = operation;
  const owners = ownersOf(setting, view, key);
  return [...new Set([...owners.old, ...owners.new])].map((dest) => {
    const request = { source, dest, view, number, key };
    if (wanted === undefined) return { type: 'Read', ...request };
    return { type: 'Write', ...request, entry: wanted };
  });
}

function hear(state: Client, message: MessageOf<'Has'>): ClientStep | undefined {
  const { open, view, number } = state;
  if (open === undefined || message.number !== number || message.view !== view.version)
    return undefined;
  const { source, version, value } = message;
  const isNews = value !== undefined && isNewer(version, open.newest.version);
  const newest = isNews ? { version, value } : open.newest;
  return goOn(state, { ...open, newest, has: new Map(open.has).set(source, version) });
}

/** A quorum must have answered, and then have what is wanted. For a `get` the first answers are often enough for both. */
function goOn(state: Client, open: Open): ClientStep | undefined {
  const { operation, wanted, has } = open;
  const there = [...has]
    .filter(([, version]) => wanted === undefined || !isNewer(wanted.version, version))
    .map(([node]) => node);
  if (!isQuorum(there, ownersOf(state.setting, state.view, operation.key)))
    return { state: { ...state, open }, effects: [] };
  if (wanted !== undefined)
    return endRequest(state, {
      type: 'ok',
      output: operation.type === 'get' ? wanted.value : null,
    });
  const next = { ...open, wanted: wantedBy(state, open) };
  const step = goOn(state, next);
  return step?.state.open === undefined ? step : { ...step, effects: ask(state, next).map(send) };
}

function wantedBy({ self, number }: Client, { operation, newest }: Open): Entry {
  if (operation.type === 'get') return newest;
  return { version: [newest.version[0] + 1, self, number], value: operation.value };
}

function learn(state: Client, view: View): ClientStep | undefined {
  if (view.version <= state.view.version) return undefined;
  const open = state.open && { ...state.open, has: new Map() };
  const next = { ...state, view, open };
  return { state: next, effects: open ? ask(next, open).map(send) : [] };
}

export type ClientProgram = Program<Client, Message, BlockTaken, Operation, GiveUp, RingEffect>;

export function clientProgram(setting: Setting): ClientProgram {
  return {
    start: (self, records) => ({
      state: { ...startClient(self, records), setting, view: setting.first },
      effects: [],
    }),
    call(state, operation) {
      const open: Open = { operation, newest: nothing, wanted: undefined, has: new Map() };
      return beginRequest(state, open, rules);
    },
    receive(state, message) {
      if (message.type === 'View') return learn(state, message.view);
      return message.type === 'Has' ? hear(state, message) : undefined;
    },
    /** Something was lost; or the nodes that the client knows have all gone, and only the service knows the others. */
    timeout(state) {
      const step = retryRequest(state, rules);
      const look = send({ type: 'Look', source: state.self, dest: setting.service });
      return step && { ...step, effects: [...step.effects, look] };
    },
    input: (state) => abandonRequest(state, rules),
  };
}
