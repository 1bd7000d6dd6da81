/**
 * The requirements that the specifications do not see: requests, caches, the size of every table,
 * and the time to converge.
 */
import {
  durableBeforeSent,
  type NodeChecks,
  type NodeInvariant,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedStep,
  timerBounds,
  within,
} from 'lockstep/model';
import type { ApiRecord, ApiServer } from '../../impl/reconciliation-loop/api-server.ts';
import type { Autoscaler } from '../../impl/reconciliation-loop/autoscaler.ts';
import { mutated } from '../../impl/reconciliation-loop/conditional-writes.ts';
import type { Controller } from '../../impl/reconciliation-loop/controller.ts';
import type { Informer } from '../../impl/reconciliation-loop/informer.ts';
import type { Message, Request } from '../../impl/reconciliation-loop/message.ts';
import {
  type Group,
  groupOf,
  noObjects,
  type Objects,
} from '../../impl/reconciliation-loop/objects.ts';
import { messageReaders } from '../lib/step-io.ts';
import { api, autoscaler, type Cluster, clusterOf, replicasMax, revisionsOf } from './scopes.ts';

const { sent, received } = messageReaders<Message>();

const hasEmptyGroup = ({ groups }: Objects): boolean =>
  [...groups.values()].some(({ set, pods }) => set === null && pods.length === 0);

/** `IsStable` of the specification. */
export function isStable({ set, pods }: Group): boolean {
  if (set === null) return pods.length === 0;
  const isLive = pods.every(
    ({ ordinal, owner, image, ready }, index) =>
      ordinal === index && owner === set.uid && image === set.image && ready,
  );
  const isObserved = !set.deleting && set.observedGeneration === set.generation;
  return isLive && pods.length === set.replicas && isObserved;
}

/** A controller with a stale cache may ask to evict any pod at any time. */
function keepsBudget(group: Group): boolean {
  const { replicas = 0, resourceVersion = 0 } = group.set ?? {};
  const ready = group.pods.filter((pod) => pod.ready);
  return (
    ready.length >= replicas ||
    ready.every(
      ({ ordinal, uid }) =>
        mutated(group, { kind: 'evict', ordinal, uid, resourceVersion }, 0) === undefined,
    )
  );
}

function invariantsOf(cluster: Cluster): readonly NodeInvariant[] {
  return [
    nodeInvariant<ApiServer>(
      'the API server keeps within its limits, and keeps no empty group',
      (_, node) => node === api,
      ({ objects, recent }) =>
        objects.groups.size <= cluster.namesMax &&
        recent.length <= cluster.eventsMax &&
        !hasEmptyGroup(objects),
    ),
    nodeInvariant<ApiServer>(
      'no ready pod can be evicted while too few are ready',
      (_, node) => node === api,
      ({ objects }) => [...objects.groups.values()].every(keepsBudget),
    ),
    nodeInvariant<Autoscaler>(
      'the autoscaler has windows only for the sets in its cache',
      (_, node) => node === autoscaler,
      ({ cache, windows }) =>
        [...windows].every(([name, { uid }]) => groupOf(cache, name).set?.uid === uid),
    ),
  ];
}

function mustFail({ objects }: ApiServer, { operation }: Request, namesMax: number): boolean {
  const { set, pods } = groupOf(objects, operation.name);
  if (operation.type === 'get') return false;
  if (operation.type === 'delete') return set === null;
  if (operation.type === 'kill') return pods.every(({ ordinal }) => ordinal !== operation.ordinal);
  const names = new Set([...objects.groups.keys(), operation.name]);
  return set?.deleting === true || names.size > namesMax;
}

/** These need no world, so the soak checks them too. */
export function localPropertiesOf(cluster: Cluster): readonly StepProperty[] {
  return [
    durableBeforeSent(),
    timerBounds({ resync: cluster.resyncTicks, retry: cluster.retryTicks }),
    stepProperty<ApiServer>(
      'a request is executed once, and is refused only for a stated reason',
      (step) => sent(step, 'Reply').length > 0,
      (step) => {
        const request = received(step, 'Request') as Request;
        if (request.number <= (step.before.answers.get(request.source)?.number ?? 0))
          return sameData(step.before.objects, step.after.objects);
        const fails = mustFail(step.before, request, cluster.namesMax);
        return sent(step, 'Reply')[0]?.outcome.type === (fails ? 'fail' : 'ok');
      },
    ),
  ];
}

const cachesFollowStore = stepProperty<Informer>(
  'a cache equals the store at its revision, and never goes back',
  ({ before, after }) => 'cache' in after && after.cache !== before.cache,
  ({ before, after: { cache }, world }) => {
    const stored = revisionsOf(world)[cache.revision - 1] ?? noObjects;
    const isEqual = (name: string) => sameData(groupOf(cache, name), groupOf(stored, name));
    return cache.revision >= before.cache.revision && clusterOf(world).names.every(isEqual);
  },
);

export const delayTicks = 1;

/**
 * A pod may be made ready, be removed, be created and be made ready again. Then the status is
 * written.
 */
const writesPerEdit = 4 * replicasMax + 1;

/**
 * A resync and a requeue repair what was lost. Each write needs an event, a watch and its answer
 * after a gap, and itself.
 */
export const convergenceTicks = ({ resyncTicks, requeueTicksMax }: Cluster): number =>
  resyncTicks + requeueTicksMax + (writesPerEdit + 1) * 4 * delayTicks;

/** The name that a user or the autoscaler changes in this step. */
function edited(step: TimedStep<ApiServer>): readonly string[] {
  if (!received(step, 'Request') && received(step, 'Write')?.source !== autoscaler) return [];
  return step.effects.flatMap((effect) =>
    effect.kind === 'persist' ? ((effect.record as ApiRecord).change?.name ?? []) : [],
  );
}

export const checks = (cluster: Cluster): NodeChecks => ({
  invariants: invariantsOf(cluster),
  stepProperties: [...localPropertiesOf(cluster), cachesFollowStore],
  timed: [
    within<ApiServer>('a set is stable soon after its last edit', {
      appliesTo: (_, node) => node === api,
      pending: ({ objects }) =>
        [...objects.groups].flatMap(([name, group]) => (isStable(group) ? [] : name)),
      closes: edited,
      ticks: convergenceTicks(cluster),
      needsNetwork: true,
    }),
    within<Controller>('a write in flight is repeated', {
      appliesTo: (state) => 'expectations' in state,
      pending: ({ expectations }) => [...expectations.keys()],
      closes: (step) => sent(step, 'Write').map(({ name }) => name),
      ticks: cluster.requeueTicksMax,
    }),
  ],
});
