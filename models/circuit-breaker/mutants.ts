/** Known and plausible bugs of circuit breakers, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const circuit = 'impl/circuit-breaker/circuit.ts';
const circuits = 'impl/circuit-breaker/circuits.ts';
const breaker = 'impl/circuit-breaker/breaker.ts';
const client = 'impl/circuit-breaker/client.ts';

const cycle = 'two failures open the circuit, and two probes close it';
const isolation = 'one shard fails, and calls to the others succeed';
const crowd = 'three callers reach a half-open circuit, which admits two';
const late = 'a late result does not change an open circuit';
const lostProbe = 'a lost probe times out, and the circuit opens again';
const failedProbe = `if (!ok) return fresh('open');`;

export const mutants: readonly Mutant[] = [
  {
    name: 'a half-open circuit admits every call',
    source: 'nodeshift/opossum issue 119',
    harm: 'A shard that has only begun to recover gets the full load at once.',
    code: [patch(circuit, 'tryAcquire', ' || probesStarted === probes', '')],
    shownBy: crowd,
    spec: brokenSpec('MCCircuitBreakerBrokenFlood.cfg', 'ProbeLimitInv'),
  },
  {
    name: 'results from an earlier epoch are counted',
    source: 'nodeshift/opossum pull request 382',
    harm: 'A success from before the outage counts as a probe, so the circuit can close while the shard is down.',
    code: [patch(circuits, 'report', 'circuit?.epoch !== epoch', 'circuit === undefined')],
    shownBy: late,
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
    shownBy: isolation,
    spec: brokenSpec('MCCircuitBreakerBrokenOneForAll.cfg', 'ShardIsolationInv'),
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
    shownBy: late,
    spec: brokenSpec('MCCircuitBreakerBrokenStuckOpen.cfg', 'LeavesOpenProp'),
  },
  {
    name: 'a failed probe never frees its slot',
    source: 'nodeshift/opossum issue 276 and pull request 7',
    harm: 'The circuit stays half-open and rejects every call for ever.',
    code: [patch(circuit, 'countProbe', failedProbe, 'if (!ok) return circuit;')],
    shownBy: lostProbe,
    spec: brokenSpec('MCCircuitBreakerBrokenLostProbe.cfg', 'RecoversWhenServiceHealthyProp'),
  },
  {
    name: 'a failed probe does not reopen the circuit',
    source: 'a missing transition',
    harm: 'A failing shard gets one probe after another, without a cool-down.',
    code: [
      patch(
        circuit,
        'countProbe',
        failedProbe,
        'if (!ok) return { ...circuit, probesStarted: circuit.probesStarted - 1 };',
      ),
    ],
    shownBy: lostProbe,
    spec: brokenSpec('MCCircuitBreakerBrokenProbesGoOn.cfg', 'RefinesThreeStates'),
  },
  {
    name: 'a rejected call counts as a failure',
    source: "the breaker's own errors are taken for the service's",
    harm: 'The circuit of a popular shard never closes, because rejections keep reopening it.',
    code: [patch(circuits, 'admit', 'admitted ?? circuit', `admitted ?? fresh('open')`)],
    shownBy: crowd,
    spec: brokenSpec('MCCircuitBreakerBrokenRejectCounts.cfg', 'RecoversWhenServiceHealthyProp'),
  },
  {
    name: 'the circuit closes after the cool-down without a probe',
    source: 'Nygard, Release It!, 2007, chapter 5',
    harm: 'After each cool-down, all callers wait for a shard that is still down.',
    code: [patch(circuits, 'coolDown', `fresh('half-open')`, `fresh('closed')`)],
    shownBy: crowd,
    spec: brokenSpec('MCCircuitBreakerBrokenNoProbes.cfg', 'ClosesOnlyAfterProbesProp'),
  },
  {
    name: 'an open circuit admits calls',
    source: 'a wrong guard',
    harm: 'Callers wait for a failing shard instead of failing fast.',
    code: [patch(circuit, 'tryAcquire', `mode === 'closed'`, `mode !== 'half-open'`)],
    shownBy: cycle,
    spec: brokenSpec('MCCircuitBreakerBrokenCallWhileOpen.cfg', 'NoCallWhileOpenInv'),
  },
  {
    name: 'the circuit opens one failure too late',
    source: 'an off-by-one error',
    harm: 'If the threshold equals the window, the circuit never opens.',
    code: [
      patch(circuit, 'countClosed', 'failures.length === threshold', 'failures.length > threshold'),
    ],
    shownBy: cycle,
    spec: brokenSpec('MCCircuitBreakerBrokenTooLate.cfg', 'OpensWithinInv'),
  },
  {
    name: 'a rejected call does not refresh the LRU order',
    source: 'a cache that counts only some accesses',
    harm: 'The open circuit of a popular shard is evicted, and the failing shard gets the full load again.',
    code: [patch(breaker, 'reject', 'state: { ...state, circuits }', 'state')],
    shownBy: isolation,
  },
  {
    name: 'the cool-down uses the call timeout',
    source: 'two durations are confused',
    harm: 'A failing shard is probed earlier than the operator configured.',
    code: [patch(breaker, 'end', 'setting.coolDownTicks', 'setting.slowTicks')],
    shownBy: cycle,
  },
  {
    name: 'a failed call is reported as having had no effect',
    source: 'RFC 9110, section 9.2.2',
    harm: 'A caller repeats a call that the shard has already executed.',
    code: [patch(client, 'outcomeOf', `ending.type === 'rejected'`, `ending.type !== 'slow'`)],
    shownBy: cycle,
  },
];
