/**
 * Hosts that are functions share the test's modules, so a module's mutex excludes all of them,
 * which it would not in production. A lock, a queue or a pool shows when one host resumes another,
 * or writes to its connection. A variable of a module shows when it has changed at a restart, or
 * at a request of a test with replicas.
 */
import { promiseHooks } from 'node:v8';
import type { Owner } from '../control/control.ts';
import { callingFile, sourceLine, stackFrames } from '../control/source-line.ts';
import { moduleStateOf } from '../control/variables.ts';
import { unknown } from '../finding.ts';
import type { Process, World } from './world.ts';

type Variables = NonNullable<ReturnType<typeof moduleStateOf>>;

interface Waiter {
  readonly process: Process;
  readonly call: number;
}

/** What the runs of a check have learnt about the variables that a host's function names. */
export interface HostVariables {
  runs: number;
  hasRestarted: boolean;
  /** Reading variables is slow, so restarts and replicas each have a budget of readings. */
  readonly readingsLeft: { restart: number; replicas: number };
  /** The variables that have changed in an earlier run. */
  readonly changed: Set<string>;
}

type Occasion = keyof HostVariables['readingsLeft'];

const readingsMax = { restart: 100, replicas: 300 };
/** A function that names no state, as most do, uses up a budget in this many readings. */
const emptyReadingsMax = 3;
/** After this many runs, the variables are read at the start only of a host that has restarted. */
const firstRuns = 2;

const noInspector =
  "A host that is a function restarts, or has a replica. It may keep state in a module, which Lockstep cannot see without V8's inspector. Start the host from a file, or run a Node that has the inspector.";
const variableAdvice =
  "Create it in the host's function, or start the host from a file. If it stands in for a server or records the run, create it in create.";
const advice =
  "Real processes share no memory, so a lock, queue or pool that these hosts share may hide a race. Start each host from a file, or create that object in the host's function. If it stands in for a server, pass it through env.wrap.";

export class SharedMemory {
  readonly #world: World;
  readonly #earlier: Set<string>;
  readonly #variables: Map<string, HostVariables>;
  /** The text of each function that has started a host. */
  readonly #functions = new Set<string>();
  /** For each replica, a function that compares the variables with their first reading. */
  readonly #replicas: (() => void)[] = [];
  /** The variables that have changed in this run. */
  readonly #changed = new Set<string>();
  /**
   * For each promise that a host has created: its creator, and the other hosts that wait for it.
   */
  readonly #waiters = new Map<object, Waiter[]>();
  /**
   * The work that the test's own file has resumed. That only observes, unless it goes on to make a
   * request.
   */
  readonly #resumed: (Waiter & { readonly text: string })[] = [];
  #hosts = 0;
  #testFile: string | undefined;
  #isFound = false;

  /** `earlier` and `variables`, by the name of a host, are from the previous runs of the check. */
  constructor(world: World, earlier: Set<string>, variables: Map<string, HostVariables>) {
    this.#variables = variables;
    this.#world = world;
    this.#earlier = earlier;
  }

  /** The test declares a host. Returns the function that starts it. */
  watch<T>(name: string, main: () => T): () => T {
    if (++this.#hosts === 2) this.#begin();
    const known = this.#variables.get(name) ?? {
      runs: 0,
      hasRestarted: false,
      readingsLeft: { ...readingsMax },
      changed: new Set(),
    };
    this.#variables.set(name, known);
    if (this.#functions.has(String(main))) this.#watchReplica(known, main);
    this.#functions.add(String(main));
    const mayRestart = known.runs++ < firstRuns || known.hasRestarted;
    const first = mayRestart && known.readingsLeft.restart > 0 ? this.#read(main) : undefined;
    let starts = 0;
    return () => {
      if (++starts === 2) this.#onRestart(name, known, main, first);
      return main();
    };
  }

  #read(main: unknown): Variables | undefined {
    return this.#world.parts.control.outside(() => moduleStateOf(main));
  }

