/**
 * The soak of paxos: three clients contend for a few registers, and two, one of them distant, read
 * keys that were never written.
 */
import { defineSoak, type NodeId, nodeNames, type SoakClientView } from 'lockstep/model';
import type { Operation } from '../../impl/lib/key-value.ts';
import type { Acceptor } from '../../impl/paxos/acceptor.ts';
import { paxos } from '../../impl/paxos/paxos.ts';
import { emptyCells, format } from './workload.ts';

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

/**
 * The first four timeouts of a request. Each is followed by a ballot with priority, which only
 * another such ballot defeats.
 */
const fourTimeouts = 10 + 20 + 40 + 80;

/** The longest timeout may have just begun. */
const faultTicks = 80 + fourTimeouts;

/** When each writer made its open request. */
type CalledAt = Map<NodeId, number>;

const collectTicks = 100;

function load(view: SoakClientView<Setting, CalledAt>): Operation {
  const { client, setting, random, sequence, last } = view;
  if (readers.includes(client)) return { type: 'get', key: `absent ${sequence}` };
  view.memory.set(client, view.now);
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

/**
 * A request ends with info only if a rival's has taken effect meanwhile, so at least one writer in
 * three succeeds.
 */
const errorRate = 1 - 1 / writers.length;

const forgetful =
  'with a slow quorum, one request of each rival fills the register, so any number of answers in a row may be info';

export const soak = defineSoak<Setting, CalledAt>({
  draw: (fc) =>
    fc.record({
      acceptors: fc.constantFrom(3, 5),
      keys: fc.constantFrom(1, 3),
      remembered: fc.constantFrom(2, 8),
      distance: fc.constantFrom(1, 2),
      isLate: fc.boolean(),
    }),
  memory: () => new Map(),
  cluster: (setting) =>
    paxos({
      acceptors: acceptorsOf(setting),
      clients: [...writers, ...readers],
      remembered: setting.remembered,
      collectTicks,
    }),
  delayTicks({ source, dest }, { distance, isLate }) {
    if (source === 'erin' || dest === 'erin') return [1.8, 2.2];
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
  survives: (['minority down', 'outbound partition', 'slow node'] as const).map((kind) => ({
    kind,
    ticks: 2 * faultTicks,
  })),
  recoversFrom: ['all down'],
  runs: 5,
  // A register is collected after two periods, which are up to 40 ticks longer. A lost duel takes
  // two more.
  settleTicks: 4 * (collectTicks + 40) + fourTimeouts,
  stress: { extended: true, build: paxos },
  growth: {
    'outage length': { state: 1, why: 'no empty register is removed while an acceptor is lost' },
  },
  bounds: {
    starvationTicks: fourTimeouts,
    recoveryTicks: faultTicks,
    failoverTicks: ({ remembered, isLate }) =>
      remembered < writers.length && isLate ? { waived: forgetful } : faultTicks,
    errorRate,
    errorRateWithFault: errorRate,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'every request is answered in time while a minority is faulty',
      at: 'always',
      holds: ({ faulty, setting, memory, now }) =>
        faulty.length === 0 ||
        2 * faulty.length > setting.acceptors ||
        [...memory.values()].every((calledAt) => now - calledAt <= faultTicks),
    },
    {
      name: 'no empty register remains, also of a client that has crashed or given up',
      at: 'rest',
      holds({ setting, state }) {
        const left = acceptorsOf(setting).flatMap((node) =>
          emptyCells(state<Acceptor>(node) as Acceptor),
        );
        return left.length === 0 || `the acceptors hold ${left.length}, such as "${left[0]}"`;
      },
    },
  ],
});
