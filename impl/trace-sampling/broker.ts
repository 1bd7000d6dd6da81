/**
 * A message queue in memory. It delivers each service's jobs in order, one at a time and until each
 * is acknowledged.
 */
import { timerParts } from '../lib/timer-name.ts';
import type { Program } from '../protocol.ts';
import type { Call, Config, Job, Message } from './message.ts';
import {
  acknowledged,
  exporting,
  type OutboxRules,
  offer,
  resend,
  type Sender,
  type Sends,
} from './outbox.ts';

export type Broker = Sender<Job>;
export type BrokerProgram = Program<Broker, Message, never>;

/**
 * The headers are stored with the job, so the consumer continues the trace however late it runs.
 * @spec TraceContext!Deliver
 */
function deliver(rules: OutboxRules, broker: Broker, { job }: Call<'Publish'>): Sends<Broker> {
  return offer(rules, broker, job.work.service, [job]);
}

export function brokerProgram(config: Config): BrokerProgram {
  const rules: OutboxRules = {
    ...exporting(config),
    batchType: 'Deliver',
    batchMax: 1,
    attemptsMax: Number.POSITIVE_INFINITY,
  };
  return {
    start: (self) => ({ state: { self, outboxes: new Map() }, effects: [] }),
    receive(broker, message) {
      if (message.type === 'Publish') return deliver(rules, broker, message);
      return message.type === 'Ack' ? acknowledged(rules, broker, message) : undefined;
    },
    timeout: (broker, timer) => resend(rules, broker, timerParts(timer)[1]),
  };
}
