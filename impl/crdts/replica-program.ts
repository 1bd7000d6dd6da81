/**
 * A replica as its driver sees it. Clients call it where they are: an operation ends in the step in which it began, and
 * its answer tells what it saw. There are three kinds of timers: `sync <peer>`, `state <peer>` and `gc`.
 */
import { setTimer } from '../lib/effects.ts';
import type { NodeId, Program } from '../protocol.ts';
import type { CausalContext } from './causal-context.ts';
import type { Dot } from './dot.ts';
import type { DiskRecord, Message } from './message.ts';
import {
  begin,
  deltaSend,
  gcCausallyStable,
  merge,
  type Replica,
  type ReplicaEffect,
  recover,
  send,
  snapshotOf,
  type Update,
  update,
} from './replica.ts';
import { type Rga, visibleDots } from './rga.ts';
import { entryCount, type ObjectName, readObject, type Schema } from './store.ts';

export type Operation =
  | { readonly type: 'read'; readonly object: ObjectName }
  | ({ readonly type: 'update' } & Update);

/** An update is named by its dot; `saw` is what was seen before it. */
export type Output =
  /** `dots`: of a sequence, the names of its elements, which insertions and deletions need. */
  | { readonly saw: CausalContext; readonly value: unknown; readonly dots?: readonly Dot[] }
  | { readonly saw: CausalContext; readonly dot: Dot };

export type ReplicaInput =
  | { readonly type: 'begin'; readonly incarnation: number }
  /** An update that nobody waits for. */
  | ({ readonly type: 'update' } & Update);

export type ReplicaProgram = Program<
  Replica,
  Message,
  DiskRecord,
  Operation,
  ReplicaInput,
  ReplicaEffect
>;

export const gcTimer = 'gc';
export const syncTimer = (peer: NodeId): string => `sync ${peer}`;
/** Sends the whole state even if deltas would do: so a gap that nobody noticed is closed. */
const stateTimer = (peer: NodeId): string => `state ${peer}`;

const ticks = 3;
/** A whole state waits one more period for so many entries, so that sending it costs the same per tick at every size. */
const entriesPerPeriod = 32;

export function replicaProgram(schema: Schema, replicas: readonly NodeId[]): ReplicaProgram {
  return {
    compacted: (_self, records) => [snapshotOf(recover(schema, records))],
    start(self, records) {
      const peers = replicas.filter((replica) => replica !== self);
      const volatile = { incarnation: undefined, known: new Map() };
      const state = { self, peers, schema, ...volatile, ...recover(schema, records) };
      const timers = [...peers.flatMap((peer) => [syncTimer(peer), stateTimer(peer)]), gcTimer];
      return { state, effects: timers.map(again) };
    },
    receive: merge,
    timeout(replica, timer) {
      if (timer === gcTimer) {
        const { state, effects } = gcCausallyStable(replica) ?? { state: replica, effects: [] };
        return { state, effects: [...effects, again(gcTimer)] };
      }
      const [kind, peer = ''] = timer.split(' ');
      const delta = kind === 'sync' ? deltaSend(replica, peer) : undefined;
      const { state, effects } = delta ?? send(replica, peer);
      const periods =
        kind === 'sync' ? 1 : 1 + Math.floor(entryCount(state.store) / entriesPerPeriod);
      return { state, effects: [...effects, setTimer(timer, periods * ticks)] };
    },
    call(replica, operation) {
      const saw = replica.store.context;
      const { object } = operation;
      if (!Object.hasOwn(schema, object)) {
        const outcome = { type: 'fail', reason: `there is no object ${object}` } as const;
        return { state: replica, effects: [{ kind: 'complete', outcome }] };
      }
      if (operation.type === 'read') {
        return { state: replica, effects: [complete({ saw, ...told(replica, object) })] };
      }
      const step = update(replica, operation);
      if (step === undefined) return undefined;
      const [dot] = [...step.state.buffer.keys()].slice(-1) as [Dot];
      return { state: step.state, effects: [...step.effects, complete({ saw, dot })] };
    },
    input(replica, input) {
      return input.type === 'begin' ? begin(replica, input) : update(replica, input);
    },
  };
}

function told({ schema, store }: Replica, object: ObjectName) {
  const value = readObject(schema, store, object);
  if (schema[object] !== 'Rga') return { value };
  return { value, dots: visibleDots(store.objects.get(object) as Rga) };
}

function again(timer: string): ReplicaEffect {
  return setTimer(timer, ticks);
}

function complete(output: Output): ReplicaEffect {
  return { kind: 'complete', outcome: { type: 'ok', output } };
}
