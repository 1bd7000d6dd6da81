/**
 * The mapping to specs/primary-backup/PrimaryBackup.tla. Logs and sets are read from the disks, and
 * acknowledgements from the replies that were sent.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import type {
  CoordinatorRecord,
  Entry,
  Message,
  ReplicaRecord,
} from '../../impl/primary-backup/message.ts';
import { cached } from '../lib/cached.ts';
import { messagesIn, recordsIn } from '../lib/step-io.ts';
import {
  ackedIn,
  diskOf,
  epochsOf,
  membershipOf,
  nameOf,
  primariesOf,
  proposedIn,
  replicasOf,
} from './disk.ts';
import type { DiskLost } from './replacement.ts';

export const variables = [
  'primary',
  'epoch',
  'log',
  'written',
  'held',
  'acked',
  'inSync',
  'proposed',
] as const;

const spec = defineSignature({
  module: 'PrimaryBackup',
  variables,
  actions: {
    Suspect: [],
    Commit: [],
    Reject: [],
    Propose: ['n', 'set'],
    Promote: ['n'],
    Fence: ['n', 'e'],
    Begin: ['n'],
    AcceptWrite: ['n', 'w'],
    Replicate: ['n', 'length'],
    Acknowledge: ['n', 'length'],
  },
});

export const abstraction = cached((world: World) => {
  const disks = replicasOf(world).map((name) => [name, diskOf(world, name)] as const);
  const epochs = epochsOf(world);
  const writtenIn = (epoch: number) => disks.flatMap(([, { written }]) => written.get(epoch) ?? []);
  const heldIn = (epoch: number) =>
    new Map(disks.map(([name, { held }]) => [name, held.get(epoch) ?? 0]));
  return {
    primary: primariesOf(world),
    epoch: new Map(disks.map(([name, { epoch }]) => [name, epoch])),
    log: new Map(disks.map(([name, { log }]) => [name, named(world, log)])),
    written: epochs.map((epoch) => named(world, writtenIn(epoch))),
    held: epochs.map(heldIn),
    inSync: epochs.map((epoch) => new Set(membershipOf(world, epoch).inSync)),
    proposed: epochs.map((epoch) => new Set(proposedIn(world, epoch))),
    acked: epochs.map((epoch) => ackedIn(world, epoch)),
  };
});

export const mapping = spec.mapping({
  strict: true,
  abstraction,
  actions: {
    deliver: actionsIn,
    timer: actionsIn,
    // All mapped state is durable.
    crash: stutter,
    restart: actionsIn,
    call: stutter,
    input: actionsIn,
  },
});

function named(world: World, log: readonly Entry[]) {
  return log.map(({ epoch, request }) => ({
    epoch,
    write: request === null ? 'None' : nameOf(world, request),
  }));
}

/** A step is named by its records and its replies. */
export function actionsIn(context: MappingContext): readonly ActionOf<typeof spec>[] {
  const { node, before, effects } = context;
  const written = recordsIn<ReplicaRecord | CoordinatorRecord>(effects).flatMap((record) =>
    actionsOf(context, record),
  );
  const replies = messagesIn<Message>(effects).filter((message) => message.type === 'Reply');
  const length = Math.max(0, ...replies.map(({ position }) => position));
  // A repeated reply acknowledges nothing new.
  const isNew = length > ackedIn(before, replies[0]?.epoch ?? 0);
  const acknowledged = isNew ? [['Acknowledge', node, length] as const] : [];
  return [...written, ...acknowledged, ...proposals(context)];
}

/** A proposal for an outdated version can never be committed, and is a stuttering step. */
function proposals({ node, effects, after }: MappingContext): readonly ActionOf<typeof spec>[] {
  const isProposal = effects.some(
    (effect) => effect.kind === 'persist' && (effect.record as ReplicaRecord).type === 'proposed',
  );
  const set = isProposal ? proposedIn(after, diskOf(after, node).epoch) : [];
  return set.length === 0 ? [] : [['Propose', node, new Set(set)]];
}

/**
 * A recovery is what the lost replica could have done: it learns the epoch, and takes the primary's
 * entries.
 */
function actionsOf(
  { node, event, before, after }: MappingContext,
  record: ReplicaRecord | CoordinatorRecord | DiskLost,
): readonly ActionOf<typeof spec>[] {
  if (record.type === 'disk lost') return [];
  if (record.type === 'proposed' || record.type === 'adopted' || record.type === 'issued')
    return [];
  if (record.type === 'registering' || record.type === 'registered' || record.type === 'admitted')
    return [];
  if (record.type === 'membership') {
    if (event.type === 'deliver') return [['Commit']];
    return proposedIn(before, record.epoch).length > 0 ? [['Reject']] : [];
  }
  if (record.type !== 'recovered') return [actionOf(after, node, record)];
  const { epoch, held } = diskOf(before, node);
  const length = record.position + record.entries.length;
  return [
    ...(record.epoch === epoch ? [] : [['Fence', node, record.epoch] as const]),
    ...(length === held.get(record.epoch) ? [] : [['Replicate', node, length] as const]),
  ];
}

function actionOf(
  world: World,
  node: string,
  record: Extract<
    ReplicaRecord | CoordinatorRecord,
    { type: 'suspected' | 'promoted' | 'heard' | 'took' | 'wrote' }
  >,
) {
  switch (record.type) {
    case 'suspected':
      return ['Suspect'] as const;
    case 'promoted':
      return ['Promote', record.primary] as const;
    case 'heard':
      return ['Fence', node, record.epoch] as const;
    case 'took':
      return ['Replicate', node, record.position + record.entries.length] as const;
    case 'wrote': {
      const { request } = record.entry;
      if (request === null) return ['Begin', node] as const;
      return ['AcceptWrite', node, nameOf(world, request)] as const;
    }
  }
}
