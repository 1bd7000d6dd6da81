/** Checks of renewals and of the durations of leases, which LeaderLease.tla leaves out. */
import { type Effect, nodeInvariant, notBefore, stepProperty, within } from 'lockstep/model';
import { leaseTicks, type Message, ticks } from '../../impl/leader-lease/message.ts';
import type { Client } from '../../impl/leader-lease/session.ts';
import type { Store } from '../../impl/leader-lease/store.ts';

const isClient = (state: object): boolean => 'sessions' in state;
const isStore = (state: object): boolean => 'leases' in state;

export const invariants = [
  nodeInvariant<Client>(
    'a session counts from a request that it has sent, fewer than `beats` beats ago',
    isClient,
    ({ sessions, setting }) =>
      [...sessions.values()].every(
        ({ beat, heard }) => heard <= beat && beat - heard < setting.beats,
      ),
  ),
];

export const stepProperties = [
  stepProperty<Client>(
    'exactly the answers to its own renewals extend a session',
    ({ before }) => isClient(before),
    ({ before, after, event }) => {
      const message = event.type === 'deliver' ? (event.message as Message) : undefined;
      for (const [lock, { token, heard }] of after.sessions) {
        const isOwn =
          message?.type === 'Renewed' && message.lock === lock && message.token === token;
        const expected = Math.max(before.sessions.get(lock)?.heard ?? 0, isOwn ? message.beat : 0);
        if (heard !== expected) return `${lock} counts from beat ${heard}, and not ${expected}`;
      }
      return true;
    },
  ),
];

/** The locks whose leases a step of the store begins or renews. */
function extended(effects: readonly Effect[]): readonly string[] {
  return effects.flatMap((effect) => {
    if (effect.kind === 'persist') {
      const { type, lock } = effect.record as { readonly type: string; readonly lock: string };
      return type === 'granted' ? [lock] : [];
    }
    const message = effect.kind === 'send' ? (effect.message as Message) : undefined;
    return message?.type === 'Renewed' ? [message.lock] : [];
  });
}

const running = ({ leases }: Store): readonly string[] =>
  [...leases].flatMap(([lock, { over }]) => (over ? [] : [lock]));

export const timed = [
  notBefore<Store>('the store does not expire a lease early, even across a crash', {
    appliesTo: isStore,
    opens: ({ effects }) => extended(effects),
    forbids: ({ event }) => event.type === 'timer' && event.timer,
    survivesCrash: true,
    ticks: ({ setting }) => (setting.beats + 1) * ticks.beat,
  }),
  within<Store>('a lease that is not renewed expires', {
    appliesTo: isStore,
    pending: running,
    closes: ({ effects }) => extended(effects),
    ticks: ({ setting }) => leaseTicks(setting),
  }),
  within<Client>('a session counts a beat in every period', {
    appliesTo: isClient,
    pending: ({ sessions }) => [...sessions].map(([lock, { beat }]) => `${lock} ${beat}`),
    ticks: ticks.beat,
  }),
];
