/** Known and plausible bugs that turn a short overload into a long outage. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const front = 'impl/retry-budget/front.ts';
const policy = 'impl/retry-budget/policy.ts';
const server = 'impl/retry-budget/server.ts';

const sre = 'Site Reliability Engineering';

export const mutants: readonly Mutant[] = [
  {
    name: 'a server ignores the deadlines of queued calls',
    source: 'AWS, DynamoDB outage of 20 September 2015',
    harm: 'After a spike, the server works only on calls that have timed out, and never recovers.',
    code: [
      patch(server, 'accept', 'queue.length > 0 ? [late] :', 'queue.length > 0 ? [] :'),
      patch(server, 'accept', 'now + message.left', 'Number.MAX_SAFE_INTEGER'),
    ],
    spec: brokenSpec('MCMetastableQueueBrokenNoDeadline.cfg', 'RecoversProp'),
  },
  {
    name: "a front uses a fixed timeout instead of its caller's deadline",
    source: `${sre}, chapter 22`,
    harm: 'Servers keep working on a call after its client has timed out.',
    code: [patch(policy, 'attemptTimes', 'Math.min(policy.tryTicks, left)', 'policy.tryTicks')],
    spec: brokenSpec('MCDeadlinesBrokenOwnTimeout.cfg', 'NoWorkAfterDeadlineInv'),
    demonstration: 'a call with too little time is refused before any work',
  },
  {
    name: 'retries have no budget',
    source: `the naive design: ${sre}, chapter 21`,
    harm: 'A server that is overloaded gets every call several times.',
    code: [
      patch(policy, 'withdraw', 'budget >= retryCost ? budget - retryCost : undefined', 'budget'),
    ],
    spec: brokenSpec('MCRetriesBrokenNoBudget.cfg', 'AmplificationInv'),
    demonstration: 'in an outage, two calls pay for one retry',
  },
  {
    name: 'a call that is not idempotent is retried after a timeout',
    source: 'RFC 9110, section 9.2.2',
    harm: 'A payment is executed twice.',
    code: [patch(policy, 'backoffAfter', "failure.type === 'unknown' && !again", 'false')],
    spec: brokenSpec('MCRetriesBrokenAnything.cfg', 'NoRetryOfNonIdempotentInv'),
    demonstration: 'a response is lost, and a call that is not idempotent is not retried',
  },
  {
    name: 'a timeout is reported as a definite failure',
    source: 'an ambiguous error is misclassified',
    harm: 'A client learns that its payment failed, although it was executed.',
    code: [patch(front, 'backOff', 'isAmbiguous ? unknown : failure', 'refused')],
    spec: brokenSpec('MCRetriesBrokenTooSoon.cfg', 'RefinesOneServer'),
    demonstration: 'a response is lost, and a call that is not idempotent is not retried',
  },
  {
    name: 'cancellation is not propagated',
    source: `${sre}, chapter 22`,
    harm: 'Other calls wait while the server works for a client that has timed out.',
    code: [patch(front, 'close', '...cancelAttempts(state, call),', '')],
    spec: brokenSpec('MCRetriesBrokenNoCancel.cfg', 'CancelReleasesDownstreamProp'),
  },
  {
    name: 'the backoff has no jitter',
    source: 'Google Cloud, outage of 12 June 2025',
    harm: 'Calls that failed together retry together, and overload the server again.',
    code: [patch(policy, 'backoffAfter', 'Math.floor(random * limit)', 'Math.max(0, limit - 1)')],
  },
  {
    name: 'a hedge is not paid from the budget',
    source: 'gRPC proposal A6, which throttles hedges like retries',
    harm: 'When all servers are slow, every call is hedged and the load doubles.',
    code: [
      patch(
        front,
        'hedge',
        'withdraw(budgetFor(state, call.dest), setting.policy)',
        'budgetFor(state, call.dest)',
      ),
    ],
    spec: brokenSpec('MCHedgingBrokenFree.cfg', 'HedgeBudgetInv'),
  },
];
