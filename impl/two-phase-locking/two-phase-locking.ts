/** A store with strict two-phase locking, and its clients. */

import { blockOf } from '../lib/client/request-numbers.ts';
import { idleTicksOf } from '../lib/idle-timeout.ts';
import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { clientProgram } from '../lib/transactions/client.ts';
import { withIncarnations } from '../lib/transactions/incarnations.ts';
import { storeName } from '../lib/transactions/message.ts';
import { checkChoice, checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { Program, Protocol } from '../protocol.ts';
import { twoPhaseLockingShapes } from './shapes.ts';
import type { DeadlockHandling, Isolation } from './store.ts';
import { storeProgram } from './store-program.ts';

export interface TwoPhaseLockingOptions {
  /** Each client is a session. No name may end with a digit. */
  readonly clients: readonly string[];
  /** How often a client tries a transaction before the operation fails. */
  readonly attemptsMax: number;
  /** Default: serializable. */
  readonly isolation?: Isolation;
  /** Default: detection. */
  readonly deadlocks?: DeadlockHandling;
  /**
   * The store aborts a transaction that makes no progress for this long, unless it waits for a
   * lock. Default: 100.
   */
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
export function twoPhaseLocking(options: TwoPhaseLockingOptions): Protocol<AnyProgram> {
  const { clients, attemptsMax, isolation = 'serializable', deadlocks = 'detection' } = options;
  if (clients.some((client) => /\d$/.test(client) || client === storeName))
    throw new RangeError(`${clients.join(', ')}: one of them cannot be the name of a session`);
  checkPositive({ attemptsMax });
  checkChoice('isolation', isolation, ['serializable', 'read committed']);
  checkChoice('deadlocks', deadlocks, ['detection', 'wound-wait']);
  const numbersAtOnce = blockOf(options.numbersAtOnce);
  const idleTicks = idleTicksOf(options.idleTicks);
  const client = clientProgram({ attemptsMax, numbersAtOnce });
  const store = withIncarnations(
    storeProgram(clients, { isolation, deadlocks, idleTicks }),
    options.checksIncarnation ?? true,
  );
  const protocol: Protocol<AnyProgram> = {
    name: 'two-phase-locking',
    nodes: [storeName, ...clients],
    clients,
    program: (node: string): AnyProgram => (node === storeName ? store : client),
  };
  const checked = inPieces(validated(protocol, twoPhaseLockingShapes(clients)));
  return withOptions(
    checked,
    { ...options, isolation, deadlocks, numbersAtOnce, idleTicks },
    {
      fixed: ['numbersAtOnce', 'isolation', 'deadlocks'],
      changeable: ['clients', 'attemptsMax', 'idleTicks', 'checksIncarnation'],
    },
  );
}
