/**
 * The chooser of a guided run. As in the fuzzer of models, a phase is one disturbance, and then all
 * that follows from it while a cut holds some packets back. It chooses only among the scheduler's
 * events, so timers fire in their order, and TCP stays ordered.
 */

import { createRandom, type Random } from '../../../harness/conformance/run/random.ts';
import { hostFaults } from '../../fault-tables.ts';
import type { Test } from '../../options.ts';
import {
  type Chooser,
  type Cluster,
  defaultChooser,
  type Event,
  type Program,
} from '../../run/events.ts';
import { odds } from '../odds.ts';
import { drawCut, isolating, straggling } from './cuts.ts';
import { Losses } from './losses.ts';
import { type Mix, mixOf } from './mix.ts';
import { type Cut, isHost, noCut, type Packet, Packets, rank } from './packets.ts';

type Steps = Generator<Event, undefined>;

interface Flow {
  /** Whether time passes when nothing else can happen. */
  readonly waits: boolean;
  /** Whether no round of messages ends it. */
  readonly isWhole?: boolean;
  /** Whether a late packet arrives before a new one of its kind. */
  readonly echoes: boolean;
  /** Whether a datagram leaves a late copy. */
  copies(packet: Packet): boolean;
}

/** Some hosts exchange packets for ever, and some timers are hours away. */
const phaseStepsMax = 300;
const idleTimersMax = 30;

/** What packets that are released together have in common. */
const likenesses: readonly (readonly (keyof Packet)[])[] = [
  ['event'],
  ['type'],
  ['type', 'dest'],
  ['source', 'dest'],
];

/**
 * No phase begins after this many steps, or with this many packets in flight. They must all arrive
 * within `stepsMax`.
 */
const walkStepsMax = 2000;
const backlogMax = 300;

export function drawPhases(random: () => number, length = 20): readonly number[] {
  return Array.from({ length }, () => Math.floor(random() * 2 ** 31));
}

export class Walk implements Chooser {
  readonly gap = defaultChooser.gap;
  readonly pick = defaultChooser.pick;
  readonly #packets = new Packets();
  readonly #losses = new Losses();
  /** The host of each crash. */
  readonly #crashed: string[] = [];
  readonly #mix: Mix;
  readonly #script: Steps;
  /** The steps before each phase. */
  readonly #starts: number[] = [];
  #faultsLeft: number;
  #delaysLeft: number;
  #enabled: readonly Event[] = [];
  #hosts: readonly string[] = [];
  #victim: string | undefined;
  /**
   * The last host from which each host got a packet, and the one whose packet has just cost its
   * receiver some data.
   */
  readonly #senders = new Map<string, string>();
  #culprit: string | undefined;
  #steps = 0;
  #cluster!: Cluster;
  #random!: Random;

  constructor(
    { faultsMax = 2, earlyTimersMax = 8 }: Test,
    { seed, phases = [], cuts = [] }: Program,
  ) {
    this.#mix = mixOf(seed);
    this.#faultsLeft = faultsMax;
    this.#delaysLeft = earlyTimersMax;
    this.#script = this.#play(phases, cuts);
  }

  steer(enabled: readonly Event[], cluster: Cluster): Event | undefined {
    this.#enabled = enabled;
    this.#cluster = cluster;
    for (const event of enabled) if (event.rank === undefined) this.#packets.add(event);
    const event = this.#script.next().value;
    if (event === undefined) return undefined;
    this.#steps++;
    if (event.kind === 'fault') this.#faultsLeft--;
    this.#packets.inFlight.delete(event);
    return event;
  }

  /** The number of phases that had begun after so many steps. */
  phasesUntil(steps: number): number {
    return this.#starts.filter((start) => start < steps).length;
  }

