/** What a run of a store of transactions came to, as text: scenarios compare it with what they expect. */
import type { Effect, FinishedRun, RunCheck } from 'lockstep/model';
import { timerParts } from '../../../impl/lib/timer-name.ts';

/** The results of the clients' calls, in the order of their calls, and how much was said: `a [null], b fail gone; Begin 2 ...`. */
function toldOf({ world, steps }: FinishedRun, uncounted: readonly string[]): string {
  const outcomes = world.history.map(({ process, outcome }) => {
    if (outcome === undefined) return `${process} waits`;
    if (outcome.type === 'ok') return `${process} ${JSON.stringify(outcome.output)}`;
    return `${process} ${outcome.type} ${outcome.reason}`;
  });
  const sent = new Map<string, number>();
  for (const effect of steps.flatMap(({ effects }) => effects)) {
    const what = nameOf(effect);
    if (what !== undefined && !uncounted.includes(what)) sent.set(what, (sent.get(what) ?? 0) + 1);
  }
  return [outcomes.join(', '), [...sent].map(([what, n]) => `${what} ${n}`).join(' ')].join('; ');
}

/** Timers too: one is set when its action becomes possible. */
function nameOf(effect: Effect): string | undefined {
  if (effect.kind === 'send') return effect.message.type;
  if (effect.kind === 'persist') return typeof effect.record === 'string' ? undefined : 'record';
  return effect.kind === 'setTimer' ? timerParts(effect.timer)[0] : undefined;
}

/** `keptIn`: what the store has in the end, as text. Timers in `uncounted` are left out. */
export const comingWith =
  (keptIn: (run: FinishedRun) => string, uncounted: readonly string[] = ['retry']) =>
  (told: string, kept: string): RunCheck =>
  (run) => {
    const found = `${toldOf(run, uncounted)} | ${keptIn(run)}`;
    const wanted = `${told} | ${kept}`;
    return found === wanted ? undefined : `it came to\n${found}\nand not to\n${wanted}`;
  };
