/**
 * The client history, checked at the level that the store guaranteed. The operator's choice of mode
 * is in its log.
 */
import { type Condition, checkIsolation, type LevelName, type World } from 'lockstep/model';
import type { Value } from '../../impl/lib/transactions/keys.ts';
import { storeName } from '../../impl/lib/transactions/message.ts';
import type { LogRecord, Mode, Store } from '../../impl/snapshot-isolation/store.ts';
import { latest } from '../../impl/snapshot-isolation/versions.ts';
import { type Contents, transactionsOf } from '../lib/transactions/judge.ts';
import { settingOf } from './scopes.ts';

/** Whether the order of transactions respects real time, as far as the level requires it. */
const guaranteed: Readonly<Record<Mode, LevelName>> = {
  OCC: 'strict-serializable',
  SI: 'strong-snapshot-isolation',
  SSI: 'strict-serializable',
};

/** Checks the level that belongs to the mode, or another one for a separation test. */
export function isolation(levels: Readonly<Record<Mode, LevelName>> = guaranteed): Condition {
  return {
    name: 'isolated at the configured level',
    judge({ world }) {
      const mode = modeOf(world);
      if (mode === undefined) return { verdict: 'ok' };
      return checkIsolation(levels[mode], transactionsOf(world, contentsOf(world)));
    },
  };
}

function modeOf(world: World): Mode | undefined {
  const records = world.nodes.get(storeName)?.records as readonly LogRecord[];
  return records.find((record) => record.type === 'mode')?.mode;
}

function contentsOf(world: World): Contents {
  const { keys } = settingOf(world);
  const store = world.nodes.get(storeName)?.state as Store | undefined;
  if (store === undefined || store.pending.length > 0) return { keys, stored: undefined };
  const found = [...store.chains.keys()].map(
    (key) => [key, latest(store.chains, key).value as Value] as const,
  );
  return { keys, stored: new Map(found) };
}
