/**
 * The soak of Multi-Paxos: steady load on a few keys, while servers fail or are cut off in one or
 * both directions.
 */
import { defineSoak, nodeNames, type SoakView } from 'lockstep/model';
import type { Operation } from '../../impl/lib/key-value.ts';
import { multiPaxos } from '../../impl/multi-paxos/multi-paxos.ts';
import type { Server } from '../../impl/multi-paxos/server.ts';
import { localStepProperties, type Timeouts } from './properties.ts';
import { clients } from './settings.ts';

interface Setting {
  readonly servers: number;
  readonly keys: number;
  readonly retained: number;
  readonly frameBytes?: number;
}

interface Memory {
  /** The number of Prepare messages when the current calm phase had settled. */
  prepares?: number | undefined;
}

export const timeouts: Timeouts = { heartbeatTicks: 5, electionTicks: 20, retryTicks: 10 };
const { electionTicks, retryTicks } = timeouts;
const roundTrip = 2;

const serversOf = ({ servers }: Setting): readonly string[] => nodeNames('s', servers);
const keysOf = ({ keys }: Setting): readonly string[] => nodeNames('k', keys);
const statesOf = ({ setting, state }: SoakView<Setting>): readonly Server[] =>
  serversOf(setting).flatMap((node) => state<Server>(node) ?? []);

/**
 * A leader that receives nothing steps down after two checks, and its followers wait again. One
 * campaign may fail. Then a client tries each server.
 */
const failoverTicks = ({ servers }: Setting): number =>
  3 * electionTicks + 2 * servers * (electionTicks / 4) + servers * retryTicks;

export const soak = defineSoak<Setting, Memory>({
  draw: (fc) =>
    fc.record({
      servers: fc.constantFrom(3, 5),
      keys: fc.constantFrom(1, 4),
      retained: fc.constantFrom(2, 16),
    }),
  memory: () => ({}),
  cluster: ({ servers, keys: _, ...limits }) =>
    multiPaxos({ servers: nodeNames('s', servers), clients, votesMax: 16, ...limits }),
  load({ setting, random, sequence, last }) {
    const key = random.pick(keysOf(setting));
    const seen = last?.outcome?.type === 'ok' ? last.outcome.output : null;
    const value = `v${sequence}`;
    return random.pick<Operation>([
      { type: 'get', key },
      { type: 'put', key, value: random.chance(0.2) ? null : value },
      { type: 'cas', key, from: typeof seen === 'string' ? seen : null, to: value },
    ]);
  },
  finalReads: ({ setting }) => keysOf(setting).map((key) => ({ type: 'get', key })),
  stepProperties: localStepProperties,
  survives: [
    'minority down',
    'inbound partition',
    'outbound partition',
    'one link cut',
    'partial partition',
  ],
  recoversFrom: ['all down'],
  runs: 7,
  stress: {
    extended: true,
    build: multiPaxos,
    convergence(view) {
      const slot = Math.max(...statesOf(view).map(({ applied }) => applied));
      return (later) => statesOf(later).every(({ applied }) => applied >= slot);
    },
  },
  // The small store fits into a frame, and the large one needs pieces.
  growth: { 'stored data': { setting: (drawn) => ({ ...drawn, keys: 1, frameBytes: 8192 }) } },
  bounds: {
    recoveryTicks: failoverTicks,
    failoverTicks,
    // A client's pause, and two round trips. After a fault it may first have to follow a redirect.
    starvationTicks: 2 + 3 * roundTrip + retryTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'a leader is stable: no server campaigns in a calm phase once all follow it',
      at: 'always',
      holds(view) {
        const { memory, phase, sent } = view;
        if (phase !== 'calm') memory.prepares = undefined;
        else if (
          statesOf(view).every(
            ({ role }) => role.type === 'leader' || ('leader' in role && role.leader),
          )
        )
          memory.prepares ??= sent('Prepare');
        return (memory.prepares ?? sent('Prepare')) === sent('Prepare');
      },
    },
    {
      name: 'there is one leader, and all servers have applied the same slots',
      at: 'rest',
      holds(view) {
        const states = statesOf(view);
        return (
          states.filter(({ role }) => role.type === 'leader').length === 1 &&
          new Set(states.map(({ applied }) => applied)).size === 1
        );
      },
    },
  ],
});
