/** What `lockstep run` learns from the nodes' folders before it starts any node. Nothing here changes a folder. */
import type { Model } from '../../harness/conformance/api.ts';
import type { NodeId } from '../../impl/protocol.ts';
import { systemCalls } from '../../impl/runtime/file-calls.ts';
import {
  fixedOptionsOf,
  type OptionSources,
  optionChanges,
} from '../../impl/runtime/fixed-options.ts';
import { type Identity, readIdentity } from '../../impl/runtime/identity.ts';
import { diskRefused } from '../../impl/runtime/node.ts';
import { PeerPositions } from '../../impl/runtime/peer-positions.ts';
import { wasOpenedByOlderVersion } from '../../impl/runtime/record-count.ts';
import { olderCopy, storedTimeline } from '../../impl/runtime/storage.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { shortPath } from '../repository.ts';
import { folderOf } from './cluster.ts';
import type { FolderUse } from './data-folder.ts';
import { mayLoseDisk, toleratesOldBackups } from './run-scope.ts';

/** By node: its identity, or undefined if it has none. */
type StoredNodes = ReadonlyMap<NodeId, Identity | undefined>;

/** Returns the nodes that must stay down, each with the reason. Throws CommandError if no node may start. */
export function checkStoredNodes(
  folder: string,
  model: Model,
  run: OptionSources & Pick<FolderUse, 'here' | 'nodes'>,
): ReadonlyMap<NodeId, string> {
  const isOneMachine = run.here === undefined;
  const stored = storedNodes(folder, run.here ?? run.nodes);
  refuseOtherOptions(folder, stored, run);
  if (!toleratesOldBackups(model, isOneMachine))
    refuseOlderCopies(folder, run.here ?? run.protocol.nodes);
  return lostNodes(model, stored, isOneMachine);
}

/** A node whose identity cannot be read is left out. It reports the cause itself when it starts. */
function storedNodes(folder: string, nodes: readonly NodeId[]): StoredNodes {
  return new Map(
    nodes.flatMap((node) => {
      try {
        return [[node, readIdentity(folderOf(folder, node), systemCalls)] as const];
      } catch {
        return [];
      }
    }),
  );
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
      `Give the same ${hint} as before, or name another folder.`,
    );
  }
}

/**
 * Throws CommandError if a folder is older than another one shows. No node has run by then, so the right folder can still be put
 * in its place.
 */
function refuseOlderCopies(folder: string, nodes: readonly NodeId[]): void {
  const stored = [...storedNodes(folder, nodes)].flatMap(([node, identity]) => {
    const path = folderOf(folder, node);
    try {
      const peers = wasOpenedByOlderVersion(path, systemCalls)
        ? undefined
        : new PeerPositions(path, systemCalls);
      return identity === undefined
        ? []
        : {
            node,
            path,
            peers,
            disk: identity.disk,
            timeline: storedTimeline(path, systemCalls, identity),
          };
    } catch {
      return [];
    }
  });
  for (const { node, path, peers, disk, timeline } of stored) {
    const witness =
      peers?.refusedBy ??
      stored.find((other) => other.peers?.hasGoneBack(node, disk, timeline))?.node;
    if (witness !== undefined)
      throw new CommandError(
        exitCodes.system,
        `${node} cannot start: ${olderCopy(shortPath(path), witness)}`,
        'Restore all folders from one backup, or move this one away to run without its node.',
      );
  }
}

/**
 * The nodes that another node knows with another disk, each with the reason. They must not start at all: peers that were
 * added later would admit them, and several empty servers could form a quorum of their own.
 */
function lostNodes(
  model: Model,
  stored: StoredNodes,
  isOneMachine: boolean,
): ReadonlyMap<NodeId, string> {
  const lost = new Map<NodeId, string>();
  for (const [node, own] of stored) {
    const peer = [...stored.values()].find(
      (other) => (other?.peerDisks.get(node) ?? own?.disk) !== own?.disk,
    );
    if (peer !== undefined && !mayLoseDisk(model, node, isOneMachine))
      lost.set(node, `${diskRefused}: ${peer.node} knows it with another data folder`);
  }
  return lost;
}
