/** The clocks that a real node's program reads, in ticks. See `Time` in impl/protocol.ts. */
import type { Time } from '../protocol.ts';

export class RealClock {
  readonly #tickMillis: number;
  readonly #wallOriginMillis: number;
  /** The system's monotonic time at the first reading. */
  #originMillis: number | undefined;
  #monotonic = 0;
  readonly #due = new Map<string, number>();

  constructor(tickMillis: number, wallOriginMillis = 0) {
    this.#tickMillis = tickMillis;
    this.#wallOriginMillis = wallOriginMillis;
  }

  /** The time of the next step. The monotonic clock starts at the first reading. */
  read(): Time {
    const millis = performance.now();
    this.#originMillis ??= millis;
    const elapsed = Math.floor((millis - this.#originMillis) / this.#tickMillis);
    this.#monotonic = Math.max(this.#monotonic, elapsed);
    const wall = Math.floor((Date.now() - this.#wallOriginMillis) / this.#tickMillis);
    return { monotonic: this.#monotonic, wall: Math.max(0, wall) };
  }

  /** Notes a timer that the current step sets. */
  set(timer: string, ticks: number): void {
    this.#due.set(timer, this.#monotonic + Math.ceil(ticks));
  }

  cancel(timer: string): void {
    this.#due.delete(timer);
  }

  /** Advances to the timer's due time, because `setTimeout` may fire a millisecond early. */
  fire(timer: string): void {
    this.#monotonic = Math.max(this.#monotonic, this.#due.get(timer) ?? 0);
    this.#due.delete(timer);
  }
}
