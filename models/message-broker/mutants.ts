/** Bugs with a history: how messages are lost, doubled and stuck, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const broker = 'impl/message-broker/broker.ts';
const queue = 'impl/message-broker/queue.ts';
const consumer = 'impl/message-broker/consumer.ts';
const sqs = 'Amazon SQS Developer Guide';

export const mutants: readonly Mutant[] = [
  {
    name: 'the consumer acknowledges before it has done the work',
    source: 'automatic acknowledgement of RabbitMQ, enable.auto.commit of Kafka: at most once',
    code: [
      patch(
        consumer,
        'handle',
        `{ kind: 'persist', record: { type: 'processed', ...work } },
      tell(state, 'Acknowledge', work)`,
        `tell(state, 'Acknowledge', work),
      { kind: 'persist', record: { type: 'processed', ...work } }`,
      ),
    ],
    shownBy: 'a consumer dies before it can acknowledge, and the work is done twice',
    spec: brokenSpec('MCMessageBrokerBrokenAckFirst.cfg', 'NoLossInv'),
  },
  {
    name: 'a message is gone when it is handed out',
    source: 'a queue in Redis from which consumers pop: whoever dies takes the message along',
    code: [patch(broker, 'receive', `type: 'received'`, `type: 'acknowledged'`)],
    shownBy: 'a message is sent, processed and acknowledged',
    spec: brokenSpec('MCMessageBrokerBrokenOnReceive.cfg', 'NoLossInv'),
  },
  {
    name: 'an old receipt is as good as the newest one',
    source:
      'OptimalBits/bull, issue 308: a job whose lock has expired is completed by its old owner',
    code: [
      patch(
        broker,
        'acknowledge',
        'message?.receipt !== held.receipt',
        'message === undefined || message.receipt < held.receipt',
      ),
    ],
    shownBy: 'a slow consumer acknowledges what another one is working on, and is ignored',
    spec: brokenSpec('MCMessageBrokerBrokenOldReceipt.cfg', 'NoAckUnderOtherInv'),
  },
  {
    name: 'a message that nobody can process comes again for ever',
    source: `${sqs}, dead-letter queues: maxReceiveCount`,
    code: [patch(broker, 'fail', 'receives < state.setting.receivesMax', 'receives > 0')],
    shownBy: 'a poison message is put aside after two attempts, and its group goes on',
    spec: brokenSpec('MCMessageBrokerBrokenNoLimit.cfg', 'PoisonBoundedInv'),
  },
  {
    name: 'two consumers work on one group',
    source: `${sqs}, FIFO queues: no other message of a group while one is in flight`,
    code: [patch(queue, 'withoutBusyGroups', ' && !busy.has(groupOf(message))', '')],
    shownBy: 'a group waits for its first message, and another group goes on',
    spec: brokenSpec('MCMessageBrokerBrokenAnyOrder.cfg', 'OrderPerGroupInv'),
  },
  {
    name: 'a dead letter comes back as a new message',
    source: `${sqs}, dead-letter queue redrive: redriven messages have new ids`,
    code: [
      patch(
        broker,
        'redrive',
        `return write(state, { type: 'redriven', queue, number });`,
        `const letter = messageOf(state, { queue, number });
        return letter && write(state, { type: 'sent', letter, producer: 'operator', request: number });`,
      ),
    ],
    shownBy: 'a dead letter is sent back, and comes before those that were sent after it',
    spec: brokenSpec('MCMessageBrokerBrokenCopy.cfg', 'RedriveKeepsIdentityProp'),
  },
  {
    name: 'a request that is repeated is stored again',
    source: `${sqs}, FIFO queues: deduplication ids`,
    code: [patch(broker, 'send', '!isNewRequest(state.requests, producer, request)', 'false')],
    shownBy: 'a confirmation is lost, and the message is stored once',
    spec: brokenSpec('MCMessageBrokerBrokenSendAgain.cfg', 'OneStateInv'),
  },
  {
    name: 'there is no timeout',
    source: `${sqs}, visibility timeout`,
    code: [patch(broker, 'receive', 'hide(held),', '')],
    shownBy: 'a consumer dies before it can acknowledge, and the work is done twice',
    spec: brokenSpec('MCMessageBrokerBrokenForgotten.cfg', 'SettlesProp'),
  },
  {
    name: 'two tenants share a group if they use the same name',
    source: 'names that are not scoped to their tenant',
    code: [patch(queue, 'groupOf', '[tenant, group]', '[group]')],
    shownBy: 'two tenants use the same name for a group, and neither waits for the other',
  },
  {
    name: 'the oldest message is always next',
    source: 'Yanacek, Avoiding insurmountable queue backlogs: one tenant fills the queue of all',
    code: [
      patch(queue, 'nextOf', 'open.find(({ tenant }) => hasTurn(turns, tenant, setting)) ?? ', ''),
    ],
    shownBy: 'a noisy neighbour fills the queue, and the quiet one is third',
    spec: brokenSpec('MCFairBrokerBrokenOneQueue.cfg', 'QuotaTenantLatencyInv'),
  },
  {
    name: 'an extension hides the message only for the usual time of the work',
    source: `${sqs}: ChangeMessageVisibility. A slow consumer loses its message, and the work is done twice`,
    code: [
      patch(
        broker,
        'extend',
        'hide(message)',
        `{ kind: 'setTimer', timer: timerOf(message), ticks: ticks.work }`,
      ),
    ],
    shownBy: 'soak',
  },
];
