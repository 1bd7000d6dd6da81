/**
 * The fault `outage`: several wrapped dependencies are down at once, and every request to them
 * fails. Independent faults rarely strike a whole quorum in one call, and `faultsMax` forbids many
 * of them. So an outage counts as one fault. Each request that it strikes is a step with that
 * fault, so that replay and shrinking treat it like any other.
 */
import { type Chooser, type Event, isFault, type Step } from '../run/events.ts';
import { faultName } from '../run/recording.ts';
import { odds } from './odds.ts';
import { among } from './programs.ts';

/** An outage strikes at most this many requests, so that code which retries for ever gets on. */
const requestsMax = 25;
/** The numbers of requests that an outage may strike. */
export const outageLengths = [3, 5, 10, requestsMax];

export const isWaiting = ({ kind }: Event): boolean => kind === 'effect' || kind === 'answer';
const mayBeDown = ({ faults }: Event): boolean => faults?.includes('outage') === true;

/** The faults of a run as `faultsMax` counts them. The steps do not tell its outages apart. */
export function faultCount(steps: readonly Step[]): number {
  const others = steps.filter((step) => isFault(step) && step.fault !== 'outage');
  return others.length + Number(steps.some(({ fault }) => fault === 'outage'));
}

/** Follows the outages of one schedule of a scenario. */
export class OutageInSchedule {
  readonly #down = new Set<string | undefined>();
  readonly #recovered = new Set<string | undefined>();
  #requests = 0;

  /**
   * Whether the request can fail as a part of the current outage. The outage lasts while one of its
   * dependencies is down, and a dependency that has answered again stays up.
   */
  mayStrike(event: Event): boolean {
    const isLasting = this.#down.size > 0 && this.#requests < requestsMax;
    return isLasting && mayBeDown(event) && !this.#recovered.has(event.target);
  }

  add(event: Event, isStruck: boolean): void {
    if (!isStruck) {
      if (mayBeDown(event) && this.#down.delete(event.target)) this.#recovered.add(event.target);
      return;
    }
    if (!this.mayStrike(event)) {
      this.#down.clear();
      this.#recovered.clear();
      this.#requests = 0;
    }
    this.#down.add(event.target);
    this.#requests++;
  }
}

/** An outage of a random run, from the moment at which it is drawn. */
class RandomOutage {
  isOver = false;
  readonly #random: () => number;
  /** For each dependency that has had a request since the outage began, whether it is down. */
  readonly #isDown = new Map<string | undefined, boolean>();
  /** The probability that a further dependency is down too. */
  readonly #spread: number;
  readonly #lastsForCall: boolean;
  readonly #firstStep: number;
  #requestsLeft: number;

  constructor(random: () => number, firstStep: number) {
    this.#random = random;
    this.#firstStep = firstStep;
    this.#spread = random() < odds.totalOutage ? 1 : odds.downInOutage;
    this.#lastsForCall = random() < odds.outageForCall;
    this.#requestsLeft = this.#lastsForCall ? requestsMax : among(random, outageLengths);
  }

  /** `isOwed`: no run has had an outage of this dependency. */
  strikes(event: Event, step: number, isOwed: boolean): boolean {
    const hasBegun = this.#isDown.size > 0;
    this.isOver ||= hasBegun && this.#lastsForCall && event.kind === 'start';
    if (this.isOver || !mayBeDown(event)) return false;
    if (!hasBegun && step < this.#firstStep && !isOwed) return false;
    if (!this.#isDown.has(event.target))
      this.#isDown.set(event.target, !hasBegun || isOwed || this.#random() < this.#spread);
    if (!this.#isDown.get(event.target)) return false;
    this.isOver = --this.#requestsLeft === 0;
    return true;
  }
}

interface OutageSetting {
  readonly random: () => number;
  /** The faults that the run may still have. The inner chooser counts its own here too. */
  readonly faults: { left: number };
  readonly expectedLength: number;
  readonly owedFaults: readonly string[];
}

/**
 * Adds outages to a random chooser. It draws no number until it meets a dependency with that fault,
 * so the runs of other tests stay the same.
 */
export function withOutages(inner: Chooser, setting: OutageSetting): Chooser {
  const { random, faults, expectedLength, owedFaults } = setting;
  let steps = 0;
  let isSerial: boolean | undefined;
  let outage: RandomOutage | undefined;
  /** The faults that are set aside for outages, so that single faults do not use them up first. */
  let reserved = 0;
  const reserve = (): void => {
    for (let chance: number = odds.outage; faults.left > 0 && random() < chance; reserved++) {
      faults.left--;
      chance = odds.furtherOutage;
    }
  };
  const draw = (): RandomOutage | undefined => {
    if (reserved === 0) return undefined;
    reserved--;
    // An early outage is followed by more calls that can show its harm.
    return new RandomOutage(random, steps + random() ** 2 * Math.max(0, expectedLength - steps));
  };
  return {
    gap: () => (isSerial ? undefined : inner.gap()),
    pick(enabled, isWithinTurn) {
      steps++;
      if (isSerial === undefined && enabled.some(mayBeDown)) {
        reserve();
        outage = draw();
        isSerial = outage !== undefined && random() < odds.outageWithoutRace;
      }
      const holdsCalls = isSerial === true && enabled.some(isWaiting);
      const allowed = holdsCalls ? enabled.filter(({ kind }) => kind !== 'start') : enabled;
      const choice = inner.pick(allowed, isWithinTurn);
      if (outage === undefined || choice === undefined || choice.fault !== undefined) return choice;
      const { event } = choice;
      const isOwed = owedFaults.includes(faultName(event.target ?? '', 'outage'));
      const isStruck = outage.strikes(event, steps, isOwed);
      if (outage.isOver) outage = draw();
      return isStruck ? { event, fault: 'outage' } : choice;
    },
  };
}
