/**
 * What `lockstep run` learns from the nodes' folders before it starts any node. Nothing here
 * changes a folder.
 */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Model } from '../../harness/conformance/api.ts';
import type { NodeId, Protocol } from '../../impl/protocol.ts';
import { systemCalls } from '../../impl/runtime/file-calls.ts';
import {
  fixedOptionsOf,
  type OptionSources,
  optionChanges,
} from '../../impl/runtime/fixed-options.ts';
import { isOutdated } from '../../impl/runtime/folder-entries.ts';
import { placeOf } from '../../impl/runtime/folder-place.ts';
import { haveSameNodes, type Identity, readIdentity } from '../../impl/runtime/identity.ts';
import { diskRefused } from '../../impl/runtime/node.ts';
import { PeerPositions } from '../../impl/runtime/peer-positions.ts';
import { isAtFault } from '../../impl/runtime/refusal-rule.ts';
import { olderCopy, storedTimeline } from '../../impl/runtime/storage.ts';
import { withNewStart } from '../../impl/runtime/timeline.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { shortPath } from '../repository.ts';
import { folderOf } from './cluster.ts';
import { type FolderUse, orStartAnew } from './data-folder.ts';
import { listenerClients } from './listen-scope.ts';
import { mayLoseDisk, toleratesOldBackups } from './run-scope.ts';

/** A node's identity, with the timeline that it would have after its next start. */
interface StoredNode extends Identity {
  readonly path: string;
  readonly peers: PeerPositions | undefined;
}

/** By node: its folder, or undefined if that has no identity. */
type StoredNodes = ReadonlyMap<NodeId, StoredNode | undefined>;

/**
 * Returns the nodes that must stay down, each with the reason. Throws CommandError if no node may
 * start.
 */
export function checkStoredNodes(
  folder: string,
  model: Model,
  run: OptionSources & Pick<FolderUse, 'here' | 'nodes'>,
): ReadonlyMap<NodeId, string> {
  const isOneMachine = run.here === undefined;
  const all = storedNodes(folder, run.here ?? run.protocol.nodes);
  const stored = new Map([...all].filter(([node]) => run.nodes.includes(node)));
  refuseOtherOptions(folder, stored, run);
  if (!toleratesOldBackups(model, isOneMachine)) refuseOlderCopies(all);
  return lostNodes(model, stored, isOneMachine);
}

/**
 * Stands in for a missing cluster file, and returns how often each node was started. Throws
 * CommandError if a node's folder belongs to another protocol, or to other nodes.
 */
export function storedStarts(folder: string, protocol: Protocol): ReadonlyMap<NodeId, number> {
  const parent = join(folder, 'nodes');
  const stored = (existsSync(parent) ? readdirSync(parent) : []).flatMap((name) => {
    try {
      return readIdentity(join(parent, name), systemCalls) ?? [];
    } catch {
      return [];
    }
  });
  const ownNodes = ({ nodes }: Pick<Protocol, 'nodes'>): readonly NodeId[] =>
    nodes.filter((node) => !listenerClients.includes(node));
  // A lost server's folder may be left from a smaller cluster, so one that fits is enough.
  const fits = (identity: Identity): boolean =>
    identity.protocol === protocol.name && haveSameNodes(ownNodes(identity), ownNodes(protocol));
  const [first] = stored;
  if (first !== undefined && !stored.some(fits))
    throw new CommandError(
      exitCodes.usage,
      `${shortPath(folder)} holds the disks of ${first.protocol} with ${ownNodes(first).join(', ')}`,
      first.protocol === protocol.name
        ? `Give the same --nodes as before, ${orStartAnew}.`
        : 'Name another folder with --data.',
    );
  // A node's own folder may be an old backup.
  const starts = Math.max(...stored.map(({ timeline }) => timeline.at(-1)?.start ?? 1));
  return new Map(stored.map(({ node }) => [node, starts]));
}

export function hasFolder(folder: string, node: NodeId): boolean {
  return existsSync(folderOf(folder, node));
}

/** A node whose folder cannot be read is left out. It reports the cause itself when it starts. */
function storedNodes(folder: string, nodes: readonly NodeId[]): StoredNodes {
  return new Map(
    nodes.flatMap((node) => {
      try {
        return [[node, storedNode(folderOf(folder, node))] as const];
      } catch {
        return [];
      }
    }),
  );
}

