/** How a history ends: the custodian catches up, the power fails, and everything is read back. */
import {
  call,
  checkLinearizable,
  type Event,
  filesOf,
  type Move,
  openOperations,
  reboot,
  setupOf,
  toHistory,
  type World,
  work,
} from 'lockstep/model';
import type { Custodian } from '../../impl/blob-store/custodian.ts';
import type { ExtentNode } from '../../impl/blob-store/extent-node.ts';
import type { Operation } from '../../impl/blob-store/message.ts';
import type { Extent } from '../../impl/blob-store/stream-manager.ts';
import { playedOrThrow } from '../lib/played-or-throw.ts';
import { blobMap } from './blob-map.ts';
import { type Cluster, isExtentNode } from './cluster.ts';
import { extentsIn, newestStore } from './metadata.ts';
import { keysOf } from './settings.ts';
import { scan } from './workload.ts';

function unfinishedExtent(
  { nodes }: World,
  { id, status, references, replicas }: Extent,
): string | undefined {
  if (status === 'closing') return `extent ${id} is not sealed`;
  if (status === 'sealed' && references === 0) return `extent ${id} is not collected`;
  if (replicas.some((node) => !nodes.get(node)?.up))
    return `extent ${id} has a replica that is down`;
  const held = replicas.map((node) =>
    (nodes.get(node)?.state as ExtentNode | undefined)?.replicas.get(id),
  );
  if (status === 'sealed' && held.some((replica) => typeof replica?.sealedAt !== 'number'))
    return `a replica of extent ${id} does not know the seal`;
  const contents = held.map((replica) => (replica?.blocks ?? []).map(({ bytes }) => bytes));
  const lengths = contents.map(({ length }) => length);
  // A failed last block may be on some replicas of an open extent only.
  const count = status === 'sealed' ? Math.max(...lengths) : Math.min(...lengths);
  for (let index = 0; index < count; index++)
    if (new Set(contents.map((blocks) => blocks[index] ?? null)).size > 1)
      return `the replicas of extent ${id} differ`;
  return undefined;
}

/** Describes what the custodian and the extent nodes still have to do. */
export function unfinishedWork(world: World): string | undefined {
  const extents = extentsIn(newestStore(world));
  for (const [name, { up, state, disk }] of world.nodes) {
    if (!up || !isExtentNode(name)) continue;
    const kept = [
      ...filesOf(disk).keys(),
      ...[...(state as ExtentNode).replicas.keys()].map((id) => `extent-${id}`),
    ];
    const left = kept.find((file) => !extents.some(({ id }) => file === `extent-${id}`));
    if (left !== undefined) return `${name} still has ${left}`;
  }
  return extents.map((extent) => unfinishedExtent(world, extent)).find(Boolean);
}

function after(world: World, moves: readonly (Move | Event)[]): World {
  return playedOrThrow(world, [...moves, work(...world.protocol.nodes)]).world;
}

/** An extent node verifies its files when it starts, so this also reveals bit rot. */
function afterPowerFailure(world: World): World {
  const nodes = [...world.nodes].filter(([name, { up }]) => up && isExtentNode(name));
  return after(
    world,
    nodes.flatMap(([name]) => reboot(name)),
  );
}

function finalReads(world: World): readonly Event[] {
  const keys = keysOf(world);
  const operations = keys.flatMap((key, index): readonly Operation[] => [
    { type: 'get', key },
    { type: 'list', prefix: key, limit: 2 },
    { type: 'list', prefix: key.slice(0, index * 2), after: key, limit: 3 - index },
    { type: 'list', prefix: key, after: keys[(index + 1) % keys.length] as string, limit: 3 },
  ]);
  return operations.map((operation) => call('alice', operation));
}

function readBack(world: World): string | undefined {
  let now = world;
  for (const read of finalReads(world)) {
    now = after(now, [read]);
    if (now.history.at(-1)?.outcome?.type !== 'ok') return 'a blob cannot be read back';
  }
  const { verdict } = checkLinearizable(toHistory(now.history) as never, blobMap);
  return verdict === 'violation' ? 'the final reads do not match the history' : undefined;
}

/**
 * No timer fires here, so the manager must answer a scan at once. Raft may still be electing, and
 * the soak covers that.
 */
function isServed(world: World): boolean {
  const custodian = world.nodes.get('custodian')?.state as Custodian | undefined;
  return custodian !== undefined && custodian.manager.open === undefined;
}

export function settled(world: World): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer`;
  const { copies, deadScans, graceScans, scanExtents, raftServers } = setupOf<Cluster>(world);
  const nodes = [...world.nodes].filter(([name]) => isExtentNode(name));
  const faults = nodes.reduce(
    (sum, [, { up, diskFaults = 0 }]) => sum + diskFaults + Number(!up),
    0,
  );
  if (faults >= copies || [...world.nodes].some(([name, { up }]) => !up && !isExtentNode(name)))
    return undefined;
  // One pass each to finish the current one, close, seal, copy, replace, collect and delete.
  const pages = Math.ceil((extentsIn(newestStore(world)).length + 1) / scanExtents);
  const scansMax = deadScans + (7 + graceScans) * pages;
  let now = afterPowerFailure(world);
  for (
    let scans = 0;
    scans < scansMax && isServed(now) && unfinishedWork(now) !== undefined;
    scans++
  )
    now = after(now, [scan]);
  if (!isServed(now)) return raftServers === 0 ? 'the custodian waits for an answer' : undefined;
  const rebooted = afterPowerFailure(now);
  return (
    unfinishedWork(now) ??
    unfinishedWork(rebooted) ??
    (raftServers === 3 ? undefined : readBack(rebooted))
  );
}
