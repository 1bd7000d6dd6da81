/** Step properties that many protocols require. */
import { type NodeStep, type StepProperty, stepProperty } from './step-property.ts';

type Filter<State> = (step: NodeStep<State>) => boolean;

/**
 * A step writes its records before it sends a message or completes a call, so a crash cannot undo
 * what others have seen.
 *
 * @param appliesTo Selects the steps that must. Default: all.
 */
export function durableBeforeSent<State>(appliesTo: Filter<State> = () => true): StepProperty {
  return stepProperty<State>(
    'the records of a step are durable before it sends anything',
    (step) => step.effects.some(({ kind }) => kind === 'persist') && appliesTo(step),
    ({ effects }) => {
      const last = effects.findLastIndex(({ kind }) => kind === 'persist');
      for (const effect of effects.slice(0, last)) {
        if (effect.kind === 'send') return `${effect.message.type} is sent first`;
        if (effect.kind === 'complete') return 'the call completes first';
      }
      return true;
    },
  );
}

/** The first word of a timer's name. Any others are its subject: `retry s1`. */
export function timerKind(timer: string): string {
  const end = timer.indexOf(' ');
  return end < 0 ? timer : timer.slice(0, end);
}

/**
 * Timers are set for no longer than their options allow. Give a lower bound only where safety needs
 * one, as for a lease. Like every step property, it does not see `start`.
 *
 * @param bounds The most ticks, or a range, by the first word of a timer's name.
 * @param appliesTo Selects the steps. Default: all.
 * @example timerBounds({ retry: options.retryTicks, election: [10, 20] })
 */
export function timerBounds<State>(
  bounds: Readonly<Record<string, number | readonly [min: number, max: number]>>,
  appliesTo: Filter<State> = () => true,
): StepProperty {
  const byKind = new Map(Object.entries(bounds));
  const boundOf = (timer: string) => byKind.get(timerKind(timer));
  const property = stepProperty<State>(
    `timers keep to their bounds: ${Object.keys(bounds).join(', ')}`,
    (step) =>
      step.effects.some((one) => one.kind === 'setTimer' && boundOf(one.timer) !== undefined) &&
      appliesTo(step),
    ({ effects }) => {
      for (const { timer, ticks } of effects.filter((one) => one.kind === 'setTimer')) {
        const bound = boundOf(timer) ?? Infinity;
        const [min, max] = typeof bound === 'number' ? [0, bound] : bound;
        if (!(ticks >= min && ticks <= max))
          return `"${timer}" is set to ${ticks} ticks, outside of ${min} to ${max}`;
      }
      return true;
    },
  );
  return { ...property, timers: [...byKind.keys()] };
}
