/**
 * Takes control of the process for one check: time, randomness, uncaught errors and the detection
 * of real I/O. The code under test is whatever descends from `enter`, as tracked by an
 * AsyncLocalStorage.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { seededRandom } from '../../harness/lib/random.ts';
import { readKnownSecrets } from '../redaction.ts';
import { derivationSubstitutes, interceptComputations } from './computations.ts';
import { areTimersReal, type Escape, watchEscapes } from './escapes.ts';
import { active, aroundValue, interceptGlobals, type Lookup } from './globals.ts';
import { Imports, isLoader } from './imports.ts';
import { interceptLogs, type Log, logSubstitute } from './logs.ts';
import { realProcess } from './real-process.ts';
import { randomSubstitutes } from './seeded-random.ts';
import { sourceLine, stackFrames, withoutOwn } from './source-line.ts';
import { VirtualTime } from './virtual-time.ts';
import { countTurn } from './watchdog.ts';

const importMillisMax = 30_000;

/** A simulated process. */
export interface Life {
  readonly isAlive: boolean;
  readonly isPaused: boolean;
  /** False for the process of the code that is in no host. */
  readonly isHost: boolean;
  /** Whether it runs a file, with its own modules. */
  readonly isProgram: boolean;
  readonly onCrash: Set<() => void>;
  /**
   * It runs again, or has a visible effect, so a crash can no longer undo its earlier writes to
   * connections.
   */
  noteActivity(): void;
  /** Offers an uncaught error to the process's own handlers, and returns whether they took it. */
  readonly handle?: ((kind: string, error: unknown, promise?: unknown) => boolean) | undefined;
}

/** The call on whose behalf code runs. */
export interface Owner {
  /** 0 for `create`, `always`, `atEnd` and `cleanup`. */
  readonly call: number;
  /** The client's column in the report. */
  readonly column?: number | undefined;
  readonly process?: Life;
}

export const noCall: Owner = { call: 0 };

/** Receives the events of the current run. */
export interface Listener {
  onEscape(found: Escape): void;
  onUncaught(kind: string, error: unknown): void;
  onNextTick?(): void;
}

