/** What the specifications do not see: requests and their retries, the watch protocol, and the size of every table. */
import {
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import type { ClientState } from '../../impl/lib/client/retrying-client.ts';
import type { ApiServer } from '../../impl/reconciliation-loop/api-server.ts';
import type { Autoscaler } from '../../impl/reconciliation-loop/autoscaler.ts';
import type { Controller } from '../../impl/reconciliation-loop/controller.ts';
import { reconcile } from '../../impl/reconciliation-loop/decisions.ts';
import type { Informer } from '../../impl/reconciliation-loop/informer.ts';
import type { Message, Metrics, Request } from '../../impl/reconciliation-loop/message.ts';
import { type Group, groupOf, type Objects } from '../../impl/reconciliation-loop/objects.ts';
import { messageReaders, outcomeIn, persistsFirst } from '../lib/step-io.ts';
import {
  api,
  autoscaler,
  type Cluster,
  kubelet,
  recordsOf,
  revisionsOf,
  watchersOf,
} from './scopes.ts';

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

export function invariantsOf(cluster: Cluster): readonly NodeInvariant[] {
  return [
    nodeInvariant<ApiServer>(
      'the API server keeps within its limits, and keeps no empty group',
      (_, node) => node === api,
      ({ objects, recent }) =>
        objects.groups.size <= cluster.namesMax &&
        recent.length <= cluster.eventsMax &&
        !hasEmptyGroup(objects),
    ),
    nodeInvariant<Controller>(
      'a controller has a write in flight for exactly the names whose cached objects need one',
      (_, node) => cluster.controllers.includes(node) || node === kubelet,
      ({ self, cache, expectations }) => {
        const needsWork = (group: Group): boolean =>
          self === kubelet
            ? group.pods.some(({ ready }) => !ready)
            : reconcile(group) !== undefined;
        const names = [...cache.groups].flatMap(([name, group]) => (needsWork(group) ? name : []));
        return sameData(new Set(expectations.keys()), new Set(names)) && !hasEmptyGroup(cache);
      },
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

/** A request that was executed before changes nothing. A new one is answered, and remembered unless it only reads. */
function isExecutedOnce(step: NodeStep<ApiServer>, namesMax: number): boolean {
  const { before, after } = step;
  const request = received(step, 'Request') as Request;
  const { source, number, operation } = request;
  const last = before.answers.get(source);
  const replies = sent(step, 'Reply').map(({ number, outcome }) => ({ number, outcome }));
  if (last !== undefined && number <= last.number)
    return sameData([after, replies], [before, number === last.number ? [last] : []]);
  const fails = mustFail(before, request, namesMax);
  if (replies[0]?.outcome.type !== (fails ? 'fail' : 'ok')) return false;
  if (fails && !sameData(after.objects, before.objects)) return false;
  if (replies[0].outcome.type === 'fail' && replies[0].outcome.reason === '') return false;
  if (operation.type === 'get')
    return sameData(replies[0].outcome, {
      type: 'ok',
      output: groupOf(before.objects, operation.name),
    });
  const isKilled =
    operation.type !== 'kill' || fails || after.objects.revision > before.objects.revision;
  return isKilled && sameData([after.answers.get(source)], replies);
}

function isWatchAnswered(step: NodeStep<ApiServer>): boolean {
  const { objects, recent } = step.before;
  const missing = objects.revision - (received(step, 'Watch')?.after ?? 0);
  const answers = sent(step, 'Events', 'Listing').map((one) =>
    one.type === 'Events' ? [one.type, one.after + one.changes.length] : [one.type, one.revision],
  );
  const type = missing <= recent.length ? 'Events' : 'Listing';
  return sameData(answers, missing === 0 ? [] : [[type, objects.revision]]);
}

function followsWatch(step: NodeStep<Informer>): boolean {
  const [events, listing] = [received(step, 'Events'), received(step, 'Listing')];
  const known = step.before.cache.revision;
  const isGap = events !== undefined && events.after > known;
  const offered = listing?.revision ?? (events?.after ?? 0) + (events?.changes.length ?? 0);
  const asked = sent(step, 'Watch').map(({ after }) => after);
  const expected = isGap ? [known, [known]] : [Math.max(known, offered), []];
  return sameData([step.after.cache.revision, asked], expected);
}

/** These need no world, so the soak checks them too. */
export function localPropertiesOf(cluster: Cluster): readonly StepProperty[] {
  return [
    stepProperty<ApiServer>(
      'a request is executed once, and is refused only for a stated reason',
      (step) => received(step, 'Request') !== undefined,
      (step) => isExecutedOnce(step, cluster.namesMax),
    ),
    stepProperty<ApiServer>(
      'a change is made durable, then sent to every watcher, and kept for late ones',
      ({ node, before, after }) => node === api && after.objects.revision > before.objects.revision,
      (step) => {
        const watchers = new Set(sent(step, 'Events').map(({ dest }) => dest));
        const kept = Math.min(step.before.recent.length + 1, cluster.eventsMax);
        const expected = [new Set(watchersOf(cluster)), kept];
        return persistsFirst(step) && sameData([watchers, step.after.recent.length], expected);
      },
    ),
    stepProperty<ApiServer>(
      'a watcher that is behind gets the missing events, or a listing if they are compacted',
      (step) => received(step, 'Watch') !== undefined,
      isWatchAnswered,
    ),
    stepProperty<Informer>(
      'a cache takes every later revision, never an earlier one, and asks for what a gap leaves out',
      (step) => (received(step, 'Events') ?? received(step, 'Listing')) !== undefined,
      followsWatch,
    ),
    stepProperty<Controller>(
      'a new decision starts with the shortest wait, whatever became of the one before',
      (step) => step.event.type === 'deliver' && sent(step, 'Write').length > 0,
      ({ effects }) =>
        effects.every((one) => one.kind !== 'setTimer' || one.ticks === cluster.requeueTicks),
    ),
    stepProperty<ApiServer>(
      'a write of the autoscaler takes effect if the set is unchanged',
      (step) => received(step, 'Write')?.source === autoscaler,
      (step) => {
        const { name = '', mutation } = received(step, 'Write') ?? {};
        if (mutation?.kind !== 'scale') return false;
        const { set } = groupOf(step.before.objects, name);
        const isCurrent = set?.resourceVersion === mutation.resourceVersion;
        const expected = isCurrent ? mutation.replicas : set?.replicas;
        return groupOf(step.after.objects, name).set?.replicas === expected;
      },
    ),
  ];
}

const ofOtherNodes: readonly StepProperty[] = [
  stepProperty<ClientState<unknown>>(
    'every attempt of a client carries its open operation and its number',
    (step) => sent(step, 'Request').length > 0,
    (step) => {
      const { event, before, after } = step;
      const expected =
        event.type === 'call' ? [event.operation, before.number + 1] : [before.open, before.number];
      const [{ operation, number }] = sent(step, 'Request') as [Request];
      return (
        sameData([operation, number], expected) && sameData([after.open, after.number], expected)
      );
    },
  ),
  stepProperty<ClientState<unknown>>(
    'a client returns the reply to its open request, and no other',
    (step) => received(step, 'Reply') !== undefined,
    (step) => {
      const { number, outcome } = received(step, 'Reply') ?? {};
      const isAwaited = step.before.open !== undefined && number === step.before.number;
      return sameData([outcomeIn(step)], [isAwaited ? outcome : undefined]);
    },
  ),
  stepProperty<Autoscaler>(
    'a sample concerns only its own set',
    ({ node, event }) => node === autoscaler && event.type === 'input',
    (step) => {
      const { name } = (step.event as { input: Metrics }).input;
      const others = ({ windows }: Autoscaler) =>
        new Map([...windows].filter(([key]) => key !== name));
      const isOwn = sent(step, 'Write').every((write) => write.name === name);
      return isOwn && sameData(others(step.before), others(step.after));
    },
  ),
];

/** The scopes of refinement have neither clients nor all watchers, so the properties apply only where there are clients. */
export function stepPropertiesOf(cluster: Cluster): readonly StepProperty[] {
  const all = [
    ...localPropertiesOf(cluster),
    ...ofOtherNodes,
    stepProperty<ApiServer>(
      'the API server would recover all its objects and answers from its disk',
      ({ node, before, after }) => node === api && after !== before,
      ({ after, world }) => {
        const { state } = world.protocol.program(api).start(api, recordsOf(world), new Map());
        return sameData({ ...state, recent: [] }, { ...after, recent: [] });
      },
    ),
    stepProperty<Informer>(
      'every cache equals the store at its revision',
      ({ before, after }) => 'cache' in after && after.cache !== before.cache,
      ({ after: { cache }, world }) => {
        const stored = revisionsOf(world)[cache.revision - 1];
        const isEqual = (name: string) =>
          stored !== undefined && sameData(groupOf(cache, name), groupOf(stored, name));
        return cluster.names.every(isEqual);
      },
    ),
  ];
  return all.map((property) => ({
    ...property,
    appliesTo: (step) => step.world.protocol.clients.length > 0 && property.appliesTo(step),
  }));
}
