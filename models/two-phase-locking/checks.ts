/** The store's state at the end of a scenario: values, locks, and waiting transactions. */
import type { FinishedRun } from 'lockstep/model';
import { storeName } from '../../impl/lib/transactions/message.ts';
import type { Lock } from '../../impl/two-phase-locking/locks.ts';
import type { Store } from '../../impl/two-phase-locking/store.ts';
import { comingWith } from '../lib/transactions/checks.ts';

function storedIn({ world }: FinishedRun): string {
  const node = world.nodes.get(storeName);
  const store = node?.state as Store | undefined;
  if (store === undefined) return 'it is down';
  const values = [...store.data].map(([key, value]) => `${key}=${value}`);
  const held = [...store.locks.held].map(([tx, locks]) => `${tx} ${locks.map(shown).join(', ')}`);
  const waiting = store.locks.queue.map((request) => `${request.tx} waits to ${shown(request)}`);
  const timers = [...(node?.timers.keys() ?? [])];
  const parts = [values.join(' '), ...held, ...waiting, ...timers];
  return parts.filter((part) => part !== '').join('; ');
}

function shown({ mode, range: { from, to } }: Lock): string {
  return `${mode} ${to === `${from}\0` ? from : `${from}..${to}`}`;
}

export const endsWith = comingWith(storedIn);
