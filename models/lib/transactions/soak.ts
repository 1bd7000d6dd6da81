/** What the soaks of the transactional stores share: an endless load on three keys, and the bounds that follow from the client. */
import type { SoakClientView } from 'lockstep/model';
import type { Operation } from '../../../impl/lib/transactions/client.ts';
import { rangesOf, reader, similarSessions } from './names.ts';
import { readingOperations, writingOperations } from './shapes.ts';

export interface Setting {
  readonly kind: 'list-append' | 'rw-register';
  readonly attemptsMax: number;
}

export const clients = similarSessions;

const keys = ['x', 'y', 'z'];
const ranges = rangesOf(keys);

export function load({ setting, client, random, sequence }: SoakClientView<Setting>): Operation {
  if (client === reader) return random.pick(readingOperations(keys, ranges));
  const [at, value] = [random.below(keys.length), `v${sequence}`];
  return random.pick(writingOperations({ keys, ranges, at, value, kind: setting.kind }));
}

export const finalReads = (): readonly Operation[] => readingOperations(keys, ranges).slice(0, 1);

const growth = ({ kind }: Setting) =>
  kind === 'list-append' ? { waived: 'every append adds data' } : { factor: 1.5, slackBytes: 500 };

// An attempt has up to five round trips. Of the attempts that conflict, one succeeds.
const messagesPerOperation = 10 * clients.length;

/** A message has an envelope and at most three short values. */
const bytesPerOperation = ({ kind }: Setting) =>
  kind === 'list-append'
    ? { waived: 'a read returns a list that grows' }
    : 200 * messagesPerOperation;

export const bounds = {
  starvationTicks: { waived: 'a transaction may lose any number of conflicts in a row' },
  errorRate: { waived: 'conflicts abort transactions' },
  errorRateWithFault: { waived: 'conflicts abort transactions' },
  messagesPerOperation,
  messagesPerOperationWithFault: messagesPerOperation,
  bytesPerOperation,
  bytesPerOperationWithFault: bytesPerOperation,
  // Each client has one open request, and a round trip takes at least one tick.
  messagesPerTickInOutage: 2 * clients.length,
  messagesPerTickAtRest: 0,
  openCallsAtRest: 0,
  stateGrowth: growth,
  diskGrowth: growth,
};
