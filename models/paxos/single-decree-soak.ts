/**
 * The soak of single-decree Paxos: three proposers compete for one instance of the protocol after
 * another. A model has one soak, and that of paxos is the store's, so
 * test/protocols/paxos/single-decree-soak.test.ts runs this one.
 */
import { defineSoak, nodeNames, type SoakClientView } from 'lockstep/model';
import { singleDecreePaxos } from '../../impl/paxos/paxos.ts';
import type { Propose } from '../../impl/paxos/single-decree/proposer.ts';
import { manyInstances, type Numbered, perInstance } from '../lib/many-instances.ts';
import { consensus } from './single-decree.ts';

interface Setting {
  readonly acceptors: number;
  readonly retryTicks: number;
}

interface Memory {
  /** The last instance whose value a proposer has learned. */
  decided: number;
}

const proposers = nodeNames('p', 3);

function load({ memory, last, sequence }: SoakClientView<Setting, Memory>): Propose & Numbered {
  if (last?.outcome?.type === 'ok')
    memory.decided = Math.max(memory.decided, (last.operation as Numbered).instance);
  return { type: 'propose', value: `v${sequence}`, instance: memory.decided + 1 };
}

/**
 * The first four timeouts of a call. The winner of a duel continues to the next instance, and
 * backoff separates the losers.
 */
const fourTimeouts = ({ retryTicks }: Setting): number => (1 + 2 + 4 + 8) * retryTicks;
/** The longest timeout may have just begun. */
const recoveryTicks = (setting: Setting): number => 8 * setting.retryTicks + fourTimeouts(setting);
/**
 * A ballot takes four messages for each acceptor. A call may lose one ballot to each other
 * proposer.
 */
const messagesMax = ({ acceptors }: Setting): number => proposers.length * 4 * acceptors;

const keepsEveryInstance = { waived: 'an acceptor must remember every instance' };

export const singleDecreeSoak = defineSoak<Setting, Memory>({
  draw: (fc) =>
    fc.record({ acceptors: fc.constantFrom(3, 4, 5), retryTicks: fc.constantFrom(10, 16) }),
  memory: () => ({ decided: 0 }),
  cluster: ({ acceptors, retryTicks }) =>
    manyInstances(
      singleDecreePaxos({ acceptors: nodeNames('a', acceptors), proposers, retryTicks }),
      proposers,
    ),
  object: perInstance(consensus),
  load,
  // A proposal for a decided instance returns its value.
  finalReads: ({ memory }) =>
    [1, memory.decided].map((instance) => ({ type: 'propose', value: 'late', instance })),
  survives: ['minority down', 'outbound partition', 'slow node'],
  recoversFrom: ['all down'],
  runs: 5,
  bounds: {
    starvationTicks: fourTimeouts,
    recoveryTicks,
    failoverTicks: recoveryTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerOperation: messagesMax,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: keepsEveryInstance,
    diskGrowth: keepsEveryInstance,
  },
});
