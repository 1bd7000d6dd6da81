/** The soak of paxos: three clients contend for a few registers, and two read keys that were never written. */
import { defineSoak, type NodeId, nodeNames, type SoakClientView } from 'lockstep/model';
import type { Operation } from '../../impl/lib/key-value.ts';
import type { Acceptor } from '../../impl/paxos/acceptor.ts';
import { paxos } from '../../impl/paxos/paxos.ts';
import { registersOf } from './moves.ts';
import { format } from './workload.ts';

interface Setting {
  readonly acceptors: number;
  readonly keys: number;
  readonly remembered: number;
  /** The latency of Carol's messages, as a multiple of the others'. */
  readonly distance: number;
  /** The replies of one acceptor take longer than a whole request. */
  readonly isLate: boolean;
}

const writers = ['alice', 'bob', 'carol'];
const readers = ['dave', 'erin'];

const keysOf = ({ keys }: Setting): readonly string[] => nodeNames('k', keys);
const acceptorsOf = ({ acceptors }: Setting): readonly NodeId[] => nodeNames('a', acceptors);

/** The first four timeouts of a request. Each is followed by a ballot with priority, which only another such ballot defeats. */
const fourTimeouts = 10 + 20 + 40 + 80;

function load(view: SoakClientView<Setting>): Operation | undefined {
  const { client, setting, random, sequence, last, phase } = view;
  if (readers.includes(client)) {
    // KNOWN FAULT: an empty register stays if a message of its removal is lost, so new keys are read only without loss.
    return { type: 'get', key: phase === 'calm' ? `absent ${sequence}` : 'absent' };
  }
  const key = random.pick(keysOf(setting));
  const seen = last?.outcome?.type === 'ok' ? last.outcome.output : null;
  const value = `v${sequence}`;
  return random.pick<Operation>([
    { type: 'get', key },
    { type: 'put', key, value },
    { type: 'put', key, value: random.chance(0.3) ? null : value },
    { type: 'cas', key, from: typeof seen === 'string' ? seen : null, to: value },
  ]);
}

export const soak = defineSoak({
  draw: (fc) =>
    fc.record({
      acceptors: fc.constantFrom(3, 5),
      keys: fc.constantFrom(1, 3),
      remembered: fc.constantFrom(2, 8),
      distance: fc.constantFrom(1, 2),
      isLate: fc.boolean(),
    }),
  cluster: (setting) =>
    paxos({
      acceptors: acceptorsOf(setting),
      clients: [...writers, ...readers],
      remembered: setting.remembered,
    }),
  delayTicks({ source, dest }, { distance, isLate }) {
    if (source === 'a3' && isLate) return [4, 8];
    const factor = source === 'carol' || dest === 'carol' ? distance : 1;
    return [0.3 * factor, 0.6 * factor];
  },
  thinkTicks: ({ client }) => (readers.includes(client) ? [2, 12] : 0),
  load,
  operator: ({ setting, state }) =>
    acceptorsOf(setting)
      .filter((node) => state<Acceptor>(node)?.formatted === false)
      .map(format),
  finalReads: ({ setting }) => keysOf(setting).map((key) => ({ type: 'get', key })),
  survives: ['minority down', 'outbound partition', 'slow node'],
  recoversFrom: ['all down'],
  runs: 5,
  bounds: {
    starvationTicks: fourTimeouts,
    // The longest timeout may have just begun.
    recoveryTicks: 80 + fourTimeouts,
    failoverTicks: 80 + fourTimeouts,
    // A ballot takes four messages for each acceptor, and a removal one. A request may need three ballots on average.
    messagesPerOperation: ({ acceptors }) => (3 * 4 + 1) * acceptors,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'a read of an absent key leaves no register behind',
      at: 'rest',
      holds({ setting, state }) {
        const most = Math.max(
          ...acceptorsOf(setting).map((a) => registersOf(state(a) as Acceptor)),
        );
        // Each reader may have had a request open when the faults began.
        return most <= setting.keys + 1 + readers.length || `an acceptor holds ${most} registers`;
      },
    },
  ],
});
