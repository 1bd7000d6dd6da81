/**
 * The lease store on Raft. The leader runs store.ts, and proposes each of its records as a log
 * entry. A reply waits until all earlier records are committed; if its step has no record, as with
 * a renewal, it also waits for a read index, so a deposed leader renews nothing. To the clients a
 * failover is a restart of the store: every running lease lasts its whole time again, as in etcd.
 */
import { sortedMap, withEntry, without } from '../lib/collections/sorted-map.ts';
import { controlFile } from '../lib/control-file.ts';
import { setTimer } from '../lib/effects.ts';
import { timerParts } from '../lib/timer-name.ts';
import type { Effect, Envelope, NodeId, Program, Step } from '../protocol.ts';
import {
  type EmbeddedOptions,
  embeddedServer,
  type Host,
  type Hosted,
  type HostStep,
  propose,
  type RaftEvent,
  type Replica,
  readIndex,
} from '../raft/embedded-server.ts';
import { lastIndex } from '../raft/server.ts';
import { firstMachine } from '../raft/sessions/machine.ts';
import { mapSnapshot } from '../raft/state-machine.ts';
import { encodeControl } from '../raft/storage/storage.ts';
import {
  type LeaseEffect,
  type LeaseRecord,
  leaseTicks,
  type Message,
  type Setting,
} from './message.ts';
import { type Lease, type Leases, type Store, storeProgram, withLease } from './store.ts';

/** The replies of one step of the store. */
interface Held {
  readonly id: number;
  /** The step's record, until it is committed. */
  readonly record: LeaseRecord | undefined;
  readonly isReady: boolean;
  readonly replies: readonly Effect[];
}

export interface Leader {
  /** With the records that are not committed yet. Undefined unless this replica leads. */
  readonly store: Store | undefined;
  /** Oldest first. Replies leave in this order. */
  readonly held: readonly Held[];
  readonly lastId: number;
}

export type StoreReplica = Hosted<Leader>;
export type ReplicaProgram = Program<StoreReplica, Envelope, LeaseRecord, never, never, Effect>;
type LeaderStep = HostStep<Leader, LeaseRecord>;
type StoreEvent = RaftEvent<Leases, LeaseRecord, null>;

const follower: Leader = { store: undefined, held: [], lastId: 0 };

/** A lock may have the name of one of Raft's timers. */
const timerOf = (lock: string): string => `lease ${lock}`;

/** Takes a step of the store. It has at most one record. */
function hold(state: Leader, step: Step<Store, LeaseEffect> | undefined): LeaderStep | undefined {
  if (step === undefined) return undefined;
  const { state: store, effects } = step;
  const record = effects.find((effect) => effect.kind === 'persist')?.record as Held['record'];
  const replies = effects.filter(({ kind }) => kind === 'send');
  const timers = effects.flatMap((it) =>
    'timer' in it ? { ...it, timer: timerOf(it.timer) } : [],
  );
  if (record === undefined && replies.length === 0)
    return { state: { ...state, store }, effects: timers };
  const id = state.lastId + 1;
  return {
    state: { store, held: [...state.held, { id, record, replies, isReady: false }], lastId: id },
    effects: [...timers, record === undefined ? readIndex(id) : propose(record)],
  };
}

function release(state: Leader, ready: Held | undefined): LeaderStep {
  const held = state.held.map((it) =>
    it === ready ? { ...it, record: undefined, isReady: true } : it,
  );
  const waiting = held.findIndex(({ isReady }) => !isReady);
  const sent = held.splice(0, waiting < 0 ? held.length : waiting);
  return { state: { ...state, held }, effects: sent.flatMap(({ replies }) => replies) };
}

/**
 * Raft has no room for the last step's request, so the step is undone, as if its message had been
 * lost.
 */
function undo(state: Leader, committed: Leases): LeaderStep {
  const held = state.held.slice(0, -1);
  const lock = state.held.at(-1)?.record?.lock;
  const { store } = state;
  if (lock === undefined || store === undefined) return { state: { ...state, held }, effects: [] };
  const records = held.flatMap(({ record }) => (record?.lock === lock ? [record] : []));
  const lease = records.reduce(withLease, committed).get(lock);
  const leases = lease ? withEntry(store.leases, lock, lease) : without(store.leases, lock);
  return {
    state: { ...state, held, store: { ...store, leases } },
    effects: lease?.over === false ? [setTimer(timerOf(lock), leaseTicks(store.setting))] : [],
  };
}

function takeOver(setting: Setting, leases: Leases): LeaderStep {
  const running = [...leases].filter(([, { over }]) => !over);
  return {
    state: { ...follower, store: { setting, leases, waiting: new Map() } },
    effects: running.map(([lock]) => setTimer(timerOf(lock), leaseTicks(setting))),
  };
}

function leaseHost(setting: Setting): Host<Leader, Leases, LeaseRecord, null, Message> {
  const program = storeProgram(setting);
  function onEvent(state: Leader, event: StoreEvent, replica: Replica<Leases>) {
    switch (event.type) {
      case 'startedLeading':
        return takeOver(setting, replica.state);
      case 'stoppedLeading':
        return { state: follower, effects: [] };
      case 'applied':
        return release(
          state,
          state.held.find(({ record }) => record !== undefined),
        );
      case 'readIndex':
        return release(
          state,
          state.held.find(({ id }) => id === event.id),
        );
      case 'refused':
        return undo(state, replica.state);
      default:
        return undefined;
    }
  }
  return {
    messageTypes: ['Look', 'Claim', 'Renew', 'Release'],
    start: () => ({ state: follower, effects: [] }),
    receive: (state, message) => hold(state, state.store && program.receive(state.store, message)),
    timeout: (state, timer) =>
      hold(state, state.store && program.timeout?.(state.store, timerParts(timer)[1])),
    onEvent,
  };
}

/**
 * Only `setting.store` may win the first election. It may have the records of a store that was not
 * replicated, which become the group's first snapshot; two empty replicas that elected one of their
 * own would give the same tokens again.
 */
export function replicaProgram(setting: Setting, raft: EmbeddedOptions): ReplicaProgram {
  const machine = {
    initial: new Map(),
    apply: (leases: Leases, record: LeaseRecord) => ({
      state: withLease(leases, record),
      output: null,
    }),
    snapshot: mapSnapshot<Lease>(),
  };
  const server = embeddedServer(machine, leaseHost(setting), raft);
  const voter = embeddedServer(machine, leaseHost(setting), { ...raft, contenders: [] });
  return {
    ...server,
    start(self, records, files, now) {
      if (records.length === 0 || files.has(controlFile)) return server.start(self, [], files, now);
      return server.start(
        self,
        [],
        new Map([...files, [controlFile, imported(self, records)]]),
        now,
      );
    },
    timeout(state, timer, now) {
      const { server: own } = state.raft;
      const onlyVotes = own.self !== setting.store && lastIndex(own) === 0;
      return (onlyVotes ? voter : server).timeout?.(state, timer, now);
    },
  };
}

function imported(self: NodeId, records: readonly LeaseRecord[]): string {
  const store = sortedMap(records.reduce<Leases>(withLease, new Map()));
  const snapshot = { index: 1, term: 1, machine: { ...firstMachine, store } };
  return encodeControl({
    start: 1,
    durable: { currentTerm: 1, votedFor: self, log: [], snapshot },
  });
}
