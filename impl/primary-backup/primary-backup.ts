/**
 * Primary and backups, as in Alsberg and Day (ICSE 1976) and Oki and Liskov (PODC 1988): the configured protocol. A store of
 * keys and values, whose primary ships its log, and a coordinator that replaces the primary.
 */

import { inPieces } from '../lib/pieces/in-pieces.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { clientProgram } from './client.ts';
import { coordinatorProgram } from './coordinator.ts';
import { replicaProgram } from './replica-program.ts';
import type { Mode } from './setting.ts';
import { primaryBackupShapes } from './shapes.ts';

export interface PrimaryBackupOptions {
  /** The first one is the first primary. */
  readonly replicas: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** Default: `coordinator`. */
  readonly coordinator?: NodeId;
  /** When clients are answered, see setting.ts; default: `semi-synchronous`. */
  readonly mode?: Mode;
  /** Asynchronous: by how many entries an answer may be early; default: any number. */
  readonly lagMax?: number;
  /** How many entries a replica keeps. A backup that lacks more gets the whole store; default: 1000. */
  readonly logMax?: number;
  /** Default: no limit. */
  readonly epochMax?: number;
  /** `one`: one replica after another; `everybody`: all of them at once; default: `one`. */
  readonly asks?: 'one' | 'everybody';
  readonly numbersAtOnce?: number;
  /** Whether a primary that cannot reach enough backups asks to be replaced, as with etcd's CheckQuorum; default: true. */
  readonly checksQuorum?: boolean;
  /**
   * For a replica that replaces a lost one: any text that no earlier disk of this replica had. With it, a replica whose disk is empty
   * first copies the primary's log. Without it, an empty disk means that the cluster is new.
   */
  readonly recoveryId?: string;
}

/** Throws TypeError if there is no replica. */
export function primaryBackup(options: PrimaryBackupOptions): Protocol {
  const { replicas, clients, coordinator = 'coordinator', mode = 'semi-synchronous' } = options;
  const { lagMax = Number.POSITIVE_INFINITY, epochMax = Number.POSITIVE_INFINITY } = options;
  const { asks = 'one', logMax = 1000, numbersAtOnce, checksQuorum = true, recoveryId } = options;
  const [founder] = replicas;
  if (founder === undefined) throw new TypeError('there must be a replica');
  const setting = {
    replicas,
    founder,
    coordinator,
    mode,
    lagMax,
    logMax,
    checksQuorum,
    recoveryId,
  };
  const roles = {
    replica: replicaProgram(setting),
    coordinator: coordinatorProgram(setting, epochMax),
    client: clientProgram({
      asks: asks === 'everybody' ? [replicas] : replicas.map((replica) => [replica]),
      numbersAtOnce,
    }),
  };
  const protocol: Protocol = {
    name: 'primary-backup',
    nodes: [...replicas, coordinator, ...clients],
    clients,
    program(node) {
      if (replicas.includes(node)) return roles.replica;
      return node === coordinator ? roles.coordinator : roles.client;
    },
  };
  return inPieces(validated(protocol, primaryBackupShapes));
}
