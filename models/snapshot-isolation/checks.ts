/** Summaries of the store's state at the end of a scenario. */
import type { FinishedRun } from 'lockstep/model';
import { storeName } from '../../impl/lib/transactions/message.ts';
import type { Store } from '../../impl/snapshot-isolation/store.ts';
import { isIdleTimer } from '../lib/idle-timeout.ts';
import { comingWith } from '../lib/transactions/checks.ts';

/** The versions of each key, the SIREAD locks of committed readers, and the running transactions. */
function storedIn({ world }: FinishedRun): string {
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

export const endsWith = comingWith(storedIn, ['retry', 'expire']);

/** The clients' results alone, in the order of their calls. */
export const results = ({ world }: FinishedRun): string =>
  world.history
    .map(({ process, outcome }) => {
      const result = outcome?.type === 'ok' ? JSON.stringify(outcome.output) : outcome?.type;
      return `${process} ${result ?? 'waits'}`;
    })
    .join(', ');
