/** Bugs with a history: the ways in which balancers have turned a small fault into an outage. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const backend = 'impl/load-balancer/backend.ts';
const balancer = 'impl/load-balancer/balancer.ts';
const view = 'impl/load-balancer/view.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'nobody doubts the health checks',
    source: 'AWS, 20 October 2025: without fail-open one broken dependency empties the pool',
    code: [
      patch(
        view,
        'candidates',
        '2 * healthy.length < members.length ? members : healthy',
        'healthy',
      ),
    ],
    shownBy: 'every health check fails at once, and every request is served',
    spec: brokenSpec('MCLoadBalancerBrokenNoFailOpen.cfg', 'FailOpenInv'),
  },
  {
    name: 'a deep check fails everywhere at once, and only ejected backends count as out',
    source: 'Yanacek, Implementing health checks: a check that asks a shared database',
    code: [
      patch(
        view,
        'candidates',
        '2 * healthy.length < members.length',
        '2 * members.filter(([, { ejected }]) => !ejected).length < members.length',
      ),
    ],
    shownBy: 'every health check fails at once, and every request is served',
    spec: brokenSpec('MCLoadBalancerBrokenDeepCheck.cfg', 'FailOpenInv'),
  },
  {
    name: 'a backend is removed before its work is done',
    source: 'a deregistration delay that is shorter than the longest request',
    code: [patch(backend, 'remove', ' || queue.length > 0', '')],
    shownBy: 'a backend is to leave while it works: it answers first, and is gone then',
    spec: brokenSpec('MCLoadBalancerBrokenAtWork.cfg', 'DrainLosesNothingInv'),
  },
  {
    name: 'a backend is removed before all balancers know',
    source: 'Kubernetes: a pod stops while proxies still route to it',
    code: [patch(backend, 'remove', ' || unheard.length > 0', '')],
    spec: brokenSpec('MCLoadBalancerBrokenAtOnce.cfg', 'NoRouteToRemovedInv'),
  },
  {
    name: 'fast errors attract all traffic',
    source: 'least connections: a backend that fails at once has none',
    code: [patch(balancer, 'eject', 'errors < errorsMax', 'errors >= 0')],
    shownBy:
      'all backends pass their checks and fail requests: two are ejected, and tried again later',
    spec: brokenSpec('MCLoadBalancerBrokenBlackHole.cfg', 'GreyEventuallyUnusedProp'),
  },
  {
    name: 'a health check shares the fate of a backend that is overloaded',
    source: 'Yanacek, Implementing health checks: the busiest one is taken out, and then the next',
    code: [
      patch(backend, 'answerCheck', "fails === 'checks'", "fails === 'checks' || queue.length > 0"),
    ],
    shownBy: 'a backend is full: it refuses requests, and nobody takes it for ill',
    spec: brokenSpec('MCLoadBalancerBrokenCascade.cfg', 'EjectBudgetInv'),
  },
  {
    name: 'every balancer chooses the backend that had the least load when it last heard',
    source: 'Mitzenmacher, How useful is old information?, 2000: a herd from old statistics',
    code: [
      patch(view, 'choose', 'draw(among, limits.choices,', '((all) => all)(among, limits.choices,'),
    ],
    shownBy: 'balancers with the same old view do not all choose the same backend',
    spec: brokenSpec('MCHerdBrokenBestOfAll.cfg', 'NoHerdInv'),
  },
  {
    name: 'whatever was not answered is sent once more',
    source: 'a proxy that retries a payment',
    code: [patch(balancer, 'goOn', 'open.retry && ', '')],
    shownBy: 'a request that may not be retried is not: nobody knows whether it was done',
    spec: brokenSpec('MCLoadBalancerBrokenResent.cfg', 'AtMostOnceInv'),
  },
  {
    name: 'no answer in time is taken for a failure',
    source: 'a payment that was made, and that its client makes again',
    code: [patch(balancer, 'goOn', "open.unsure ? 'unknown' : 'failed'", "'failed'")],
    shownBy: 'a backend dies when it has done a request: nobody is told that it failed',
    spec: brokenSpec('MCLoadBalancerBrokenTooSoon.cfg', 'RefinesOneServer'),
  },
  {
    name: 'a balancer answers a backend that leaves only if it did not know that yet',
    source: 'a removal that waits for ever for an answer that was lost',
    code: [patch(balancer, 'hear', 'effects: [heard] }', 'effects: [] }')],
    shownBy: 'a backend crashes when it is to leave: it asks again who still sends it requests',
    spec: brokenSpec('MCLoadBalancerBrokenToldOnce.cfg', 'RemovalEndsProp'),
  },
  {
    name: 'errors are counted, and a success does not end the count',
    source: 'Envoy, Outlier detection: consecutive errors',
    code: [
      patch(
        balancer,
        'learn',
        '.errors + 1 : 0',
        '.errors + 1 : (state.views.get(source) as View).errors',
      ),
    ],
    shownBy: 'now and then a request fails: that is no reason to eject a backend',
    spec: brokenSpec('MCLoadBalancerBrokenOneError.cfg', 'HealthyEventuallyUsedProp'),
  },
  {
    name: 'a balancer forgets in a crash which backends have left',
    source: 'a proxy that starts with yesterday’s list of addresses',
    code: [patch(balancer, 'balancerProgram', 'changes.get(backend) ?? 0', '0')],
    shownBy: 'a balancer restarts, and still knows that the backends have left',
  },
  {
    name: 'a timeout does not count as an error',
    source: 'Envoy, Outlier detection: a backend that hangs keeps its share of the requests',
    code: [patch(balancer, 'timeOut', '.errors + 1', '.errors')],
    shownBy: 'a backend dies when it has done a request: nobody is told that it failed',
  },
  {
    name: 'a removal waits for a balancer that is dead',
    source: 'one dead balancer blocks the removal of every backend',
    code: [patch(backend, 'tellAll', '!state.deregistered.includes(balancer)', 'true')],
    shownBy: 'soak',
    spec: brokenSpec('MCDeregistrationBrokenWaits.cfg', 'RemovalEndsProp'),
  },
];
