/**
 * The clusters of the model. Node names tell the role: `m1` and `manager`, `e1`, `custodian`, and
 * the front ends.
 */
import { nodeNames, type Protocol, withSetup } from 'lockstep/model';
import { blobStore } from '../../impl/blob-store/blob-store.ts';
import type { Limits } from '../../impl/blob-store/limits.ts';
import type { Message } from '../../impl/blob-store/message.ts';
import type { Message as RaftMessage } from '../../impl/raft/message.ts';
import { messageReaders } from '../lib/step-io.ts';
import { singleServer } from './single-server.ts';

export interface Cluster extends Limits {
  /** The size of the Raft group. With 0 the manager is the single server. */
  readonly raftServers: number;
  readonly nodeCount: number;
  readonly custodianCount: number;
}

export const clients = ['alice', 'bob'];
export const isFrontEnd = (node: string): boolean => clients.includes(node);
export const isExtentNode = (node: string): boolean => node.startsWith('e');
export const isManager = (node: string): boolean => node.startsWith('m');
export const isCustodian = (node: string): boolean => node.startsWith('custodian');

export const { sent, received } = messageReaders<Message | RaftMessage>();

/**
 * A value of a few characters has several blocks, and spans extents. Scans happen on request, so
 * that runs come to rest.
 */
export const fixed: Cluster = {
  raftServers: 0,
  nodeCount: 4,
  custodianCount: 1,
  copies: 3,
  blockBytes: 3,
  extentBlocks: 2,
  attemptsMax: 4,
  storageTicks: 10,
  scanTicks: Infinity,
  scanExtents: 256,
  deadScans: 2,
  graceScans: 1,
};

/** A small log and frequent snapshots. */
const raft = {
  segmentFrames: 16,
  frameBytes: 512,
  snapshotEntries: 6,
  keptEntries: 2,
  heartbeatTicks: 10,
};

/** The store without its checks, for the scopes of refinement. */
export function storeFor(cluster: Cluster, frontEnds: readonly string[]): Protocol {
  const { raftServers, nodeCount, custodianCount, ...limits } = cluster;
  const manager =
    raftServers === 0
      ? { managers: ['manager'], replicate: singleServer }
      : { managers: nodeNames('m', raftServers), raft };
  const extentNodes = nodeNames('e', nodeCount);
  const custodians = ['custodian', 'custodian2'].slice(0, custodianCount);
  return blobStore({ ...manager, extentNodes, custodians, clients: frontEnds, ...limits });
}

export const protocolFor = (cluster: Cluster): Protocol =>
  withSetup(storeFor(cluster, clients), cluster);
