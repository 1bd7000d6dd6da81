/**
 * The calls of servers, the operator's changes, and what must hold once the faults have stopped.
 */
import {
  call,
  callsOf,
  type Event,
  type FinishedRun,
  freeClients,
  giveUpAfter,
  idleTimer,
  input,
  openOperations,
  type World,
} from 'lockstep/model';
import type { Goal, Operation, Value } from '../../impl/schema-evolution/message.ts';
import type { Batch } from '../../impl/schema-evolution/table.ts';
import { tableOf } from './mapping.ts';

const ask = (server: string, operation: Operation): Event => call(server, operation);
export const put = (server: string, key: string, value: Value) =>
  ask(server, { type: 'put', key, value });
export const remove = (server: string, key: string) => put(server, key, null);
export const get = (server: string, key: string) => ask(server, { type: 'get', key });
export const find = (server: string, value: string) => ask(server, { type: 'find', value });
/** Sets the goal of the schema change. */
export const want = (index: Goal): Event => input('store', { type: 'want', index });
const other = (goal: Goal): Goal => (goal === 'public' ? 'absent' : 'public');

const watched = 'x';

/**
 * The operator reverses a change, mostly when it is complete. The last calls of each server read
 * the table back.
 */
export function anything(
  callsMax = 8,
  keys: readonly string[] = [watched, 'constructor', 'y'],
  values: readonly string[] = ['a', 'b'],
) {
  return (world: World): readonly Event[] => {
    const calls = freeClients(world, callsMax).flatMap((server) => {
      const made = callsOf(world, server);
      const finds = values.map((one) => find(server, one));
      if (made >= callsMax - values.length)
        return finds.slice(callsMax - made - 1, callsMax - made);
      const [first = '', key = ''] = [keys[0], keys[(made + world.history.length) % keys.length]];
      const value = values[made % values.length] as string;
      const writes = [put(server, first, value), remove(server, first), put(server, key, value)];
      return [...writes, get(server, key), put(server, key, value), remove(server, key), ...finds];
    });
    const { goal, newest } = tableOf(world).schema;
    const changes = goal === newest || world.time % 16 === 0 ? [want(other(goal))] : [];
    return [...calls, ...changes, ...changes, ...giveUpAfter(world, 40)];
  };
}

/** Reverses each change as soon as it is complete. */
export function backAndForth(world: World): readonly Event[] {
  const { goal, newest, older } = tableOf(world).schema;
  return newest === goal && older === goal ? [want(other(goal))] : [];
}

/**
 * Each server inserts the row and deletes it, and the operator sets the goal a limited number of
 * times.
 */
export function few({ calls, goals }: { readonly calls: number; readonly goals: number }) {
  return (world: World): readonly Event[] => {
    const free = freeClients(world, calls);
    const { goal } = tableOf(world).schema;
    return [
      ...free.map((server) =>
        callsOf(world, server) === 0 ? put(server, watched, 'a') : remove(server, watched),
      ),
      ...(goalsIn(world) < goals ? [want(other(goal))] : []),
    ];
  };
}

/** The number of times that the goal has changed. */
function goalsIn({ nodes }: World): number {
  const records = (nodes.get('store')?.records ?? []) as readonly Batch[];
  const all = records.flatMap(({ schema }) => (schema === undefined ? [] : [schema.goal]));
  return all.filter((goal, at) => goal !== (all[at - 1] ?? 'absent')).length;
}

/** Every call is answered, and the schema has reached its goal unless the runner is down. */
export function settled(world: World, run: FinishedRun): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer`;
  const { goal, newest, older } = tableOf(world).schema;
  if (world.nodes.get('runner')?.up && (newest !== goal || older !== goal))
    return `the index is to be ${goal}, and is ${newest}: ChangeCompletesProp`;
  return idleTimer(run);
}
