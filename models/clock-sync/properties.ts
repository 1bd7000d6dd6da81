/** What clients can check without the true time, and what the specification does not see: calls and calibration. */
import {
  type Condition,
  type RecordedOperation,
  type StepProperty,
  sameData,
  stepProperty,
  timeOf,
} from 'lockstep/model';
import type { Output } from '../../impl/clock-sync/client.ts';
import { type Clock, poll, read } from '../../impl/clock-sync/clock.ts';
import type { Message } from '../../impl/clock-sync/message.ts';
import type { Calibrate, TimeServer } from '../../impl/clock-sync/server.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { settingsOf } from './scopes.ts';

const { sent, received } = messageReaders<Message>();

type Read = RecordedOperation & Output;

function conflict(first: Read, second: Read): string | undefined {
  if ((first.return as number) > second.invoke) return undefined;
  if (first.earliest > second.latest) return 'IntervalContainsReal';
  const isSameClock = first.process === second.process && first.epoch === second.epoch;
  return isSameClock && first.time > second.time ? 'MonotonicNeverBack' : undefined;
}

/** If the intervals contain the true time, none lies wholly before one that was returned earlier. */
export const orderedReadings: Condition = {
  name: 'ordered as the readings of a clock',
  judge({ world }) {
    const reads = world.history.flatMap((one): Read[] =>
      one.outcome?.type === 'ok' ? [{ ...one, ...(one.outcome.output as Output) }] : [],
    );
    const show = ({ process, earliest, latest, time }: Read): string =>
      `${process} read ${time} in [${earliest}, ${latest}]`;
    for (const [index, second] of reads.entries()) {
      for (const first of reads.slice(0, index)) {
        const broken = conflict(first, second);
        if (broken !== undefined)
          return { verdict: 'violation', broken, words: `${show(first)}, then ${show(second)}` };
      }
    }
    return { verdict: 'ok' };
  },
};

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Clock>(
    'a call returns the reading of the specification, and fails only if there is none',
    ({ event }) => event.type === 'call',
    (step) => {
      const { world, node, before } = step;
      const reading = read(settingsOf(world), before, timeOf(world, node).monotonic);
      const outcome = outcomeIn(step);
      if (reading === undefined) return outcome?.type === 'fail';
      return sameData(outcome, { type: 'ok', output: { ...reading, epoch: before.epoch } });
    },
  ),
  // Histories keep the bound on falsetickers, so no clock in them loses its majority. This tries it on the states that they reach.
  stepProperty<Clock>(
    'a clock whose servers had stopped agreeing would give no reading, and poll at the retry period',
    (step) => sent(step, 'TimeRequest').length > 0 && step.after.samples.size > 1,
    ({ world, node, after }) => {
      const [settings, { monotonic }] = [settingsOf(world), timeOf(world, node)];
      const apart = [...after.samples].map(
        ([server, sample], index) => [server, { ...sample, offset: index * 1e9 }] as const,
      );
      const clock = { ...after, samples: new Map(apart) };
      const timer = poll(settings, clock, monotonic).effects.find((one) => 'ticks' in one);
      return (
        read(settings, clock, monotonic) === undefined && timer?.ticks === settings.pollRetryTicks
      );
    },
  ),
  stepProperty<TimeServer>(
    'a server answers every request with its calibrated wall clock and its error',
    (step) => received(step, 'TimeRequest') !== undefined,
    (step) => {
      const { world, node, before } = step;
      const [reply] = sent(step, 'TimeReply');
      const time = timeOf(world, node).wall + before.calibration;
      return reply?.time === time && reply.error === settingsOf(world).errorTicks;
    },
  ),
  stepProperty<TimeServer>(
    'a calibration replaces the one before it',
    ({ event }) => event.type === 'input' && (event.input as Calibrate).type === 'calibrate',
    ({ event, after }) =>
      'input' in event && after.calibration === (event.input as Calibrate).offset,
  ),
];
