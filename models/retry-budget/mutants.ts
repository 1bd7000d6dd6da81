/** Known and plausible bugs that turn a short overload into a long outage. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const client = 'impl/retry-budget/client.ts';
const front = 'impl/retry-budget/front.ts';
const policy = 'impl/retry-budget/policy.ts';
const server = 'impl/retry-budget/server.ts';

const sre = 'Site Reliability Engineering';
const tail = 'Dean and Barroso, The Tail at Scale, 2013';
const plain = 'a call carries its deadline to the server';
const expires = 'a queued call expires, and is retried';
const hedged = 'a hedge wins, and the slow attempt is cancelled';
const lostResponse = 'a response is lost, and a call that is not idempotent is not retried';
const outage = 'in an outage, two calls pay for one retry';
const tooShort = 'a call with too little time is refused before any work';

export const mutants: readonly Mutant[] = [
  {
    name: 'a server ignores the deadlines of queued calls',
    source: 'AWS, DynamoDB outage of 20 September 2015',
    harm: 'After a spike, the server works only on calls that have timed out, and never recovers.',
    code: [patch(server, 'accept', 'queue.length > 0 ? [late] :', 'queue.length > 0 ? [] :')],
    shownBy: expires,
    spec: brokenSpec('MCMetastableQueueBrokenNoDeadline.cfg', 'RecoversProp'),
  },
  {
    name: 'a server starts a call that it cannot finish in time',
    source: `${sre}, chapter 22`,
    harm: 'The server spends its capacity on results that arrive after the deadline.',
    code: [patch(server, 'accept', ' || slackTicks < 0', '')],
    shownBy: tooShort,
    spec: brokenSpec('MCMetastableQueueBrokenLateWork.cfg', 'NoWorkAfterDeadlineInv'),
  },
  {
    name: "a front uses a fixed timeout instead of its caller's deadline",
    source: `${sre}, chapter 22`,
    harm: 'Servers keep working on a call after its client has timed out.',
    code: [patch(policy, 'attemptTimes', 'Math.min(policy.tryTicks, left)', 'policy.tryTicks')],
    shownBy: tooShort,
    spec: brokenSpec('MCDeadlinesBrokenOwnTimeout.cfg', 'NoWorkAfterDeadlineInv'),
  },
  {
    name: 'a propagated deadline has no margin for the network',
    source: `${sre}, chapter 22`,
    harm: 'A refusal arrives after the timeout, so the client cannot tell that its call was not executed.',
    code: [patch(policy, 'attemptTimes', 'timeoutTicks - policy.wayTicks', 'timeoutTicks')],
    shownBy: plain,
    spec: brokenSpec('MCDeadlinesBrokenNoMargin.cfg', 'HeardInTimeInv'),
  },
  {
    name: 'clients retry too',
    source: 'Brooker, Timeouts, retries and backoff with jitter',
    harm: 'The attempts of the layers multiply, and the server gets several times the load.',
    code: [
      patch(
        client,
        'ask',
        "return sendAttempt(state, { type: 'Request', source, dest, number, ...call, left }, call.left);",
        `const request = { type: 'Request', source, dest, number, ...call, left } as const;
         const { effects } = sendAttempt(state, request, call.left);
         return { state, effects: effects.toSpliced(-1, 0, send(request)) };`,
      ),
    ],
    shownBy: plain,
    spec: brokenSpec('MCRetriesBrokenTwoLayers.cfg', 'AmplificationInv'),
  },
  {
    name: 'retries have no budget',
    source: `${sre}, chapter 21`,
    harm: 'A server that is overloaded gets every call several times.',
    code: [
      patch(policy, 'withdraw', 'budget >= retryCost ? budget - retryCost : undefined', 'budget'),
    ],
    shownBy: outage,
    spec: brokenSpec('MCRetriesBrokenNoBudget.cfg', 'AmplificationInv'),
  },
  {
    name: 'the budget is checked only before the backoff',
    source: 'a race between a check and its use',
    harm: 'All calls that fail together retry on the same tokens, so the budget does not limit them.',
    code: [
      patch(
        front,
        'retry',
        'budget === undefined ? undefined : startAttempt(state, call, budget, setting)',
        'startAttempt(state, call, budget ?? -1, setting)',
      ),
    ],
    shownBy: outage,
    spec: brokenSpec('MCRetriesBrokenOverdrawn.cfg', 'BudgetNeverNegativeInv'),
  },
  {
    name: 'a front starts with a full budget',
    source: 'a wrong initial value',
    harm: 'A deployment during an outage sends a new wave of retries.',
    code: [patch(front, 'budgetFor', '?? 0', '?? 4')],
    shownBy: outage,
    spec: brokenSpec('MCRetriesBrokenFullAtFirst.cfg', 'AmplificationInv'),
  },
  {
    name: 'a call that is not idempotent is retried after a timeout',
    source: 'RFC 9110, section 9.2.2',
    harm: 'A payment is executed twice.',
    code: [patch(policy, 'backoffAfter', "failure.type === 'unknown' && !again", 'false')],
    shownBy: lostResponse,
    spec: brokenSpec('MCRetriesBrokenAnything.cfg', 'NoRetryOfNonIdempotentInv'),
  },
  {
    name: 'a timeout is reported as a definite failure',
    source: 'an ambiguous error is misclassified',
    harm: 'A client learns that its payment failed, although it was executed.',
    code: [patch(front, 'backOff', 'isAmbiguous ? unknown : failure', 'refused')],
    shownBy: lostResponse,
    spec: brokenSpec('MCRetriesBrokenTooSoon.cfg', 'RefinesOneServer'),
  },
  {
    name: 'cancellation is not propagated',
    source: `${sre}, chapter 22`,
    harm: 'Other calls wait while the server works for a client that has timed out.',
    code: [patch(front, 'close', '...cancelAttempts(state, call),', '')],
    shownBy: 'a client times out, and the server stops working on its call',
    spec: brokenSpec('MCRetriesBrokenNoCancel.cfg', 'CancelReleasesDownstreamProp'),
  },
  {
    name: 'the backoff has no jitter',
    source: 'Google Cloud, outage of 12 June 2025',
    harm: 'Calls that failed together retry together, and overload the server again.',
    code: [patch(policy, 'backoffAfter', 'Math.floor(random * limit)', 'Math.max(0, limit - 1)')],
    shownBy: outage,
  },
  {
    name: 'compaction loses the count of receipts',
    source: 'a counter that is derived from the length of a log',
    harm: 'After a restart, two calls get the same receipt.',
    code: [patch(server, 'receiptsIn', 'record.receipts', '1')],
    shownBy: 0,
  },
  {
    name: 'a call that is not idempotent is hedged',
    source: 'RFC 9110, section 9.2.2',
    harm: 'A payment is executed by two replicas.',
    code: [patch(front, 'planHedge', '!again || ', '')],
    shownBy: plain,
    spec: brokenSpec('MCHedgingBrokenAnyCall.cfg', 'OnlyIdempotentHedgedInv'),
  },
  {
    name: 'the losing attempt of a hedged call is not cancelled',
    source: tail,
    harm: 'The slow server executes calls that have already been answered, and stays slow.',
    code: [patch(front, 'win', 'awaited: losers', 'awaited: []')],
    shownBy: hedged,
    spec: brokenSpec('MCHedgingBrokenNoCancel.cfg', 'LoserCancelledInv'),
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
    shownBy: hedged,
    spec: brokenSpec('MCHedgingBrokenFree.cfg', 'HedgeBudgetInv'),
  },
  {
    name: 'a hedge goes to the slow server itself',
    source: 'an off-by-one error',
    harm: 'The hedge waits in the same queue, so it adds load and saves no time.',
    code: [patch(front, 'planHedge', 'group.indexOf(dest) + 1', 'group.indexOf(dest)')],
    shownBy: hedged,
    spec: brokenSpec('MCHedgingBrokenSameServer.cfg', 'MasksSlowServerProp'),
  },
];
