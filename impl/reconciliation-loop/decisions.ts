/**
 * What controllers decide. Each function looks only at the cached objects of one name, and gives
 * the next write that brings them closer to the desired state. It remembers no event and no
 * progress, so a crash between two writes loses nothing.
 */
import type { Decision, Mutation } from './message.ts';
import { type Group, isAvailable, type Pod } from './objects.ts';

const removal = (kind: 'delete' | 'evict', { ordinal, uid }: Pod): Decision => ({
  kind,
  ordinal,
  uid,
});

/** @spec Reconciler!Reconcile */
export function reconcile(group: Group): Mutation | undefined {
  const decision = garbageCollect(group) ?? manageSet(group);
  return decision && { ...decision, resourceVersion: group.set?.resourceVersion ?? 0 };
}

/** A pod whose owner is gone is deleted, even if a new set has the owner's name. */
function garbageCollect({ set, pods }: Group): Decision | undefined {
  const orphan = pods.findLast(({ owner }) => owner !== set?.uid);
  return orphan && removal('delete', orphan);
}

function manageSet(group: Group): Decision | undefined {
  const { set, pods } = group;
  if (set === null) return undefined;
  const { image, generation } = set;
  const replicas = set.deleting ? 0 : set.replicas;
  const surplus = pods.findLast(({ ordinal }) => ordinal >= replicas);
  if (surplus !== undefined) return removal('delete', surplus);
  if (set.deleting) return { kind: 'finalize' };
  if (pods.length < replicas) return { kind: 'create', ordinal: lowestFreeOrdinal(pods), image };
  // A pod of a bad image never becomes ready, so a rollback must not wait for it.
  const stuck = pods.findLast((pod) => pod.image !== image && !pod.ready);
  if (stuck !== undefined) return removal('evict', stuck);
  if (!isAvailable(group)) return undefined;
  const outdated = pods.findLast((pod) => pod.image !== image);
  if (outdated !== undefined) return removal('evict', outdated);
  if (set.observedGeneration === generation) return undefined;
  return { kind: 'status', observedGeneration: generation };
}

function lowestFreeOrdinal(pods: readonly Pod[]): number {
  return pods.filter(({ ordinal }, index) => ordinal === index).length;
}

/**
 * The kubelet's decision. It runs no process here, so a pod is ready as soon as the kubelet sees
 * it.
 */
export function startPod({ pods }: Group): Mutation | undefined {
  const starting = pods.find(({ ready }) => !ready);
  return starting && { kind: 'ready', ordinal: starting.ordinal, uid: starting.uid };
}
