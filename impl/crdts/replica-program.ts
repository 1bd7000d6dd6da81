/**
 * The handlers of a replica. An operation completes in the step in which it began, and its result
 * has the causal context that it saw. There are three kinds of timers: `sync <peer>`,
 * `state <peer>` and `gc`.
 */
import { complete, setTimer } from '../lib/effects.ts';
import { sequence } from '../lib/steps.ts';
import { timerParts } from '../lib/timer-name.ts';
import type { NodeId, Program, Time } from '../protocol.ts';
import type { CausalContext } from './causal-context.ts';
import type { Dot } from './dot.ts';
import type { DiskRecord, Message } from './message.ts';
import { type Options, optionsOf } from './options.ts';
import {
  begin,
  evict,
  gcCausallyStable,
  type Replica,
  type ReplicaEffect,
  type ReplicaStep,
  recover,
  send,
  snapshotOf,
  type Update,
  update,
} from './replica.ts';
import { type Rga, visibleDots } from './rga.ts';
import { type ObjectName, readObject, type Schema } from './store.ts';
import { receive, statePeriodTicks, synchronize } from './sync.ts';

export type Operation =
  | { readonly type: 'read'; readonly object: ObjectName }
  | ({ readonly type: 'update' } & Update);

/** An update is named by its dot; `saw` is the causal context before it. */
export type Output =
  /** `dots`: of a sequence, the names of its elements, which insertions and deletions need. */
  | { readonly saw: CausalContext; readonly value: unknown; readonly dots?: readonly Dot[] }
  | { readonly saw: CausalContext; readonly dot: Dot };

export type ReplicaInput =
  | { readonly type: 'begin'; readonly incarnation: number }
  /** An update without a result. */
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
/** Sends the whole state even if deltas would do, which repairs any gap that deltas leave. */
const stateTimer = (peer: NodeId): string => `state ${peer}`;

export function replicaProgram(
  schema: Schema,
  replicas: readonly NodeId[],
  given: Partial<Options> = {},
): ReplicaProgram {
  const options = optionsOf(given);
  const stamped = (change: Update, now: Time | undefined): Update =>
    options.usesWallClock ? { ...change, clock: change.clock ?? (now as Time).wall } : change;
  return {
    compacted: (_self, records) => [snapshotOf(recover(schema, records))],
    start(self, records) {
      const peers = replicas.filter((replica) => replica !== self);
      const volatile = { incarnation: undefined, known: new Map(), unanswered: new Map() };
      const state = { self, peers, schema, options, ...volatile, ...recover(schema, records) };
      const timers = [...peers.flatMap((peer) => [syncTimer(peer), stateTimer(peer)]), gcTimer];
      return { state, effects: timers.map((timer) => setTimer(timer, options.periodTicks)) };
    },
    receive,
    timeout(replica, timer) {
      const [kind, peer] = timerParts(timer);
      const { state, effects } = periodicStep(replica, kind, peer);
      const ticks = kind === 'state' ? statePeriodTicks(state) : options.periodTicks;
      return { state, effects: [...effects, setTimer(timer, ticks)] };
    },
    call(replica, operation, now) {
      const saw = replica.store.context;
      const { object } = operation;
      if (!Object.hasOwn(schema, object)) return refuse(replica, `there is no object ${object}`);
      if (operation.type === 'read')
        return { state: replica, effects: [succeed({ saw, ...read(replica, object) })] };
      if (replica.incarnation === undefined) return undefined;
      const step = update(replica, stamped(operation, now));
      if (step === undefined) return refuse(replica, 'the list has no such element');
      const [dot] = [...step.state.buffer.keys()].slice(-1) as [Dot];
      return { state: step.state, effects: [...step.effects, succeed({ saw, dot })] };
    },
    input: (replica, input, now) =>
      input.type === 'begin' ? begin(replica, input) : update(replica, stamped(input, now)),
  };
}

function periodicStep(replica: Replica, kind: string, peer: NodeId): ReplicaStep {
  if (kind === gcTimer) return sequence(replica, [gcCausallyStable, evict]);
  return kind === 'sync' ? synchronize(replica, peer) : send(replica, peer);
}

function read({ schema, store }: Replica, object: ObjectName) {
  const value = readObject(schema, store, object);
  if (schema[object] !== 'Rga') return { value };
  return { value, dots: visibleDots(store.objects.get(object) as Rga) };
}

function refuse(state: Replica, reason: string): ReplicaStep {
  return { state, effects: [complete({ type: 'fail', reason })] };
}

function succeed(output: Output): ReplicaEffect {
  return complete({ type: 'ok', output });
}
