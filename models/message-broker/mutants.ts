/** Known and plausible bugs of brokers, planted in the code and in the specifications. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const queues = 'impl/message-broker/queue-actions.ts';
const topics = 'impl/message-broker/topic-actions.ts';
const queue = 'impl/message-broker/queue.ts';
const sqs = 'Amazon SQS Developer Guide';

export const mutants: readonly Mutant[] = [
  {
    name: 'the consumer acknowledges before it has done the work',
    source: 'automatic acknowledgement in RabbitMQ',
    harm: 'A message is deleted although its consumer crashed before the work was done.',
    code: [
      patch(
        'impl/message-broker/consumer.ts',
        'handle',
        `persist({ type: 'processed', ...work }), report(state, 'Acknowledge', work)`,
        `report(state, 'Acknowledge', work), persist({ type: 'processed', ...work })`,
      ),
    ],
    spec: brokenSpec('MCMessageBrokerBrokenAckFirst.cfg', 'NoLossInv'),
    demonstration: 'a consumer crashes before it acknowledges, and the work is done twice',
  },
  {
    name: 'a stale receipt is accepted',
    source: 'OptimalBits/bull, issue 308',
    harm: 'The next message of a group starts while another consumer still works on the previous one.',
    code: [
      patch(
        queues,
        'acknowledge',
        'message?.receipt !== held.receipt',
        'message === undefined || message.receipt < held.receipt',
      ),
    ],
    spec: brokenSpec('MCMessageBrokerBrokenOldReceipt.cfg', 'NoAckUnderOtherInv'),
    demonstration: 'a slow consumer acknowledges with an old receipt, and is ignored',
  },
  {
    name: 'a poison message is redelivered without limit',
    source: `${sqs}, dead-letter queues: maxReceiveCount`,
    harm: 'One message that always fails blocks its message group for ever.',
    code: [patch(queues, 'fail', 'receives < state.setting.receivesMax', 'receives > 0')],
    spec: brokenSpec('MCMessageBrokerBrokenNoLimit.cfg', 'PoisonBoundedInv'),
  },
  {
    name: 'two messages of one group are in flight',
    source: `${sqs}, FIFO queues`,
    harm: 'A later message of a group is processed before an earlier one.',
    code: [patch(queue, 'reindexed', 'head && !after.isBusy', 'head')],
    spec: brokenSpec('MCMessageBrokerBrokenAnyOrder.cfg', 'OrderPerGroupInv'),
  },
  {
    name: 'all tenants share one FIFO queue',
    source: 'Yanacek, Avoiding insurmountable queue backlogs',
    harm: 'A quiet tenant waits for the whole backlog of a noisy one.',
    code: [
      patch(queue, 'nextOf', 'heads.find(({ tenant }) => hasTurn(turns, tenant, setting)) ?? ', ''),
    ],
    spec: brokenSpec('MCFairBrokerBrokenOneQueue.cfg', 'QuotaTenantLatencyInv'),
  },
  {
    name: 'a commit is accepted from any generation',
    source: 'the error ILLEGAL_GENERATION of Kafka exists to prevent this',
    harm: 'A zombie moves the offset of a partition that belongs to another member.',
    code: [patch(topics, 'onFetch', 'if (isFenced)', 'if (false)')],
    spec: brokenSpec('MCConsumerGroupBrokenZombie.cfg', 'GenerationFencedProp'),
  },
  {
    name: 'an offset is committed before its messages are processed',
    source: 'enable.auto.commit in Kafka, with work that is handed to another thread',
    harm: 'After a crash the next owner skips messages that were never processed.',
    code: [
      patch(
        topics,
        'onFetch',
        'commit(next, id, position)',
        `commit(next, id, { ...position, offset: position.offset + batch(state, id, position).flatMap((one) =>
           one.kind === 'send' && one.message.type === 'Batch' ? one.message.bodies : []).length })`,
      ),
    ],
    spec: brokenSpec('MCConsumerGroupBrokenAutoCommit.cfg', 'NoSkipInv'),
    demonstration: 'a zombie commits after its session has expired, and is fenced',
  },
  {
    name: 'a new owner starts at the end of the partition',
    source: 'auto.offset.reset=latest in Kafka',
    harm: 'The messages that arrived before the assignment are never processed.',
    code: [
      patch(
        topics,
        'assignment',
        'committedOffset(state, group, partition)',
        'partitionOf(state, state.setting.subscriptions.get(group), partition).end',
      ),
    ],
    spec: brokenSpec('MCConsumerGroupBrokenLatest.cfg', 'OrderPerPartitionInv'),
  },
];
