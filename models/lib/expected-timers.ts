/** A check of a node's timers in every history, with or without a clock. */
import { type NodeStep, type StepProperty, stepProperty } from 'lockstep/model';

/** The timers that a state needs, each with its duration. Undefined allows any duration. */
export type Timers = Iterable<readonly [timer: string, ticks: number | undefined]>;

/**
 * A timer runs exactly while the state needs it, and is never restarted before it fires: under load, a timer that is restarted
 * may never fire. `mayRestart` names the exceptions.
 */
export function expectedTimers<State>(
  name: string,
  appliesTo: (step: NodeStep<State>) => boolean,
  needed: (state: State, step: NodeStep<State>) => Timers,
  mayRestart: (timer: string, step: NodeStep<State>) => boolean = () => false,
): StepProperty {
  return stepProperty<State>(name, appliesTo, (step) => {
    const { before, after, event, effects } = step;
    const running = new Set(new Map(needed(before, step)).keys());
    const wanted = new Map(needed(after, step));
    if (event.type === 'timer') running.delete(event.timer);
    for (const effect of effects) {
      if (effect.kind === 'cancelTimer') running.delete(effect.timer);
      if (effect.kind !== 'setTimer') continue;
      const { timer, ticks } = effect;
      if (running.has(timer) && !mayRestart(timer, step)) return `"${timer}" is restarted`;
      if (ticks !== (wanted.get(timer) ?? ticks))
        return `"${timer}" is set to ${ticks} ticks instead of ${wanted.get(timer)}`;
      running.add(timer);
    }
    for (const timer of running) if (!wanted.has(timer)) return `"${timer}" is left running`;
    for (const timer of wanted.keys()) if (!running.has(timer)) return `"${timer}" is not running`;
    return true;
  });
}
