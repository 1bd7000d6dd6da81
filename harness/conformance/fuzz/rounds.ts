/**
 * The choices of a campaign's walks. A round is one trigger and what follows from it among some
 * servers. All other messages are then delayed. A round is smaller than a phase and leaves nothing
 * in motion, so the nodes' states mostly determine what the next round can do.
 */
import type { Envelope, NodeId } from '../../../impl/protocol.ts';
import { crashCount } from '../../simulation/enabled.ts';
import type { Event } from '../../simulation/event.ts';
import { openOperation, openOperations } from '../../simulation/history.ts';
import { type Random, remembered } from '../run/random.ts';
import { type Cut, noCut, serversOf } from './cuts.ts';
import { odds } from './odds.ts';
import { type MoveMix, RandomMoves } from './random-moves.ts';
import type { Walk } from './walk.ts';

/** The weights that a campaign may give each trigger. */
const weights = {
  timer: [4, 8],
  call: [2],
  wholeCall: [0, 1],
  input: [1, 4],
  late: [0, 0, 2],
  duplicate: [0, 0, 0, 1],
  fault: [1],
};
type Trigger = keyof typeof weights;

/** The small scope of one campaign, within that of the model. */
export interface RoundPlan {
  /** Each trigger is listed as often as its weight says. */
  readonly triggers: readonly Trigger[];
  /** The calls of a run, without its final reads. */
  readonly callsMax: number;
  /** A run with this many crashes gets no further fault of a node, a disk or a clock. */
  readonly crashesMax: number;
  readonly mix: MoveMix;
}

export function drawPlan({ pick }: Random): RoundPlan {
  const triggers = Object.entries(weights).flatMap(([trigger, choices]) =>
    Array<Trigger>(pick(choices)).fill(trigger as Trigger),
  );
  return {
    triggers,
    callsMax: pick([1, 1, 2, 3, 5]),
    crashesMax: pick([0, 0, 1, 2]),
    mix: { crash: 0, tear: pick([0, 0, 0.2]), reorder: 0, overlap: 0, write: 0.8 },
  };
}

/** The events that may follow a trigger. A small number stops an operation halfway. */
const lengths = [0, 1, 2, 3, 4, 6, 60, 60, 60, 60];
/** Only the latest delayed messages arrive late, because older ones are mostly ignored. */
const lateMax = 16;

/** The rounds of one walk. */
export class Rounds {
  readonly #walk: Walk;
  readonly #random: Random;
  readonly #plan: RoundPlan;
  readonly #servers: readonly NodeId[];

  constructor(walk: Walk, random: Random, plan: RoundPlan) {
    this.#walk = walk;
    this.#random = random;
    this.#plan = plan;
    this.#servers = serversOf(walk.world.protocol);
  }

  next(): void {
    const walk = this.#walk;
    const { chance, pick } = this.#random;
    const { triggers, crashesMax, mix } = this.#plan;
    if (chance(odds.repairFirst)) walk.repair();
    const mayFail = crashCount(walk.world) < crashesMax;
    const moves = new RandomMoves(walk, this.#random, mayFail ? mix : { ...mix, tear: 0 });
    const cut = this.#drawCut();
    for (let tries = 0; tries < 8; tries++) {
      const trigger = pick(triggers);
      if ((trigger === 'fault' && !mayFail) || !this.#pull(trigger, moves, cut)) continue;
      if (trigger !== 'wholeCall') this.#follow(moves, cut);
      break;
    }
    walk.delay();
  }

  /** One more call runs to its end, and then a read, so that the clients see a lost write. */
  read(): void {
    const walk = this.#walk;
    const { chance, pick } = this.#random;
    const offer = (preferred: 'reads' | 'writes'): Event | undefined =>
      pick(walk.offers(preferred).filter(({ type }) => type === 'call'));
    walk.repair();
    const reads = walk.world.history.length > 0 && chance(odds.firstCallReads);
    if (!this.#complete(walk.take(offer(reads ? 'reads' : 'writes'))?.node)) return;
    walk.delay();
    this.#complete(walk.take(offer('reads'))?.node);
  }

  /** Returns whether the trigger was possible. */
  #pull(trigger: Trigger, moves: RandomMoves, cut: Cut): boolean {
    const walk = this.#walk;
    const mayCall = walk.world.history.length < this.#plan.callsMax;
    switch (trigger) {
      case 'timer':
        return moves.timeout(cut);
      case 'call':
        return mayCall && moves.call();
      case 'wholeCall': {
        if (!mayCall) return false;
        const before = walk.world;
        this.#complete(walk.take(moves.offer())?.node);
        return walk.world !== before;
      }
      case 'input':
        return moves.step(moves.input('nodes'));
      case 'late': {
        const message = this.#random.pick(walk.releasable().slice(-lateMax));
        return moves.step(message && { type: 'deliver', message });
      }
      case 'duplicate':
        return moves.deliverLate();
      case 'fault':
        return moves.injectFault();
    }
  }

  /** Some servers get no message, and others miss some types. */
  #drawCut(): Cut {
    const { chance, pick } = this.#random;
    const apartShare = pick([0, 0.4, 0.4]);
    const apart = this.#servers.filter(() => chance(apartShare));
    const missedShare = pick([0, 0, 0.2, 0.5]);
    const keyOf = ({ type, dest }: Envelope): string => `${type} ${dest}`;
    const isMissed = missedShare === 0 ? noCut : remembered(keyOf, () => chance(missedShare));
    return (message) => apart.includes(message.dest) || isMissed(message);
  }

  #follow(moves: RandomMoves, cut: Cut): void {
    const walk = this.#walk;
    const { chance, pick } = this.#random;
    const { clients } = walk.world.protocol;
    if (chance(odds.resumeConnections)) walk.resumeConnections(cut);
    moves.flow(pick(lengths), cut);
    walk.isReleased = undefined;
    if (chance(odds.loseOnConnections)) {
      const left = walk.world.network.inFlight.slice(walk.delayed.length);
      walk.lose(left.filter((message) => walk.isOrdered(message) && cut(message)));
    }
    if (!chance(odds.answerClients) || clients.length === walk.world.nodes.size) return;
    for (const message of walk.arrivals(({ dest }) => !clients.includes(dest), Infinity))
      walk.take({ type: 'deliver', message });
  }

  /**
   * The caller's operation, or else any open one, runs to its end without some servers. Returns
   * whether it was answered.
   */
  #complete(caller: NodeId | undefined): boolean {
    const walk = this.#walk;
    const { below, chance, pick, shuffled } = this.#random;
    const client = caller ?? pick(openOperations(walk.world))?.process;
    if (client === undefined) return false;
    const order = shuffled(this.#servers.filter((server) => server !== client));
    const apartCount = chance(odds.roundWithAllServers) ? 0 : 1 + below(order.length >> 1);
    const apart = order.splice(0, apartCount);
    const cut: Cut = ({ dest }) => apart.includes(dest);
    // The timers of other nodes would use up the call's events.
    const { nodes } = walk.world.protocol;
    const idle = nodes.filter((node) => node !== client && !order.includes(node));
    walk.resumeConnections(cut);
    const route = { cut, order, idle };
    return walk.proceed((world) => !openOperation(world, client), walk.callEventsMax, route);
  }
}
