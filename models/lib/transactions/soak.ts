/**
 * What the soaks of the transactional stores share: an endless load on three keys, the bounds, and
 * a fault that makes late copies common.
 */
import type { SoakClientView } from 'lockstep/model';
import { crash, type Event, restart, type SoakView } from 'lockstep/model';
import type { Operation } from '../../../impl/lib/transactions/client.ts';
import { storeName } from '../../../impl/lib/transactions/message.ts';
import { retryTicks } from '../idle-timeout.ts';
import { rangesOf, reader, similarSessions } from './names.ts';
import { readingOperations, writingOperations } from './shapes.ts';

export interface Setting {
  readonly kind: 'list-append' | 'rw-register';
  readonly attemptsMax: number;
}

export const clients = similarSessions;

const keys = ['x', 'y', 'z'];
const ranges = rangesOf(keys);

export function load({ setting, client, random, sequence }: SoakClientView<Setting>): Operation {
  if (client === reader) return random.pick(readingOperations(keys, ranges));
  const at = random.below(keys.length);
  const value = `v${sequence}`;
  return random.pick(writingOperations({ keys, ranges, at, value, kind: setting.kind }));
}

export const finalReads = (): readonly Operation[] => readingOperations(keys, ranges).slice(0, 1);

const growth = ({ kind }: Setting) =>
  kind === 'list-append' ? { waived: 'every append adds data' } : { factor: 1.5, slackBytes: 500 };

export const bounds = {
  starvationTicks: { waived: 'a transaction may lose any number of conflicts in a row' },
  // A transaction aborts only for one that goes on, which aborts at most one of every other client.
  errorRate: 1 - 1 / clients.length,
  errorRateWithFault: 1 - 1 / clients.length,
  messagesPerTickAtRest: 0,
  openCallsAtRest: 0,
  stateGrowth: growth,
  diskGrowth: growth,
};

export interface Memory {
  restartsStore: boolean;
}

const setRestarts =
  (restartsStore: boolean) =>
  (_: string, { memory }: SoakView<unknown, Memory>): readonly Event[] => {
    memory.restartsStore = restartsStore;
    return [];
  };

/**
 * The client repeats every request before the first copy has arrived. The soak's operator must call
 * `restarts`.
 */
export const lateCopies = {
  name: 'late copies while the store restarts',
  kind: 'slow node',
  among: clients,
  delayTicks: retryTicks + 5,
  begin: setRestarts(true),
  end: setRestarts(false),
} as const;

export function restarts({ memory, now }: SoakView<unknown, Memory>): readonly Event[] {
  return memory.restartsStore && now % 25 < 5 ? [crash(storeName), restart(storeName)] : [];
}
