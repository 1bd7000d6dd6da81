/** Known and plausible bugs by which a load balancer turns a small fault into an outage. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const backend = 'impl/load-balancer/backend.ts';
const balancer = 'impl/load-balancer/balancer.ts';
const view = 'impl/load-balancer/view.ts';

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
    spec: brokenSpec('MCLoadBalancerBrokenNoFailOpen.cfg', 'FailOpenInv'),
    demonstration: 'all health checks fail at once, and the balancer fails open',
  },
  {
    name: 'a backend is removed before all balancers know',
    source: 'Kubernetes: a pod stops while proxies still route to it',
    harm: 'Requests are sent to a machine that has been switched off.',
    code: [patch(backend, 'remove', ' || unacknowledged.length > 0', '')],
    spec: brokenSpec('MCLoadBalancerBrokenAtOnce.cfg', 'NoRouteToRemovedInv'),
    demonstration: 'a request is in flight when its backend starts draining',
  },
  {
    name: 'a backend that fails requests is never ejected',
    source: 'least connections: a backend that fails at once has none',
    harm: 'A broken backend attracts the traffic, and fails all of it.',
    code: [patch(balancer, 'eject', 'errors < errorsMax', 'errors >= 0')],
    spec: brokenSpec('MCLoadBalancerBrokenBlackHole.cfg', 'GreyEventuallyUnusedProp'),
    demonstration: 'a backend passes its health checks but fails requests, and is ejected',
  },
  {
    name: 'a busy backend fails its health check',
    source: 'Yanacek, Implementing health checks',
    harm: 'The busiest backend is taken out, and its load overwhelms the next.',
    code: [
      patch(backend, 'answerCheck', "fails === 'checks'", "fails === 'checks' || queue.length > 0"),
    ],
    spec: brokenSpec('MCLoadBalancerBrokenCascade.cfg', 'EjectBudgetInv'),
  },
  {
    name: 'a request that is not idempotent is retried',
    source: 'RFC 9110, section 9.2.2',
    harm: 'A payment is made twice.',
    code: [patch(balancer, 'retryOrClose', 'open.retry && ', '')],
    spec: brokenSpec('MCLoadBalancerBrokenResent.cfg', 'AtMostOnceInv'),
    demonstration: 'a response is lost, and a request that is not idempotent is not retried',
  },
  {
    name: 'a timeout is reported as a failure',
    source: 'a mistake about unknown outcomes',
    harm: 'A client repeats a payment that was already made.',
    code: [patch(balancer, 'retryOrClose', "open.hasTimedOut ? 'unknown' : 'failed'", "'failed'")],
    spec: brokenSpec('MCLoadBalancerBrokenTooSoon.cfg', 'RefinesOneServer'),
  },
  {
    name: 'a balancer forgets the membership in a crash',
    source: 'a proxy that restarts with an old list of addresses',
    harm: 'Requests are sent to backends that were removed.',
    code: [patch(balancer, 'balancerProgram', 'changes.get(backend) ?? 0', '0')],
  },
];