  *#play(phases: readonly number[], cuts: readonly number[]): Steps {
    this.#hosts = [...this.#cluster.apps().keys()];
    for (const seed of phases) {
      if (this.#steps > walkStepsMax || this.#packets.inFlight.size > backlogMax) return;
      this.#random = createRandom(seed);
      this.#starts.push(this.#steps);
      for (const event of this.#phase()) {
        yield event;
        if (cuts.includes(this.#steps)) break;
      }
    }
  }

  *#phase(): Steps {
    const mix = this.#mix;
    const { chance, pick } = this.#random;
    yield* this.#cluster.recoveries.filter(() => chance(odds.recoverFirst));
    if (this.#culprit !== undefined || chance(mix.failover)) return yield* this.#failOver();
    const crash = chance(mix.reboot) ? this.#crash() : undefined;
    if (crash !== undefined) return yield* this.#reboot(crash);
    if (chance(mix.release) && this.#release())
      yield* this.#flow({ waits: false, echoes: false, copies: () => false });
    if (this.#culprit !== undefined) return;
    if (chance(mix.changeCut))
      this.#recut(
        chance(mix.heal)
          ? chance(mix.straggle)
            ? straggling(this.#host())
            : noCut
          : drawCut(this.#host(), this.#hosts, this.#random, mix),
      );
    const fault = chance(mix.otherFault) ? pick(this.#faults()) : undefined;
    if (fault !== undefined) yield fault;
    yield* this.#call();
    const isRare = ({ type }: Packet): boolean => this.#packets.counts.get(type)! <= 2;
    const copies = (packet: Packet): boolean => isRare(packet) && chance(mix.copyRare);
    yield* this.#flow({ waits: chance(mix.wait), echoes: chance(mix.echo), copies });
  }

  *#call(): Steps {
    const mix = this.#mix;
    const { chance, pick } = this.#random;
    for (
      let rate = this.#cluster.calls().open > 0 ? mix.callIfBusy : mix.callIfIdle;
      chance(rate);
      rate = mix.callTogether
    ) {
      const start = pick(this.#ranked(rank.start));
      if (start === undefined) break;
      yield start;
    }
  }

  /** The others go on without one host, which then cannot repair what they have lost. */
  *#failOver(): Steps {
    this.#victim = this.#culprit ?? this.#host();
    this.#culprit = undefined;
    this.#packets.recut(isolating(this.#victim), ({ isDatagram, dest }) =>
      isDatagram && isHost(dest) ? rank.held : -1,
    );
    yield* this.#call();
    yield* this.#flow({ waits: true, echoes: false, copies: () => false, isWhole: true });
  }

  #ranked(wanted: number): readonly Event[] {
    return this.#enabled.filter((event) => event.rank === wanted);
  }

  #faults(): readonly Event[] {
    return this.#faultsLeft > 0 ? this.#cluster.faults() : [];
  }

  /** Chooses the host that the next disturbance strikes. */
  #host(): string {
    const mix = this.#mix;
    const { chance, pick } = this.#random;
    const { leader, active } = this.#packets;
    const others = this.#hosts.filter((host) => host !== this.#victim);
    const likely = chance(mix.leaderAsVictim)
      ? leader
      : chance(mix.activeAsVictim)
        ? active
        : undefined;
    this.#victim = (chance(mix.sameVictim) ? this.#victim : likely) ?? pick(others);
    return this.#victim;
  }

  #crash(): Event | undefined {
    const { chance, pick } = this.#random;
    const { leader, active } = this.#packets;
    const again = chance(this.#mix.rebootSameHost) ? this.#crashed.at(-1) : undefined;
    const host = again ?? pick([this.#victim, leader, active, undefined]) ?? pick(this.#hosts);
    return pick(
      this.#faults().filter(
        ({ target, hostFault }) => target === host && hostFaults[hostFault!].stops !== undefined,
      ),
    );
  }

  /**
   * A host mostly restarts at once. It may get the answers to its former self, or leave some for
   * its next one.
   */
  *#reboot(crash: Event): Steps {
    const host = crash.target!;
    const mix = this.#mix;
    const { chance } = this.#random;
    const echoes = this.#crashed.includes(host) && chance(odds.echoAfterReboot);
    const saves = !echoes && chance(mix.saveAnswers);
    this.#crashed.push(host);
    yield crash;
    const mayCopy = this.#packets.hasDatagrams && chance(odds.copyAtReboot);
    if (chance(mix.freeRestart)) this.#recut(saves && !mayCopy ? straggling(host) : noCut);
    if (chance(odds.restartAtOnce)) yield* [...this.#cluster.recoveries];
    let copiesLeft = saves && mayCopy ? this.#hosts.length - 1 : 0;
    const known = new Map(this.#packets.counts);
    const copies = ({ dest, type }: Packet): boolean =>
      dest === host && !known.has(type) && copiesLeft-- > 0;
    yield* this.#flow({ waits: chance(mix.waitAtRestart), echoes, copies });
  }

  /** A late packet blocks the rest of its connection, so fewer of those stay late. */
  #recut(cut: Cut): void {
    const mix = this.#mix;
    const { chance } = this.#random;
    const lateMax = !chance(mix.keepHeld)
      ? rank.late
      : chance(mix.keepFree)
        ? rank.free
        : rank.held;
    const keepsStreams = chance(mix.keepStreams);
    this.#packets.recut(cut, ({ isDatagram, dest }) =>
      (isDatagram || keepsStreams) && isHost(dest) ? lateMax : -1,
    );
  }

  /**
   * Lets a waiting packet arrive, rather one of a rare type, and mostly others that are like it.
   */
  #release(): boolean {
    const { pick } = this.#random;
    const { waiting, counts } = this.#packets;
    if (waiting.length === 0) return false;
    const types = [...new Set(waiting.map(({ type }) => type))];
    const [rare] = [pick(types), pick(types)].sort((a, b) => counts.get(a)! - counts.get(b)!);
    const ofType = waiting.filter(({ type }) => type === rare);
    const first = pick([pick(ofType), ofType.at(-1)!]);
    const shared = pick(likenesses);
    for (const packet of waiting)
      if (shared.every((field) => packet[field] === first[field])) packet.event.rank = rank.free;
    return true;
  }

