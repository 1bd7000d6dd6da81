/** The soak: writes, and reads at all levels. An operator elects another replica when the leader has a lasting fault. */
import { defineSoak, type Event, nodeNames, type SoakView } from 'lockstep/model';
import { type Level, type Operation, resendTicks } from '../../impl/read-consistency/message.ts';
import { readConsistency } from '../../impl/read-consistency/read-consistency.ts';
import { isOwner, type Replica } from '../../impl/read-consistency/replica.ts';
import { judgeLevel } from './guarantees.ts';
import { elect } from './workload.ts';

interface Setting {
  readonly replicas: number;
  readonly keptMax: number;
}

const keys = nodeNames('k', 6);
const levels: readonly Level[] = ['strong', 'lease', 'bounded', 'session', 'any'];
const clients = ['alice', 'bob', 'carol'];
const retryTicks = 10;
const leaseTicks = 15;
const promiseTicks = (leaseTicks * 4) / 3;
const operatorTicks = 5;
const thinkTicks = 4;
/** A bounded read takes three round trips, and a message at most one tick. */
const callTicks = 6;
/** The promises end, the operator notices that, a campaign is repeated, and the new leader commits an entry. */
const electionTicks = promiseTicks + operatorTicks + resendTicks + callTicks;
/** A client tries each replica in turn. */
const searchTicks = ({ replicas }: Setting): number => replicas * retryTicks;
const serviceTicks = (setting: Setting): number =>
  electionTicks + searchTicks(setting) + thinkTicks + callTicks;

/** An upper estimate of an entry, and of a message without entries. */
const entryBytes = 100;
const headerBytes = 100;

function operator({ setting, state, faulty, phase }: SoakView<Setting>): readonly Event[] {
  if (phase !== 'lasting fault') return [];
  const names = nodeNames('r', setting.replicas).filter((name) => !faulty.includes(name));
  const healthy = names.flatMap((name) => state<Replica>(name) ?? []);
  const latest = Math.max(...healthy.map(({ epoch }) => epoch));
  const isLed = healthy.some((one) => one.epoch === latest && isOwner(one));
  const candidate = healthy.find(({ hasPromised }) => !hasPromised);
  return isLed || candidate === undefined ? [] : [elect(candidate.self)];
}

export const soak = defineSoak({
  draw: (fc) => fc.record({ replicas: fc.constantFrom(3, 5), keptMax: fc.constantFrom(4, 1_000) }),
  cluster: ({ replicas, keptMax }) =>
    readConsistency({
      replicas: nodeNames('r', replicas),
      clients,
      keptMax,
      retryTicks,
      leaseTicks,
      boundTicks: leaseTicks,
    }),
  load({ random, sequence }): Operation {
    const key = random.pick(keys);
    if (random.chance(0.6)) return { type: 'put', key, value: `v${sequence}` };
    return {
      type: 'read',
      keys: [...new Set([key, random.pick(keys)])],
      level: random.pick(levels),
    };
  },
  thinkTicks: [0, thinkTicks],
  operator,
  operatorTicks,
  finalReads: () => [{ type: 'read', keys, level: 'strong' }],
  survives: ['minority down', 'node isolated'],
  recoversFrom: ['all down'],
  condition: {
    name: 'strong reads are strictly serializable',
    judge: ({ world }) => judgeLevel(world.history, 'strong'),
  },
  runs: 5,
  ticks: 120,
  bounds: {
    recoveryTicks: serviceTicks,
    failoverTicks: serviceTicks,
    // A read that arrives as a lease or a bound ends waits for its client's retry.
    starvationTicks: 2 * retryTicks + thinkTicks + callTicks,
    errorRate: 0,
    // A write and its commit each go to every follower and are acknowledged.
    messagesPerOperation: ({ replicas }) => 4 * (replicas - 1) + 2,
    // Each Append repeats at most the open write of every client, whatever a failed follower lacks.
    bytesPerOperationWithFault: ({ replicas }) =>
      (4 * (replicas - 1) + 2) * headerBytes + 2 * (replicas - 1) * clients.length * entryBytes,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: ({ keptMax }) =>
      keptMax < 100 ? 1.5 : { waived: 'the log grows until it has keptMax entries' },
    diskGrowth: ({ keptMax }) =>
      keptMax < 100 ? 1.5 : { waived: 'the log grows until it has keptMax entries' },
  },
  checks: [
    {
      name: 'a follower catches up under load',
      // A lost transfer is repeated after one period.
      withinTicks: 2 * resendTicks + callTicks,
      holds({ setting, state }) {
        const commits = nodeNames('r', setting.replicas).map(
          (name) => state<Replica>(name)?.log.commit ?? 0,
        );
        return Math.max(...commits) - Math.min(...commits) <= 2 * clients.length;
      },
    },
  ],
});
