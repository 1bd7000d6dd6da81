/**
 * The mapping to specs/reconciliation-loop/Autoscaler.tla, which looks at one set that gets
 * metrics, and numbers its versions.
 */

import {
  defineSignature,
  type MappedOf,
  type MappingContext,
  orStutter,
  stutter,
  type World,
} from 'lockstep/model';
import type { Autoscaler } from '../../impl/reconciliation-loop/autoscaler.ts';
import type { Message, Metrics, Write } from '../../impl/reconciliation-loop/message.ts';
import { groupOf, type Objects } from '../../impl/reconciliation-loop/objects.ts';
import { cachedPerProtocol } from '../lib/cached.ts';
import { stateOf } from '../lib/world.ts';
import { api, autoscaler, clusterOf, revisionsOf, scaledName, sentIn, storeOf } from './scopes.ts';

const spec = defineSignature({
  module: 'Autoscaler',
  variables: ['history', 'ready', 'view', 'window', 'writes'],
  actions: {
    Update: ['replicas'],
    ChangeReady: ['count'],
    Observe: ['v'],
    ScaleDecision: ['load'],
    Scale: ['w'],
    Crash: [],
  },
});

const absent = -1;

/** The revision at which each version began, and its replicas. */
const versions = cachedPerProtocol((revisions: readonly Objects[], world) => {
  const starts = [0];
  const history = [absent];
  for (const objects of revisions) {
    const { set } = groupOf(objects, scaledName(clusterOf(world)));
    const isAbsent = set === null || set.deleting;
    if (isAbsent ? history.at(-1) === absent : set.resourceVersion === starts.at(-1)) continue;
    starts.push(objects.revision);
    history.push(isAbsent ? absent : set.replicas);
  }
  return { starts, history };
});

const historyIn = (world: World): readonly number[] => versions(revisionsOf(world), world).history;

const versionAt = (revision: number, world: World): number =>
  versions(revisionsOf(world), world).starts.findLastIndex((start) => start <= revision) + 1;

export function readyIn(world: World): number {
  const { pods } = groupOf(storeOf(world), scaledName(clusterOf(world)));
  return pods.filter(({ ready }) => ready).length;
}

const viewIn = (world: World): number =>
  versionAt(stateOf<Autoscaler>(world, autoscaler)?.cache.revision ?? 0, world);

function scaleOf({ name, mutation }: Write, world: World) {
  if (mutation.kind !== 'scale' || name !== scaledName(clusterOf(world))) return undefined;
  return { version: versionAt(mutation.resourceVersion, world), replicas: mutation.replicas };
}

const writesOf = cachedPerProtocol(
  (messages: readonly Message[], world) =>
    new Set(messages.flatMap((one) => (one.type === 'Write' && scaleOf(one, world)) || [])),
);

export const autoscalerMapping = spec.mapping({
  strict: true,
  abstraction: (world) => ({
    history: historyIn(world),
    ready: readyIn(world),
    view: viewIn(world),
    window:
      stateOf<Autoscaler>(world, autoscaler)?.windows.get(scaledName(clusterOf(world)))
        ?.recommendations ?? [],
    writes: writesOf(sentIn(world), world),
  }),
  actions: {
    deliver(context) {
      const { node, after, event } = context;
      if (node === api) return stored(context, event.message as Message);
      return node === autoscaler && stateOf(after, node) ? observed(after) : stutter;
    },
    input(context) {
      const { node, after, event, effects } = context;
      if (node === api) return stored(context, event.input as Message);
      if (node !== autoscaler || (effects.length === 0 && !stateOf(after, node))) return stutter;
      const given = event.input as Metrics | Message;
      if (given.type !== 'metrics') return observed(after);
      if (given.name !== scaledName(clusterOf(after))) return stutter;
      return ['ScaleDecision', given.usage.reduce((sum, one) => sum + one, 0)];
    },
    timer: stutter,
    call: stutter,
    restart: stutter,
    crash: ({ node }) => (node === autoscaler ? ['Crash'] : stutter),
  },
});

/** Events may be repeated, or be about other objects. */
function observed(after: World): MappedOf<typeof spec> {
  return orStutter(['Observe', viewIn(after)]);
}

function stored({ before, after }: MappingContext, message: Message): MappedOf<typeof spec> {
  if (readyIn(after) !== readyIn(before)) return ['ChangeReady', readyIn(after)];
  if (historyIn(after).length === historyIn(before).length) return stutter;
  const write = message.type === 'Write' && scaleOf(message, after);
  return write ? ['Scale', write] : ['Update', historyIn(after).at(-1)];
}
