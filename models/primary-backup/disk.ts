/**
 * The durable state of the replicas and the coordinator, read from their records without the
 * implementation's recovery code.
 */
import type { NodeId, Protocol, World } from 'lockstep/model';
import type { Coordinator } from '../../impl/primary-backup/coordinator.ts';
import type {
  CoordinatorRecord,
  Entry,
  Membership,
  Message,
  MessageOf,
  ReplicaRecord,
  Request,
} from '../../impl/primary-backup/message.ts';
import { cached, cachedBySent, remembered } from '../lib/cached.ts';
import { mapOf, upTo } from '../lib/collections.ts';
import type { DiskLost } from './replacement.ts';

type Log = readonly Entry[];
/** For the specification, a replica that has lost its disk takes no step until it has recovered. */
type Records = readonly (ReplicaRecord | DiskLost)[];

export interface ReplicaDisk {
  readonly epoch: number;
  readonly log: Log;
  /** By epoch: the log that this replica wrote as the primary. */
  readonly written: ReadonlyMap<number, Log>;
  /** By epoch: the length of the primary's log that it has had. */
  readonly held: ReadonlyMap<number, number>;
  /** By epoch: its last proposal, with the version of the membership that it had then. */
  readonly proposals: ReadonlyMap<number, Omit<Membership, 'assigned'>>;
}

export const coordinator = 'coordinator';

export const isServer = (node: NodeId): boolean => /^n\d+$/.test(node);

export function replicasOf({ protocol }: World): readonly NodeId[] {
  return protocol.nodes.filter(isServer);
}

const firstCoordinator = cached(
  (protocol: Protocol) =>
    protocol.program(coordinator).start(coordinator, [], new Map()).state as Coordinator,
);

/** As `MaxEpoch` in the scope's configuration. */
export function epochMaxOf({ protocol }: World): number {
  return Math.min(8, firstCoordinator(protocol).epochMax);
}

export function epochsOf(world: World): readonly number[] {
  return upTo(epochMaxOf(world));
}

const disks = new WeakMap<readonly unknown[], ReplicaDisk>();

export function diskOf(world: World, replica: NodeId): ReplicaDisk {
  const records = recordsOf(world, replica);
  // Empty disks share one array, but the first primary's differs from the others.
  if (records.length === 0) return read(world, replica, records);
  return remembered(disks, records, () => read(world, replica, records));
}

export function recordsOf({ nodes }: World, replica: NodeId): Records {
  return (nodes.get(replica)?.records ?? []) as Records;
}

function read(world: World, replica: NodeId, records: Records): ReplicaDisk {
  let epoch = 1;
  let log: Log = [{ epoch: 1, request: null }];
  const written = new Map<number, Log>(replica === replicasOf(world)[0] ? [[1, log]] : []);
  const held = new Map([[1, 1]]);
  const proposals = new Map<number, Omit<Membership, 'assigned'>>();
  let version = 0;
  for (const record of records) {
    if (record.type === 'registering' || record.type === 'admitted') continue;
    if (record.type === 'disk lost') version = 0;
    if (record.type === 'adopted') version = record.membership.version;
    if (record.type === 'proposed') proposals.set(epoch, { version, inSync: record.inSync });
    if (record.type === 'adopted' || record.type === 'proposed') continue;
    if ('epoch' in record) epoch = record.epoch;
    if (record.type === 'heard' || record.type === 'disk lost') continue;
    if (record.type === 'wrote') {
      log = [...log, record.entry];
      written.set(epoch, log);
    } else {
      // A snapshot stands for entries that the primary has written.
      const before = record.store === null ? log : primarysLog(world, epoch);
      log = [...before.slice(0, record.position), ...record.entries];
    }
    held.set(epoch, log.length);
  }
  return { epoch, log, written, held, proposals };
}

/** Later epochs and snapshots of this one are ignored, because they may depend on this log. */
function primarysLog(world: World, epoch: number): Log {
  const primary = primariesOf(world)[epoch - 1] ?? '';
  const records = recordsOf(world, primary);
  let current = 1;
  const end = records.findIndex((record) => {
    if ('epoch' in record) current = record.epoch;
    const isSnapshot = 'store' in record && record.store !== null;
    return current > epoch || (current === epoch && isSnapshot);
  });
  const { written } = read(world, primary, end < 0 ? records : records.slice(0, end));
  return written.get(epoch) ?? [];
}

/** The primary of each epoch, or `None`. */
export function primariesOf(world: World): readonly string[] {
  const [founder = ''] = replicasOf(world);
  const primaries = [founder];
  for (const record of coordinatorRecords(world))
    if (record.type === 'suspected' || record.type === 'promoted')
      primaries[record.epoch - 1] = record.type === 'promoted' ? record.primary : 'None';
  return primaries;
}

export function coordinatorRecords({ nodes }: World): readonly CoordinatorRecord[] {
  return (nodes.get(coordinator)?.records ?? []) as readonly CoordinatorRecord[];
}

/** The coordinator's last membership in an epoch. By default, the current one. */
export function membershipOf(world: World, epoch = Number.POSITIVE_INFINITY): Membership {
  const changes = coordinatorRecords(world).filter((record) => record.type === 'membership');
  const last = changes.findLast((record) => record.epoch <= epoch);
  return last?.membership ?? firstCoordinator(world.protocol).membership;
}

/** The proposal that the coordinator could still commit in this epoch, or an empty list. */
export function proposedIn(world: World, epoch: number): readonly NodeId[] {
  const primary = primariesOf(world)[epoch - 1] ?? 'None';
  const proposal = diskOf(world, primary).proposals.get(epoch);
  return proposal?.version === membershipOf(world, epoch).version ? proposal.inSync : [];
}

export function sent<Type extends Message['type']>({ network }: World, type: Type) {
  return (network.everSent as readonly Message[]).filter(
    (message): message is MessageOf<Type> => message.type === type,
  );
}

/** The highest position that the primary of an epoch has acknowledged. */
export function ackedIn(world: World, epoch: number): number {
  const replies = sent(world, 'Reply').filter((reply) => reply.epoch === epoch);
  return Math.max(0, ...replies.map(({ position }) => position));
}

const namesIn = cachedBySent((world): ReadonlyMap<string, string> => {
  const asked = new Set(sent(world, 'Request').map((message) => keyOf(message.request)));
  return mapOf([...asked], (_, index) => `r${index + 1}`);
});
const keyOf = ({ client, number }: Request) => `${client} ${number}`;

/** Requests are named `r1`, `r2` and so on, in the order of their first transmission. */
export function nameOf(world: World, request: Request): string {
  return namesIn(world).get(keyOf(request)) ?? 'r0';
}
