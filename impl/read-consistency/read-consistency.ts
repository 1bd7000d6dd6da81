/**
 * A key-value store on Raft that is read at five consistency levels, from its leader and from its
 * followers, configured.
 */

import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { checkDurations, checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { embeddedServer } from '../raft/embedded-server.ts';
import {
  embeddedFixed,
  embeddedOptions,
  operationRoom,
  type RaftOptions,
} from '../raft/options.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import type { Setting } from './message.ts';
import { migrating } from './migration.ts';
import { keepingPromises, type ReplicaProgram } from './promises.ts';
import { readingHost } from './reading.ts';
import { readConsistencyShapes } from './shapes.ts';
import { storeMachine } from './store.ts';

export interface ReadConsistencyOptions extends Partial<Omit<Setting, 'replicas'>> {
  readonly replicas: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** How often a client sends a request before it gives up; default 6. */
  readonly attemptsMax?: number;
  /** How long it waits before it retries; default 40. */
  readonly retryTicks?: number;
  /** Raft's `keptEntries` and `snapshotEntries`, but at least 1; default 1,000. */
  readonly keptMax?: number;
  /** Raft's options of these names; default 16 and 1,000. */
  readonly inFlightMax?: number;
  readonly sessionsMax?: number;
  /** Raft's `termMax`. */
  readonly epochMax?: number;
  /** Any other option of Raft. */
  readonly raft?: Omit<RaftOptions, 'servers' | 'clients' | 'sessionsMax'>;
}

const defaults = {
  leaseTicks: 30,
  boundTicks: 30,
  readsMax: 1_000,
  attemptsMax: 6,
  retryTicks: 40,
  keptMax: 1_000,
  inFlightMax: 16,
  sessionsMax: 1_000,
  epochMax: Number.MAX_SAFE_INTEGER,
} satisfies Partial<ReadConsistencyOptions>;

/** Throws RangeError if an option is out of range. */
export function readConsistency(
  options: ReadConsistencyOptions,
): Protocol<ReplicaProgram | ClientProgram> {
  const all = { ...defaults, ...options };
  const { replicas, clients, leaseTicks, boundTicks, readsMax, sessionsMax, inFlightMax } = all;
  const nodes = [...replicas, ...clients];
  if (replicas.length === 0) throw new RangeError('there must be a replica');
  if (new Set(nodes).size < nodes.length) throw new RangeError('two nodes have one name');
  checkSizes({ leaseTicks, keptMax: all.keptMax }, 0);
  checkSizes({ boundTicks, readsMax, sessionsMax, inFlightMax }, 1);
  checkPositive({ attemptsMax: all.attemptsMax, epochMax: all.epochMax });
  checkDurations({ retryTicks: all.retryTicks });
  const kept = Math.max(1, all.keptMax);
  const raft: RaftOptions = {
    keptEntries: kept,
    snapshotEntries: kept,
    termMax: all.epochMax,
    inFlightMax,
    ...options.raft,
    servers: replicas,
    clients,
    sessionsMax,
  };
  const host = readingHost({ replicas, leaseTicks, boundTicks, readsMax });
  const server = keepingPromises(embeddedServer(storeMachine, host, raft));
  const ofReplica = migrating(server, { replicas, sessionsMax });
  const ofClient = clientProgram(all);
  const protocol: Protocol<ReplicaProgram | ClientProgram> = {
    name: 'read-consistency',
    nodes,
    clients,
    readsClock: true,
    program: (node) => (replicas.includes(node) ? ofReplica : ofClient),
  };
  const checked = inPieces(
    validated(protocol, readConsistencyShapes(replicas, operationRoom(raft))),
  );
  return withOptions(
    checked,
    { ...all, ...embeddedOptions(options.raft) },
    {
      fixed: ['leaseTicks', 'boundTicks', 'sessionsMax', 'replicas', ...embeddedFixed],
      changeable: [
        'clients',
        'attemptsMax',
        'retryTicks',
        'keptMax',
        'inFlightMax',
        'epochMax',
        'raft',
        'readsMax',
      ],
    },
  );
}

function checkSizes(sizes: object, least: number): void {
  for (const [name, size] of Object.entries(sizes))
    if (!Number.isSafeInteger(size) || size < least)
      throw new RangeError(`${name} must be a whole number, at least ${least}`);
}
