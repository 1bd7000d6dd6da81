/**
 * What must be true in the end. Each acknowledged write is still there, or was replaced by a client that had read it. All replicas
 * have the same data, no hints are left, and deleted keys leave nothing behind.
 */
import type { NodeWorld, World } from 'lockstep/model';
import { contains } from '../../impl/crdts/causal-context.ts';
import { type Entry, isDeleted } from '../../impl/dynamo-store/entry.ts';
import type { Operation } from '../../impl/dynamo-store/message.ts';
import type { Replica } from '../../impl/dynamo-store/replica.ts';
import { keepsAny, type Spare } from '../../impl/dynamo-store/spare.ts';
import { entryRecords, replicasOf } from './operations.ts';

type Entries = ReadonlyMap<string, Entry>;

export function unsettled(world: World): string | undefined {
  const [first, ...others] = replicasOf(world).map((name) => entriesOf(world, name));
  const entries = first as Entries;
  const told = textOf(entries);
  if (others.some((other) => textOf(other) !== told))
    return 'replicas differ: ReplicasConvergeProp';
  if (keepsAny(world.nodes.get('spare')?.state as Spare))
    return 'a hint is still kept: HintDeliveredProp';
  const waiting = replicasOf(world).find((name) => replicaIn(world, name).behind.length > 0);
  if (waiting !== undefined) return `${waiting} has not heard from all others: RestProp`;
  const dead = [...entries].find(([, entry]) => isDeleted(entry));
  if (dead !== undefined) return `the tombstone of ${dead[0]} is still there: CollectedProp`;
  return lostWrite(world, entries);
}

function replicaIn({ nodes }: World, name: string): Replica {
  return (nodes.get(name) as NodeWorld).state as Replica;
}

function entriesOf(world: World, name: string): Entries {
  const { entries } = replicaIn(world, name).tree;
  return new Map([...entries.values()].flatMap((piece) => [...piece]));
}

function textOf(entries: Entries): string {
  return JSON.stringify([...entries].map(([key, { versions }]) => [key, versions]).sort());
}

/** A strong put can have replaced any write that it did not precede; a weak one only what it named. */
function lostWrite(world: World, entries: Entries): string | undefined {
  const puts = world.history.flatMap(({ operation, outcome, invoke, return: end }) => {
    const asked = operation as Operation;
    return asked.type === 'put' ? [{ ...asked, outcome, invoke, end }] : [];
  });
  for (const { key, value, dot } of versionsMade(world)) {
    const put = puts.find((one) => one.key === key && one.value === value);
    if (value === null || put?.outcome?.type !== 'ok') continue;
    if (entries.get(key)?.versions.some((version) => version.dot === dot)) continue;
    const isReplaced = puts.some(
      (other) =>
        other !== put &&
        other.key === key &&
        (other.strong
          ? !(other.end !== undefined && other.end < put.invoke)
          : contains(other.context ?? {}, dot)),
    );
    if (!isReplaced) return `${value} was acknowledged, and is gone: NoLostSiblingInv`;
  }
  return undefined;
}

function versionsMade(world: World) {
  return replicasOf(world).flatMap((name) =>
    entryRecords(world, name).flatMap(({ key, made, entry: { versions } }) => {
      const [newest] = versions;
      return made === undefined || newest === undefined ? [] : [{ key, ...newest }];
    }),
  );
}
