/** Known and plausible bugs of brokers, planted in the code and in the specifications. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const queues = 'impl/message-broker/queue-actions.ts';
const topics = 'impl/message-broker/topic-actions.ts';
const queue = 'impl/message-broker/queue.ts';
const sqs = 'Amazon SQS Developer Guide';
const crashes = 'a consumer crashes before it acknowledges, and the work is done twice';
const poison = 'a poison message becomes a dead letter, its group continues, and it is redriven';
const takesOver = 'a second member joins, and takes over a partition at its committed offset';
const zombie = 'a zombie commits after its session has expired, and is fenced';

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
    shownBy: crashes,
    spec: brokenSpec('MCMessageBrokerBrokenAckFirst.cfg', 'NoLossInv'),
  },
  {
    name: 'a message is deleted when it is delivered',
    source: 'a Redis list from which consumers pop',
    harm: 'A consumer that crashes takes its message with it.',
    code: [patch(queues, 'receive', `type: 'received'`, `type: 'acknowledged'`)],
    shownBy: 'a message is sent, processed and acknowledged',
    spec: brokenSpec('MCMessageBrokerBrokenOnReceive.cfg', 'NoLossInv'),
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
    shownBy: 'a slow consumer acknowledges with an old receipt, and is ignored',
    spec: brokenSpec('MCMessageBrokerBrokenOldReceipt.cfg', 'NoAckUnderOtherInv'),
  },
  {
    name: 'a poison message is redelivered without limit',
    source: `${sqs}, dead-letter queues: maxReceiveCount`,
    harm: 'One message that always fails blocks its message group for ever.',
    code: [patch(queues, 'fail', 'receives < state.setting.receivesMax', 'receives > 0')],
    shownBy: poison,
    spec: brokenSpec('MCMessageBrokerBrokenNoLimit.cfg', 'PoisonBoundedInv'),
  },
  {
    name: 'two messages of one group are in flight',
    source: `${sqs}, FIFO queues`,
    harm: 'A later message of a group is processed before an earlier one.',
    code: [patch(queue, 'reindexed', 'head && !after.isBusy', 'head')],
    shownBy: poison,
    spec: brokenSpec('MCMessageBrokerBrokenAnyOrder.cfg', 'OrderPerGroupInv'),
  },
  {
    name: 'a dead letter is redriven as a new message',
    source: `${sqs}, dead-letter queue redrive`,
    harm: 'Consumers cannot recognize the redriven message as one that they may have processed.',
    code: [
      patch(
        queues,
        'redrive',
        `return write(state, { type: 'redriven', queue, number });`,
        `const letter = messageOf(state, { queue, number });
        return letter && write(state, { type: 'sent', letter, producer: 'operator', request: number });`,
      ),
    ],
    shownBy: poison,
    spec: brokenSpec('MCMessageBrokerBrokenCopy.cfg', 'RedriveKeepsIdentityProp'),
  },
  {
    name: 'a retried send is stored again',
    source: `${sqs}, FIFO queues: deduplication ids`,
    harm: 'One lost confirmation turns a message into two.',
    code: [patch(queues, 'send', '!isNewRequest(state.requests, producer, request)', 'false')],
    shownBy: 'a confirmation is lost, and the message is stored once',
    spec: brokenSpec('MCMessageBrokerBrokenSendAgain.cfg', 'OneStateInv'),
  },
  {
    name: 'a delivery has no visibility timeout',
    source: `${sqs}, visibility timeout`,
    harm: 'The message of a crashed consumer stays hidden for ever.',
    code: [patch(queues, 'receive', 'startTimeout(state, held),', '')],
    shownBy: crashes,
    spec: brokenSpec('MCMessageBrokerBrokenForgotten.cfg', 'SettlesProp'),
  },
  {
    name: 'all tenants share one FIFO queue',
    source: 'Yanacek, Avoiding insurmountable queue backlogs',
    harm: 'A quiet tenant waits for the whole backlog of a noisy one.',
    code: [
      patch(queue, 'nextOf', 'heads.find(({ tenant }) => hasTurn(turns, tenant, setting)) ?? ', ''),
    ],
    shownBy: 'a noisy tenant has a backlog, and the quiet one is served third',
    spec: brokenSpec('MCFairBrokerBrokenOneQueue.cfg', 'QuotaTenantLatencyInv'),
  },
  {
    name: 'an extension hides the message only for the duration of the work',
    source: 'a wrong timeout',
    harm: 'A slow consumer loses its message although it asked for more time, and the work is done twice.',
    code: [
      patch(
        queues,
        'extend',
        'startTimeout(state, message)',
        'setTimer(timerOf(message), ticksOf(state.setting).work)',
      ),
    ],
    shownBy: 'soak',
  },
  {
    name: 'a commit is accepted from any generation',
    source: 'the error ILLEGAL_GENERATION of Kafka exists to prevent this',
    harm: 'A zombie moves the offset of a partition that belongs to another member.',
    code: [patch(topics, 'onFetch', 'if (isFenced)', 'if (false)')],
    shownBy: zombie,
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
    shownBy: zombie,
    spec: brokenSpec('MCConsumerGroupBrokenAutoCommit.cfg', 'NoSkipInv'),
  },
  {
    name: 'a delayed join counts for the current rebalance',
    source: 'a stale request that is accepted',
    harm: 'Two live members process one partition at the same time.',
    code: [patch(topics, 'join', 'message.generation < generation', 'ready === null')],
    shownBy: 'a delayed join does not end the wait for a member that still owns partitions',
    spec: brokenSpec('MCConsumerGroupBrokenStaleJoin.cfg', 'OneOwnerInv'),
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
    shownBy: takesOver,
    spec: brokenSpec('MCConsumerGroupBrokenLatest.cfg', 'OrderPerPartitionInv'),
  },
  {
    name: 'retention follows the fastest consumer group',
    source: 'a minimum and a maximum that are confused',
    harm: 'A slower group loses messages that it has not read.',
    code: [patch('impl/message-broker/broker-state.ts', 'truncated', 'Math.min', 'Math.max')],
    shownBy: takesOver,
  },
];
