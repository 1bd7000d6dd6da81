/**
 * Named timers, in ticks of real time. Each gets up to 10 % of random jitter. Otherwise nodes that
 * were started together would act in step, and split the vote in one election after another.
 */

export interface Timers {
  /** Sets the timer, or resets it if it is set. */
  set(timer: string, ticks: number): void;
  cancel(timer: string): void;
  close(): void;
}

/** The longest delay that setTimeout supports. */
const millisMax = 2 ** 31 - 1;

/**
 * A timer of 0 does not use setTimeout, whose least delay would allow only 1,000 in a row a second.
 */
function after(millis: number, fire: () => void): () => void {
  if (millis === 0) {
    const immediate = setImmediate(fire);
    return () => clearImmediate(immediate);
  }
  const timeout = setTimeout(fire, millis);
  return () => clearTimeout(timeout);
}

/** `onTimeout` is called when a timer fires. The timer is then no longer set. */
export function realTimers(tickMillis: number, onTimeout: (timer: string) => void): Timers {
  /** The function that stops each timer. */
  const set = new Map<string, () => void>();
  const cancel = (timer: string): void => {
    set.get(timer)?.();
    set.delete(timer);
  };
  return {
    set(timer, ticks) {
      cancel(timer);
      const millis = Math.min(millisMax, ticks * tickMillis * (1 + Math.random() / 10));
      const fire = (): void => {
        set.delete(timer);
        onTimeout(timer);
      };
      set.set(timer, after(millis, fire));
    },
    cancel,
    close() {
      for (const timer of [...set.keys()]) cancel(timer);
    },
  };
}
