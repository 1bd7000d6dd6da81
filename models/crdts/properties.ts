/** Checks of the mechanisms below the specification: the index of a set, the bound of the buffer, pings and the timers. */
import {
  type Effect,
  type NodeStep,
  nodeInvariant,
  notBefore,
  stepProperty,
  type TimedStep,
  within,
} from 'lockstep/model';
import { missingFrom } from '../../impl/crdts/causal-context.ts';
import type { DiskRecord, Message } from '../../impl/crdts/message.ts';
import type { OrSet } from '../../impl/crdts/or-set.ts';
import type { Replica } from '../../impl/crdts/replica.ts';
import { type Rga, root } from '../../impl/crdts/rga.ts';
import { timerParts } from '../../impl/lib/timer-name.ts';

type Step = NodeStep<Replica>;

function sentBy(effects: readonly Effect[]): readonly Message[] {
  return effects.flatMap((effect) => (effect.kind === 'send' ? (effect.message as Message) : []));
}

/** The peer of the timer that fires in this step, if the timer is of this kind. */
function firing(kind: string, { event }: Pick<Step, 'event'>): string | undefined {
  const [name, peer] = timerParts(event.type === 'timer' ? event.timer : '');
  return name === kind ? peer : undefined;
}

function isIndexed({ additions, dots }: OrSet): boolean {
  const indexed = [...dots].flatMap(([elem, all]) => [...all].map((dot) => [dot, elem] as const));
  return (
    [...dots.values()].every(({ size }) => size > 0) &&
    indexed.length === additions.size &&
    indexed.every(([dot, elem]) => additions.get(dot) === elem)
  );
}

export const invariants = [
  nodeInvariant<Replica>(
    'the index of a set agrees with its additions',
    () => true,
    ({ schema, store }) =>
      [...store.objects].every(
        ([name, set]) => schema[name] !== 'OrSet' || isIndexed(set as OrSet),
      ),
  ),
];

/** As CanDelta in CrdtCore.tla, which allows a whole state at any time. */
function deltasSuffice({ schema, store, buffer, known }: Replica, peer: string): boolean {
  return missingFrom(store.context, known.get(peer) ?? {}).every((dot) => {
    const delta = buffer.get(dot);
    if (delta === undefined || schema[delta.object] !== 'Rga') return delta !== undefined;
    const list = store.objects.get(delta.object) as Rga;
    return [...(delta.state as Rga).values()].every(
      ({ parent }) => parent === root || list.get(parent)?.deleted.length === 0,
    );
  });
}

const unansweredBy = ({ unanswered }: Replica, peer: string): number => unanswered.get(peer) ?? 0;

export const stepProperties = [
  stepProperty<Replica>(
    'garbage collection leaves at most bufferMax deltas, and evicts the oldest',
    (step) => firing('gc', step) !== undefined,
    ({ before, after, effects }) => {
      const evicted = effects
        .flatMap((effect) => (effect.kind === 'persist' ? (effect.record as DiskRecord) : []))
        .flatMap((record) => (record.type === 'evicted' ? record.dropped : []));
      const order = [...before.buffer.keys()];
      const oldestLeft = order.findIndex((dot) => after.buffer.has(dot));
      return (
        after.buffer.size <= after.options.bufferMax &&
        evicted.every((dot) => order.indexOf(dot) < oldestLeft)
      );
    },
  ),
  stepProperty<Replica>(
    'a silent peer is pinged, and any other gets deltas if they suffice',
    (step) => firing('sync', step) !== undefined,
    (step) => {
      const { before, after, effects } = step;
      const peer = firing('sync', step) as string;
      const { unansweredMax } = before.options;
      const count = unansweredBy(before, peer);
      if (
        Number.isFinite(unansweredMax) &&
        unansweredBy(after, peer) !== Math.min(count + 1, unansweredMax)
      )
        return 'the message is not counted';
      const data = deltasSuffice(before, peer) ? 'Delta' : 'State';
      const wanted = `${count >= unansweredMax ? 'Ping' : data} to ${peer}`;
      const sent = sentBy(effects).map(({ type, dest }) => `${type} to ${dest}`);
      return sent.join() === wanted || `it sends ${sent.join()} instead of ${wanted}`;
    },
  ),
  stepProperty<Replica>(
    "a ping is answered, and any other message ends its sender's silence",
    ({ event }) => event.type === 'deliver',
    ({ event, before, after, effects }) => {
      const { type, source } = (event as { readonly message: unknown }).message as Message;
      const replies = sentBy(effects).map((reply) => `${reply.type} to ${reply.dest}`);
      const isAnswer = (peer: string) => peer === source && type !== 'Ping';
      return (
        replies.join() === (type === 'Ping' ? `Pong to ${source}` : '') &&
        after.peers.every(
          (peer) => unansweredBy(after, peer) === (isAnswer(peer) ? 0 : unansweredBy(before, peer)),
        )
      );
    },
  ),
];

/** One period, and one more for every 32 entries. */
function stateTicks({ schema, store, options }: Replica): number {
  const sizes = [...store.objects].map(([name, state]) => {
    if (schema[name] === 'LwwRegister') return 0;
    return schema[name] === 'OrSet' ? (state as OrSet).additions.size : (state as Rga).size;
  });
  const entries = sizes.reduce((sum, size) => sum + size, 0);
  return options.periodTicks * (1 + Math.floor(entries / 32));
}

const timerOf = ({ event }: TimedStep): string | false => event.type === 'timer' && event.timer;

const periodOf = (state: Replica, timer: string): number =>
  timer.startsWith('state ') ? stateTicks(state) : state.options.periodTicks;

/** The updates that a replica sees for the first time in this step. */
function newDots({ before, after }: TimedStep<Replica>): readonly string[] {
  return before && after ? missingFrom(after.store.context, before.store.context) : [];
}

/** The longest delay of a message that is not late. */
const delayTicks = 2;

export const timed = [
  within<Replica>('each timer fires again after its period', {
    pending: ({ peers }) => ['gc', ...peers.flatMap((peer) => [`sync ${peer}`, `state ${peer}`])],
    closes: timerOf,
    ticks: periodOf,
  }),
  notBefore<Replica>('no timer fires before its period is over', {
    opens: timerOf,
    forbids: timerOf,
    ticks: periodOf,
  }),
  // At worst a ping and its pong, deltas that an old backup refuses, its report, and the state.
  within<Replica>('every replica sees an update within five periods and delays', {
    acrossNodes: true,
    needsNetwork: true,
    opens: (step) =>
      step.event.type === 'deliver'
        ? []
        : newDots(step).flatMap((dot) => step.after?.peers.map((peer) => `${dot} ${peer}`) ?? []),
    closes: (step) => newDots(step).map((dot) => `${dot} ${step.node}`),
    ticks: ({ options }) => 5 * (options.periodTicks + delayTicks),
  }),
];
