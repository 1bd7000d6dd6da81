/**
 * Takes control of the process for one check: time, randomness, uncaught errors and the detection of real I/O. The code
 * under test is whatever descends from `enter`, as tracked by an AsyncLocalStorage.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { seededRandom } from '../../harness/tla/modules/host.ts';
import { areTimersReal, type Escape, watchEscapes } from './escapes.ts';
import { active, interceptGlobals, realProcess } from './globals.ts';
import { randomSubstitutes } from './seeded-random.ts';
import { VirtualTime } from './virtual-time.ts';
import { countTurn } from './watchdog.ts';

/** The call on whose behalf code runs. */
export interface Owner {
  /** 0 for `create`, `always`, `atEnd` and `cleanup`. */
  readonly call: number;
  /** The client's column in the report. */
  readonly column?: number;
}

export const noCall: Owner = { call: 0 };

/** Receives the events of the current run. */
export interface Listener {
  onEscape(found: Escape): void;
  onUncaught(kind: string, error: unknown): void;
}

export class Control {
  readonly time = new VirtualTime();
  readonly #owners = new AsyncLocalStorage<Owner | undefined>();
  readonly #setImmediate = setImmediate;
  readonly #restorers: (() => void)[] = [];
  #random = seededRandom(0);
  #listener: Listener | undefined;

  /** Throws if another check or fake timers already control the process. */
  constructor() {
    if (active.lookup !== undefined) {
      throw new Error(
        'Another check of lockstep/concurrent is still running, and checks share the global timers. ' +
          'Await each check, do not use concurrent tests, and give the tests a timeout that is long enough.',
      );
    }
    if (!areTimersReal()) {
      throw new Error(
        'Fake timers are installed, and Lockstep needs its own. Call vi.useRealTimers(), jest.useRealTimers() or mock.timers.reset() first.',
      );
    }
    this.#restorers.push(
      interceptGlobals(),
      watchEscapes({
        isUnderTest: () => this.owner !== undefined,
        outside: (body) => this.outside(body),
        onEscape: (found) => this.#listener?.onEscape(found),
      }),
      this.#catch('unhandledRejection', 'unhandled rejection'),
      this.#catch('uncaughtException', 'uncaught exception'),
    );
    this.#substitute();
  }

  /** The owner of the running code, or `undefined` if it is not under test. */
  get owner(): Owner | undefined {
    return this.#owners.getStore();
  }

  enter<T>(owner: Owner, body: () => T): T {
    return this.#owners.run(owner, body);
  }

  outside<T>(body: () => T): T {
    return this.#owners.run(undefined, body);
  }

  beginRun(seed: number, listener: Listener): void {
    this.time.reset();
    this.#random = seededRandom(seed);
    this.#listener = listener;
  }

  /** Resolves when all microtasks and `nextTick` callbacks have run, and unhandled rejections have been reported. */
  endOfTurn(): Promise<void> {
    countTurn();
    return new Promise((resolve) => this.#setImmediate(resolve));
  }

  /**
   * Fires the next timer before the turn ends, or with `jumpMillis` all that are due by then. The callback is called from
   * the event loop and not from a microtask, so that `nextTick` has its usual priority.
   */
  fireTimer(jumpMillis?: number): void {
    this.#setImmediate(() => {
      try {
        if (jumpMillis === undefined) this.time.fireNext();
        else this.time.jump(jumpMillis);
      } catch (error) {
        this.#listener?.onUncaught('error in a timer', error);
      }
    });
  }

  /** Waits in real time until the condition holds. Returns false after `millisMax`. */
  async waitUntil(condition: () => boolean, millisMax: number): Promise<boolean> {
    const start = performance.now();
    while (!condition()) {
      const waited = performance.now() - start;
      if (waited > millisMax) return false;
      // A local server answers sooner than the shortest timer fires.
      if (waited > 1) await new Promise((resolve) => setTimeout(resolve, 1));
      await this.endOfTurn();
    }
    return true;
  }

  release(): void {
    for (const restore of this.#restorers.toReversed()) restore();
    active.lookup = undefined;
    this.#owners.disable();
  }

  #substitute(): void {
    const substitutes = { ...this.time.substitutes(), ...randomSubstitutes(() => this.#random()) };
    active.lookup = (name, args) => {
      // A timer is cleared on the clock that created it, whichever code clears it.
      const isVirtual = name.startsWith('clear')
        ? this.time.isVirtual(args[0])
        : this.owner !== undefined;
      return isVirtual ? substitutes[name] : undefined;
    };
  }

  /** Takes over an event of the process. The test runner's listeners would fail the test at the first bad run. */
  #catch(event: string, kind: string): () => void {
    const emitter: NodeJS.EventEmitter = realProcess;
    const others = emitter.rawListeners(event) as (() => void)[];
    const listener = (error: unknown) => {
      this.#listener?.onUncaught(kind, error);
      // After an exception Node needs one more immediate to resume its queues. The one that it sets itself is virtual.
      this.outside(() => this.#setImmediate(() => {}));
    };
    emitter.removeAllListeners(event).on(event, listener);
    return () => {
      emitter.off(event, listener);
      for (const other of others) emitter.on(event, other);
    };
  }
}

/** Runs `body` with control of the process, and restores everything afterwards. */
export async function withControl<T>(body: (control: Control) => Promise<T>): Promise<T> {
  const control = new Control();
  try {
    return await body(control);
  } finally {
    control.release();
  }
}