  #onRestart(name: string, known: HostVariables, main: unknown, first?: Variables): void {
    known.hasRestarted = true;
    const restarted = this.#readWithinBudget(known, main, 'restart');
    const variable = this.#changedAgain(known, first, restarted);
    if (variable !== undefined)
      this.#doubt(
        `The variable ${variable} belongs to a module, so it keeps its changes when ${name} crashes. A real crash loses them. ${variableAdvice}`,
      );
  }

  /** A lock has its first value again when the run ends, but is held while a request is made. */
  #watchReplica(known: HostVariables, main: unknown): void {
    let first: Variables | undefined;
    this.#replicas.push(() => {
      const now = this.#readWithinBudget(known, main, 'replicas');
      const variable = this.#changedAgain(known, first, now);
      first ??= now;
      if (variable !== undefined)
        this.#doubt(
          `The variable ${variable} belongs to a module, so the replicas share its changes. Real processes share no memory. ${variableAdvice}`,
        );
    });
  }

  /** Called when `create` has returned, and at each request. */
  compareReplicas(): void {
    const { isCreated, isClosed, doubt } = this.#world.parts.recording;
    if (isCreated && !isClosed && doubt === undefined)
      for (const compare of this.#replicas) compare();
  }

  #readWithinBudget(
    { readingsLeft }: HostVariables,
    main: unknown,
    occasion: Occasion,
  ): Variables | undefined {
    if (readingsLeft[occasion] <= 0) return undefined;
    const variables = this.#read(main);
    if (variables === undefined) this.#doubt(noInspector);
    else
      readingsLeft[occasion] -= variables.size > 0 ? 1 : readingsMax[occasion] / emptyReadingsMax;
    return variables;
  }

  /**
   * A variable that differs between the readings, and has changed in an earlier run too. One that
   * changes in one run only is initialised on first use, and hides nothing.
   */
  #changedAgain(
    { changed }: HostVariables,
    first?: Variables,
    now?: Variables,
  ): string | undefined {
    for (const [name, content] of now ?? []) {
      if (content === (first?.get(name) ?? content) || this.#changed.has(name)) continue;
      if (changed.has(name)) return name;
      changed.add(name);
      this.#changed.add(name);
    }
    return undefined;
  }

  #doubt(text: string): void {
    this.#world.parts.recording.doubt ??= unknown('shared memory', 'shared-memory', text);
  }

  #begin(): void {
    const world = this.#world;
    this.#testFile = world.parts.control.outside(callingFile);
    const stop = promiseHooks.createHook({
      init: (promise, parent) => this.#onPromise(promise, parent),
      settled: (promise) => this.#onSettled(promise),
    });
    world.onEnd.push(() => [stop(), this.#waiters.clear()]);
    world.requests.onRequest = (owner) => this.#onRequest(owner);
    world.onWrite = (owner) => {
      this.compareReplicas();
      if (this.#isForeign(owner)) this.#report(this.#describe('writes to a connection of', owner));
    };
  }

  #onPromise(promise: object, parent: object | undefined): void {
    const { process, call } = (this.#world.parts.control.owner ?? {}) as Partial<Waiter>;
    if (process?.machine.disk === undefined) return;
    const waiter = { process, call: call! };
    this.#waiters.set(promise, [waiter]);
    const others = parent && this.#waiters.get(parent);
    if (others !== undefined && others[0]!.process !== process) others.push(waiter);
  }

  #onSettled(promise: object): void {
    for (const waiter of this.#waiters.get(promise) ?? []) {
      if (!this.#isForeign(waiter.process)) continue;
      const text = this.#describe('settles a promise that resumes', waiter.process);
      const file = this.#world.parts.control.outside(callingFile);
      if (file !== undefined && file === this.#testFile) this.#resumed.push({ ...waiter, text });
      else this.#report(text);
    }
  }

  #onRequest({ process, call }: Owner): void {
    this.compareReplicas();
    const found = this.#resumed.find((one) => one.process === process && one.call === call);
    if (found !== undefined) this.#report(found.text);
  }

  /** Whether the running code belongs to one host, and this process to another. */
  #isForeign(other: Process): boolean {
    const { process, parts } = this.#world;
    if (process === other || this.#isFound || parts.control.imports.isActive) return false;
    const areHosts = [process, other].every(({ isAlive, machine }) => isAlive && machine.disk);
    return areHosts && parts.recording.isCreated && !parts.recording.isClosed;
  }

  #describe(verb: string, other: Process): string {
    const { process, parts } = this.#world;
    const where = sourceLine(parts.control.outside(stackFrames), true);
    return `The host ${process.machine.name} ${verb} ${other.machine.name}${where ? `, at ${where}` : ''}.`;
  }

  /**
   * Hosts may also wait together for a library to initialise. That happens once, so the run is
   * repeated first.
   */
  #report(text: string): void {
    if (this.#isFound) return;
    this.#isFound = true;
    if (this.#earlier.has(text)) this.#doubt(`${text} ${advice}`);
    else this.#world.parts.recording.isCold = true;
    this.#earlier.add(text);
  }
}