  /** Ends when a call returns, at some round of messages, or when time brings nothing new. */
  *#flow(flow: Flow): Steps {
    const mix = this.#mix;
    const { chance, pick, below } = this.#random;
    const cluster = this.#cluster;
    const packets = this.#packets;
    const { ended } = cluster.calls();
    const typesMax = !flow.isWhole && chance(mix.interrupt) ? 1 + below(6) : Infinity;
    const [first, second] = chance(mix.slowDisk)
      ? [rank.free, rank.local]
      : [rank.local, rank.free];
    const nextTimer = this.#timers(flow.waits);
    const loser =
      !flow.isWhole && chance(mix.failoverAfterLoss)
        ? this.#losses.watch(cluster.apps())
        : undefined;
    packets.kinds.clear();
    packets.types.clear();
    let last: Packet | undefined;
    for (let left = phaseStepsMax; left > 0 && packets.types.size < typesMax; left--) {
      let ready = this.#ranked(first);
      if (ready.length === 0) ready = this.#ranked(second);
      const event = (chance(mix.reorder) ? pick(ready) : ready[0]) ?? nextTimer();
      if (event === undefined) return;
      const packet = packets.inFlight.get(event);
      last = packet ?? last;
      if (packet && isHost(packet.source) && isHost(packet.dest))
        yield* this.#deliver(packet, flow);
      else yield event;
      this.#culprit = this.#senders.get(loser?.() ?? '');
      if (this.#culprit !== undefined) return;
      if (cluster.calls().ended === ended) continue;
      packets.leader = last && [last.dest, last.source].find(isHost);
      return;
    }
  }

  /**
   * Time passes until each timer has had its turn since the last new kind of packet. A delay of
   * packets counts once.
   */
  #timers(waits: boolean): () => Event | undefined {
    const { kinds, inFlight } = this.#packets;
    let known = -1;
    let millisLeft = 0;
    let timersLeft = 0;
    let isCounted = false;
    return () => {
      const timer = this.#cluster.timer();
      if (timer === undefined || timer.millis === 0) return timer?.event;
      if (!waits && timer.millis > 1) return undefined;
      if (kinds.size > known)
        [known, millisLeft, timersLeft] = [
          kinds.size,
          this.#cluster.untilLastTimer() * this.#mix.idleFactor,
          idleTimersMax,
        ];
      millisLeft -= timer.millis;
      if (millisLeft < 0 || timersLeft-- === 0) return undefined;
      if (!isCounted && inFlight.size > 0 && this.#delaysLeft-- <= 0) return undefined;
      isCounted ||= inFlight.size > 0;
      return timer.event;
    };
  }

  *#deliver(packet: Packet, { echoes, copies }: Flow): Steps {
    const { event, kind, source, dest } = packet;
    this.#senders.set(dest as string, source as string);
    const old = echoes
      ? this.#packets.waiting.find((one) => one.event.rank === rank.late && one.kind === kind)
      : undefined;
    if (old !== undefined && this.#enabled.includes(old.event)) return void (yield old.event);
    const faults = packet.isDatagram && copies(packet) ? this.#faults() : [];
    const duplication = faults.find(
      ({ hostFault, target }) =>
        hostFault === 'duplication' && (target === dest || target === source),
    );
    if (duplication !== undefined) {
      this.#packets.copied = packet;
      yield duplication;
    }
    if (this.#enabled.includes(event)) yield event;
  }
}
