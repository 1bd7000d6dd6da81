/**
 * A strictly serializable, sharded store in the manner of Spanner (Corbett et al., OSDI 2012). Each
 * shard is a group of impl/raft. Transactions use the lock table of impl/two-phase-locking, the
 * version chains of impl/snapshot-isolation, two-phase commit, and commit wait on the clock of
 * impl/clock-sync.
 */

import { calibration, timeServerProgram } from '../clock-sync/server.ts';
import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { access } from '../lib/transactions/shapes.ts';
import {
  fields,
  integer,
  list,
  oneOf,
  optional,
  refined,
  variants,
} from '../lib/validation/shape.ts';
import { giveUp, type Shapes, validated } from '../lib/validation/validated.ts';
import type { Protocol } from '../protocol.ts';
import {
  type EmbeddedMachine,
  type EmbeddedOptions,
  embeddedServer,
} from '../raft/embedded-server.ts';
import { embeddedFixed, embeddedOptions } from '../raft/options.ts';
import type { Transfer } from '../raft/transfer.ts';
import { clientProgram } from './client.ts';
import { type NewSqlOptions, settingsOf } from './options.ts';
import { isReadOnly, type Operation } from './plan.ts';
import { type ShardHost, shardHost } from './shard-server.ts';
import { type Applied, type Command, type ShardState, shardMachine } from './shard-state.ts';

export type { NewSqlOptions, Operation };

type AnyProgram = ReturnType<Protocol['program']>;

/** Runs a shard on a linearizable log. */
export type Replicate = (
  machine: EmbeddedMachine<ShardState, Command, Applied>,
  host: ShardHost,
  options: EmbeddedOptions,
) => AnyProgram;

/**
 * An operation is `{ accesses }` with `read`, `scan`, `write` and `append`, and its output has one
 * result for each access. It ends as `ok`, as `fail` (it had no effect), or as `info` if its caller
 * gives up during the commit. A shard's leader takes the input `{ type: 'transfer', target }`.
 * Throws RangeError if an option is out of range.
 */
export function newsql(options: NewSqlOptions, replicate: Replicate = embeddedServer): Protocol {
  const settings = settingsOf(options);
  const programs = new Programs<AnyProgram>();
  for (const [shard, { servers }] of settings.shards.entries()) {
    const machine = shardMachine({ shard, versionsMax: settings.versionsMax });
    const program = replicate(machine, shardHost(settings, shard), { ...options.raft, servers });
    for (const server of servers) programs.set(server, program);
  }
  for (const server of settings.clock.timeServers)
    programs.set(server, timeServerProgram(settings.clock.errorTicks));
  for (const client of options.clients) programs.set(client, clientProgram(settings));
  const protocol = protocolOf('newsql', programs, options.clients);
  const checked = validated({ ...protocol, readsClock: true }, shapesOf(options));
  return withOptions(
    checked,
    {
      ...settings,
      ...options,
      ...embeddedOptions(options.raft),
      versionsMax: settings.versionsMax,
    },
    {
      fixed: ['shards', 'versionsMax', ...embeddedFixed],
      changeable: [
        'clients',
        'clock',
        'raft',
        'attemptsMax',
        'retryTicks',
        'resendTicks',
        'timeoutTicks',
        'workBytesMax',
        'rowsBytesMax',
      ],
    },
  );
}

function shapesOf({ shards, clients, clock }: NewSqlOptions): Shapes {
  return {
    operations: refined(
      fields<Operation>({ accesses: list(access, 1, 256), staleTicks: optional(integer()) }),
      (operation) =>
        operation.staleTicks === undefined || isReadOnly(operation)
          ? undefined
          : 'must be read-only to have staleTicks',
    ),
    inputs: [
      [clients, giveUp],
      [clock.timeServers, calibration],
      ...shards.map(
        ({ servers }) =>
          [servers, variants<Transfer>({ transfer: { target: oneOf(servers) } })] as const,
      ),
    ],
  } satisfies Shapes;
}
