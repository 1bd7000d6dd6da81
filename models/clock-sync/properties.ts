/**
 * What clients can check without the true time, and what the specification does not see: the calls.
 */
import {
  type Condition,
  type RecordedOperation,
  type StepProperty,
  sameData,
  stepProperty,
  timeOf,
} from 'lockstep/model';
import type { Output } from '../../impl/clock-sync/client.ts';
import { type Clock, read } from '../../impl/clock-sync/clock.ts';
import { outcomeIn } from '../lib/step-io.ts';
import { settingsOf } from './scopes.ts';

type Read = RecordedOperation & Output;

function conflict(first: Read, second: Read): string | undefined {
  if ((first.return as number) > second.invoke) return undefined;
  if (first.earliest > second.latest) return 'IntervalContainsReal';
  const isSameClock = first.process === second.process && first.epoch === second.epoch;
  return isSameClock && first.time > second.time ? 'MonotonicNeverBack' : undefined;
}

/**
 * If the intervals contain the true time, none lies wholly before one that was returned earlier.
 */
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
];
