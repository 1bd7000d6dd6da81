/**
 * What the operations of users do to a group. They change the desired state, and leave the rest to
 * the controllers.
 */
import type { Outcome } from '../protocol.ts';
import type { Operation, Output } from './message.ts';
import type { Group, PodSet } from './objects.ts';

export interface Result {
  readonly outcome: Outcome<Output>;
  /** Absent if nothing changes. */
  readonly group?: Group;
}

type Of<Type> = Extract<Operation, { readonly type: Type }>;

export const refused = (reason: string): Result => ({ outcome: { type: 'fail', reason } });

const done = { type: 'ok', output: null } as const;

/** The set with a new desired state. `revision` is that of this change. */
export function nextGeneration(set: PodSet, desired: Partial<PodSet>, revision: number): PodSet {
  return { ...set, ...desired, generation: set.generation + 1, resourceVersion: revision };
}

/** @spec Reconciler!UserUpdate */
export function userUpdate(
  group: Group,
  { replicas, image }: Of<'apply'>,
  revision: number,
): Result {
  const { set: old, pods } = group;
  if (old?.deleting) return refused('the set is being deleted');
  if (old?.replicas === replicas && old.image === image)
    return { outcome: { type: 'ok', output: old.generation } };
  const created = { uid: revision, deleting: false, generation: 1, observedGeneration: 0 };
  const set =
    old === null
      ? { ...created, resourceVersion: revision, replicas, image }
      : nextGeneration(old, { replicas, image }, revision);
  return { outcome: { type: 'ok', output: set.generation }, group: { set, pods } };
}

/** @spec Reconciler!UserDelete */
export function userDelete(group: Group, { propagation }: Of<'delete'>, revision: number): Result {
  const { set, pods } = group;
  if (set === null) return refused('there is no such set');
  if (propagation === 'background') return { outcome: done, group: { set: null, pods } };
  if (set.deleting) return { outcome: done };
  return { outcome: done, group: { set: nextGeneration(set, { deleting: true }, revision), pods } };
}

/** @spec Reconciler!KillPod */
export function killPod({ set, pods }: Group, { ordinal }: Of<'kill'>): Result {
  const others = pods.filter((pod) => pod.ordinal !== ordinal);
  if (others.length === pods.length) return refused('there is no such pod');
  return { outcome: done, group: { set, pods: others } };
}
