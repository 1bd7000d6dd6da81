/** What the disks of the world say, read without the code that is looked at here. */
import type { NodeId, World } from 'lockstep/model';
import type {
  CoordinatorRecord,
  Entry,
  Message,
  MessageOf,
  ReplicaRecord,
  Request,
} from '../../impl/primary-backup/message.ts';
import type { DiskLost } from './replacement.ts';

type Log = readonly Entry[];
/** For the specification, a replica that has lost its disk takes no step until it has recovered. */
type Records = readonly (ReplicaRecord | DiskLost)[];

export interface ReplicaDisk {
  readonly epoch: number;
  readonly log: Log;
  /** By epoch: the log as this replica has written it, as the primary. */
  readonly written: ReadonlyMap<number, Log>;
  /** By epoch: so much of the primary's log it has had. */
  readonly held: ReadonlyMap<number, number>;
}

export const coordinator = 'coordinator';

export function replicasOf({ protocol: { nodes, clients } }: World): readonly NodeId[] {
  return nodes.filter((node) => node !== coordinator && !clients.includes(node));
}

/** In small worlds there is one failover. */
export function epochMaxOf({ protocol: { clients } }: World): number {
  return clients.length < 3 ? 2 : 8;
}

export function epochsOf(world: World): readonly number[] {
  return Array.from({ length: epochMaxOf(world) }, (_, index) => index + 1);
}

const disks = new WeakMap<readonly unknown[], ReplicaDisk>();

export function diskOf(world: World, replica: NodeId): ReplicaDisk {
  const records = recordsOf(world, replica);
  // At first all disks are alike, but for that of the first primary.
  if (records.length === 0) return read(world, replica, records);
  const disk = disks.get(records) ?? read(world, replica, records);
  disks.set(records, disk);
  return disk;
}

function recordsOf({ nodes }: World, replica: NodeId): Records {
  return (nodes.get(replica)?.records ?? []) as Records;
}

function read(world: World, replica: NodeId, records: Records): ReplicaDisk {
  let epoch = 1;
  let log: Log = [{ epoch: 1, request: null }];
  const written = new Map<number, Log>(replica === replicasOf(world)[0] ? [[1, log]] : []);
  const held = new Map([[1, 1]]);
  for (const record of records) {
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
  return { epoch, log, written, held };
}

/** What came later is not looked at: it may rest on what is asked for here. */
function primarysLog(world: World, epoch: number): Log {
  const primary = primariesOf(world)[epoch - 1] ?? '';
  const records = recordsOf(world, primary);
  const end = records.findIndex((record) => 'epoch' in record && record.epoch > epoch);
  const { written } = read(world, primary, end < 0 ? records : records.slice(0, end));
  return written.get(epoch) ?? [];
}

/** Who was promoted in each epoch, or `None`. */
export function primariesOf(world: World): readonly string[] {
  const [founder = ''] = replicasOf(world);
  const records = (world.nodes.get(coordinator)?.records ?? []) as readonly CoordinatorRecord[];
  const primaries = [founder];
  for (const record of records)
    primaries[record.epoch - 1] = record.type === 'promoted' ? record.primary : 'None';
  return primaries;
}

export function sent<Type extends Message['type']>({ network }: World, type: Type) {
  return (network.everSent as readonly Message[]).filter(
    (message): message is MessageOf<Type> => message.type === type,
  );
}

/** Up to here the primary of an epoch has answered. */
export function ackedIn(world: World, epoch: number): number {
  const replies = sent(world, 'Reply').filter((reply) => reply.epoch === epoch);
  return Math.max(0, ...replies.map(({ position }) => position));
}

const names = new WeakMap<readonly unknown[], ReadonlyMap<string, string>>();
const keyOf = ({ client, number }: Request) => `${client} ${number}`;

/** `r1`, `r2`: in the order in which they were asked for. */
export function nameOf(world: World, request: Request): string {
  const { everSent } = world.network;
  let known = names.get(everSent);
  if (known === undefined) {
    const asked = new Set(sent(world, 'Request').map((message) => keyOf(message.request)));
    known = new Map([...asked].map((key, index) => [key, `r${index + 1}`]));
    names.set(everSent, known);
  }
  return known.get(keyOf(request)) ?? 'r0';
}
