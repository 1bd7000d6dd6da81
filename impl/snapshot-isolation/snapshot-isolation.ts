/**
 * A multi-version store and its clients. The operator chooses the isolation mode once, with the
 * input `configure`.
 */

import { blockOf } from '../lib/client/request-numbers.ts';
import { idleTicksOf } from '../lib/idle-timeout.ts';
import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { clientProgram } from '../lib/transactions/client.ts';
import { withIncarnations } from '../lib/transactions/incarnations.ts';
import { storeName } from '../lib/transactions/message.ts';
import { checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { Program, Protocol } from '../protocol.ts';
import { snapshotIsolationShapes } from './shapes.ts';
import { storeProgram } from './store-program.ts';

export interface SnapshotIsolationOptions {
  /** Each client is a session. No name may end with a digit. */
  readonly clients: readonly string[];
  /** How often a client tries a transaction before the operation fails. */
  readonly attemptsMax: number;
  /** The store aborts a client's transaction that makes no progress for this long. Default: 100. */
  readonly idleTicks?: number;
  /**
   * How many numbers a client reserves with one durable write, 1,000,000 by default: a crash skips
   * the unused ones (impl/lib/client/request-numbers.ts).
   */
  readonly numbersAtOnce?: number;
  /**
   * Whether the store rejects requests from before its last restart; default: true. Ordered links
   * without duplicates need not.
   */
  readonly checksIncarnation?: boolean;
}

// biome-ignore lint/suspicious/noExplicitAny: store and clients have different states.
type AnyProgram = Program<any, any, any, any, any, any>;

/** Throws RangeError for an invalid client name or number. */
export function snapshotIsolation(options: SnapshotIsolationOptions): Protocol<AnyProgram> {
  const { clients, attemptsMax } = options;
  if (clients.some((client) => /\d$/.test(client) || client === storeName))
    throw new RangeError(`${clients.join(', ')}: one of them cannot be the name of a session`);
  checkPositive({ attemptsMax });
  const numbersAtOnce = blockOf(options.numbersAtOnce);
  const idleTicks = idleTicksOf(options.idleTicks);
  const client = clientProgram({ attemptsMax, numbersAtOnce });
  const store = withIncarnations(
    storeProgram(clients, idleTicks),
    options.checksIncarnation ?? true,
  );
  const protocol: Protocol<AnyProgram> = {
    name: 'snapshot-isolation',
    nodes: [storeName, ...clients],
    clients,
    program: (node: string): AnyProgram => (node === storeName ? store : client),
  };
  const checked = inPieces(validated(protocol, snapshotIsolationShapes(clients)));
  return withOptions(
    checked,
    { ...options, numbersAtOnce, idleTicks },
    {
      fixed: ['numbersAtOnce'],
      changeable: ['clients', 'attemptsMax', 'idleTicks', 'checksIncarnation'],
    },
  );
}
