/** Checks of impl/lib/transactions/incarnations.ts: a step property, and a fault for soaks that makes late copies common. */
import { crash, type Event, restart, type SoakView, stepProperty } from 'lockstep/model';
import { type Message, storeName } from '../../../impl/lib/transactions/message.ts';
import { retryTicks } from '../idle-timeout.ts';
import { clients } from './soak.ts';

interface Store {
  readonly incarnation?: number;
  readonly transactions: unknown;
}

export const noStepAcrossRestart = stepProperty<Store>(
  'a transaction that began before a restart of the store takes no step after it',
  ({ node, event, before }) => {
    if (node !== storeName || event.type !== 'deliver') return false;
    const { incarnation } = event.message as Message;
    return incarnation !== undefined && incarnation !== before.incarnation;
  },
  ({ before, after }) => before.transactions === after.transactions,
);

export interface Memory {
  restartsStore: boolean;
}

const setRestarts =
  (restartsStore: boolean) =>
  (_: string, { memory }: SoakView<unknown, Memory>): readonly Event[] => {
    memory.restartsStore = restartsStore;
    return [];
  };

/** The client repeats every request before the first copy has arrived. The soak's operator must call `restarts`. */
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
