/** The soak of the circuit breaker: callers that go round the shards, while one shard or the whole service fails. */
import {
  defineSoak,
  type NodeId,
  nodeInvariant,
  notBefore,
  stepProperty,
  within,
} from 'lockstep/model';
import type { Breaker } from '../../impl/circuit-breaker/breaker.ts';
import { circuitBreaker } from '../../impl/circuit-breaker/circuit-breaker.ts';
import type { Message, Operation } from '../../impl/circuit-breaker/message.ts';
import { fate } from './workload.ts';

const clients = ['alice', 'bob', 'carol'];
const shards = ['orders', 'orders 2', 'users'];
const [slowTicks, coolDownTicks, patienceTicks, thinkTicksMax] = [10, 30, 20, 6];
/** Two hops there and back, and the caller's pause. */
const callTicks = 4 + thinkTicksMax;

const isBreaker = (_state: unknown, node: NodeId): boolean => node === 'breaker';

const openShards = ({ circuits }: Breaker): readonly string[] =>
  [...circuits.known].filter(([, { mode }]) => mode === 'open').map(([shard]) => shard);

export const soak = defineSoak({
  draw: (fc) =>
    fc.record({
      window: fc.constantFrom(2, 10),
      threshold: fc.constantFrom(1, 2),
      probes: fc.constantFrom(1, 3),
      shardsMax: fc.constantFrom(2, 3, 100),
    }),
  cluster: (limits) =>
    circuitBreaker(
      { breaker: 'breaker', service: 'service', limits, slowTicks, coolDownTicks, patienceTicks },
      clients,
    ),
  load: ({ calls, sequence }): Operation => ({
    shard: shards[calls % shards.length] as string,
    body: `${sequence}`,
  }),
  thinkTicks: [0, thinkTicksMax],
  survives: [
    {
      name: 'a shard fails',
      among: ['service'],
      begin: () => [fate('fail', 'orders')],
      end: () => [fate('recover', 'orders')],
    },
  ],
  recoversFrom: [
    'node down',
    'network outage',
    { kind: 'slow node', among: ['service'], delayTicks: slowTicks },
  ],
  // A recovery lasts a quarter of a phase. In it a last probe may fail, and the next ones close the circuit.
  ticks: 4 * (slowTicks + coolDownTicks + shards.length * callTicks + patienceTicks),
  runs: 7,
  invariants: [
    nodeInvariant<Breaker>(
      'the circuits, their failures and their probes stay within the limits',
      isBreaker,
      ({ circuits: { known, limits } }) =>
        known.size <= limits.shardsMax &&
        [...known.values()].every(
          ({ failures, begun }) => failures.length < limits.threshold && begun <= limits.probes,
        ),
    ),
  ],
  stepProperties: [
    stepProperty<Breaker>(
      'an open circuit sends no request',
      ({ node }) => node === 'breaker',
      ({ before, effects }) =>
        effects.every((effect) => {
          const message = effect.kind === 'send' ? (effect.message as Message) : undefined;
          return message?.type !== 'Request' || !openShards(before).includes(message.shard);
        }),
    ),
  ],
  timed: [
    within<Breaker>('a call ends when it becomes slow', {
      appliesTo: isBreaker,
      pending: ({ calls }) => calls.keys(),
      ticks: slowTicks,
    }),
    within<Breaker>('an open circuit becomes half-open after the cool-down', {
      appliesTo: isBreaker,
      pending: openShards,
      ticks: coolDownTicks,
    }),
    notBefore<Breaker>('an open circuit stays open during the cool-down, unless it is evicted', {
      appliesTo: isBreaker,
      pending: openShards,
      cancels: ({ before, after }) =>
        before && openShards(before).filter((shard) => !after?.circuits.known.has(shard)),
      ticks: coolDownTicks,
    }),
  ],
  bounds: {
    // A last call opens the circuit, and after the cool-down the caller comes round to a circuit that lets it through.
    recoveryTicks: slowTicks + coolDownTicks + (shards.length + 1) * callTicks,
    // The call after the one to the failed shard succeeds.
    failoverTicks: 2 * callTicks,
    starvationTicks: callTicks,
    errorRate: 0,
    // One shard of three, and the calls at the ends of the phase.
    errorRateWithFault: 1 / shards.length + 0.05,
    // Four messages, and the calls that are open at the end of the phase.
    messagesPerOperation: 4.2,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
});
