/**
 * The fault schedule of every test drive: quiet periods alternate with faults, and the end of the
 * run has none.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Fault } from '../../harness/consistency/api.ts';

/**
 * The final fraction of a run has no faults, to check that writes acknowledged under faults can
 * still be read.
 */
export const faultFreeFraction = 0.2;

const words = {
  killed: 'killed',
  paused: 'paused',
  cutOff: 'partitioned',
  diskFailed: 'disk failed',
} as const;

export type FaultKind = keyof typeof words;
export type NemesisFault = Fault & { readonly kind: FaultKind };

/** A minimum and a maximum. */
export type Range = readonly [number, number];

export function between([least, most]: Range): number {
  return least + Math.random() * (most - least);
}

export function oneOf<T>(items: readonly T[]): T | undefined {
  return items[Math.floor(Math.random() * items.length)];
}

export class FaultSchedule {
  readonly #faults: NemesisFault[] = [];
  readonly #ending = new AbortController();

  get faults(): readonly NemesisFault[] {
    return this.#faults;
  }

  get isOver(): boolean {
    return this.#ending.signal.aborted;
  }

  /**
   * Calls `inject` after each quiet period, until `end`. It must resolve after its fault has
   * healed.
   */
  async run(quietMillis: Range, inject: () => Promise<unknown>): Promise<void> {
    for (await this.wait(quietMillis); !this.isOver; await this.wait(quietMillis)) await inject();
  }

  /** Waits for a random time, or until `end`. */
  async wait(millis: Range): Promise<void> {
    await sleep(between(millis), undefined, { signal: this.#ending.signal }).catch(() => {});
  }

  /**
   * Records that a fault begins. The returned function records its end. `position` reads the
   * history's clock.
   */
  begin(kind: FaultKind, node: string, position: () => number): () => void {
    const fault = { kind, label: `${node} ${words[kind]}`, from: position(), to: null };
    const index = this.#faults.push(fault) - 1;
    return () => {
      this.#faults[index] = { ...fault, to: position() };
    };
  }

  end(): void {
    this.#ending.abort();
  }
}
