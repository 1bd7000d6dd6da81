/**
 * A fixture for the soak: a register on one server with two mirrors, with faults that can be
 * switched on.
 */

import type { SoakScope } from '../../../../harness/conformance/model/soak-scope.ts';
import type { SoakedModel } from '../../../../harness/conformance/soak/plan.ts';
import { kv, usualFaults } from '../../../../harness/model-api.ts';
import type { Effect, Envelope, Program, Protocol } from '../../../../impl/protocol.ts';

export type Bug =
  | 'ignores bob'
  | 'leaks'
  | 'never compacts'
  | 'compacts wrongly'
  | 'forgets writes'
  | 'waits for all mirrors'
  | 'retries late'
  | 'never retries'
  | 'chatters'
  | 'throws';

interface Message extends Envelope {
  readonly id: string;
  readonly value?: string | null;
  readonly isPut?: boolean;
}

export interface Server {
  readonly value: string | null;
  readonly seen: readonly string[];
  /** The acknowledgements of each client's current request. */
  readonly pending: ReadonlyMap<string, Message & { readonly acks: number }>;
}

interface Operation {
  readonly type: string;
  readonly value?: string;
}

const mirrors = ['m1', 'm2'];
const send = (message: Message): Effect<Message, never> => ({ kind: 'send', message });
const timer = (ticks: number): Effect<Message, never> => ({
  kind: 'setTimer',
  timer: 'wait',
  ticks,
});

function server(bug?: Bug): Program<Server, Message, { type: 'Value'; value: string | null }> {
  const chatter = bug === 'chatters' ? [timer(2)] : [];
  return {
    start: (_, records) => ({
      state: { value: records.at(-1)?.value ?? null, seen: [], pending: new Map() },
      effects: chatter,
    }),
    ...(bug === 'never compacts'
      ? {}
      : {
          compacted: (_, records) => records.slice(bug === 'compacts wrongly' ? 0 : -1).slice(0, 1),
        }),
    timeout: (state) => ({
      state,
      effects: [send({ type: 'Gossip', source: 's', dest: 'm1', id: '' }), ...chatter],
    }),
    receive(state, message) {
      const { type, source, id } = message;
      if (type === 'Request') {
        if (bug === 'ignores bob' && source === 'bob') return undefined;
        if (bug === 'throws' && id === 'bob 30') throw new Error('out of range');
        const pending = new Map(state.pending).set(source, { ...message, acks: 0 });
        const seen = bug === 'leaks' ? [...state.seen, id] : [];
        const effects = mirrors.map((dest) => send({ type: 'Copy', source: 's', dest, id }));
        return { state: { ...state, seen, pending }, effects };
      }
      const request = [...state.pending.values()].find((each) => each.id === id);
      if (request === undefined) return undefined;
      const acks = request.acks + 1;
      const pending = new Map(state.pending).set(request.source, { ...request, acks });
      if (acks !== (bug === 'waits for all mirrors' ? 2 : 1))
        return { state: { ...state, pending }, effects: [] };
      const value = request.isPut === true ? (request.value ?? null) : state.value;
      const reply = send({ type: 'Reply', source: 's', dest: request.source, id, value });
      const persist = { kind: 'persist', record: { type: 'Value', value } } as const;
      const next = { ...state, pending, value: bug === 'forgets writes' ? null : value };
      return { state: next, effects: [persist, reply] };
    },
  };
}

/** A mirror also appends to a file, so that the fixture has writes and syncs. */
const mirror: Program<null, Message> = {
  start: () => ({ state: null, effects: [] }),
  receive: (state, { type, source, dest, id }) =>
    type !== 'Copy'
      ? undefined
      : {
          state,
          effects: [
            { kind: 'write', file: 'last', offset: 0, bytes: id },
            { kind: 'sync', file: 'last', tag: 'last' },
            { kind: 'sync', file: '/', tag: 'names' },
            send({ type: 'Ack', source: dest, dest: source, id }),
          ],
        },
  synced: (state, _, outcome) =>
    outcome === 'ok' ? undefined : { state, effects: [{ kind: 'halt', reason: outcome }] },
};

interface Client {
  readonly self: string;
  readonly calls: number;
  readonly open: Message | null;
}

function client(bug?: Bug): Program<Client, Message, number, Operation> {
  const wait = bug === 'never retries' ? [] : [timer(bug === 'retries late' ? 150 : 12)];
  const giveUp = (state: Client) =>
    state.open === null
      ? undefined
      : {
          state: { ...state, open: null },
          effects: [{ kind: 'complete', outcome: { type: 'info', reason: 'timeout' } } as const],
        };
  return {
    start: (self, records) => ({
      state: { self, calls: records.at(-1) ?? 0, open: null },
      effects: [],
    }),
    compacted: (_, records) => records.slice(-1),
    call({ self, calls }, { type, value = null }) {
      const id = `${self} ${calls}`;
      const open = { type: 'Request', source: self, dest: 's', id, isPut: type === 'put', value };
      const persist = { kind: 'persist', record: calls + 1 } as const;
      return { state: { self, calls: calls + 1, open }, effects: [persist, send(open), ...wait] };
    },
    timeout: giveUp,
    input: giveUp,
    receive(state, { id, value }) {
      if (id !== state.open?.id) return undefined;
      const outcome = { type: 'ok', output: state.open.isPut === true ? null : value } as const;
      return { state: { ...state, open: null }, effects: [{ kind: 'complete', outcome }] };
    },
  };
}

export function register(bug?: Bug): Protocol {
  const clients = ['alice', 'bob'];
  return {
    name: 'register',
    nodes: ['s', ...mirrors, ...clients],
    clients,
    program: (node) => (node === 's' ? server(bug) : clients.includes(node) ? client(bug) : mirror),
  };
}

export const bounds = {
  recoveryTicks: 40,
  failoverTicks: 30,
  starvationTicks: 30,
  errorRate: 0.1,
  errorRateWithFault: 0.1,
  messagesPerOperation: 6.8,
  messagesPerOperationWithFault: 6.8,
  bytesPerOperation: 265,
  bytesPerOperationWithFault: 340,
  messagesPerTickInOutage: 0.4,
  messagesPerTickAtRest: 0,
  openCallsAtRest: 0,
  stateGrowth: 1.5,
  diskGrowth: 1.5,
};

export function registerModel(
  bug?: Bug,
  changes: Partial<SoakScope> = {},
): SoakedModel & { readonly name: string } {
  const soak: SoakScope = {
    cluster: () => register(bug),
    load: ({ random, sequence }) =>
      random.chance(0.5)
        ? { type: 'get', key: 'x' }
        : { type: 'put', key: 'x', value: `v${sequence}` },
    finalReads: () => [{ type: 'get', key: 'x' }],
    survives: [{ kind: 'node down', among: mirrors }],
    recoversFrom: [{ kind: 'node isolated', among: ['s'] }],
    bounds,
    ticks: 80,
    runs: 3,
    ...changes,
  };
  // The server does not recognise a repeated request.
  const faults = usualFaults.filter((kind) => kind !== 'duplication');
  return {
    name: 'register',
    object: kv,
    replay: { protocol: register(), options: {}, faults },
    soak,
  };
}
