/** The result of a run of a transactional store, as text for the expectations of scenarios. */
import type { Effect, FinishedRun, RunCheck } from 'lockstep/model';
import { timerParts } from '../../../impl/lib/timer-name.ts';

/** The results of the clients' calls, in the order of their calls, and the number of each effect: `a [null], b fail gone; Begin 2 ...`. */
function outcomesOf({ world, steps }: FinishedRun, uncounted: readonly string[]): string {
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

/** `storedIn` gives the final contents of the store. Timers in `uncounted` are left out. */
export const comingWith =
  (storedIn: (run: FinishedRun) => string, uncounted: readonly string[] = ['retry']) =>
  (outcomes: string, stored: string): RunCheck =>
  (run) => {
    const found = `${outcomesOf(run, uncounted)} | ${storedIn(run)}`;
    const wanted = `${outcomes} | ${stored}`;
    return found === wanted ? undefined : `expected\n${wanted}\nbut got\n${found}`;
  };
