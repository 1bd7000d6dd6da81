/** Timed properties of a store with an idle timeout (impl/lib/idle-timeout.ts). */
import { notBefore, type TimedProperty, within } from 'lockstep/model';

export const defaultIdleTicks = 100;
export const retryTicks = 30;

/**
 * Properties that try late messages on a state are costly, so they cover only a session's first
 * transactions.
 */
export const probedMax = 12;

/**
 * The timeout fires rarely in histories without a clock. Otherwise few transactions would commit.
 */
export const isIdleTimer = (timer: string): boolean => timer.startsWith('expire ');

/**
 * `idle` lists the transactions that wait for their clients, each with the number of requests that
 * it has executed.
 */
export function idleTimeout<Store>(
  ticks: number,
  idle: (store: Store) => readonly (readonly [tx: string, requests: number])[],
): readonly TimedProperty[] {
  const keys = (store: Store) => idle(store).map(([tx, requests]) => `${tx} after ${requests}`);
  const rule = { appliesTo: (_: Store, node: string) => node === 'store', pending: keys, ticks };
  return [
    within<Store>('a transaction makes progress or is aborted within the idle timeout', rule),
    notBefore<Store>('a transaction does not time out early', {
      ...rule,
      forbids: ({ event, before }) =>
        event.type === 'timer' &&
        before !== undefined &&
        keys(before).filter((key) => `expire ${key}`.startsWith(`${event.timer} after `)),
    }),
  ];
}
