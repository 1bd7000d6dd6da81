/**
 * The soak of two-phase commit: one transaction after another, each an instance of the protocol.
 */
import { defineSoak, type Event } from 'lockstep/model';
import type { Transaction } from '../../impl/two-phase-commit/transaction.ts';
import { twoPhaseCommit } from '../../impl/two-phase-commit/two-phase-commit.ts';
import {
  allAgree,
  commitLoad,
  decidesWithin,
  isCommit,
  isError,
  keepsEveryInstance,
  phasesAt,
  readsMayStarve,
  refusals,
} from '../lib/atomic-commit.ts';
import { manyInstances, perInstance } from '../lib/many-instances.ts';
import { drawTransaction, transactionFor } from './settings.ts';
import { resendTicks } from './timed.ts';
import { decision, writersOf } from './workload.ts';

/** The operator aborts a transaction that is undecided for this long. It looks every 5 ticks. */
const deadlineTicks = 40;
/** Four messages in a row, and the client's pause. */
const transactionTicks = 4 + 2;

/**
 * Four messages for each participant and three for the client. Every fifth transaction may be
 * refused.
 */
const messagesPerCommit = ({ writers, readers }: Record<'writers' | 'readers', number>): number =>
  1.25 * (4 * (writers + readers) + 3);

const servers = ({ coordinator, participants }: Transaction) => [coordinator, ...participants];

/** A reader's value never changes, so only the writers are read. */
const build = (transaction: Transaction) =>
  manyInstances(twoPhaseCommit(transaction), [transaction.client, ...writersOf(transaction)]);

export const soak = defineSoak({
  draw: drawTransaction,
  memory: () => ({ current: 0, undecidedSince: new Map<number, number>() }),
  cluster: (setting) => build(transactionFor(setting)),
  servers: (setting) => servers(transactionFor(setting)),
  object: perInstance(decision),
  load: commitLoad,
  thinkTicks: ({ client }) => (client === 'client' ? [0, 2] : [5, 15]),
  isSuccess: isCommit,
  isError,
  operator(view) {
    const { memory, now } = view;
    const withdrawals = [...phasesAt(view, 'tm')].flatMap(([instance, phase]): readonly Event[] => {
      if (phase !== 'working' && phase !== 'collecting') return [];
      const since = memory.undecidedSince.get(instance) ?? now;
      memory.undecidedSince.set(instance, since);
      return now - since < deadlineTicks
        ? []
        : [{ type: 'input', node: 'tm', input: { type: 'withdraw', instance } }];
    });
    return [...withdrawals, ...refusals(view, 'rm1')];
  },
  // Two-phase commit needs every node.
  survives: ['packet loss'],
  recoversFrom: [
    'node down',
    'node isolated',
    'all down',
    { name: 'all stay in doubt', blocks: ({ type }) => ['Yes', 'Abort', 'Inquiry'].includes(type) },
  ],
  settleTicks: 200,
  stress: { extended: true, build },
  growth: {
    servers: { ticks: 1, why: 'the participants count as clients, but only one client commits' },
  },
  bounds: {
    // One resend, the deadline of the open transaction, one that is refused, and one that commits.
    recoveryTicks: resendTicks + deadlineTicks + 5 + 3 * transactionTicks,
    // Two transactions that reach their deadline.
    failoverTicks: 2 * (resendTicks + deadlineTicks + 5) + 2 * transactionTicks,
    starvationTicks: readsMayStarve,
    errorRate: 0,
    errorRateWithFault: {
      waived: 'packet loss may abort a transaction; failoverTicks allows two in a row',
    },
    messagesPerOperation: (setting) => messagesPerCommit(setting) + 1,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: keepsEveryInstance,
    diskGrowth: keepsEveryInstance,
  },
  checks: [
    allAgree,
    decidesWithin(transactionTicks),
    {
      name: 'without faults, every transaction that no participant refuses commits',
      at: 'always',
      holds: ({ phase, memory: { current }, state }) =>
        phase !== 'calm' ||
        current % 5 === 1 ||
        phasesAt({ state }, 'client').get(current - 1) !== 'aborted',
    },
    {
      name: 'the coordinator has forgotten every transaction',
      at: 'rest',
      holds: (view) => [...phasesAt(view, 'tm').values()].every((phase) => phase === 'forgotten'),
    },
  ],
});
