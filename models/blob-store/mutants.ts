/** Known bugs of blob stores, in the code and in the specifications. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';
import { names } from './scenarios.ts';

const file = (name: string): string => `impl/blob-store/${name}.ts`;

export const mutants: readonly Mutant[] = [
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
    spec: brokenSpec('MCExtentStreamBrokenMajority.cfg', 'AckedSurviveSealInv'),
  },
  {
    name: 'the seal takes the largest length',
    source: 'Calder et al. 2011, section 4.3.2',
    harm: 'If the one long replica dies, the extent can never be replicated again.',
    code: [patch(file('custodian'), 'seal', 'Math.min', 'Math.max')],
    spec: brokenSpec('MCExtentStreamBrokenLongest.cfg', 'SealedReplicasInv'),
  },
  {
    name: 'a stale writer appends to a sealed extent',
    source: 'Calder et al. 2011, section 4.3.3',
    harm: 'A committed block lies beyond the sealed length, and is never copied.',
    code: [
      patch(file('extent-node'), 'receiveAppend', 'isFenced || ', ''),
      patch(file('extent-node'), 'store', 'replicaAt(node.replicas, extent).isFenced', 'false'),
    ],
    spec: brokenSpec('MCExtentStreamBrokenNoFence.cfg', 'AckedSurviveSealInv'),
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
    spec: brokenSpec('MCBlobIndexBrokenLateCommit.cfg', 'NoDanglingReferenceInv'),
    demonstration: names.collectorWins,
  },
  {
    name: 'the collector trusts its scan',
    source: 'The race of garbage collection with a commit',
    harm: 'A blob that was just committed is deleted.',
    code: [patch(file('stream-manager'), 'collect', 'isGarbage(extent)', 'true')],
    spec: brokenSpec('MCBlobIndexBrokenStaleScan.cfg', 'NoDanglingReferenceInv'),
    demonstration: names.commitWins,
  },
  {
    name: 'checksums are verified on writes only',
    source: 'Calder et al. 2011, section 4.1',
    harm: 'A get returns corrupted bytes as if they were the blob.',
    code: [
      patch(file('replica'), 'restore', 'checksumOf(bytes) === block.checksum', 'true'),
      patch(file('download'), 'receiveBlock', ' && checksumOf(reply.bytes) === checksum', ''),
    ],
    demonstration: names.rot,
  },
  {
    name: 'the directory is not synced for a new extent',
    source: 'Pillai et al., OSDI 2014',
    harm: 'A power failure takes the file of an acknowledged block.',
    code: [patch(file('extent-node'), 'write', 'blocks.length === 0', 'false')],
  },
];
