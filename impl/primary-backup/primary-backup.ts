/**
 * Primary-backup replication of a key-value store (Alsberg and Day, ICSE 1976; Oki and Liskov, PODC
 * 1988). The primary ships its log to the backups, and a coordinator fails over and owns the
 * in-sync set.
 */

import { blockOf } from '../lib/client/request-numbers.ts';
import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { clientProgram } from './client.ts';
import { coordinatorProgram } from './coordinator.ts';
import { replicaProgram } from './replica-program.ts';
import type { Mode, Setting } from './setting.ts';
import { assignmentProblem, primaryBackupShapes } from './shapes.ts';

export interface PrimaryBackupOptions {
  /**
   * The initial assignment and in-sync set. The first replica is the first primary. Use the input
   * `assign` to change the replicas of an existing cluster, never this option.
   */
  readonly replicas: readonly NodeId[];
  /** Servers that hold no data until they are assigned. */
  readonly standbys?: readonly NodeId[];
  /**
   * The availability zone of each server. With it, an assignment must keep a majority after the
   * loss of any zone.
   */
  readonly zones?: ReadonlyMap<NodeId, string>;
  /**
   * In the synchronous mode, silent backups leave the in-sync set down to this size. Default: they
   * never leave.
   */
  readonly minInSync?: number;
  readonly clients: readonly NodeId[];
  /** Default: `coordinator`. */
  readonly coordinator?: NodeId;
  /** When writes are acknowledged; see setting.ts. Default: `semi-synchronous`. */
  readonly mode?: Mode;
  /**
   * In the asynchronous mode, the largest replication lag at which writes are acknowledged.
   * Default: no limit.
   */
  readonly lagMax?: number;
  /**
   * The number of log entries that a replica retains. A backup that lacks more gets a snapshot.
   * Default: 1000.
   */
  readonly logMax?: number;
  /**
   * A backup that lacks more entries than this gets them like a snapshot: one message at a time.
   * Default: 32.
   */
  readonly resendMax?: number;
  /**
   * For how many heartbeats acknowledgements may wait for a replica that joins. With 0, a distant
   * one joins only when the load pauses. Default: 3.
   */
  readonly catchUpBeats?: number;
  /** Default: no limit. */
  readonly epochMax?: number;
  /** Whether a client tries one server after another, or sends to all at once. Default: `one`. */
  readonly asks?: 'one' | 'everybody';
  readonly numbersAtOnce?: number;
  /**
   * Whether a primary that cannot reach enough backups asks to be replaced, as with etcd's
   * CheckQuorum; default: true.
   */
  readonly checksQuorum?: boolean;
  /**
   * Whether a replica with an empty disk asks the coordinator if that is its first disk, and
   * otherwise copies the primary's log before it takes part; default: true. Without it and without
   * `startId`, an empty disk means that the cluster is new.
   */
  readonly registersDisks?: boolean;
  /**
   * Any text that no earlier start of this replica had, such as a UUID. It becomes the ID of an
   * empty disk. By default the coordinator issues that ID, which is unsafe if the network can
   * deliver a duplicate of its answer after the disk was replaced.
   */
  readonly startId?: string;
  /**
   * Like `startId`, for a replica that is known to replace a lost one. It works in a cluster whose
   * disks were never registered too.
   */
  readonly recoveryId?: string;
}

function settingOf(options: PrimaryBackupOptions): Setting {
  const { replicas, standbys = [], coordinator = 'coordinator', zones, minInSync } = options;
  const { mode = 'semi-synchronous', lagMax = Number.POSITIVE_INFINITY, logMax = 1000 } = options;
  const { checksQuorum = true, registersDisks = true, startId, recoveryId } = options;
  const [founder] = replicas;
  if (founder === undefined) throw new TypeError('there must be a replica');
  if (minInSync !== undefined && !(mode === 'synchronous' && minInSync >= 1))
    throw new RangeError('minInSync must be at least 1, and needs the synchronous mode');
  checkPositive({ logMax, epochMax: options.epochMax ?? 1, minInSync: minInSync ?? 1 });
  if (!(lagMax >= 0) || Math.floor(lagMax) !== lagMax)
    throw new RangeError('lagMax must be a whole number, and at least 0');
  const { catchUpBeats = 3, resendMax = 32 } = options;
  checkPositive({ resendMax });
  if (!Number.isInteger(catchUpBeats) || catchUpBeats < 0)
    throw new RangeError('catchUpBeats must be a whole number, and at least 0');
  const servers = [...replicas, ...standbys];
  if (zones !== undefined && !servers.every((server) => zones.has(server)))
    throw new RangeError('zones must have every server');
  const setting = {
    replicas,
    servers,
    founder,
    coordinator,
    mode,
    lagMax,
    logMax,
    resendMax,
    catchUpBeats,
    minInSync,
    checksQuorum,
    registersDisks,
    startId,
    recoveryId,
  };
  const problem = assignmentProblem(replicas, setting, zones);
  if (problem !== undefined) throw new RangeError(`replicas ${problem}`);
  return setting;
}

/** Throws TypeError if there is no replica, and RangeError if the options contradict each other. */
export function primaryBackup(options: PrimaryBackupOptions): Protocol {
  const { clients, epochMax = Number.POSITIVE_INFINITY, asks = 'one', numbersAtOnce } = options;
  const setting = settingOf(options);
  const { servers, coordinator } = setting;
  const roles = {
    replica: replicaProgram(setting),
    coordinator: coordinatorProgram(setting, epochMax),
    client: clientProgram({
      asks: asks === 'everybody' ? [servers] : servers.map((server) => [server]),
      numbersAtOnce,
    }),
  };
  const protocol: Protocol = {
    name: 'primary-backup',
    nodes: [...servers, coordinator, ...clients],
    clients,
    program(node) {
      if (servers.includes(node)) return roles.replica;
      return node === coordinator ? roles.coordinator : roles.client;
    },
  };
  const { standbys = [] } = options;
  const checked = inPieces(
    validated(protocol, primaryBackupShapes(setting, clients, options.zones)),
  );
  return withOptions(
    checked,
    {
      ...options,
      ...setting,
      standbys,
      minInSync: setting.minInSync,
      numbersAtOnce: blockOf(numbersAtOnce),
    },
    {
      fixed: [
        'replicas',
        'standbys',
        'servers',
        'founder',
        'coordinator',
        'mode',
        'minInSync',
        'numbersAtOnce',
      ],
      changeable: [
        'clients',
        'zones',
        'lagMax',
        'logMax',
        'resendMax',
        'catchUpBeats',
        'epochMax',
        'asks',
        'checksQuorum',
        'registersDisks',
        'startId',
        'recoveryId',
      ],
      growing: ['standbys', 'servers'],
    },
  );
}
