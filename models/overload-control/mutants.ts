/** Known and plausible bugs with which an overloaded service does no useful work. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const credits = 'impl/overload-control/credits.ts';
const shedder = 'impl/overload-control/load-shedder.ts';
const limit = 'impl/overload-control/limit.ts';
const queue = 'impl/overload-control/admission-queue.ts';

const wechat = 'Zhou et al., Overload control for scaling WeChat microservices, SoCC 2018';

export const mutants: readonly Mutant[] = [
  {
    name: 'the queue is unbounded',
    source: 'Site Reliability Engineering, chapter 22',
    harm: 'Under overload the queue grows with the load, and clients wait instead of being refused at once.',
    code: [patch(queue, 'enqueue', 'longer.waiting.length <= limits.lineMax', 'true')],
    spec: brokenSpec('MCLoadSheddingBrokenUnbounded.cfg', 'QueueBoundedInv'),
    demonstration: 'a full queue sheds the lowest priority, and admits the highest first',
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
    spec: brokenSpec('MCGoodputBrokenOldestFirst.cfg', 'GoodputFloorInv'),
    demonstration: 'a standing queue drops its oldest request, and serves the newest first',
  },
  {
    name: 'shedding ignores priority',
    source: wechat,
    harm: 'An urgent request is refused while less important ones stay in the queue.',
    code: [patch(queue, 'enqueue', 'serviceOrder(longer, limits)', 'longer.waiting')],
    spec: brokenSpec('MCLoadSheddingBrokenAllAlike.cfg', 'LowestShedFirstProp'),
    demonstration: 'a full queue sheds the lowest priority, and admits the highest first',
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
    spec: brokenSpec('MCLoadSheddingBrokenAnyway.cfg', 'LimitRespectedInv'),
  },
  {
    name: 'the concurrency limit counts queueing time as latency',
    source: 'a feedback loop',
    harm: 'A long queue lowers the limit, which makes the queue longer, until goodput collapses.',
    code: [patch(shedder, 'handOn', '{ ...next, age: 0 }', 'next')],
    spec: brokenSpec('MCGoodputBrokenSpiral.cfg', 'GoodputFloorInv'),
  },
  {
    name: 'the concurrency limit grows while it is unused',
    source: 'RFC 9002, section 7.8',
    harm: 'The first burst after a quiet period is admitted as a whole, and all of it is late.',
    code: [patch(limit, 'adjust', '2 * (others + 1) < limit', 'false')],
  },
  {
    name: 'lost credits are never renewed',
    source: 'a resource leak in a crash',
    harm: 'After one crash the service refuses every request, although all its nodes are healthy.',
    code: [patch(shedder, 'timerRules', 'credits.count === 0', 'false')],
    spec: brokenSpec('MCBackpressureBrokenLeak.cfg', 'NoDeadlockOfStagesProp'),
  },
  {
    name: 'credits of an old epoch are accepted',
    source: 'a stale message',
    harm: 'A stage gets more requests than it has capacity for.',
    code: [patch(credits, 'earn', 'life === held.life', 'life >= 0')],
    spec: brokenSpec('MCBackpressureBrokenOldCredits.cfg', 'RoomInv'),
  },
];
