/** A host: a function that starts the user's code, and the processes that have run it. */
import { noCall } from '../control/control.ts';
import { type Machine, Process, type World } from './world.ts';

/** The `code` of the error with which a call into a crashed host ends. */
export const hostDown = 'EHOSTDOWN';

export class HostProcesses<T> {
  /** Whether the scheduler has crashed the host, and will restart it. */
  willRestart = false;
  readonly #world: World;
  readonly #machine: Machine;
  readonly #main: () => T | PromiseLike<T>;
  readonly #waiting: (() => void)[] = [];
  #process: Process | undefined;
  #started: { readonly app: T } | undefined;

  constructor(world: World, machine: Machine, main: () => T | PromiseLike<T>) {
    this.#world = world;
    this.#machine = machine;
    this.#main = main;
  }

  get app(): T | undefined {
    return this.#started?.app;
  }

  get isRunning(): boolean {
    return this.#process !== undefined;
  }

  get isPaused(): boolean {
    return this.#process?.isPaused === true;
  }

  set isPaused(isPaused: boolean) {
    if (this.#process !== undefined) this.#process.isPaused = isPaused;
    this.#wake();
  }

  get isStarting(): boolean {
    return this.isRunning && this.#started === undefined;
  }

  async start(): Promise<void> {
    const process = new Process(this.#machine);
    this.#process = process;
    this.#world.processes.push(process);
    this.willRestart = false;
    this.#world.onEnd.push(() => Object.assign(process, { isAlive: false }));
    const app = await this.#world.parts.control
      .enter(noCall, () => this.#enter(process, this.#main))
      // A script, such as a migration, may end before it has started anything.
      .catch((error) => (process.exit?.isSuccess ? (undefined as T) : Promise.reject(error)));
    if (process.isAlive) {
      this.#started = { app };
      this.#world.crashed.delete(this.#machine);
    }
    this.#wake();
  }

  crash(): void {
    this.#world.crashed.add(this.#machine);
    this.#process?.crash();
    this.#process = undefined;
    this.#started = undefined;
    this.#wake();
  }

  async call<R>(body: (app: T) => R | PromiseLike<R>): Promise<R> {
    while (this.isStarting || this.willRestart || this.isPaused)
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
    if (this.#process === undefined) throw this.#error('is down');
    return this.#enter(this.#process, () => body(this.app as T));
  }

  #wake(): void {
    for (const resume of this.#waiting.splice(0)) this.#world.parts.control.outside(resume);
  }

  #error(what: string): Error {
    return Object.assign(new Error(`${this.#machine.name} ${what}`), { code: hostDown });
  }

  #enter<R>(process: Process, body: () => R | PromiseLike<R>): Promise<R> {
    const { control } = this.#world.parts;
    const { call, column } = control.owner ?? noCall;
    // The caller may be another host, so the answer comes from neither. See shared-memory.ts.
    const between = (answer: () => unknown): void => void control.enter({ call, column }, answer);
    const settle =
      <V>(answer: (value: V) => void) =>
      (value: V): void => {
        process.noteActivity();
        answer(value);
      };
    return new Promise((resolve, reject) => {
      const onCrash = (): void =>
        between(() =>
          reject(this.#error(process.exit ? `exited: ${process.exit.error.message}` : 'crashed')),
        );
      process.onCrash.add(onCrash);
      const release = this.isStarting ? undefined : process.hold();
      process.noteActivity();
      const result = control.enter({ ...(control.owner ?? noCall), process }, async () => body());
      between(() =>
        result
          .then(settle(resolve), settle(reject))
          .finally(() => process.onCrash.delete(onCrash))
          .finally(release),
      );
    });
  }
}
