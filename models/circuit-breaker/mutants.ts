/** Known and plausible bugs of circuit breakers, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const circuit = 'impl/circuit-breaker/circuit.ts';
const circuits = 'impl/circuit-breaker/circuits.ts';
const breaker = 'impl/circuit-breaker/breaker.ts';
const client = 'impl/circuit-breaker/client.ts';

const failedProbe = `if (!ok) return fresh('open');`;

export const mutants: readonly Mutant[] = [
  {
    name: 'a half-open circuit admits every call',
    source: 'nodeshift/opossum issue 119',
    harm: 'A shard that has only begun to recover gets the full load at once.',
    code: [patch(circuit, 'tryAcquire', ' || probesStarted === probes', '')],
    spec: brokenSpec('MCCircuitBreakerBrokenFlood.cfg', 'ProbeLimitInv'),
    demonstration: 'three callers reach a half-open circuit, which admits two',
  },
  {
    name: 'results from an earlier epoch are counted',
    source: 'nodeshift/opossum pull request 382',
    harm: 'A success from before the outage counts as a probe, so the circuit can close while the shard is down.',
    code: [patch(circuits, 'count', 'circuit.epoch !== epoch', 'false')],
    spec: brokenSpec('MCCircuitBreakerBrokenLate.cfg', 'LateResultIgnoredProp'),
  },
  {
    name: 'all shards share one circuit',
    source: 'Brooker, Will circuit breakers solve my problems?, 2022',
    harm: 'Calls to healthy shards are rejected because another shard is failing.',
    code: [
      patch(breaker, 'begin', 'admit(state.circuits, shard)', `admit(state.circuits, 'orders')`),
      patch(breaker, 'reject', 'message.shard', `'orders'`),
    ],
    spec: brokenSpec('MCCircuitBreakerBrokenOneForAll.cfg', 'ShardIsolationInv'),
    demonstration: 'one shard fails, and calls to the others succeed',
  },
  {
    name: 'a late result cancels the cool-down timer',
    source: 'nodeshift/opossum issue 385',
    harm: 'The circuit stays open for ever, although the shard has recovered.',
    code: [
      patch(
        breaker,
        'end',
        '(opens ? [wait] : [])',
        `(opens ? [wait] : modeOf(circuits, shard) === 'open' ? [cancelTimer(wait.timer)] : [])`,
      ),
    ],
    spec: brokenSpec('MCCircuitBreakerBrokenStuckOpen.cfg', 'LeavesOpenProp'),
  },
  {
    name: 'a failed probe never frees its slot',
    source: 'nodeshift/opossum issue 276 and pull request 7',
    harm: 'The circuit stays half-open and rejects every call for ever.',
    code: [patch(circuit, 'countProbe', failedProbe, 'if (!ok) return circuit;')],
    spec: brokenSpec('MCCircuitBreakerBrokenLostProbe.cfg', 'RecoversWhenServiceHealthyProp'),
  },
  {
    name: 'a rejected call counts as a failure',
    source: "the breaker's own errors are taken for the service's",
    harm: 'The circuit of a popular shard never closes, because rejections keep reopening it.',
    code: [patch(circuits, 'admit', 'admitted ?? circuit', `admitted ?? fresh('open')`)],
    spec: brokenSpec('MCCircuitBreakerBrokenRejectCounts.cfg', 'RecoversWhenServiceHealthyProp'),
  },
  {
    name: 'the circuit closes after the cool-down without a probe',
    source: 'Nygard, Release It!, 2007, chapter 5',
    harm: 'After each cool-down, all callers wait for a shard that is still down.',
    code: [patch(circuits, 'coolDown', `fresh('half-open')`, `fresh('closed')`)],
    spec: brokenSpec('MCCircuitBreakerBrokenNoProbes.cfg', 'ClosesOnlyAfterProbesProp'),
    demonstration: 'three callers reach a half-open circuit, which admits two',
  },
  {
    name: 'a failed call is reported as having had no effect',
    source: 'RFC 9110, section 9.2.2',
    harm: 'A caller repeats a call that the shard has already executed.',
    code: [patch(client, 'outcomeOf', `ending.type === 'rejected'`, `ending.type !== 'slow'`)],
    demonstration: 'two failures open the circuit, and two probes close it',
  },
];
