/** Known and plausible bugs with which an overloaded service does no useful work. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const credits = 'impl/overload-control/credits.ts';
const shedder = 'impl/overload-control/load-shedder.ts';
const limit = 'impl/overload-control/limit.ts';
const queue = 'impl/overload-control/admission-queue.ts';
const stage = 'impl/overload-control/stage.ts';

const wechat = 'Zhou et al., Overload control for scaling WeChat microservices, SoCC 2018';
const priority = 'a full queue sheds the lowest priority, and admits the highest first';
const standing = 'a standing queue drops its oldest request, and serves the newest first';
const crashed = 'a stage crashes, and its credits are renewed';
const adaptive = 'the concurrency limit grows only while it is used, and halves on a slow request';

export const mutants: readonly Mutant[] = [
  {
    name: 'the queue is unbounded',
    source: 'Site Reliability Engineering, chapter 22',
    harm: 'Under overload the queue grows with the load, and clients wait instead of being refused at once.',
    code: [patch(queue, 'enqueue', 'longer.waiting.length <= limits.lineMax', 'true')],
    shownBy: priority,
    spec: brokenSpec('MCLoadSheddingBrokenUnbounded.cfg', 'QueueBoundedInv'),
  },
  {
    name: 'a standing queue stays FIFO',
    source: 'Maurer, Fail at scale, 2015',
    harm: 'The service works on the requests whose clients are about to time out.',
    code: [
      patch(
        queue,
        'serviceOrder',
        'standing < longWait ? waiting : waiting.toReversed()',
        'waiting',
      ),
    ],
    shownBy: standing,
    spec: brokenSpec('MCGoodputBrokenOldestFirst.cfg', 'GoodputFloorInv'),
  },
  {
    name: 'the queue never leaves LIFO mode',
    source: 'a missing reset',
    harm: 'Long after the overload, early requests are still overtaken and dropped.',
    code: [patch(queue, 'without', 'left.length > 0 ? standing : 0', 'standing')],
    shownBy: standing,
    spec: brokenSpec('MCLoadSheddingBrokenStaysTurned.cfg', 'LeavesLifoProp'),
  },
  {
    name: 'queueing time is unbounded',
    source: 'Nichols and Jacobson, Controlling queue delay, 2012',
    harm: 'A client times out without a refusal, and its request is executed afterwards.',
    code: [patch(queue, 'advance', 'entry.age >= waitMax', 'false')],
    shownBy: standing,
    spec: brokenSpec('MCLoadSheddingBrokenEndless.cfg', 'WaitBoundedInv'),
  },
  {
    name: 'shedding ignores priority',
    source: wechat,
    harm: 'An urgent request is refused while less important ones stay in the queue.',
    code: [patch(queue, 'enqueue', 'serviceOrder(longer, limits)', 'longer.waiting')],
    shownBy: priority,
    spec: brokenSpec('MCLoadSheddingBrokenAllAlike.cfg', 'LowestShedFirstProp'),
  },
  {
    name: 'admission ignores priority',
    source: wechat,
    harm: 'An urgent request waits behind less important ones.',
    code: [patch(shedder, 'handOn', 'serviceOrder(state.queue, setting)', 'state.queue.waiting')],
    shownBy: priority,
    spec: brokenSpec('MCLoadSheddingBrokenOvertaken.cfg', 'NoPriorityInversionProp'),
  },
  {
    name: 'requests are forwarded without a credit',
    source: 'a missing guard',
    harm: 'An unbounded queue grows inside the slowest stage, and every client times out.',
    code: [
      patch(
        credits,
        'spend',
        'count > 0 ? { life, count: count - 1 } : undefined',
        '{ life, count }',
      ),
    ],
    shownBy: 'a stalled stage pushes back to the load shedder',
    spec: brokenSpec('MCLoadSheddingBrokenAnyway.cfg', 'LimitRespectedInv'),
  },
  {
    name: 'a late request is shed after the work for it is done',
    source: 'Yanacek, Using load shedding to avoid overload, Amazon Builders’ Library',
    harm: 'A refusal costs as much as a success, so shedding frees no capacity.',
    code: [
      patch(
        stage,
        'forward',
        '? complete(source, job)',
        `? job.age > 0
          ? [send({ type: 'Reply', source, dest: job.client, number: job.number, result: { type: 'refused', comeBackTicks: 1 } })]
          : complete(source, job)`,
      ),
    ],
    shownBy: adaptive,
  },
  {
    name: 'the concurrency limit counts queueing time as latency',
    source: 'a feedback loop',
    harm: 'A long queue lowers the limit, which makes the queue longer, until goodput collapses.',
    code: [patch(shedder, 'handOn', '{ ...next, age: 0 }', 'next')],
    shownBy: standing,
    spec: brokenSpec('MCGoodputBrokenSpiral.cfg', 'GoodputFloorInv'),
  },
  {
    name: 'the concurrency limit grows while it is unused',
    source: 'RFC 9002, section 7.8',
    harm: 'The first burst after a quiet period is admitted as a whole, and all of it is late.',
    code: [patch(limit, 'adjust', '2 * (others + 1) < limit', 'false')],
    shownBy: adaptive,
  },
  {
    name: 'lost credits are never renewed',
    source: 'a resource leak in a crash',
    harm: 'After one crash the service refuses every request, although all its nodes are healthy.',
    code: [patch(shedder, 'timerRules', 'credits.count === 0', 'false')],
    shownBy: crashed,
    spec: brokenSpec('MCBackpressureBrokenLeak.cfg', 'NoDeadlockOfStagesProp'),
  },
  {
    name: 'a new epoch starts with a credit outstanding',
    source: 'a missing reset',
    harm: 'The stage waits for a request that its sender has no credit for, and the service stalls.',
    code: [patch(credits, 'greet', '{ life, count: 0 }', '{ life, count: 1 }')],
    shownBy: crashed,
    spec: brokenSpec('MCBackpressureBrokenOnce.cfg', 'NoDeadlockOfStagesProp'),
  },
  {
    name: 'credits of an old epoch are accepted',
    source: 'a stale message',
    harm: 'A stage gets more requests than it has capacity for.',
    code: [patch(credits, 'earn', 'life === held.life', 'life >= 0')],
    shownBy: 'credits of an old epoch are ignored',
    spec: brokenSpec('MCBackpressureBrokenOldCredits.cfg', 'RoomInv'),
  },
];
