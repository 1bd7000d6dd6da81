/**
 * Maps worlds of impl/crdts to states of specs/crdts/CrdtCore.tla and DeltaBuffer.tla. A replica
 * that is down has the state that its records restore. Each prefix of its records is a backup, so
 * every record is a Snapshot too, while a restore is still possible.
 */
import {
  defineMapping,
  type Envelope,
  type Mapped,
  type MappingContext,
  type NodeId,
  type NodeWorld,
  type SpecAction,
  stutter,
  timeOf,
  type World,
} from 'lockstep/model';
import type { DataMessage, DiskRecord } from '../../impl/crdts/message.ts';
import type { Durable, Replica, Update } from '../../impl/crdts/replica.ts';
import type { Operation, ReplicaInput } from '../../impl/crdts/replica-program.ts';
import { outcomeIn } from '../lib/step-io.ts';
import {
  bufferOf,
  durableOf,
  durablesOf,
  messageOf,
  nothingSeen,
  objectsOf,
  seenOf,
  tagOf,
  updateOf,
} from './abstraction.ts';
import { settingOf } from './scopes.ts';

export const mapping = defineMapping({
  module: 'CrdtCore',
  strict: true,

  abstraction: (world) => {
    const { schema, restoresMax } = settingOf(world);
    const restores = restoresIn(world);
    return {
      state: perReplica(world, (node) => objectsOf(hasOf(world, node).store, schema)),
      seen: perReplica(world, (node) => seenOf(hasOf(world, node).store.context)),
      buffer: perReplica(world, (node) => bufferOf(hasOf(world, node).buffer, schema)),
      known: perReplica(world, ({ state }) => {
        const known = (state as Replica | undefined)?.known;
        return perReplica(world, (_, peer) => seenOf(known?.get(peer) ?? nothingSeen));
      }),
      net: new Set(
        world.network.everSent.filter(isData).map((message) => messageOf(message, schema)),
      ),
      mode: perReplica(world, ({ state }) => modeOf(state as Replica | undefined)),
      crashes: perReplica(world, ({ crashes }) => crashes),
      saved: perReplica(world, ({ records }) =>
        restores === restoresMax
          ? []
          : durablesOf(schema, records as DiskRecord[]).map((durable) =>
              durableOf(durable, schema),
            ),
      ),
      restores,
    };
  },

  actions: {
    deliver: (context) => {
      if (!isData(context.event.message)) return due(context);
      const message = messageOf(context.event.message, settingOf(context.before).schema);
      return durably(context, ['Merge', context.node, message]);
    },
    timer: due,
    call: (context) => {
      const operation = context.event.operation as Operation;
      const isRefused = outcomeIn(context)?.type === 'fail';
      return operation.type === 'read' || isRefused ? stutter : updated(context, operation);
    },
    input: (context) => {
      const input = context.event.input as ReplicaInput;
      return input.type === 'begin' ? ['Begin', context.node] : updated(context, input);
    },
    crash: ({ node }) => ['Crash', node],
    restart: ({ node }) => ['Restart', node],
    rollBack: ({ event: { node, records } }) => ['RestoreOldBackup', node, records + 1],
    // `net` only grows: a lost message is one that is not received, and so is one that cannot pass.
  },
});

function isData(message: Envelope): message is DataMessage {
  return message.type === 'State' || message.type === 'Delta';
}

function updated(context: MappingContext, { object, update, clock }: Update): Mapped {
  const { before, node } = context;
  const { schema } = settingOf(before);
  const otherwise = before.protocol.readsClock ? timeOf(before, node).wall : 0;
  const content = { object, update, clock: clock ?? otherwise };
  return durably(context, ['Update', node, object, updateOf(schema, content)]);
}

function due(context: MappingContext): Mapped {
  const { node, effects } = context;
  return effects.flatMap((effect): readonly SpecAction[] => {
    if (effect.kind === 'persist') {
      const record = effect.record as DiskRecord;
      return withSnapshot(
        context,
        record.type === 'evicted'
          ? ['Evict', node, new Set(record.dropped.map(tagOf))]
          : ['GcCausallyStable', node],
      );
    }
    if (effect.kind !== 'send' || !isData(effect.message)) return [];
    const { type, dest } = effect.message;
    return [type === 'State' ? ['Send', node] : ['DeltaSend', node, dest]];
  });
}

/** A step that a crash interrupted before its record has not happened. */
function durably(context: MappingContext, action: SpecAction): Mapped {
  if (wrote(context)) return withSnapshot(context, action);
  const { event } = context;
  const isCut = 'crashAfter' in event && event.crashAfter !== undefined;
  return isCut ? [] : action;
}

function withSnapshot({ before, node }: MappingContext, action: SpecAction): readonly SpecAction[] {
  const mayMatter = restoresIn(before) < settingOf(before).restoresMax;
  return mayMatter ? [action, ['Snapshot', node]] : [action];
}

function wrote({ effects }: MappingContext): boolean {
  return effects.some(({ kind }) => kind === 'persist');
}

function hasOf(world: World, { state, records }: NodeWorld): Durable {
  if (state !== undefined) return state as Replica;
  return durablesOf(settingOf(world).schema, records as DiskRecord[]).at(-1) as Durable;
}

function modeOf(replica: Replica | undefined): string {
  if (replica === undefined) return 'down';
  return replica.incarnation === undefined ? 'nameless' : 'named';
}

function restoresIn({ nodes }: World): number {
  return [...nodes.values()].reduce((sum, { diskFaults = 0 }) => sum + diskFaults, 0);
}

function perReplica<T>(world: World, pick: (node: NodeWorld, name: NodeId) => T) {
  return new Map([...world.nodes].map(([name, node]) => [name, pick(node, name)]));
}
