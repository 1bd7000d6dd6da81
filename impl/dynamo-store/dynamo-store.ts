/**
 * A leaderless replicated store with quorums (DeCandia et al., "Dynamo", SOSP 2007): its options
 * and their defaults.
 */

import { blockOf } from '../lib/client/request-numbers.ts';
import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { checkQuorums, majority } from '../lib/quorum.ts';
import { operationBytesMax } from '../lib/validation/shape.ts';
import { validated } from '../lib/validation/validated.ts';
import type { Protocol } from '../protocol.ts';
import { type ClientProgram, clientProgram } from './coordinator.ts';
import { emptyTree } from './merkle.ts';
import type { Setting } from './message.ts';
import { placementOf, usesRing } from './placement.ts';
import { type ReplicaProgram, replicaProgram } from './replica-program.ts';
import { dynamoStoreShapes } from './shapes.ts';
import { type SpareProgram, spareProgram } from './spare.ts';
import { type StorageProgram, storageProgram } from './storage-node.ts';

export type DynamoStoreProgram = ReplicaProgram | StorageProgram | SpareProgram | ClientProgram;

type Options = Pick<Setting, 'replicas' | 'clients'> & Partial<Setting>;

/**
 * By default every storage node has every key, and the quorums are majorities. A smaller
 * `replicationFactor` partitions the keys over a ring. Throws RangeError if a name or a number is
 * invalid.
 */
export function dynamoStore(options: Options): Protocol<DynamoStoreProgram> {
  const setting = settingOf(options);
  const { replicas, spares, clients } = setting;
  const nodes = [...replicas, ...spares, ...clients];
  if (new Set(nodes).size < nodes.length) throw new RangeError('each node needs a name of its own');
  // Version vectors are plain objects by the names of replicas.
  if (replicas.some((name) => name in {}))
    throw new RangeError('no replica can be called like a member of all objects');
  const placement = placementOf(setting);
  const ofStorage = usesRing(setting)
    ? storageProgram(setting, placement)
    : replicaProgram(setting);
  const ofClient = clientProgram(setting, placement);
  const protocol: Protocol<DynamoStoreProgram> = {
    name: 'dynamo-store',
    nodes,
    clients,
    program(node) {
      if (replicas.includes(node)) return ofStorage;
      return spares.includes(node) ? spareProgram : ofClient;
    },
  };
  const checked = inPieces(validated(protocol, dynamoStoreShapes(replicas, placement)));
  return withOptions(checked, setting, {
    fixed: [
      'replicas',
      'spares',
      'replicationFactor',
      'readQuorum',
      'writeQuorum',
      'virtualNodes',
      'smallLeafMax',
      'numbersAtOnce',
    ],
    changeable: ['clients', 'pageMax', 'pageBytes', 'compares'],
  });
}

const defaults = { virtualNodes: 16, pageMax: 100 } satisfies Partial<Setting>;

function settingOf(options: Options): Setting {
  const { replicas, clients, spares = [], compares = true } = options;
  const { replicationFactor = replicas.length, smallLeafMax = emptyTree.smallLeafMax } = options;
  const { virtualNodes = defaults.virtualNodes, pageMax = defaults.pageMax } = options;
  // A single replica never collects tombstones, which takes a comparison with another one.
  checkCount('replicationFactor', replicationFactor, Math.min(2, replicas.length));
  if (replicationFactor > replicas.length)
    throw new RangeError(`replicationFactor must be at most ${replicas.length}`);
  checkCount('virtualNodes', virtualNodes, 1);
  checkCount('pageMax', pageMax, 1);
  const { pageBytes = operationBytesMax } = options;
  checkCount('pageBytes', pageBytes, 1);
  if (pageBytes > operationBytesMax)
    throw new RangeError(`pageBytes must be at most ${operationBytesMax}`);
  checkCount('smallLeafMax', smallLeafMax, 0);
  const quorum = majority(replicationFactor);
  const { readQuorum = quorum, writeQuorum = quorum } = options;
  checkQuorums({ readQuorum, writeQuorum }, replicationFactor, 'replicationFactor');
  const numbersAtOnce = blockOf(options.numbersAtOnce);
  const sizes = { replicationFactor, readQuorum, writeQuorum, virtualNodes, pageMax, pageBytes };
  return { replicas, spares, clients, ...sizes, smallLeafMax, numbersAtOnce, compares };
}

function checkCount(name: string, count: number, min: number): void {
  if (!Number.isInteger(count) || count < min)
    throw new RangeError(`${name} must be an integer of at least ${min}`);
}
