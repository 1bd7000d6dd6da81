/** What the soaks of the transactional stores share: an endless load on three keys, and the bounds that follow from the client. */
import type { SoakClientView } from 'lockstep/model';
import type { Operation } from '../../../impl/lib/transactions/client.ts';
import { readingOperations, writingOperations } from './shapes.ts';

export interface Setting {
  readonly kind: 'list-append' | 'rw-register';
  readonly attemptsMax: number;
}

export const clients = ['a', 'b', 'c', 'r'];
export const retryTicks = 30;

const keys = ['x', 'y', 'z'];
const ranges = [
  { from: 'x', to: 'z' },
  { from: 'y', to: 'zz' },
  { from: 'x', to: 'zz' },
];

/** The client `r` only reads. */
export function load({ setting, client, random, sequence }: SoakClientView<Setting>): Operation {
  if (client === 'r') return random.pick(readingOperations(keys, ranges));
  const [at, value] = [random.below(keys.length), `v${sequence}`];
  return random.pick(writingOperations({ keys, ranges, at, value, kind: setting.kind }));
}

export const finalReads = (): readonly Operation[] => readingOperations(keys, ranges).slice(0, 1);

const growth = ({ kind }: Setting) =>
  kind === 'list-append' ? { waived: 'every append adds data' } : { factor: 1.5, slackBytes: 500 };

export const bounds = {
  starvationTicks: { waived: 'a transaction may lose any number of conflicts in a row' },
  errorRate: { waived: 'conflicts abort transactions' },
  // An attempt has up to five round trips. Of the attempts that conflict, one succeeds.
  messagesPerOperation: 10 * clients.length,
  messagesPerTickAtRest: 0,
  openCallsAtRest: 0,
  stateGrowth: growth,
  diskGrowth: growth,
};
