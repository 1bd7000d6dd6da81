/**
 * The workload: clients update and read objects of all six types at their own replica, with
 * arbitrary clocks. An input gives a restarted node its incarnation, which cannot be trusted to a
 * disk.
 */
import {
  callsOf,
  type Event,
  keyOf,
  type NodeId,
  type NodeWorld,
  type World,
} from 'lockstep/model';
import { nextOf } from '../../impl/crdts/causal-context.ts';
import { actorOf, type Dot } from '../../impl/crdts/dot.ts';
import type { DiskRecord } from '../../impl/crdts/message.ts';
import type { Replica, Update } from '../../impl/crdts/replica.ts';
import type { Operation } from '../../impl/crdts/replica-program.ts';
import { type Rga, root, visibleDots } from '../../impl/crdts/rga.ts';
import { readObject } from '../../impl/crdts/store.ts';
import { dotsOf, durablesOf } from './abstraction.ts';
import { settingOf } from './scopes.ts';

const callsMax = 8;

/** A replica without an incarnation gets a new one; all others are called. */
export function clients(world: World): readonly Event[] {
  return [...world.nodes].flatMap(([node, { state, crashes }]): Event[] => {
    if (state === undefined) return [];
    const replica = state as Replica;
    if (replica.incarnation === undefined) return [begins(node, crashes)];
    const calls = callsOf(world, node);
    if (calls >= callsMax) return [];
    return operations(world, replica, calls).map((operation) => ({
      type: 'call',
      node,
      operation,
    }));
  });
}

/** Incarnations for the replicas that have none. */
export function beginnings(world: World): readonly Event[] {
  return clients(world).filter(({ type }) => type === 'input');
}

export function begins(node: NodeId, crashes: number): Event {
  return { type: 'input', node, input: { type: 'begin', incarnation: crashes + 1 } };
}

function operations(world: World, replica: Replica, calls: number): readonly Operation[] {
  const elem = 'AB'.charAt(calls % 2);
  const clock = [0, 3, 1][world.protocol.nodes.indexOf(replica.self)] ?? 0;
  const updates: Update[] = [
    { object: 'clicks', update: { type: 'increment', amount: 1 + (calls % 3) } },
    { object: 'stock', update: { type: 'increment', amount: 1 + (calls % 3) } },
    { object: 'stock', update: { type: 'decrement', amount: 1 } },
    // Clocks that are wrong by different amounts, and one that all of them show.
    { object: 'title', update: { type: 'write', value: elem }, clock },
    { object: 'title', update: { type: 'write', value: elem }, clock: 2 },
    { object: 'shape', update: { type: 'write', value: elem } },
    { object: 'labels', update: { type: 'add', elem } },
    { object: 'labels', update: { type: 'remove', elem: 'A' } },
    { object: 'labels', update: { type: 'remove', elem: 'B' } },
    ...edits(replica, elem).map((update) => ({ object: 'text', update })),
  ];
  const reads = Object.keys(replica.schema).map((object) => ({ type: 'read', object }) as const);
  return [...updates.map((update) => ({ type: 'update', ...update }) as const), ...reads];
}

/** Insertions at the beginning and behind each element, deletions of each. */
export function edits({ store }: Replica, elem: string, object = 'text'): readonly unknown[] {
  const dots = visibleDots(store.objects.get(object) as Rga);
  return [root, ...dots]
    .map((after): unknown => ({ type: 'insert', after, elem }))
    .concat(dots.map((target) => ({ type: 'delete', target })));
}

/** Updates without a result: two in all, and `updatesMax` in one incarnation. */
export function owners(world: World, updatesMax = 1): readonly Event[] {
  const seen = new Set<Dot>();
  for (const node of world.nodes.values()) {
    for (const dot of dotsOf(durable(world, node).store.context)) seen.add(dot);
  }
  return [...world.nodes].flatMap(([node, { state, crashes }]): Event[] => {
    if (state === undefined) return [];
    const replica = state as Replica;
    const { incarnation, store } = replica;
    if (incarnation === undefined) return [begins(node, crashes)];
    // A second incarnation without a restart is refused.
    const again = begins(node, crashes + 1);
    const next = nextOf(store.context, actorOf(node, incarnation));
    const isFull = next > updatesMax || seen.size >= 2;
    const updates = [...lateEdits(replica), ...(isFull ? [] : smallUpdates(replica))].map(
      (update): Event => ({ type: 'input', node, input: { type: 'update', ...update } }),
    );
    return [again, ...updates];
  });
}

/**
 * Edits of elements that are deleted already, which the caller has not seen: they have no effect.
 */
export function lateEdits({ store }: Replica, object = 'text'): readonly Update[] {
  const text = (store.objects.get(object) ?? new Map()) as Rga;
  const gone = [...text].filter(([, { deleted }]) => deleted.length > 0).map(([dot]) => dot);
  const updates = gone.flatMap((dot) => [
    { type: 'insert', after: dot, elem: 'x' },
    { type: 'delete', target: dot },
  ]);
  return updates.map((update) => ({ object, update }));
}

/** One update of each kind, with one element, and two clocks for the LWW register. */
function smallUpdates(replica: Replica): readonly Update[] {
  const write = { type: 'write', value: 'x' };
  const all: readonly Update[] = [
    { object: 'clicks', update: { type: 'increment', amount: 1 } },
    { object: 'stock', update: { type: 'increment', amount: 1 } },
    { object: 'stock', update: { type: 'decrement', amount: 1 } },
    { object: 'title', update: write, clock: 0 },
    { object: 'title', update: write, clock: 1 },
    { object: 'shape', update: write },
    { object: 'labels', update: { type: 'add', elem: 'x' } },
    { object: 'labels', update: { type: 'remove', elem: 'x' } },
  ];
  return 'text' in replica.schema
    ? edits(replica, 'x').map((update) => ({ object: 'text', update }))
    : all;
}

function durable(world: World, { records }: NodeWorld) {
  const all = durablesOf(settingOf(world).schema, records as DiskRecord[]);
  return all.at(-1) as (typeof all)[number];
}

/**
 * When the faults have stopped, the replicas that are up have seen the same updates and show the
 * same values.
 */
export function settled(world: World): string | undefined {
  const replicas = [...world.nodes.values()].flatMap(
    ({ state }) => (state as Replica | undefined) ?? [],
  );
  const [first] = replicas as [Replica];
  for (const { self, schema, store } of replicas) {
    if (keyOf(new Set(dotsOf(store.context))) !== keyOf(new Set(dotsOf(first.store.context)))) {
      return `${first.self} and ${self} have not seen the same: ConvergesProp`;
    }
    for (const object of Object.keys(schema)) {
      const [mine, yours] = [first.store, store].map((each) => readObject(schema, each, object));
      if (keyOf(mine) !== keyOf(yours)) {
        return `${first.self} and ${self} show different values of ${object}: ConvergesProp`;
      }
    }
  }
  return undefined;
}
