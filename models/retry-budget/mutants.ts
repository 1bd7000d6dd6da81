/** Bugs with a history: the ways in which retries have turned a short trouble into a long outage. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const client = 'impl/retry-budget/client.ts';
const front = 'impl/retry-budget/front.ts';
const policy = 'impl/retry-budget/policy.ts';
const server = 'impl/retry-budget/server.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'a server does not look at deadlines',
    source: 'AWS, 20 September 2015: answers that came too late, and were asked for again',
    code: [
      patch(server, 'accept', 'queue.length > 0 ? [late] : work', 'queue.length > 0 ? [] : work'),
    ],
    shownBy: 'a call waits too long for its turn: the server drops it, and it is tried again',
    spec: brokenSpec('MCMetastableQueueBrokenNoDeadline.cfg', 'RecoversProp'),
  },
  {
    name: 'a server begins what it cannot do in time',
    source: 'Site Reliability Engineering, chapter 22: work for which nobody waits',
    code: [patch(server, 'accept', ' || spareTicks < 0', '')],
    shownBy: 'a call has too little time, and nobody begins it',
    spec: brokenSpec('MCMetastableQueueBrokenLateWork.cfg', 'NoWorkAfterDeadlineInv'),
  },
  {
    name: 'each service has a time-out of its own',
    source: 'Site Reliability Engineering, chapter 22: deadlines that are not passed on',
    code: [patch(policy, 'shareOf', 'Math.min(most, left)', 'most')],
    spec: brokenSpec('MCDeadlinesBrokenOwnTimeout.cfg', 'NoWorkAfterDeadlineInv'),
  },
  {
    name: 'each service passes on all the time that it has',
    source: 'a refusal that comes when nobody listens any more',
    code: [patch(policy, 'shareOf', 'tryTicks - wayTicks', 'tryTicks')],
    shownBy: 'each service is told less time than its caller has',
    spec: brokenSpec('MCDeadlinesBrokenNoMargin.cfg', 'HeardInTimeInv'),
  },
  {
    name: 'clients try again, too',
    source: 'Brooker, Timeouts, retries and backoff with jitter: retries of each layer multiply',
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
    spec: brokenSpec('MCRetriesBrokenTwoLayers.cfg', 'AmplificationInv'),
  },
  {
    name: 'there is no budget for retries',
    source: 'Site Reliability Engineering, chapter 21: three times the load when there is too much',
    code: [
      patch(policy, 'spend', 'budget >= retryCost ? budget - retryCost : undefined', 'budget'),
    ],
    shownBy: 'a front restarts in an outage, and has saved nothing for retries',
    spec: brokenSpec('MCRetriesBrokenNoBudget.cfg', 'AmplificationInv'),
  },
  {
    name: 'the budget is looked at before the pause, and overdrawn behind it',
    source: 'a check and a use with time between them',
    code: [
      patch(
        front,
        'retry',
        'budget === undefined ? undefined : attempt(state, open, budget, place)',
        'attempt(state, open, budget ?? -1, place)',
      ),
    ],
    shownBy: 'three calls pause, and there is enough saved for one',
    spec: brokenSpec('MCRetriesBrokenOverdrawn.cfg', 'BudgetNeverNegativeInv'),
  },
  {
    name: 'a front begins with a full budget',
    source: 'a deployment in the middle of an outage',
    code: [patch(front, 'budgetFor', '?? 0', '?? 4')],
    shownBy: 'a front restarts in an outage, and has saved nothing for retries',
    spec: brokenSpec('MCRetriesBrokenFullAtFirst.cfg', 'AmplificationInv'),
  },
  {
    name: 'silence is taken for a failure, and the call is tried again',
    source: 'RFC 9110, section 9.2.2: what a proxy must not do',
    code: [patch(policy, 'pauseBefore', "ended.type === 'unknown' && !again", 'false')],
    shownBy: 'an answer is lost, and a call that must not be repeated is not',
    spec: brokenSpec('MCRetriesBrokenAnything.cfg', 'NoRetryOfNonIdempotentInv'),
  },
  {
    name: 'silence is taken for a failure, and the client is told so',
    source: 'a payment that was made, and that its client makes again',
    code: [patch(front, 'goOn', "unsure ? { type: 'unknown' } : ended", 'refused')],
    shownBy: 'an answer is lost, and a call that must not be repeated is not',
    spec: brokenSpec('MCRetriesBrokenTooSoon.cfg', 'RefinesOneServer'),
  },
  {
    name: 'nobody tells the server that its client has gone',
    source: 'Site Reliability Engineering, chapter 22: cancellation that is not passed on',
    code: [patch(front, 'close', 'open.waits ? [cancel(state, open)] : []', '[]')],
    shownBy: 'a client loses patience, and its call leaves the queue',
    spec: brokenSpec('MCRetriesBrokenNoCancel.cfg', 'CancelReleasesDownstreamProp'),
  },
  {
    name: 'there is no jitter',
    source: 'Google Cloud, 12 June 2025: tasks that restarted in step overran their database',
    code: [patch(policy, 'pauseBefore', 'Math.floor(chance * longest)', 'longest')],
    shownBy: 'calls that have failed together do not come back together',
  },
  {
    name: 'compaction forgets how many receipts a server has given',
    source: 'a counter that is derived from the length of a log: two calls get one receipt',
    code: [patch(server, 'receiptsIn', 'record.receipts', '1')],
    shownBy: 0,
  },
];
