/** The three ways to decide a schedule: at random, by a recorded plan, and exhaustively. */
import type { Test } from '../options.ts';
import { type Choice, type Chooser, defaultEvent, type Step } from '../run/events.ts';
import { among } from './programs.ts';

const gapMax = 9;
/** An effect after an error only does harm if it comes after later calls, so its rank is lowered. */
const lateEffectWeight = 0.2;

/**
 * With ranks, an event draws one priority and keeps it, so one answer can be late for many steps. This is the idea of
 * probabilistic concurrency testing (Burckhardt et al. 2010). Each run draws its own rates of faults and shared turns.
 */
export function randomChooser(
  random: () => number,
  { strategy, microtasks = true, faultsMax = 2 }: Test,
): Chooser {
  const keepsRanks = (strategy ?? among(random, ['ranks', 'ranks', 'uniform'])) === 'ranks';
  const gapRate = microtasks ? among(random, [0, 0.2, 0.6]) : 0;
  const faultRate = among(random, [0.05, 0.2, 0.5]);
  let faultsLeft = faultsMax;
  return {
    gap: () => (random() < gapRate ? Math.floor(random() ** 2 * (gapMax + 1)) : undefined),
    pick(enabled) {
      let event = enabled[0]!;
      for (const other of enabled) {
        if (!keepsRanks || other.rank === undefined)
          other.rank = random() * (other.label.startsWith('l') ? lateEffectWeight : 1);
        if (other.rank > event.rank!) event = other;
      }
      if (!event.faults?.length || faultsLeft === 0 || random() >= faultRate) return { event };
      faultsLeft--;
      return { event, fault: among(random, event.faults) };
    },
  };
}

/**
 * Follows a plan, and then the default schedule. A step that is not enabled is skipped, so a plan still applies after a
 * call has been removed or the code has been fixed.
 */
export function planChooser(plan: readonly Step[]): Chooser {
  let at = 0;
  return {
    gap: () => plan[at]?.gap,
    pick(enabled, isWithinTurn) {
      for (; at < plan.length; at++) {
        const { label, fault } = plan[at]!;
        const event = enabled.find((one) => one.label === label);
        if (event === undefined && isWithinTurn) return undefined;
        if (event === undefined) continue;
        at++;
        return { event, fault: event.faults?.find((one) => one === fault) };
      }
      return isWithinTurn ? undefined : { event: defaultEvent(enabled) };
    },
  };
}

interface Branch {
  /** The labels that were enabled here. */
  readonly labels: string;
  readonly choices: number;
  taken: number;
}

/** Enumerates all schedules of whole turns, depth first. Each run starts from the beginning. */
export class AllSchedules {
  /** Set if the same steps led to different events, in which case the enumeration means nothing. */
  hasDiverged = false;
  readonly #path: Branch[] = [];
  readonly #faultsMax: number;
  #depth = 0;

  constructor({ faultsMax = 1 }: Test) {
    this.#faultsMax = faultsMax;
  }

  /** The chooser of the current schedule. */
  chooser(): Chooser {
    let faultsLeft = this.#faultsMax;
    this.#depth = 0;
    return {
      gap: () => undefined,
      pick: (enabled) => {
        const choices = enabled.flatMap((event): Choice[] => [
          { event },
          ...(faultsLeft > 0 ? (event.faults ?? []) : []).map((fault) => ({ event, fault })),
        ]);
        const labels = enabled.map(({ label }) => label).join();
        this.#path[this.#depth] ??= { labels, choices: choices.length, taken: 0 };
        const branch = this.#path[this.#depth++]!;
        this.hasDiverged ||= branch.labels !== labels || branch.choices !== choices.length;
        const choice = choices[branch.taken] ?? choices[0]!;
        if (choice.fault !== undefined) faultsLeft--;
        return choice;
      },
    };
  }

  /** Moves to the next schedule. Returns false if there is none. */
  advance(): boolean {
    const path = this.#path;
    this.hasDiverged ||= this.#depth < path.length;
    while (path.length > 0 && ++path.at(-1)!.taken === path.at(-1)!.choices) path.pop();
    return path.length > 0;
  }
}