export class Control {
  readonly time = new VirtualTime();
  /** The real time when the check began, rounded up to a second. */
  readonly today = 1000 * Math.ceil(Date.now() / 1000);
  /** The substitutes for I/O, once a run has hosts or databases. */
  lookupIo: Lookup | undefined;
  readonly imports = new Imports(() => this.owner !== undefined && this.isLoaderRunning());
  /** Set if the current run holds its logs back. */
  logs: Log[] | undefined;
  /** The runs that have begun. */
  runCount = 0;
  /** Real work that ends the check. */
  readonly finishers: (() => Promise<unknown>)[] = [];
  /** The work on the thread pool that the current turn has started. */
  readonly #computations: Promise<() => void>[] = [];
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
    const context = {
      isUnderTest: () => this.owner !== undefined,
      isInProgram: () => this.owner?.process?.isProgram === true,
      outside: this.outside.bind(this),
    };
    this.#restorers.push(
      interceptGlobals(),
      aroundValue(performance, 'timeOrigin', () => this.owner && this.time.origin),
      ...interceptComputations({ ...context, extendTurn: (work) => this.#computations.push(work) }),
      ...interceptLogs({ ...context, heldLogs: () => this.owner && this.logs }),
      watchEscapes({
        ...context,
        onEscape: (found) => this.#listener?.onEscape(found),
        onNextTick: () => this.#listener?.onNextTick?.(),
        isImport: (frames) => this.imports.claims(withoutOwn(frames)),
      }),
      () => this.imports.end(),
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

  /** Calls a function whose clocks stand still at this virtual time. */
  atTime<T>(millis: number, body: () => T): { value: T; readsClock: boolean } {
    const { time } = this;
    const { stoppedAt, onRead } = time;
    let readsClock = false;
    time.stoppedAt = millis;
    time.onRead = () => {
      readsClock = true;
    };
    try {
      return { value: this.enter(noCall, body), readsClock };
    } finally {
      Object.assign(time, { stoppedAt, onRead });
    }
  }

  /**
   * Calls back the running process. Further up the stack, it is no longer known whose handlers an
   * error belongs to.
   */
  callBack(body: () => unknown): void {
    try {
      body();
    } catch (error) {
      if (!this.owner?.process?.handle?.('uncaught exception', error)) throw error;
    }
  }

  /** `epoch`: the time at which the run starts, if it is not the usual one. */
  beginRun(seed: number, listener: Listener, epoch?: number): void {
    this.runCount++;
    this.time.reset(epoch);
    this.logs = undefined;
    this.#random = seededRandom(seed);
    this.#listener = listener;
  }

  /**
   * Resolves when all microtasks and `nextTick` callbacks have run, and unhandled rejections have
   * been reported.
   */
  endOfTurn(): Promise<void> {
    countTurn();
    return new Promise((resolve) =>
      this.#setImmediate(() =>
        resolve(
          this.imports.isActive || this.#computations.length > 0 ? this.#finishWork() : undefined,
        ),
      ),
    );
  }

  /**
   * Calls `body` before the turn ends, from the event loop and not from a microtask, so that
   * `nextTick` has its usual priority.
   */
  inTurn(body: () => void, kindOfError = 'uncaught exception'): void {
    this.#setImmediate(() => {
      try {
        body();
      } catch (error) {
        this.#listener?.onUncaught(kindOfError, error);
      }
    });
  }

  fireTimer(): void {
    const isPaused = () => this.owner?.process?.isPaused === true;
    this.inTurn(() => this.time.fireNext(isPaused), 'error in a timer');
  }

  isLoaderRunning(): boolean {
    return isLoader(withoutOwn(this.outside(stackFrames)));
  }

  reportEscape(found: Escape): void {
    this.#listener?.onEscape(found);
  }

  /** The code uses something that belongs to a process which has ended. */
  reportStale(type: string): void {
    if (this.owner === undefined || this.owner.process?.isAlive === false) return;
    const where = sourceLine(this.outside(stackFrames), true);
    const text = `${type} of an earlier run or of a crashed host is used at ${where}. Create clients and pools in create or in the host's function, not in a module.`;
    this.#listener?.onEscape({ type, text, reasonCode: 'outside-work', isFatal: true });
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

  onRelease(...restorers: readonly (() => void)[]): void {
    this.#restorers.push(...restorers);
  }

  release(): void {
    for (const restore of this.#restorers.toReversed()) restore();
    active.lookup = undefined;
    this.#owners.disable();
  }

  async #finishWork(): Promise<void> {
    const deadline = performance.now() + importMillisMax;
    while (!this.imports.isIdle && performance.now() < deadline) {
      countTurn();
      await new Promise((resolve) => setTimeout(resolve, 1));
    }
    if (!this.imports.isIdle) {
      const text =
        'A dynamic import did not finish. If the module awaits I/O or a timer, import it before the check.';
      this.#listener?.onEscape({ type: 'import', text, reasonCode: 'outside-work', isFatal: true });
    }
    this.imports.end();
    for (const work of this.#computations.splice(0)) (await work)();
    return this.endOfTurn();
  }

  #substitute(): void {
    const substitutes = {
      ...this.time.substitutes(),
      ...derivationSubstitutes(this.outside.bind(this)),
      ...randomSubstitutes(() => this.#random()),
    };
    active.lookup = (name, args) => {
      // A timer is cleared on the clock that created it, whichever code clears it.
      const isVirtual = name.startsWith('clear')
        ? this.time.isVirtual(args[0])
        : this.owner !== undefined;
      if (name.startsWith('set') && this.owner?.process?.handle && typeof args[0] === 'function')
        return (callback, ...rest) => {
          const guarded = (...given: unknown[]) =>
            this.callBack(() => callback.apply(timer, given));
          const timer: unknown = substitutes[name]!(guarded, ...rest);
          return timer;
        };
      if (!isVirtual) return undefined;
      return substitutes[name] ?? logSubstitute(name, args) ?? this.lookupIo?.(name, args);
    };
  }

  /**
   * Takes over an event of the process. The test runner's listeners would fail the test at the
   * first bad run.
   */
  #catch(event: string, kind: string): () => void {
    const emitter: NodeJS.EventEmitter = realProcess;
    const others = emitter.rawListeners(event) as (() => void)[];
    const listener = (error: unknown, promise: unknown) => {
      if (!this.owner?.process?.handle?.(kind, error, promise))
        this.#listener?.onUncaught(kind, error);
      // After an exception Node needs one more immediate to resume its queues. The one that it sets
      // itself is virtual.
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
  readKnownSecrets();
  try {
    return await body(control);
  } finally {
    control.release();
    for (const finish of control.finishers) await finish();
  }
}
