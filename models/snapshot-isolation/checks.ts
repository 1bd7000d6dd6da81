/** What the store of versions keeps at the end of a scenario. */
import type { FinishedRun } from 'lockstep/model';
import { storeName } from '../../impl/lib/transactions/message.ts';
import type { Store } from '../../impl/snapshot-isolation/store.ts';
import { isIdleTimer } from '../lib/idle-timeout.ts';
import { comingWith } from '../lib/transactions/checks.ts';

/** What the store keeps: versions of each key, locks of old readers, those who run. */
function keptIn({ world }: FinishedRun): string {
  const node = world.nodes.get(storeName);
  const store = node?.state as Store | undefined;
  if (store === undefined) return 'it is down';
  const { clock, chains, oldReads, transactions } = store;
  const versions = [...chains].map(([key, chain]) => `${key}${chain.length}`);
  const locks = [
    ...oldReads.keys.keys(),
    ...[...oldReads.ranges.values()].map(({ from }) => `${from}..`),
  ];
  const running = [...transactions].map(([tx, { phase }]) => `${tx} ${phase}`);
  const timers = [...(node?.timers.keys() ?? [])].filter((timer) => !isIdleTimer(timer));
  return `${clock}: ${[...versions, ...locks, ...running, ...timers].join(' ')}`;
}

export const coming = comingWith(keptIn, ['retry', 'expire']);
