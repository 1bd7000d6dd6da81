/** Users create, scale, update and delete sets, pods fail, and the load of one set changes. */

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
import type { ApiServer } from '../../impl/reconciliation-loop/api-server.ts';
import type { Autoscaler } from '../../impl/reconciliation-loop/autoscaler.ts';
import type { Informer } from '../../impl/reconciliation-loop/informer.ts';
import type { Mutation, Operation } from '../../impl/reconciliation-loop/message.ts';
import { type Group, groupOf, type Objects } from '../../impl/reconciliation-loop/objects.ts';
import { stateOf } from '../lib/world.ts';
import { readyIn } from './autoscaler-mapping.ts';
import { isStable } from './properties.ts';
import {
  api,
  autoscaler,
  type Cluster,
  clusterOf,
  editsIn,
  kubelet,
  revisionsOf,
  scaledName,
  scaledNames,
  storeOf,
  watchersOf,
} from './scopes.ts';

export const apply = (name: string, replicas: number, image: string): Operation => ({
  type: 'apply',
  name,
  replicas,
  image,
});

export const remove = (name: string, propagation: 'foreground' | 'background'): Operation => ({
  type: 'delete',
  name,
  propagation,
});

export const kill = (name: string, ordinal: number): Operation => ({ type: 'kill', name, ordinal });

export const get = (name: string): Operation => ({ type: 'get', name });

/** A sample in which the ready pods share the load as evenly as possible. */
export function sample(name: string, load: number, pods: number, timestamp?: number): Event {
  const usage = Array.from({ length: pods }, (_, index) => Math.floor((load + index) / pods));
  return input(autoscaler, { type: 'metrics', name, usage, ...(timestamp && { timestamp }) });
}

const images = ['a', 'ab', ''];
const loads = [30, 0, 21, 10, 45, 11, 20];

/**
 * Operations that fit the group, and one that may be refused or change nothing. `turn` varies them.
 */
export function operationsOn(name: string, { set }: Group, turn: number): readonly Operation[] {
  const { replicas = 1, image = 'a' } = set ?? {};
  const deletion = remove(name, turn % 3 === 0 ? 'background' : 'foreground');
  const rare = [deletion, get(name), apply(name, replicas, image), kill(name, 1), deletion];
  const odd = rare[turn % rare.length] as Operation;
  if (set === null) return [apply(name, 1 + (turn % 2), 'a'), apply(name, 2, 'a'), odd];
  const other = images[(images.indexOf(image) + 1) % images.length] as string;
  const resized = apply(name, [0, 1, 2, 3][turn % 4] as number, image);
  return [apply(name, replicas, other), resized, kill(name, 0), get(name), odd];
}

/**
 * A set that a watcher has state about is deleted, and is created again at once, so that the
 * watcher may never see it absent.
 */
function recreations(world: World, objects: Objects): readonly Operation[] {
  const windows = stateOf<Autoscaler>(world, autoscaler)?.windows ?? new Map();
  return [...objects.groups].flatMap(([name, { set }]) => {
    if (set === null) return apply(name, 1, 'a');
    return windows.has(name) && world.time % 4 === 0 ? remove(name, 'background') : [];
  });
}

/**
 * Most calls go to one name, so that they meet the controllers' work. `real` is the cluster of a
 * real run.
 */
export function workload(callsMax: number, real?: Cluster): (world: World) => readonly Event[] {
  return (world) => {
    const cluster = real ?? clusterOf(world);
    const objects = stateOf<ApiServer>(world, api)?.objects ?? { revision: 0, groups: new Map() };
    const scaled = scaledName(cluster);
    const turn = world.history.length + objects.revision;
    const calls = freeClients(world, callsMax).flatMap((client) => {
      const isUsual = objects.groups.size > 0 && turn % 3 !== 0;
      const name = (isUsual ? [...objects.groups.keys()][0] : cluster.names[(turn + 2) % 3]) ?? '';
      const names = objects.groups.size === 0 ? [cluster.names[0] ?? '', scaled] : [name];
      const all = names.flatMap((one) => operationsOn(one, groupOf(objects, one), turn));
      const isLast = callsOf(world, client) === callsMax - 1;
      const other = apply(cluster.names[turn % 3] as string, 1, 'a');
      return (isLast ? [get(name)] : [...all, other]).map((one) => call(client, one));
    });

    const samples = scaledNames(cluster).flatMap((name, index) => {
      const ready = groupOf(objects, name).pods.filter((pod) => pod.ready).length;
      const load = loads[(index + (real ? turn : world.time >> 3)) % loads.length] as number;
      return ready > 0 ? sample(name, load, ready) : [];
    });
    // A user seldom edits a set whose pods are still starting, or no rollout would get far.
    const isBusy = ![...objects.groups.values()].every(isStable) && !real && world.time % 6 !== 0;
    const [free] = freeClients(world, callsMax + 2);
    const again =
      free === undefined ? [] : recreations(world, objects).map((one) => call(free, one));
    return [...(isBusy ? [] : calls), ...again, ...samples, ...giveUpAfter(world, 60)];
  };
}

