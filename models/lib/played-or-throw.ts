/** Scripted runs without a specification. */
import { type Event, type Move, played, type World } from 'lockstep/model';

type Run = Exclude<ReturnType<typeof played>, string>;

/** Like `played`, but throws if an event is impossible. */
export function playedOrThrow(first: World, moves: readonly (Move | Event)[]): Run {
  const run = played(first, moves);
  if (typeof run === 'string') throw new Error(run);
  return run;
}
