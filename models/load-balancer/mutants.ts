/** Known and plausible bugs by which a load balancer turns a small fault into an outage. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const backend = 'impl/load-balancer/backend.ts';
const balancer = 'impl/load-balancer/balancer.ts';
const view = 'impl/load-balancer/view.ts';
const drains = 'a backend drains: it finishes its request, and is then removed';
const ejected = 'a backend passes its health checks but fails requests, and is ejected';
const failsOpen = 'all health checks fail at once, and the balancer fails open';
const lost = 'a response is lost, and a request that is not idempotent is not retried';

export const mutants: readonly Mutant[] = [
  {
    name: 'there is no fail-open',
    source: 'AWS, 20 October 2025: health checks took healthy capacity out of service',
    harm: 'Every request fails, though every backend works.',
    code: [
      patch(
        view,
        'candidates',
        '2 * healthy.length < members.length ? members : healthy',
        'healthy',
      ),
    ],
    shownBy: failsOpen,
    spec: brokenSpec('MCLoadBalancerBrokenNoFailOpen.cfg', 'FailOpenInv'),
  },
  {
    name: 'fail-open counts only ejected backends',
    source: 'Yanacek, Implementing health checks: a deep check of a shared database',
    harm: 'One slow dependency empties the pool.',
    code: [
      patch(
        view,
        'candidates',
        '2 * healthy.length < members.length',
        '2 * members.filter(([, { ejected }]) => !ejected).length < members.length',
      ),
    ],
    shownBy: failsOpen,
    spec: brokenSpec('MCLoadBalancerBrokenDeepCheck.cfg', 'FailOpenInv'),
  },
  {
    name: 'a backend is removed before its queue is empty',
    source: 'a deregistration delay that is shorter than the longest request',
    harm: 'Every deployment breaks the requests in progress.',
    code: [patch(backend, 'remove', ' || queue.length > 0', '')],
    shownBy: drains,
    spec: brokenSpec('MCLoadBalancerBrokenAtWork.cfg', 'DrainLosesNothingInv'),
  },
  {
    name: 'a backend is removed before all balancers know',
    source: 'Kubernetes: a pod stops while proxies still route to it',
    harm: 'Requests are sent to a machine that has been switched off.',
    code: [patch(backend, 'remove', ' || unacknowledged.length > 0', '')],
    shownBy: 'a request is in flight when its backend starts draining',
    spec: brokenSpec('MCLoadBalancerBrokenAtOnce.cfg', 'NoRouteToRemovedInv'),
  },
  {
    name: 'a backend that fails requests is never ejected',
    source: 'least connections: a backend that fails at once has none',
    harm: 'A broken backend attracts the traffic, and fails all of it.',
    code: [patch(balancer, 'eject', 'errors < errorsMax', 'errors >= 0')],
    shownBy: ejected,
    spec: brokenSpec('MCLoadBalancerBrokenBlackHole.cfg', 'GreyEventuallyUnusedProp'),
  },
  {
    name: 'a busy backend fails its health check',
    source: 'Yanacek, Implementing health checks',
    harm: 'The busiest backend is taken out, and its load overwhelms the next.',
    code: [
      patch(backend, 'answerCheck', "fails === 'checks'", "fails === 'checks' || queue.length > 0"),
    ],
    shownBy: 1,
    spec: brokenSpec('MCLoadBalancerBrokenCascade.cfg', 'EjectBudgetInv'),
  },
  {
    name: 'every balancer takes the least loaded backend of all',
    source: 'Mitzenmacher, How Useful Is Old Information?, 2000',
    harm: 'Requests queue at one backend while the others are idle.',
    code: [
      patch(view, 'choose', 'draw(among, limits.choices,', '((all) => all)(among, limits.choices,'),
    ],
    shownBy: 'requests that see the same loads are spread over all backends',
    spec: brokenSpec('MCHerdBrokenBestOfAll.cfg', 'NoHerdInv'),
  },
  {
    name: 'a request that is not idempotent is retried',
    source: 'RFC 9110, section 9.2.2',
    harm: 'A payment is made twice.',
    code: [patch(balancer, 'retryOrClose', 'open.retry && ', '')],
    shownBy: lost,
    spec: brokenSpec('MCLoadBalancerBrokenResent.cfg', 'AtMostOnceInv'),
  },
  {
    name: 'a timeout is reported as a failure',
    source: 'a mistake about unknown outcomes',
    harm: 'A client repeats a payment that was already made.',
    code: [patch(balancer, 'retryOrClose', "open.hasTimedOut ? 'unknown' : 'failed'", "'failed'")],
    shownBy: lost,
    spec: brokenSpec('MCLoadBalancerBrokenTooSoon.cfg', 'RefinesOneServer'),
  },
  {
    name: 'a balancer acknowledges a change only once',
    source: 'a mistake about lost acknowledgements',
    harm: 'A deployment waits for ever for a backend to drain.',
    code: [patch(balancer, 'hear', 'effects: [heard] }', 'effects: [] }')],
    shownBy: 'an acknowledgement of an earlier change does not release a backend',
    spec: brokenSpec('MCLoadBalancerBrokenToldOnce.cfg', 'RemovalEndsProp'),
  },
  {
    name: 'a success does not reset the count of errors',
    source: 'Envoy, Outlier detection: consecutive errors',
    harm: 'Healthy backends are ejected for occasional errors.',
    code: [
      patch(
        balancer,
        'learn',
        '.errors + 1 : 0',
        '.errors + 1 : (state.views.get(source) as View).errors',
      ),
    ],
    shownBy: 44,
    spec: brokenSpec('MCLoadBalancerBrokenOneError.cfg', 'HealthyEventuallyUsedProp'),
  },
  {
    name: 'a balancer forgets the membership in a crash',
    source: 'a proxy that restarts with an old list of addresses',
    harm: 'Requests are sent to backends that were removed.',
    code: [patch(balancer, 'balancerProgram', 'changes.get(backend) ?? 0', '0')],
    shownBy: 'a balancer restarts, and still avoids a removed backend',
  },
  {
    name: 'a timeout does not count as an error',
    source: 'Envoy, Outlier detection',
    harm: 'A backend that hangs keeps its share of the requests.',
    code: [patch(balancer, 'timeOut', '.errors + 1', '.errors')],
    shownBy: lost,
  },
  {
    name: 'the cookie of a sticky session is ignored',
    source: 'a mistake about session affinity',
    harm: 'A user loses the session that one backend holds in memory.',
    code: [patch(balancer, 'route', 'backend === sticky', 'false')],
    shownBy: ejected,
    spec: brokenSpec('MCBackendViewsBrokenCookie.cfg', 'StickyUntilUnhealthyInv'),
  },
  {
    name: 'a removal waits for a deregistered balancer',
    source: 'a mistake about permanent failures',
    harm: 'One dead balancer blocks the removal of every backend.',
    code: [patch(backend, 'announceToAll', '!state.deregistered.includes(balancer)', 'true')],
    shownBy: 'soak',
    spec: brokenSpec('MCDeregistrationBrokenWaits.cfg', 'RemovalEndsProp'),
  },
];
