/**
 * The probabilities of the decisions in a guided run. Each run draws its own, because a bug often
 * needs one decision several times. Stored runs depend on the order of the rows.
 */
import { createRandom } from '../../../harness/conformance/run/random.ts';

const choices = {
  // In a phase,
  failover: [0, 0.2], // the other hosts go on without one
  reboot: [0, 0, 0, 0.15, 0.3], // a host crashes and restarts
  otherFault: [0, 0, 0.15], // any fault is injected
  failoverAfterLoss: [0, 1, 1], // a loss of data leads to a failover
  changeCut: [0.6, 1], // the cut changes
  heal: [0.1, 0.25, 0.4], // all links then work
  straggle: [0, 0.5], // first attempts to one host are late nevertheless
  // A new cut
  isolate: [0.3, 0.7, 1], // isolates its victim
  stopRound: [0.1, 0.5, 0.8], // stops one round of messages
  withVictim: [0, 0.3], // lets a client reach only the victim
  missVictim: [0, 1, 1], // or only the others
  // The victim is
  sameVictim: [0, 0.4], // the last one
  leaderAsVictim: [0.1, 0.7], // the host that answered last
  activeAsVictim: [0, 0.7], // the host that acted last
  // When the cut changes, these stay late:
  keepHeld: [0.5, 1, 1], // the held packets
  keepFree: [0.3, 0.8], // the free ones too
  keepStreams: [0, 0.2, 0.8], // those of TCP too
  // Late packets
  release: [0, 0.2, 0.6], // arrive at the start of a phase
  echo: [0, 0.4], // precede new ones of their kind
  copyRare: [0, 0, 0.5], // include a copy of a rare datagram
  // A call starts
  callIfIdle: [0.5, 1, 1], // if none is open
  callIfBusy: [0.1, 0.6], // if one is
  callTogether: [0, 0.5], // together with the last one
  // A reboot
  rebootSameHost: [0, 0.8], // strikes the host that crashed last
  saveAnswers: [0.6, 1], // saves answers for the next one
  freeRestart: [0.5, 1], // ends the cut
  waitAtRestart: [0.2, 0.9], // lets time pass
  // While packets flow,
  reorder: [0, 0.2, 1], // an event overtakes others
  slowDisk: [0, 0, 0.8], // packets precede file operations
  wait: [0.6, 1], // time passes when nothing else can happen
  interrupt: [0, 0.25, 0.6], // a round of messages ends the phase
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
