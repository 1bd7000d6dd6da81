/** The soak of Paxos Commit: one transaction after another, each an instance of the protocol. */
import { defineSoak } from 'lockstep/model';
import { paxosCommit } from '../../impl/paxos-commit/paxos-commit.ts';
import {
  allAgree,
  commitLoad,
  decidesWithin,
  isCommit,
  isError,
  keepsEveryInstance,
  readsMayStarve,
  refusals,
} from '../lib/atomic-commit.ts';
import { manyInstances, perInstance } from '../lib/many-instances.ts';
import { decision } from '../two-phase-commit/workload.ts';
import { drawTransaction, transactionFor } from './settings.ts';

const resendTicks = 10;
/** The timeout of the first leader. That of the second is twice as long, and so on. */
const voteTimeoutTicks = 30;
/** Five messages in a row, and the client's pause. */
const transactionTicks = 5 + 2;

/**
 * The client finds a live leader, which waits for its timeout and ends the open transaction with a
 * ballot. Then one transaction is refused and one commits, each after a search for a live leader.
 */
function takeoverTicks({ leaders }: { readonly leaders: number }): number {
  return leaders * voteTimeoutTicks + 3 * (leaders * resendTicks + transactionTicks);
}

const named =
  (prefix: string) =>
  ({ protocol }: { readonly protocol: { readonly nodes: readonly string[] } }) =>
    protocol.nodes.filter((node) => node.startsWith(prefix));

export const soak = defineSoak({
  draw: drawTransaction,
  memory: () => ({ current: 0 }),
  cluster(setting) {
    const transaction = transactionFor(setting);
    return manyInstances(paxosCommit(transaction), ['client', ...transaction.participants]);
  },
  object: perInstance(decision),
  // The model's properties describe a single instance.
  stepProperties: [],
  load: commitLoad,
  thinkTicks: ({ client }) => (client === 'client' ? [0, 2] : [5, 15]),
  isSuccess: isCommit,
  isError,
  operator: (view) => refusals(view, 'rm1'),
  survives: [
    { kind: 'minority down', among: named('acc') },
    { kind: 'node down', among: named('leader') },
    { kind: 'inbound partition', among: named('leader') },
  ],
  recoversFrom: [{ kind: 'node isolated', among: named('rm') }, 'all down'],
  runs: 6,
  stress: {
    extended: true,
    build: (options) => manyInstances(paxosCommit(options), ['client', ...options.participants]),
  },
  bounds: {
    recoveryTicks: takeoverTicks,
    failoverTicks: takeoverTicks,
    starvationTicks: readsMayStarve,
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: keepsEveryInstance,
    diskGrowth: keepsEveryInstance,
  },
  checks: [allAgree, decidesWithin(transactionTicks)],
});
