/** The bound on staleness in true time, and every timeout from both sides. */
import { notBefore, type TimedProperty, type TimedStep, within } from 'lockstep/model';
import { timerParts } from '../../impl/lib/timer-name.ts';
import type { Committed } from '../../impl/local-cache/database.ts';
import type { Message, Value } from '../../impl/local-cache/message.ts';
import type { CacheSettings } from '../../impl/local-cache/options.ts';
import type { Process } from '../../impl/local-cache/process-state.ts';
import { isTimer, messageReaders, outcomeIn } from '../lib/step-io.ts';
import { isProcess } from './properties.ts';

const { sent, received } = messageReaders<Message>();

/** Clocks count whole ticks, which adds less than one. */
function staleness({ database, ttlTicks, negativeTicks }: CacheSettings): TimedProperty {
  return {
    name: 'a hit returns a value that the database had within its TTL',
    observe() {
      const rows = new Map<string, Value>();
      const replacedAt = new Map<string, number>();
      /** The last batch of each process that the database has. */
      const stored = new Map<string, number>();
      let count = 0;
      return {
        advance: () => undefined,
        counts: () => ({ triggered: count, decided: count }),
        step(step) {
          for (const effect of step.node === database ? step.effects : [])
            for (const [key, value] of effect.kind === 'persist'
              ? (effect.record as Committed).writes
              : []) {
              replacedAt.set(`${rows.get(key) ?? null} ${key}`, step.at);
              rows.set(key, value);
            }
          for (const { dest, number } of sent(step, 'Stored'))
            stored.set(dest, Math.max(number, stored.get(dest) ?? 0));
          const [operation, result] = [
            received(step, 'Request')?.operation,
            sent(step, 'Reply')[0]?.result,
          ];
          if (operation?.type !== 'get' || result?.type !== 'ok') return undefined;
          const [{ key }, { value }, { dirty, batch }] = [
            operation,
            result.output,
            step.before as Process,
          ];
          count += 1;
          const unstored = (batch?.number ?? 0) > (stored.get(step.node) ?? 0) ? batch : null;
          if ([rows.get(key) ?? null, dirty.get(key), unstored?.writes.get(key)].includes(value))
            return undefined;
          const age = step.at - (replacedAt.get(`${value} ${key}`) ?? -Infinity);
          if (age < (value === null ? negativeTicks : ttlTicks) + 1) return undefined;
          return `${step.node} returned ${value} for ${key}, which was replaced ${age} ticks ago`;
        },
      };
    },
  };
}

export function timedOf(settings: CacheSettings): readonly TimedProperty[] {
  const { clients, loadTicks, flushTicks, retryTicks, callTicks } = settings;
  const loads = {
    appliesTo: isProcess,
    pending: (state: Process) => state.loads.keys(),
    ticks: loadTicks,
  };
  const delay = {
    appliesTo: isProcess,
    pending: ({ dirty, isDue }: Process) => dirty.size > 0 && !isDue,
    ticks: flushTicks,
  };
  const calls = {
    appliesTo: (_: unknown, node: string) => clients.includes(node),
    opens: ({ event }: TimedStep) => event.type === 'call',
    ticks: callTicks,
  };
  const stores = (step: TimedStep) => sent(step, 'Store').map(({ number }) => number);
  const isOrdinary = (step: TimedStep<Process>): boolean =>
    settings.policy === 'write-back' &&
    received(step, 'Request')?.operation.type !== 'flush' &&
    (step.after?.dirty.size || step.after?.batch?.writes.size) !== settings.dirtyMax;
  return [
    staleness(settings),
    within<Process>('a load ends within its timeout', loads),
    notBefore<Process>('a load does not fail before its timeout', {
      ...loads,
      forbids: (step) =>
        step.event.type === 'timer' && isTimer(step, 'load') && timerParts(step.event.timer)[1],
    }),
    within<Process>('a dirty write is due within `flushTicks`, however many follow it', delay),
    notBefore<Process>('write-back waits for `flushTicks`, unless it is full or asked to flush', {
      ...delay,
      cancels: (step) => step.event.type === 'deliver' && !isOrdinary(step),
    }),
    within<Process>('a batch is acknowledged or retransmitted within `retryTicks`', {
      appliesTo: isProcess,
      pending: ({ batch }) => batch?.number,
      closes: stores,
      ticks: retryTicks,
    }),
    notBefore<Process>('a batch is not retransmitted before `retryTicks`', {
      opens: stores,
      forbids: stores,
      ticks: retryTicks,
    }),
    within('a call ends within its timeout', {
      ...calls,
      closes: (step) => outcomeIn(step) !== undefined,
    }),
    notBefore('a call does not time out early', {
      ...calls,
      forbids: ({ event }) => event.type === 'timer',
    }),
  ];
}
