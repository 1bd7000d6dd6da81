/**
 * Finds calls that were executed after their client had timed out. In a history without a clock any timer may fire at any time, so
 * such a call counts only if the run is possible with steady clocks and timely messages.
 */
import { type Applied, type Bound, type Clocks, couldBeSteady } from 'lockstep/model';
import type { Call, Done, Message } from '../../impl/retry-budget/message.ts';
import { lastPolicy, setupOf } from './scopes.ts';

/** A client's timer never fires early, and no other timer fires late. */
const clocks: Clocks = {
  slowness: 1,
  tells: (_node, timer) => (timer === 'timeout' ? 'least' : 'most'),
};

/** The body of a call that was done too late. */
export function doneTooLate(steps: readonly Applied[]): string | undefined {
  const gone = new Set<string>();
  for (const [index, { event, node, before, effects }] of steps.entries()) {
    if (event.type === 'timer' && event.timer === 'timeout') {
      const [call] = before.history.filter(({ process }) => process === node).slice(-1);
      if (call !== undefined) gone.add((call.operation as Call).body);
    }
    const late = effects.flatMap((effect) =>
      event.type === 'timer' && event.timer === 'work' && effect.kind === 'persist'
        ? [(effect.record as Done).body]
        : [],
    )[0];
    if (late === undefined || !gone.has(late)) continue;
    const run = steps.slice(0, index + 1);
    if (couldBeSteady(run, clocks, messagesIn(run))) return late;
  }
  return undefined;
}

const nameOf = ({ type, source, dest, number }: Message) => `${type} ${number} ${source} ${dest}`;

/** A message and its answer take `wayTicks` together. */
function messagesIn(steps: readonly Applied[]): readonly Bound[] {
  const sent = new Map<string, number>();
  return steps.flatMap(({ event, effects, before }, to): readonly Bound[] => {
    for (const effect of effects)
      if (effect.kind === 'send') sent.set(nameOf(effect.message as Message), to);
    if (event.type !== 'deliver') return [];
    const from = sent.get(nameOf(event.message as Message)) ?? to;
    return [{ from, to, ticks: lastPolicy(setupOf(before)).wayTicks / 2, least: false }];
  });
}
