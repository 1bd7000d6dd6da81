/** The wait for a decision, and the timeouts of calls, batches and clients: not later, and not earlier. */
import { notBefore, type TimedProperty, type TimedStep, within } from 'lockstep/model';
import type { Collector } from '../../impl/trace-sampling/collector.ts';
import type { Limits, Message } from '../../impl/trace-sampling/message.ts';
import type { Sender } from '../../impl/trace-sampling/outbox.ts';
import type { Tracer } from '../../impl/trace-sampling/spans.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';

const { sent } = messageReaders<Message>();

const has =
  (field: string) =>
  (state: object): boolean =>
    field in state;

/** The subject of the timer that fires, if it is of this kind. */
const fired =
  (what: string) =>
  ({ event }: TimedStep): string | false =>
    event.type === 'timer' &&
    event.timer.startsWith(`${what} `) &&
    event.timer.slice(what.length + 1);

const batchesTo = (step: TimedStep): readonly string[] =>
  sent(step, 'Export', 'Deliver').map(({ dest }) => dest);

/** A trace may be evicted, forgotten and buffered again in one step, so an entry is identified by its position. */
const undecided = ({ buffer }: Collector): readonly string[] =>
  [...buffer.entries].map(([id, { position }]) => `${id} ${position}`);

export function timedFor({ waitTicks, callTicks, resendTicks }: Limits): readonly TimedProperty[] {
  const deciding = { appliesTo: has('buffer'), pending: undecided, ticks: waitTicks };
  const calling = {
    appliesTo: has('active'),
    pending: ({ active }: Tracer) => [...active.keys()],
    ticks: callTicks,
  };
  const waiting = { opens: ({ event }: TimedStep) => event.type === 'call', ticks: 2 * callTicks };
  return [
    within<Collector>('a trace is decided within the wait from its first span', deciding),
    notBefore<Collector>(
      'a trace is not decided before the wait is over, unless the buffer is full',
      {
        ...deciding,
        forbids: (step) =>
          (step.before ? undecided(step.before) : []).filter((key) =>
            key.startsWith(`${fired('decide')(step)} `),
          ),
      },
    ),
    within<Tracer>('a span ends within the timeout of its calls', calling),
    notBefore<Tracer>('a call does not time out early', { ...calling, forbids: fired('call') }),
    within<Sender>('a batch is acknowledged, repeated or dropped within its timeout', {
      appliesTo: has('outboxes'),
      pending: ({ outboxes }) => [...outboxes.keys()],
      closes: batchesTo,
      ticks: resendTicks,
    }),
    notBefore<Sender>('a batch does not time out early', {
      opens: batchesTo,
      forbids: fired('resend'),
      ticks: resendTicks,
    }),
    within('an operation ends within twice the timeout of a call', {
      ...waiting,
      closes: (step) => outcomeIn(step) !== undefined,
    }),
    notBefore('a client does not give up early', {
      ...waiting,
      forbids: ({ event }) => event.type === 'timer',
    }),
  ];
}
