/**
 * Clients use every operation, mostly on the same key at the same time. Every write has a value of
 * its own.
 */
import { call, type Event, freeClients, openOperations, setupOf, type World } from 'lockstep/model';
import type { Operation } from '../../impl/local-cache/message.ts';
import type { Process } from '../../impl/local-cache/process-state.ts';
import type { Setup } from './scopes.ts';

function operationsIn(world: World): readonly Operation[] {
  const { keys } = setupOf<Setup>(world);
  const { length } = world.history;
  const key = keys[(length >> 2) % keys.length] as string;
  const other = keys[length % keys.length] as string;
  const value = length + 1;
  const rare: readonly Operation[] = [
    { type: 'invalidate', key },
    { type: 'delete', key },
    { type: 'flush' },
    { type: 'put', key: other, value },
    { type: 'invalidate', key },
  ];
  const reads = [key, key, key, key, other].map((one): Operation => ({ type: 'get', key: one }));
  return [...reads, { type: 'put', key, value }, rare[length % rare.length] as Operation];
}

export function workload(callsMax: number): (world: World) => readonly Event[] {
  return (world) => {
    const operations = operationsIn(world);
    return freeClients(world, callsMax).flatMap((client) =>
      operations.map((operation) => call(client, operation)),
    );
  };
}

/** Every call is answered, and no process that runs has work left. */
export function settled(world: World): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer: EveryWaiterReleasedProp`;
  for (const node of setupOf<Setup>(world).settings.processes) {
    const process = world.nodes.get(node)?.state as Process | undefined;
    if (process === undefined) continue;
    if (process.loads.size > 0) return `${node} still loads: EveryWaiterReleasedProp`;
    if (process.dirty.size > 0 || process.batch !== null)
      return `${node} has unsaved writes: EventuallyFlushedProp`;
  }
  return undefined;
}
