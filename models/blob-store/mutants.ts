/** Known bugs of blob stores, in the code and in the specifications. Each source ends with what a client loses. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';
import { names } from './scenarios.ts';

const file = (name: string): string => `impl/blob-store/${name}.ts`;

export const mutants: readonly Mutant[] = [
  {
    name: 'one replica acknowledges an append',
    source: 'Calder et al. 2011, section 4.3.1',
    harm: 'A seal at another replica cuts off a committed blob.',
    code: [patch(file('upload'), 'receiveAppended', 'awaited.length > 0', 'false')],
    shownBy: names.failure,
    spec: brokenSpec('MCExtentStreamBrokenOneAck.cfg', 'AckedSurviveSealInv'),
  },
  {
    name: 'a majority acknowledges an append, while one replica decides the seal',
    source: 'Calder et al. 2011, section 4.3.2',
    harm: 'The two quorums do not intersect, and a committed blob is cut off.',
    code: [
      patch(
        file('upload'),
        'receiveAppended',
        'awaited.length > 0',
        '2 * awaited.length >= context.copies',
      ),
    ],
    shownBy: names.failure,
    spec: brokenSpec('MCExtentStreamBrokenMajority.cfg', 'AckedSurviveSealInv'),
  },
  {
    name: 'the seal takes the largest length',
    source: 'Calder et al. 2011, section 4.3.2',
    harm: 'If the one long replica dies, the extent can never be replicated again.',
    code: [patch(file('custodian'), 'seal', 'Math.min', 'Math.max')],
    shownBy: names.shortest,
    spec: brokenSpec('MCExtentStreamBrokenLongest.cfg', 'SealedReplicasInv'),
  },
  {
    name: 'a replica that missed the seal keeps its tail',
    source: 'Calder et al. 2011, section 4.3.2',
    harm: 'The replicas of a sealed extent differ, and one serves a block that failed.',
    code: [
      patch(
        file('extent-node'),
        'adopt',
        'extent, length }',
        'extent, length: Math.max(length, blocks.length) }',
      ),
    ],
    shownBy: names.zombie,
    spec: brokenSpec('MCExtentStreamBrokenZombie.cfg', 'SealedReplicasInv'),
  },
  {
    name: 'a stale writer appends to a sealed extent',
    source: 'Calder et al. 2011, section 4.3.3',
    harm: 'A committed block lies beyond the sealed length, and is never copied.',
    code: [
      patch(file('extent-node'), 'receiveAppend', 'isFenced || ', ''),
      patch(file('extent-node'), 'store', 'replicaAt(node.replicas, extent).isFenced', 'false'),
    ],
    shownBy: names.stale,
    spec: brokenSpec('MCExtentStreamBrokenNoFence.cfg', 'AckedSurviveSealInv'),
  },
  {
    name: 'the fence is checked before the sync, but not after it',
    source: 'Calder et al. 2011, section 4.3.2',
    harm: 'A block is acknowledged beyond the length that the replica reported.',
    code: [
      patch(file('extent-node'), 'store', 'replicaAt(node.replicas, extent).isFenced', 'false'),
    ],
    shownBy: names.inFlight,
  },
  {
    name: 'a commit does not check that its extents still exist',
    source: 'The race of garbage collection with a slow upload',
    harm: 'An acknowledged blob cannot be read.',
    code: [
      patch(file('blob-index'), 'commit', 'extentAt(store, extent) === undefined', 'false'),
      patch(
        file('blob-index'),
        'counted',
        'return withExtent',
        'return extent === undefined ? state : withExtent',
      ),
    ],
    shownBy: names.collectorWins,
    spec: brokenSpec('MCBlobIndexBrokenLateCommit.cfg', 'NoDanglingReferenceInv'),
  },
  {
    name: 'the collector trusts its scan',
    source: 'The race of garbage collection with a commit',
    harm: 'A blob that was just committed is deleted.',
    code: [patch(file('stream-manager'), 'collect', 'isGarbage(extent)', 'true')],
    shownBy: names.commitWins,
    spec: brokenSpec('MCBlobIndexBrokenStaleScan.cfg', 'NoDanglingReferenceInv'),
  },
  {
    name: 'checksums are verified on writes only',
    source: 'Calder et al. 2011, section 4.1',
    harm: 'A get returns corrupted bytes as if they were the blob.',
    code: [
      patch(file('replica'), 'restore', 'checksumOf(bytes) === block.checksum', 'true'),
      patch(file('download'), 'receiveBlock', ' && checksumOf(reply.bytes) === checksum', ''),
    ],
    shownBy: names.rot,
  },
  {
    name: 'the directory is not synced for a new extent',
    source: 'Pillai et al., OSDI 2014',
    harm: 'A power failure takes the file of an acknowledged block.',
    code: [patch(file('extent-node'), 'write', 'blocks.length === 0', 'false')],
    shownBy: names.rot,
  },
  {
    name: 'a file is used again after the sync of its name has failed',
    source: 'Rebello et al., Can Applications Recover from fsync Failures?, 2020',
    harm: 'A power failure takes a copy that the custodian has counted as durable.',
    code: [patch(file('extent-node'), 'start', 'blocks.length > 0', 'true')],
    shownBy: names.directorySync,
  },
];
