/**
 * The drawn settings of random histories. Each store has two objects, so that many updates of one
 * type are concurrent.
 */
import {
  callsOf,
  defineSettings,
  type Event,
  type NodeId,
  similarNames,
  timeOf,
  usualFaults,
  type World,
} from 'lockstep/model';
import type { Replica, Update } from '../../impl/crdts/replica.ts';
import type { Operation } from '../../impl/crdts/replica-program.ts';
import type { TypeName } from '../../impl/crdts/store.ts';
import { protocolOf } from './scopes.ts';
import { begins, edits, lateEdits } from './workload.ts';

const names = ['a', 'b', 'c', 'd'];
/** With two replicas, an actor's dots pass from 9 to 10. */
const callsInAll = 26;
/** The timestamps that the specification is given. */
const clocks = Array.from({ length: 100 }, (_, index) => index - 10);

export const settings = defineSettings({
  keptOptions: ['periodTicks'],
  histories: 20,
  draw: (fc) =>
    fc.record({
      size: fc.constantFrom(2, 2, 3, 4),
      types: fc.constantFrom<readonly TypeName[]>(
        ['OrSet', 'OrSet'],
        ['Rga', 'Rga'],
        ['Rga', 'OrSet'],
        ['LwwRegister', 'MvRegister'],
        ['GCounter', 'PnCounter'],
      ),
      texts: similarNames(fc, 2),
      periodTicks: fc.constantFrom(3, 5),
      bufferMax: fc.constantFrom(1, 2, 1024),
      unansweredMax: fc.constantFrom(1, 2, 4),
      usesWallClock: fc.constantFrom(false, true, true),
    }),
  scope({ size, types, texts, ...drawn }) {
    const replicas = names.slice(0, size);
    // The texts are both the names of the objects and their elements.
    const schema = Object.fromEntries(texts.map((name, index) => [name, types[index] as TypeName]));
    const usesWallClock = drawn.usesWallClock && types.includes('LwwRegister');
    return {
      protocol: protocolOf({ schema, replicas, restoresMax: 2 }, { ...drawn, usesWallClock }),
      workload: (world: World) => replicas.flatMap((node) => offers(world, node, texts)),
      faults: [...usualFaults, 'old backup', 'clock drift', 'clock jump', 'pause'],
      clock: { share: 0.4, drift: 0.05, jump: 10, pause: 10 },
      survives: [replicas.slice(0, 1), replicas.slice(-1)],
      constants: {
        Replica: new Set(replicas),
        Rank: new Map(replicas.map((replica, index) => [replica, index + 1])),
        Schema: schema,
        Elem: new Set(texts),
        Clock: new Set(usesWallClock ? clocks : [0, 1, 2, 3]),
        BufferMax: drawn.bufferMax,
      },
    };
  },
});

function offers(world: World, node: NodeId, texts: readonly string[]): readonly Event[] {
  const { state, crashes = 0 } = world.nodes.get(node) ?? {};
  if (state === undefined) return [];
  const replica = state as Replica;
  const calls = callsOf(world, node);
  const elem = texts[(calls + world.history.length) % texts.length] as string;
  const updates = texts.flatMap((object) => updatesOf(world, replica, { object, elem }));
  const call = (operation: Operation): Event => ({ type: 'call', node, operation });
  const change = (update: Update): Event => call({ type: 'update', ...update });
  // A replica refuses an update without an incarnation, a second incarnation, and an edit of a
  // deleted element.
  if (replica.incarnation === undefined)
    return [begins(node, crashes), begins(node, crashes), ...updates.slice(0, 1).map(change)];
  if (calls >= callsInAll / world.protocol.nodes.length) return [];
  const late = texts.flatMap((object) =>
    replica.schema[object] === 'Rga' ? lateEdits(replica, object) : [],
  );
  const refused = [begins(node, crashes + 1), ...late.slice(-2).map(change)];
  const reads = texts.map((object) => call({ type: 'read', object }));
  return [...updates.map(change), ...reads, ...(calls % 3 === 2 ? refused : [])];
}

function updatesOf(
  world: World,
  replica: Replica,
  { object, elem }: { readonly object: string; readonly elem: string },
): readonly Update[] {
  const amount = 1 + (world.history.length % 3);
  const of = (...updates: readonly unknown[]) => updates.map((update) => ({ object, update }));
  const write = { type: 'write', value: elem };
  switch (replica.schema[object] as TypeName) {
    case 'GCounter':
      return of({ type: 'increment', amount });
    case 'PnCounter':
      return of({ type: 'increment', amount }, { type: 'decrement', amount });
    case 'MvRegister':
      return of(write, write);
    case 'OrSet':
      return of({ type: 'add', elem }, { type: 'add', elem }, { type: 'remove', elem });
    case 'Rga':
      return of(...edits(replica, elem, object));
    case 'LwwRegister': {
      const { readsClock } = world.protocol;
      const isInRange = !readsClock || clocks.includes(timeOf(world, replica.self).wall);
      return [{ object, update: write, clock: amount - 1 }, ...(isInRange ? of(write) : [])];
    }
  }
}
