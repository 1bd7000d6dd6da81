/**
 * Requirements on every key, and those that LeaseCache.tla leaves out: eviction, deduplication, and
 * durations.
 */

import {
  type Condition,
  durableBeforeSent,
  findIrregular,
  type History,
  type KvInput,
  type KvOutput,
  type NodeChecks,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
  timerBounds,
  toHistory,
  within,
} from 'lockstep/model';
import type { Cache } from '../../impl/lease-cache/cache.ts';
import type { Client } from '../../impl/lease-cache/client.ts';
import type { Database } from '../../impl/lease-cache/database.ts';
import type { Message } from '../../impl/lease-cache/message.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { cache, database, type Setup } from './nodes.ts';

export const { received, sent } = messageReaders<Message>();

export const delayTicks = 2;

const atCache = (_: unknown, node: string): boolean => node === cache;

const stepProperties: readonly StepProperty[] = [
  stepProperty<Cache>(
    'a lease is granted only for a key that has neither a value nor another lease',
    (step) => sent(step, 'Lease').length > 0,
    (step) =>
      sent(step, 'Lease').every(
        ({ key }) =>
          !step.before.entries.has(key) ||
          (step.event.type === 'timer' && step.event.timer === `lease ${key}`),
      ),
  ),
  stepProperty<Cache>(
    'a value enters the cache exactly when a Fill has the token of the open lease',
    ({ node }) => node === cache,
    (step) => {
      const fill = received(step, 'Fill');
      const wrong = [...step.after.entries].find(([key, { value }]) => {
        const old = step.before.entries.get(key);
        const isFilled = fill?.key === key && fill.token === old?.token && old.value === undefined;
        return value !== (isFilled ? fill.value : old?.value);
      });
      return wrong === undefined || `"${wrong[0]}" has the value ${wrong[1].value}`;
    },
  ),
  stepProperty<Cache>(
    'a value leaves a cache that has room only by its invalidation',
    ({ node, event, before }) =>
      node === cache && event.type !== 'input' && before.entries.size < before.setting.capacity,
    (step) =>
      [...step.before.entries].every(
        ([key, { value }]) =>
          value === undefined ||
          step.after.entries.has(key) ||
          key === received(step, 'Invalidate')?.key,
      ),
  ),
  stepProperty<Database>(
    'a repeated or overtaken write changes no row',
    (step) => received(step, 'Write') !== undefined,
    (step) => {
      const { source = '', number = 0 } = received(step, 'Write') ?? {};
      const { written, rows } = step.before;
      return number > (written.get(source) ?? 0) || sameData(step.after.rows, rows);
    },
  ),
  stepProperty<Client>(
    'a call ends only with a reply to its own request, and a put only once it is invalidated',
    (step) => outcomeIn(step)?.type === 'ok',
    (step) => {
      const { open, number } = step.before;
      const reply =
        open?.type === 'put'
          ? received(step, 'Invalidated')
          : (received(step, 'Hit') ?? received(step, 'Row'));
      return reply?.number === number;
    },
  ),
  durableBeforeSent(),
];

export function checks({ capacity, leaseTicks, daemonTicks, retryTicks }: Setup): NodeChecks {
  return {
    invariants: [
      nodeInvariant<Cache>(
        'the cache and its eviction queue keep to the capacity',
        atCache,
        ({ entries, queue }) => entries.size <= capacity && queue.size <= entries.size,
      ),
    ],
    stepProperties: [
      ...stepProperties,
      timerBounds({ lease: [leaseTicks, leaseTicks], daemon: daemonTicks, retry: retryTicks }),
    ],
    timed: [
      within<Cache>('a lease is filled or ends within its TTL', {
        appliesTo: atCache,
        pending: ({ entries }) =>
          [...entries.values()]
            .filter(({ value }) => value === undefined)
            .map(({ token }) => token),
        ticks: leaseTicks,
      }),
      within<Database>('a write is invalidated within a period of the daemon and a round trip', {
        appliesTo: (_, node) => node === database,
        pending: ({ due }) =>
          [...due].map(([key, { writer, number }]) => `${key}: ${writer} ${number}`),
        ticks: daemonTicks + 2 * delayTicks,
        needsNetwork: [database, cache],
      }),
    ],
  };
}

/** The condition on clients' histories. */
export const regularRegister: Condition = {
  name: 'a regular register for each key',
  judge({ world }) {
    const history = toHistory(world.history) as History<KvInput, KvOutput>;
    const irregular = findIrregular(history);
    return irregular === undefined ? { verdict: 'ok' } : { verdict: 'violation', ...irregular };
  },
};