function request(world: World, operation: Operation): Event {
  const number = editsIn(world) + 1;
  return input(api, { type: 'Request', source: 'alice', dest: api, number, operation });
}

const write = (name: string, mutation: Mutation): Event =>
  input(api, { type: 'Write', source: kubelet, dest: api, name, mutation });

/**
 * The edits that may come next, by the number of those made. These are the scripts of
 * MCReconciler.tla.
 */
type Script = (group: Group) => readonly (readonly Operation[])[];

export const replace: Script = () => [[apply('web', 1, 'a')], [apply('web', 1, 'b')]];

export const rollBack: Script = () => ['a', 'b', 'a'].map((image) => [apply('web', 1, image)]);

export const updateAndFail: Script = ({ pods }) => [
  [apply('web', 2, 'a')],
  pods.filter(({ ready }) => ready).length === 2 ? [apply('web', 2, 'b')] : [],
  pods[0]?.ordinal === 0 ? [kill('web', 0)] : [],
];

export const recreate: Script = ({ set }) => [
  [apply('web', 1, 'a')],
  [remove('web', 'foreground'), remove('web', 'background')],
  set === null ? [apply('web', 1, 'a')] : [],
];

/**
 * For refinement: the user follows the script, and any pod without the broken image may be reported
 * ready, even after it is gone.
 */
export function scripted(script: Script, brokenImage?: string) {
  return (world: World): readonly Event[] => {
    const group = groupOf(storeOf(world), 'web');
    const pods = revisionsOf(world).flatMap((objects) => groupOf(objects, 'web').pods);
    const podsEver = new Map(
      pods.filter(({ image }) => image !== brokenImage).map(({ uid, ordinal }) => [uid, ordinal]),
    );
    return [
      ...(script(group)[editsIn(world)] ?? []).map((operation) => request(world, operation)),
      ...[...podsEver].map(([uid, ordinal]) => write('web', { kind: 'ready', ordinal, uid })),
    ];
  };
}

/**
 * For refinement of the autoscaler: a set of two replicas gets one ready pod, and then samples of a
 * low or a high load.
 */
export function sampled(world: World): readonly Event[] {
  const { set, pods } = groupOf(storeOf(world), 'web');
  if (set === null) return [request(world, apply('web', 2, 'a'))];
  if (readyIn(world) > 0) return [10, 21].map((load) => sample('web', load, 1));
  const [pod] = pods;
  const { resourceVersion } = set;
  return pod === undefined
    ? [write('web', { kind: 'create', ordinal: 0, image: 'a', resourceVersion })]
    : [write('web', { kind: 'ready', ordinal: 0, uid: pod.uid })];
}

/**
 * The same with one load. Then the set is deleted and created again, and a listing may skip any of
 * that.
 */
export function sampledAndRecreated(world: World): readonly Event[] {
  const listings = revisionsOf(world).map(({ revision, groups }) =>
    input(autoscaler, { type: 'Listing', revision, groups: [...groups] }),
  );
  if (readyIn(world) === 0) return [...listings, ...sampled(world)];
  const script = [remove('web', 'background'), apply('web', 2, 'a')];
  const edits = script.slice(editsIn(world) - 1).slice(0, 1);
  return [...listings, sample('web', 20, 1), ...edits.map((edit) => request(world, edit))];
}

export function unstable({ groups }: Objects): string | undefined {
  const [name] = [...groups].find(([, group]) => !isStable(group)) ?? [];
  return name === undefined ? undefined : `"${name}" is not stable: EventuallyStableProp`;
}

/** Every call is answered, every set is stable, and every running watcher knows it. */
export function settled(world: World, run: FinishedRun): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer`;
  const { objects } = stateOf(world, api) as ApiServer;
  const behind = watchersOf(clusterOf(world)).find(
    (node) => (stateOf<Informer>(world, node)?.cache ?? objects).revision < objects.revision,
  );
  return unstable(objects) ?? (behind && `${behind} has a stale cache`) ?? idleTimer(run);
}
