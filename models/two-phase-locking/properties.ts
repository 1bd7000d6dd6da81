/**
 * Properties of the store below the specification: the values that it returns, its lock table, and
 * its idle timeout.
 */
import {
  durableBeforeSent,
  type NodeChecks,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  stepProperty,
} from 'lockstep/model';
import type { Key, Value } from '../../impl/lib/transactions/keys.ts';
import { type Access, storeName } from '../../impl/lib/transactions/message.ts';
import type { Lock } from '../../impl/two-phase-locking/locks.ts';
import type { Isolation, Store } from '../../impl/two-phase-locking/store.ts';
import { idleTimeout } from '../lib/idle-timeout.ts';
import { awaited, received, sent, sessionProperties } from '../lib/transactions/properties.ts';
import type { Setting } from './scopes.ts';

const isStore = (_: Store, node: string): boolean => node === storeName;

const conflict = (one: Lock, other: Lock): boolean =>
  one.mode === 'write' && other.range.from <= one.range.from && one.range.from < other.range.to;

const invariants = [
  nodeInvariant<Store>('an exclusive lock excludes all other locks', isStore, ({ locks }) =>
    [...locks.held].every(([tx, own]) =>
      [...locks.held].every(
        ([other, theirs]) =>
          tx === other || !own.some((one) => theirs.some((two) => conflict(one, two))),
      ),
    ),
  ),
  nodeInvariant<Store>(
    'exactly the open sessions have a transaction, and only those have locks, priorities and requests',
    isStore,
    ({ sessions, transactions, locks }) => {
      const open = [...sessions].filter(([, { end }]) => end === 'open');
      const waiting = [...transactions].filter(([, { waits }]) => waits !== null);
      return (
        open.length === transactions.size &&
        open.every(([name, { number }]) => transactions.has(name + number)) &&
        [...locks.held.keys(), ...locks.timestamps.keys()].every((tx) => transactions.has(tx)) &&
        `${waiting.map(([tx]) => tx)}` === `${locks.queue.map(({ tx }) => tx).sort()}`
      );
    },
  ),
];

/** `NoLostWakeupInv` for the head of the queue. */
function isHeadBlocked({ locks: { held, queue } }: Store): boolean {
  const [head] = queue;
  const locks = [...held].flatMap(([tx, own]) => (tx === head?.tx ? [] : own));
  return head === undefined || locks.some((one) => conflict(one, head) || conflict(head, one));
}

const noLostWakeup = stepProperty<Store>(
  'the first request in the queue waits for a held lock, whichever transaction aborts next',
  ({ node, before, after }) =>
    node === storeName && before.locks !== after.locks && after.locks.queue.length > 0,
  ({ node, after, world }) =>
    isHeadBlocked(after) &&
    [...after.sessions].every(([source, { number }]) => {
      const abort = { type: 'Abort', source, dest: node, number };
      return isHeadBlocked(world.protocol.program(node).receive(after, abort)?.state ?? after);
    }),
);

/** The result of the last access, if all of them are executed alone on this data. */
function serialResult(data: Store['data'], accesses: readonly Access[]): unknown {
  const view = new Map<Key, Value>(data);
  let result: unknown;
  for (const access of accesses) {
    result = null;
    if (access.type === 'read') result = view.get(access.key) ?? null;
    else if (access.type === 'write') view.set(access.key, access.value);
    else if (access.type === 'append')
      view.set(access.key, [...(view.get(access.key) ?? []), access.value]);
    else {
      const keys = [...view.keys()].filter((key) => access.from <= key && key < access.to).sort();
      result = Object.fromEntries(keys.map((key) => [key, view.get(key)]));
    }
  }
  return result;
}

/** The replies to the latest accesses of transactions, each with the accesses up to that one. */
function answers(step: NodeStep<Store>) {
  return sent(step, 'Reply').flatMap((reply) => {
    const tx = reply.dest + reply.number;
    const steps = step.after.transactions.get(tx)?.steps ?? 0;
    const accesses = awaited(step.world, reply)?.slice(0, steps);
    if (reply.result.type !== 'done' || reply.step !== steps - 1 || !accesses) return [];
    return [{ tx, accesses, value: reply.result.value }];
  });
}

function isLocked(held: readonly Lock[], access: Access): boolean {
  const [from, to] =
    access.type === 'scan' ? [access.from, access.to] : [access.key, `${access.key}\0`];
  const isRead = access.type === 'read' || access.type === 'scan';
  return held.some(
    ({ mode, range }) => range.from <= from && to <= range.to && (isRead || mode === 'write'),
  );
}

function stepProperties(isolation: Isolation): readonly StepProperty[] {
  const needsLock = ({ type }: Access) =>
    isolation === 'serializable' || type === 'write' || type === 'append';
  return [
    ...sessionProperties,
    durableBeforeSent(),
    noLostWakeup,
    stepProperty<Store>(
      'an access returns the committed data and the own writes',
      (step) => answers(step).length > 0,
      (step) =>
        answers(step).every(
          ({ accesses, value }) =>
            JSON.stringify(value) === JSON.stringify(serialResult(step.after.data, accesses)),
        ),
    ),
    stepProperty<Store>(
      'a transaction holds the locks of its accesses, and under read committed no shared lock',
      (step) => answers(step).length > 0,
      (step) =>
        answers(step).every(({ tx, accesses }) => {
          const held = step.after.locks.held.get(tx) ?? [];
          const isLean = isolation === 'serializable' || held.every(({ mode }) => mode === 'write');
          return isLean && accesses.filter(needsLock).every((access) => isLocked(held, access));
        }),
    ),
    stepProperty<Store>(
      'the victim of a deadlock or a wound is notified, and so is a transaction that gets its lock',
      (step) => step.node === storeName && step.event.type === 'deliver',
      (step) =>
        [...step.before.transactions].every(([tx, { steps }]) => {
          const now = step.after.transactions.get(tx);
          const isDue = now ? now.steps > steps : received(step, 'Access') !== undefined;
          return !isDue || sent(step, 'Reply').some(({ dest, number }) => dest + number === tx);
        }),
    ),
  ];
}

export const checks = ({ isolation, idleTicks }: Setting): NodeChecks => ({
  invariants,
  stepProperties: stepProperties(isolation),
  timed: idleTimeout<Store>(idleTicks, ({ transactions }) =>
    [...transactions]
      .filter(([, { waits }]) => waits === null)
      .map(([tx, { steps }]) => [tx, steps]),
  ),
});
