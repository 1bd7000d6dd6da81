/**
 * The mappings to LostDisk.tla and CheckQuorum.tla, which add variables and actions to those of
 * mapping.ts.
 */
import {
  type ActionOf,
  defineSignature,
  type FurtherMapping,
  type MappingContext,
  type NodeId,
  type Protocol,
  stutter,
  type World,
} from 'lockstep/model';
import type {
  CoordinatorRecord,
  Message,
  ReplicaRecord,
} from '../../impl/primary-backup/message.ts';
import type { Replica } from '../../impl/primary-backup/replica.ts';
import { cached } from '../lib/cached.ts';
import { mapOf } from '../lib/collections.ts';
import { messagesIn, recordsIn } from '../lib/step-io.ts';
import { coordinator, coordinatorRecords, isServer, recordsOf, replicasOf, sent } from './disk.ts';
import { abstraction, actionsIn, variables } from './mapping.ts';
import type { DiskLost } from './replacement.ts';

const messagesOf = ({ effects }: MappingContext): readonly Message[] =>
  messagesIn<Message>(effects);

const writtenIn = ({ effects }: MappingContext) =>
  recordsIn<ReplicaRecord | CoordinatorRecord | DiskLost>(effects);

/** Both modules name the steps of PrimaryBackup by who takes them. */
const baseSteps = (context: MappingContext) =>
  actionsIn(context).map(() =>
    context.node === coordinator
      ? (['Coordinate'] as const)
      : (['Participate', context.node] as const),
  );

const everyStep = <Rule>(rule: Rule) => ({
  deliver: rule,
  timer: rule,
  restart: rule,
  input: rule,
  crash: stutter,
});

const lostDisk = defineSignature({
  module: 'LostDisk',
  variables: [...variables, 'disk', 'ready', 'first', 'requests', 'answers'],
  actions: {
    Coordinate: [],
    Participate: ['n'],
    LoseDisk: ['n'],
    Register: ['n', 'd'],
    Admit: ['n'],
    Forward: ['n', 'd'],
    SendState: ['p', 'n', 'd'],
    Restore: ['n'],
  },
});

/** A cluster that does not register its first disks is mapped to one that has done so. */
const registers = cached((protocol: Protocol): boolean => {
  const [founder = ''] = protocol.nodes.filter(isServer);
  const { state } = protocol.program(founder).start(founder, [], new Map());
  return (state as Replica).recoveryId !== undefined;
});

/** The number of the replica's disk that has this ID. By default, of its current disk. */
function diskNumber(world: World, replica: NodeId, id?: string): number {
  const records = recordsOf(world, replica);
  const end = records.findIndex((one) => one.type === 'registering' && one.recoveryId === id);
  const earlier = end < 0 ? records : records.slice(0, end);
  return 1 + earlier.filter(({ type }) => type === 'disk lost').length;
}

function isReady(world: World, replica: NodeId): boolean {
  const last = recordsOf(world, replica).at(-1);
  if (last === undefined) return !registers(world.protocol);
  return last.type !== 'disk lost' && last.type !== 'registering';
}

function firstDisk(world: World, replica: NodeId): number {
  if (!registers(world.protocol)) return 1;
  const registered = coordinatorRecords(world)
    .filter((record) => record.type === 'registered')
    .find((record) => record.replica === replica);
  return registered === undefined ? 0 : diskNumber(world, replica, registered.recoveryId);
}

function diskSteps(context: MappingContext): readonly ActionOf<typeof lostDisk>[] {
  type Actions = readonly ActionOf<typeof lostDisk>[];
  const { node, after } = context;
  const records = writtenIn(context);
  if (records.some(({ type }) => type === 'recovered')) return [['Restore', node]];
  const written = records.flatMap((record): Actions => {
    if (record.type === 'registered')
      return [['Register', record.replica, diskNumber(after, record.replica, record.recoveryId)]];
    if (record.type === 'disk lost') return [['LoseDisk', node]];
    return record.type === 'admitted' ? [['Admit', node]] : [];
  });
  const messages = messagesOf(context).flatMap((one): Actions => {
    if (one.type === 'SendState')
      return [['Forward', one.replica, diskNumber(after, one.replica, one.recoveryId)]];
    if (one.type !== 'State') return [];
    return [['SendState', node, one.dest, diskNumber(after, one.dest, one.recoveryId)]];
  });
  return [...written, ...baseSteps(context), ...messages];
}

const lostDiskMapping = lostDisk.mapping({
  strict: true,
  abstraction(world) {
    const replicas = replicasOf(world);
    return {
      ...abstraction(world),
      disk: mapOf(replicas, (name) => diskNumber(world, name)),
      ready: new Set(replicas.filter((name) => isReady(world, name))),
      first: mapOf(replicas, (name) => firstDisk(world, name)),
      requests: new Set(
        sent(world, 'SendState').map(({ replica, recoveryId, epoch }) => [
          replica,
          diskNumber(world, replica, recoveryId),
          epoch,
        ]),
      ),
      answers: new Set(
        sent(world, 'State').map(({ dest, recoveryId, epoch, position, entries }) => [
          dest,
          diskNumber(world, dest, recoveryId),
          epoch,
          position + entries.length,
        ]),
      ),
    };
  },
  actions: everyStep(diskSteps),
});

const checkQuorum = defineSignature({
  module: 'CheckQuorum',
  variables: [...variables, 'stalls', 'pongs', 'fences'],
  actions: {
    Coordinate: [],
    Participate: ['n'],
    ReportStall: ['n'],
    Pong: ['n', 'e'],
    Depose: [],
    TimeOut: [],
    FenceBackup: ['n'],
    FenceAny: ['n'],
  },
});

function detectorSteps(context: MappingContext): readonly ActionOf<typeof checkQuorum>[] {
  type Actions = readonly ActionOf<typeof checkQuorum>[];
  const { node, event } = context;
  const isPong = event.type === 'deliver' && event.message.type === 'Pong';
  const suspects = writtenIn(context).some(({ type }) => type === 'suspected');
  const messages = messagesOf(context).flatMap((one): Actions => {
    if (one.type === 'Stalled') return [['ReportStall', node]];
    if (one.type === 'Pong') return [['Pong', node, one.epoch]];
    return one.type === 'Fence' ? [[isPong ? 'FenceBackup' : 'FenceAny', one.dest]] : [];
  });
  if (suspects) return [[isPong ? 'Depose' : 'TimeOut'], ...messages];
  return [...baseSteps(context), ...messages];
}

const checkQuorumMapping = checkQuorum.mapping({
  strict: true,
  abstraction: (world) => ({
    ...abstraction(world),
    stalls: new Set(sent(world, 'Stalled').map(({ epoch }) => epoch)),
    pongs: new Set(sent(world, 'Pong').map(({ source, epoch }) => [source, epoch])),
    fences: new Set(sent(world, 'Fence').map(({ dest, epoch }) => [dest, epoch])),
  }),
  actions: everyStep(detectorSteps),
});

export const failureMappings: readonly FurtherMapping[] = [
  { mapping: lostDiskMapping, config: 'MCLostDiskReplay.cfg' },
  { mapping: checkQuorumMapping, config: 'MCCheckQuorumReplay.cfg' },
];
