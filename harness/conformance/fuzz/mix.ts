/**
 * The mix of a walk: how often it makes each kind of decision (swarm testing). A bug often needs
 * one unusual decision several times, so a walk tends to keep the mix that has reached its first
 * world.
 */
import type { Random } from '../run/random.ts';
import { odds } from './odds.ts';

const choices = {
  // The weights of the disturbances.
  timer: [0.3, 1, 3],
  call: [0.5, 1, 2],
  wholeCall: [0, 0.5, 1.5],
  input: [0, 0.5, 2],
  fault: [0, 0.1, 0.7],
  duplicate: [0, 0.3, 1.5],
  release: [0.3, 1, 2],
  // The probabilities that a phase holds other messages than the last, and that it holds all of one
  // type.
  recut: [0.3, 0.6, 1, 1],
  stop: [0, 0.4, 0.4, 0.9],
  // That a phase ends early, or in a reboot, and that a step ends in a crash.
  interrupt: [0, 0.1, 0.4],
  reboot: [0, 0, 0.15, 0.5],
  crash: [0, 0, 0, 0.03],
  // That a crash comes between an effect and a later write of the same step.
  tear: [0, 0, 0, 0.4],
  // That the last node to change in a phase then gets an old message, which it may take for the
  // answer that it awaits.
  echo: [0, 0, 0.5],
  // That the messages which a phase has held are lost, or else delayed until a phase releases them.
  lose: [0, 0, 0.3, 0.9],
  delay: [0.3, 1, 1],
  // That a message overtakes others, that a call has a concurrent one, and that it is chosen among
  // the writes.
  reorder: [0.3, 0.3, 1],
  overlap: [0, 0, 0.6],
  write: [0, 0.9, 0.9],
  // Selects the type of message at which operations are mostly stopped.
  round: Array.from({ length: 60 }, (_, index) => index / 60),
};

export type Mix = Readonly<Record<keyof typeof choices, number>>;

const names = Object.keys(choices) as readonly (keyof Mix)[];

export function drawMix({ chance, pick }: Random, parent: Mix | undefined): Mix {
  const kept = chance(odds.inheritMix) ? parent : undefined;
  const mix: Record<string, number> = {};
  for (const name of names)
    mix[name] = kept && chance(odds.inheritEach) ? kept[name] : pick(choices[name]);
  return mix as Mix;
}