function storedNode(path: string): StoredNode | undefined {
  const identity = readIdentity(path, systemCalls);
  if (identity === undefined) return undefined;
  const stored = storedTimeline(path, systemCalls, identity);
  const timeline = withNewStart(stored, stored.at(-1)?.writes ?? 0, placeOf(path));
  const isStale = isOutdated(path, systemCalls, identity);
  const peers = isStale ? undefined : new PeerPositions(path, systemCalls);
  return { ...identity, timeline, path, peers };
}

/** Throws CommandError if a node would refuse these options. */
function refuseOtherOptions(folder: string, stored: StoredNodes, now: OptionSources): void {
  const ours = fixedOptionsOf(now);
  for (const identity of stored.values()) {
    const changes = optionChanges(identity?.options ?? {}, ours, now.protocol.options?.growing);
    if (changes === undefined) continue;
    const hint = changes.includes('tickMillis ') ? '--tick' : 'options';
    throw new CommandError(
      exitCodes.usage,
      `${shortPath(folder)} was written with ${changes}`,
      `Give the same ${hint} as before, ${orStartAnew}.`,
    );
  }
}

function knowsLaterState(peer: StoredNode, { node, disk, timeline }: StoredNode): boolean {
  return peer.peers?.hasGoneBack(node, disk, timeline) === true;
}

function knowsOtherDisk(peer: StoredNode, node: NodeId, disk: string | undefined): boolean {
  return (peer.peerDisks.get(node) ?? disk) !== disk;
}

/** Whether the node would stop if the peer refused it. */
function wouldStop(own: StoredNode, peer: StoredNode, cause: 'new disk' | 'older copy'): boolean {
  const isMutual = knowsOtherDisk(own, peer.node, peer.disk) || knowsLaterState(own, peer);
  const place = peer.peers?.placeOf(own.node);
  return isAtFault(own, { peer: peer.node, cause, place, timeline: peer.timeline, isMutual });
}

/**
 * Throws CommandError if a folder is older than another one shows. No node has run by then, so the
 * right folder can still be put in its place.
 */
function refuseOlderCopies(stored: StoredNodes): void {
  const nodes = [...stored.values()].filter((node) => node !== undefined);
  const refuse = ({ node }: StoredNode, why: string): never => {
    throw new CommandError(
      exitCodes.system,
      `${node} cannot start: ${why}`,
      'Restore all folders from one backup, or move this one away to run without its node.',
    );
  };
  const disputes = nodes.map((own) => ({
    own,
    peers: nodes.filter((peer) => knowsLaterState(peer, own) || knowsLaterState(own, peer)),
  }));
  // A single wrong folder disagrees with the most others.
  disputes.sort((one, other) => other.peers.length - one.peers.length);
  for (const { own, peers } of disputes) {
    const witness =
      own.peers?.refusedBy ??
      peers.find((peer) => knowsLaterState(peer, own) && wouldStop(own, peer, 'older copy'))?.node;
    if (witness !== undefined) refuse(own, olderCopy(shortPath(own.path), witness));
  }
  const [first] = disputes;
  if (first === undefined || first.peers.length === 0) return;
  const others = first.peers.map(({ node }) => node).join(', ');
  refuse(
    first.own,
    `${shortPath(first.own.path)} has run in another copy of the cluster than ${others}`,
  );
}

/**
 * The nodes that another node knows with another disk, each with the reason. They must not start at
 * all: peers that were added later would admit them, and several empty servers could form a quorum
 * of their own.
 */
function lostNodes(
  model: Model,
  stored: StoredNodes,
  isOneMachine: boolean,
): ReadonlyMap<NodeId, string> {
  const lost = new Map<NodeId, string>();
  for (const [node, own] of stored) {
    const peer = [...stored.values()].find(
      (other) =>
        other !== undefined &&
        knowsOtherDisk(other, node, own?.disk) &&
        (own === undefined || wouldStop(own, other, 'new disk')),
    );
    if (peer !== undefined && !mayLoseDisk(model, node, isOneMachine))
      lost.set(node, `${diskRefused}: ${peer.node} knows it with another data folder`);
  }
  return lost;
}
