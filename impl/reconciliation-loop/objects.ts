/**
 * The objects of the API: sets of pods, like the StatefulSets of Kubernetes. Every change has the
 * next revision of the whole store. An object's `uid` is the revision that created it, so an object
 * that is created again under its name has another one.
 */
import { withEntry, without } from '../lib/collections/sorted-map.ts';

export interface PodSet {
  readonly uid: number;
  /** The revision of its last change. */
  readonly resourceVersion: number;
  /** The desired state. */
  readonly replicas: number;
  readonly image: string;
  /** The set waits for its pods to be deleted: it has a deletion timestamp and a finalizer. */
  readonly deleting: boolean;
  /** Counts the changes of the desired state. */
  readonly generation: number;
  /** The status: the last generation that was fully rolled out. */
  readonly observedGeneration: number;
}

export interface Pod {
  /** Its identity within the set, and so its name: `web-0`. */
  readonly ordinal: number;
  readonly uid: number;
  /** The `uid` of the set that it was created for. */
  readonly owner: number;
  readonly image: string;
  readonly ready: boolean;
}

/**
 * The objects under one name. Pods may outlive their set. They are in the order of their ordinals.
 */
export interface Group {
  readonly set: PodSet | null;
  readonly pods: readonly Pod[];
}

/** The whole store at one revision. It has no empty group. */
export interface Objects {
  readonly revision: number;
  readonly groups: ReadonlyMap<string, Group>;
}

/** One revision: the new content of a group. */
export interface Change {
  readonly name: string;
  readonly group: Group;
}

export const noObjects: Objects = { revision: 0, groups: new Map() };

export function groupOf({ groups }: Objects, name: string): Group {
  return groups.get(name) ?? { set: null, pods: [] };
}

export function withChange({ revision, groups }: Objects, { name, group }: Change): Objects {
  const isEmpty = group.set === null && group.pods.length === 0;
  return {
    revision: revision + 1,
    groups: isEmpty ? without(groups, name) : withEntry(groups, name, group),
  };
}

/**
 * Whether the disruption budget allows an eviction: every desired pod is ready, so at most one will
 * be unavailable.
 */
export function isAvailable({ set, pods }: Group): boolean {
  return pods.filter(({ ready }) => ready).length === set?.replicas;
}
