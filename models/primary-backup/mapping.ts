/**
 * Where the world of impl/primary-backup and specs/primary-backup/PrimaryBackup.tla meet. Logs are what is on the disks, and
 * what was acknowledged is what clients were sent.
 */
import {
  type ActionOf,
  defineSignature,
  type MappedOf,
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
import { ackedIn, diskOf, epochsOf, nameOf, primariesOf, replicasOf } from './disk.ts';

const spec = defineSignature({
  module: 'PrimaryBackup',
  variables: ['primary', 'epoch', 'log', 'written', 'held', 'acked'],
  actions: {
    Suspect: [],
    Promote: ['n'],
    Fence: ['n', 'e'],
    Begin: ['n'],
    AcceptWrite: ['n', 'w'],
    Replicate: ['n', 'length'],
    Acknowledge: ['n', 'length'],
  },
});
type Mapped = MappedOf<typeof spec>;

export const mapping = spec.mapping({
  abstraction(world) {
    const disks = replicasOf(world).map((name) => [name, diskOf(world, name)] as const);
    const epochs = epochsOf(world);
    const writtenIn = (epoch: number) =>
      disks.flatMap(([, { written }]) => written.get(epoch) ?? []);
    const heldIn = (epoch: number) =>
      new Map(disks.map(([name, { held }]) => [name, held.get(epoch) ?? 0]));
    return {
      primary: primariesOf(world),
      epoch: new Map(disks.map(([name, { epoch }]) => [name, epoch])),
      log: new Map(disks.map(([name, { log }]) => [name, named(world, log)])),
      written: epochs.map((epoch) => named(world, writtenIn(epoch))),
      held: epochs.map(heldIn),
      acked: epochs.map((epoch) => ackedIn(world, epoch)),
    };
  },

  actions: {
    deliver: shown,
    timer: shown,
    // A crash only takes time: logs are on disk.
    crash: stutter,
    restart: stutter,
    call: stutter,
    input: stutter,
    // Messages stay where they are: a lost one is one that is not received, and so is one that cannot pass.
  },
});

function named(world: World, log: readonly Entry[]) {
  return log.map(({ epoch, request }) => ({
    epoch,
    write: request === null ? 'None' : nameOf(world, request),
  }));
}

/** A step is named by what it writes down, and by whom it answers. */
function shown(context: MappingContext): Mapped {
  const { node, before, effects } = context;
  const written = effects.flatMap((effect) =>
    effect.kind === 'persist'
      ? actionsOf(context, effect.record as ReplicaRecord | CoordinatorRecord)
      : [],
  );
  const replies = effects.flatMap((effect) => {
    const message = effect.kind === 'send' ? (effect.message as Message) : undefined;
    return message?.type === 'Reply' ? [message] : [];
  });
  const length = Math.max(0, ...replies.map(({ position }) => position));
  // A request that comes again is answered again.
  const isNew = length > ackedIn(before, replies[0]?.epoch ?? 0);
  return isNew ? [...written, ['Acknowledge', node, length]] : written;
}

/** A replica that recovers does what the lost one could have done: it hears of the epoch, and takes the primary's entries. */
function actionsOf(
  { node, before, after }: MappingContext,
  record: ReplicaRecord | CoordinatorRecord,
): readonly ActionOf<typeof spec>[] {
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
  record: Exclude<ReplicaRecord | CoordinatorRecord, { type: 'recovered' }>,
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
