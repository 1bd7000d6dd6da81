/** One store that is read at five levels of consistency, from its leader and from its followers, configured. */

import { inPieces } from '../lib/pieces/in-pieces.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import type { Setting } from './message.ts';
import { type ReplicaProgram, replicaProgram } from './replica-program.ts';
import { readConsistencyShapes } from './shapes.ts';

export interface ReadConsistencyOptions extends Partial<Omit<Setting, 'replicas'>> {
  /** The first one leads at first. */
  readonly replicas: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** How often a client asks before it gives up; default 6. */
  readonly attemptsMax?: number;
  /** How long it waits before it asks again; default 40. */
  readonly retryTicks?: number;
}

/** Of everything that is bounded to save memory. */
const sizeMax = 1_000;

/** How long a replica answers alone. */
const aloneTicks = 30;

const defaults = {
  leaseTicks: aloneTicks,
  boundTicks: aloneTicks,
  keptMax: sizeMax,
  inFlightMax: 16,
  sessionsMax: sizeMax,
  readsMax: sizeMax,
  epochMax: Number.POSITIVE_INFINITY,
};

/** Throws RangeError where the options make no sense. `leaseTicks: 0`: there are no leases, and such reads are strong. */
export function readConsistency(
  options: ReadConsistencyOptions,
): Protocol<ReplicaProgram | ClientProgram> {
  const { clients, attemptsMax = 6, retryTicks = 40, ...others } = options;
  const setting: Setting = { ...defaults, ...others };
  const { replicas } = setting;
  const nodes = [...replicas, ...clients];
  if (replicas.length === 0) throw new RangeError('there must be a replica');
  if (new Set(nodes).size < nodes.length) throw new RangeError('two nodes have one name');
  checkSizes(setting);
  const [ofReplica, ofClient] = [
    replicaProgram(setting),
    clientProgram({ replicas, clients, attemptsMax, retryTicks }),
  ];
  const protocol: Protocol<ReplicaProgram | ClientProgram> = {
    name: 'read-consistency',
    nodes,
    clients,
    program: (node) => (replicas.includes(node) ? ofReplica : ofClient),
  };
  return inPieces(validated(protocol, readConsistencyShapes(replicas)));
}

function checkSizes(setting: Setting): void {
  const { leaseTicks, boundTicks, keptMax, inFlightMax, sessionsMax, readsMax } = setting;
  if (!Number.isSafeInteger(inFlightMax) || inFlightMax < 1)
    throw new RangeError('inFlightMax must be a whole number, at least 1');
  if (![leaseTicks, keptMax].every((size) => Number.isSafeInteger(size) && size >= 0))
    throw new RangeError('leaseTicks and keptMax must be whole numbers');
  if (![boundTicks, sessionsMax, readsMax].every((size) => Number.isSafeInteger(size) && size > 0))
    throw new RangeError('boundTicks, sessionsMax and readsMax must be whole numbers, at least 1');
}
