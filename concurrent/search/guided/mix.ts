/** The probabilities of the decisions in a guided run. Each run draws its own, because a bug often needs one decision several times. */
import { createRandom } from '../../../harness/conformance/run/random.ts';

const choices = {
  // That a phase is a failover, or a reboot; that it has some other fault; that a loss of data leads to a failover.
  failover: [0, 0.2],
  reboot: [0, 0, 0, 0.15, 0.3],
  fault: [0, 0, 0.15],
  exploit: [0, 1, 1],
  // That the cut changes; that all links then work; that first attempts to one host are late nevertheless.
  recut: [0.6, 1],
  heal: [0.1, 0.25, 0.4],
  straggle: [0, 0.5],
  // That a cut isolates its victim; that it stops one round of messages; that a client reaches only the victim, or only the others.
  isolate: [0.3, 0.7, 1],
  stop: [0.1, 0.5, 0.8],
  withVictim: [0, 0.3],
  missVictim: [0, 1, 1],
  // That the victim is the last one, the host that answered last, or the one that acted last.
  sameVictim: [0, 0.4],
  leader: [0.1, 0.7],
  active: [0, 0.7],
  // That a new cut leaves the held packets late; also the free ones; also those of TCP.
  keep: [0.5, 1, 1],
  keepFree: [0.3, 0.8],
  keepStreams: [0, 0.2, 0.8],
  // That late packets arrive first; that they precede new ones of their kind; that a rare datagram leaves a late copy.
  release: [0, 0.2, 0.6],
  echo: [0, 0.4],
  copy: [0, 0, 0.5],
  // That a call starts if none is open; if one is; that another starts with it.
  call: [0.5, 1, 1],
  further: [0.1, 0.6],
  overlap: [0, 0.5],
  // That a reboot strikes the same host again; saves answers for the next one; ends the cut; lets time pass.
  crashAgain: [0, 0.8],
  save: [0.6, 1],
  freeRestart: [0.5, 1],
  waitAtRestart: [0.2, 0.9],
  // That an event overtakes others; that packets precede file operations; that time passes; that a round of messages ends the phase.
  reorder: [0, 0.2, 1],
  slowDisk: [0, 0, 0.8],
  wait: [0.6, 1],
  interrupt: [0, 0.25, 0.6],
  // The time that may pass without news, relative to the most distant timer.
  idleFactor: [1, 1.5],
};

export type Mix = Readonly<Record<keyof typeof choices, number>>;

export function mixOf(seed: number): Mix {
  const { pick } = createRandom(seed);
  return Object.fromEntries(
    Object.entries(choices).map(([name, values]) => [name, pick(values)]),
  ) as Mix;
}
