/** Timed properties of a store with an idle timeout (impl/lib/idle-timeout.ts), and of its clients. */
import { notBefore, type TimedProperty, type TimedStep, within } from 'lockstep/model';
import type { ClientState } from '../../impl/lib/client/retrying-client.ts';
import { isTimer } from './step-io.ts';

export const defaultIdleTicks = 100;
export const retryTicks = 30;

/** Properties that try late messages on a state are costly, so they cover only a session's first transactions. */
export const probedMax = 12;

/** The timeout fires rarely in histories without a clock. Otherwise few transactions would commit. */
export const isIdleTimer = (timer: string): boolean => timer.startsWith('expire ');

/** `idle` lists the transactions that wait for their clients, each with the number of requests that it has executed. */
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

/** Sends the next request of the open operation, or repeats the last one. An abort is neither. */
const sendsRequest = ({ effects }: TimedStep): boolean =>
  effects.some((effect) => effect.kind === 'send' && !effect.message.type.startsWith('Abort'));

const appliesTo = (_: unknown, node: string): boolean => node !== 'store';

/** An operation takes several requests, and each of them restarts the retry interval. */
export const retransmission: readonly TimedProperty[] = [
  within<ClientState<unknown>>('an unanswered request is repeated within the retry interval', {
    appliesTo,
    pending: ({ open }) => open !== undefined,
    closes: sendsRequest,
    ticks: retryTicks,
  }),
  notBefore('a request is not repeated before the retry interval is over', {
    appliesTo,
    opens: sendsRequest,
    forbids: (step) => isTimer(step, 'retry'),
    ticks: retryTicks,
  }),
];
