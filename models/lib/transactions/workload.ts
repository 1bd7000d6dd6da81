/**
 * The workload of the transactional stores in generated histories: clients read, write, and give
 * up.
 */
import { callsOf, type Event, type NodeWorld, openOperation, type World } from 'lockstep/model';
import type { Client, Operation } from '../../../impl/lib/transactions/client.ts';
import type { Key, Range } from '../../../impl/lib/transactions/keys.ts';
import { storeName } from '../../../impl/lib/transactions/message.ts';
import { kindOf } from './judge.ts';
import { reader } from './names.ts';
import { readingOperations, repeatingOperations, writingOperations } from './shapes.ts';

export interface WorkloadSetting {
  readonly keys: readonly Key[];
  readonly ranges: readonly Range[];
  readonly attemptsMax: number;
  /** Whether transactions may also access a key several times, or none at all. */
  readonly repeats?: boolean;
}

/** This client gives up in the middle of its transactions. */
export const quitter = 'c';

export const givingUp = (node: string): Event => ({
  type: 'input',
  node,
  input: { type: 'give up' },
});

/**
 * The events that one client may take next, without using a transaction number above `numbersMax`.
 */
export function eventsOf(
  world: World,
  client: string,
  setting: WorkloadSetting & { readonly numbersMax: number },
): readonly Event[] {
  const state = (world.nodes.get(client) as NodeWorld).state as Client | undefined;
  if (state === undefined) return [];
  if (openOperation(world, client) !== undefined) {
    const timesOut = world.nodes.get(storeName)?.up === false && state.step === 'end';
    return timesOut || (client === quitter && state.step === 1) ? [givingUp(client)] : [];
  }
  if (state.number + setting.attemptsMax > setting.numbersMax) return [];
  return operations(world, client, setting).map((operation) => ({
    type: 'call',
    node: client,
    operation,
  }));
}

function operations(world: World, client: string, setting: WorkloadSetting): readonly Operation[] {
  const { keys, ranges, repeats } = setting;
  if (client === reader)
    return [...readingOperations(keys, ranges), ...(repeats ? [{ accesses: [] }] : [])];
  const at = world.protocol.clients.indexOf(client);
  const value = `${client}${callsOf(world, client) + 1}`;
  const writing = { keys, ranges, at, value, kind: kindOf(world) };
  return [...writingOperations(writing), ...(repeats ? repeatingOperations(writing) : [])];
}
