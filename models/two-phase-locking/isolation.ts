/** Checks the clients' history against an isolation level. */
import { type Condition, checkIsolation, type LevelName } from 'lockstep/model';
import { storeName } from '../../impl/lib/transactions/message.ts';
import type { Store } from '../../impl/two-phase-locking/store.ts';
import { transactionsOf } from '../lib/transactions/judge.ts';
import { settingOf } from './scopes.ts';

const guaranteed = {
  serializable: 'strict-serializable',
  'read committed': 'read-committed',
} as const;

/** By default the level is the one that the store guarantees. */
export function isolation(level?: LevelName): Condition {
  return {
    name: 'isolated at the configured level',
    judge({ world }) {
      const store = world.nodes.get(storeName)?.state as Store | undefined;
      const { keys, isolation } = settingOf(world);
      return checkIsolation(
        level ?? guaranteed[isolation],
        transactionsOf(world, { keys, stored: store?.data }),
      );
    },
  };
}
