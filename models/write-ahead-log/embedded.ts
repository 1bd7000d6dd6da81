/**
 * The workload of a program that embeds the store: its transactions are inputs, and have no idle
 * timeout.
 */
import type { Event, World } from 'lockstep/model';
import { type Page, sessionOf, txOf } from '../../impl/write-ahead-log/record.ts';
import { committedNumbers, type Store } from '../../impl/write-ahead-log/store.ts';
import { type StoreInput, storeName } from '../../impl/write-ahead-log/store-program.ts';

/** The transactions of each session in the replay configuration. */
export const operationsMax = 6;

const storeOf = (world: World) => world.nodes.get(storeName)?.state as Store | undefined;

/**
 * Each session runs one transaction at a time. Updates are offered more often than ends, so that
 * the log fills.
 */
export function embedded(sessions: readonly string[], pages: readonly Page[]) {
  return (world: World): readonly Event[] => {
    const store = storeOf(world);
    if (store?.mode !== 'running') return [];
    const inputs = sessions.flatMap((session): readonly StoreInput[] => {
      const open = [...store.st.keys()].find((tx) => sessionOf(tx) === session);
      const number = (committedNumbers(store).get(session) ?? 0) + 1;
      if (open === undefined && number > operationsMax) return [];
      const tx = open ?? txOf(session, number);
      const updates = pages.map((page) => ({ type: 'update', tx, page, value: tx }) as const);
      if (open === undefined) return updates;
      return store.st.get(tx) === 'active'
        ? [...updates, { type: 'commit', tx }, { type: 'abort', tx }]
        : [];
    });
    return inputs.map((input) => ({ type: 'input', node: storeName, input }));
  };
}

/** After the faults have stopped, only transactions that the program has left active are open. */
export function rollbacksEnd(world: World): string | undefined {
  const store = storeOf(world);
  if (store?.mode !== 'running') return 'the store does not run: RecoveryTerminatesProp';
  const [tx, phase] = [...store.st].find(([, one]) => one !== 'active') ?? [];
  return tx === undefined ? undefined : `${tx} is ${phase} for ever`;
}
