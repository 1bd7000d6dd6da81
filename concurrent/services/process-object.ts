/**
 * The `process` that a host sees: its own environment, arguments, pid and listeners, signals
 * between hosts, and the ways to end.
 */
import { closeSync } from 'node:fs';
import { constants } from 'node:os';
import type { Control } from '../control/control.ts';
import { type AnyFunction, around, aroundValue } from '../control/globals.ts';
import { uncaught } from '../finding.ts';
import type { HostOptions } from '../options.ts';
import { addKnownSecrets } from '../redaction.ts';
import type { Faults } from './faults.ts';
import { divertSettings, environment } from './process-settings.ts';
import { systemError } from './system-error.ts';
import type { Process, World } from './world.ts';

interface Simulation {
  readonly world: World;
  readonly faults: Faults;
}

/** Above the pids of Linux, so that no real process is meant. */
const firstPid = 5_000_000;
/** What a shell reports for a process that SIGABRT has ended. */
const abortCode = 134;
const processEvents = /^(SIG|exit$|beforeExit$|uncaughtException|unhandledRejection$)/;
const emitterMethods = [
  'on',
  'addListener',
  'prependListener',
  'once',
  'prependOnceListener',
  'off',
  'removeListener',
  'removeAllListeners',
  'listeners',
  'rawListeners',
  'listenerCount',
];

/** Prepares the running process. `file` is that of its program, if it has one. */
export function setUpProcess(simulation: Simulation, env: HostOptions['env'], file?: string): void {
  const { world } = simulation;
  const own = world.process;
  if (env ?? file) own.properties.env = environment(world, env);
  own.handle = (kind, error, promise) => handle(simulation, own, kind, [error, promise]);
  if (file === undefined) return;
  // A test runner's channel to its parent is not the service's.
  Object.assign(own.properties, {
    argv: [process.execPath, file],
    send: undefined,
    exitCode: undefined,
  });
  own.isProgram = true;
}

function handle(
  simulation: Simulation,
  own: Process,
  kind: string,
  [error, promise]: unknown[],
): boolean {
  if (own.exit !== undefined) return true;
  const { world, faults } = simulation;
  const { events } = own;
  const origin = kind === 'unhandled rejection' ? 'unhandledRejection' : 'uncaughtException';
  const event = [origin, 'uncaughtException'].find((one) => events.listenerCount(one) > 0);
  if (event === undefined) return false;
  const finding = uncaught(kind, error);
  own.handled = { error, finding };
  world.note(world.origin(), finding.explain);
  try {
    events.emit(event, error, event === 'uncaughtException' ? origin : promise);
  } catch (thrown) {
    // A handler of rejections often throws, to reach the other handler.
    if (event !== 'uncaughtException')
      return handle(simulation, own, 'uncaught exception', [thrown]);
    return own.exit !== undefined;
  }
  if (own.exit === undefined) faults.onHandled(own, event);
  return true;
}

/** The top level of the running program has thrown, so Node would end it. */
export function failProgram({ process: own }: World, error: unknown): void {
  if (own.handle?.('uncaught exception', error)) return;
  own.handled = { error, finding: uncaught('uncaught exception', error) };
  process.exit(1);
}

/** Packages such as signal-exit learn of an event by replacing `process.emit`. */
function emit({ properties, events }: Process, event: string, ...args: unknown[]): unknown {
  const replaced = properties.emit as AnyFunction | undefined;
  return replaced ? replaced.call(process, event, ...args) : events.emit(event, ...args);
}

/**
 * A program that got a signal, or has set an exit code, ends when it runs out of work. Any other
 * stays, for `host.call`. Returns whether one needs a turn for that.
 */
export function endIdleProgram(simulation: Simulation): boolean {
  const { world } = simulation;
  const { control } = world.parts;
  for (const own of world.processes) {
    const code = Number(own.properties.exitCode ?? 0);
    if (!own.isProgram || !own.isAlive || own.isPaused || !(own.isSignalled || code)) continue;
    const wasDrained = own.isDrained;
    own.isDrained =
      ![...own.handles].some((isActive) => isActive()) &&
      !control.time.hasRef(() => world.process === own);
    if (!own.isDrained) continue;
    const enter = world.bind({ call: 0, process: own });
    const end = (): unknown =>
      wasDrained
        ? exit(simulation, code, { how: `ended with exit code ${code}` })
        : emit(own, 'beforeExit', code);
    control.inTurn(() => enter(end));
    return true;
  }
  return false;
}

/**
 * It throws, because nothing else stops the code that follows. An abrupt end has no `exit` event.
 */
function exit(
  { world, faults }: Simulation,
  code: unknown,
  { how = `called process.exit(${code})`, isAbrupt = false } = {},
): never {
  const own = world.process;
  if (own.exit !== undefined) throw own.exit.error;
  const error = new Error(`${own.machine.name} ${how}`);
  if (!own.isProgram) {
    world.parts.recording.fail(uncaught('exit', error));
    throw error;
  }
  own.exit = { error, isSuccess: Number(code) === 0 };
  world.note(world.origin(), () => `exits with code ${code}`);
  try {
    if (!isAbrupt) emit(own, 'exit', Number(code));
  } finally {
    faults.onExit(own);
  }
  throw error;
}

/** The substitute for an I/O function in this process, given that of the simulation. */
export function programIo(
  own: Process,
  name: string,
  simulated: () => AnyFunction | undefined,
): AnyFunction | undefined {
  // A `catch` or `finally` around `process.exit` must have no effect.
  if (own.exit !== undefined && !own.isAlive) throw own.exit.error;
  return simulated() ?? (own.isProgram && name === 'fs.close' ? closeDevice : undefined);
}

/**
 * The loaders of native addons read /proc, which is real, and do not wait for the file to close.
 */
function closeDevice(descriptor: number, callback: AnyFunction = () => {}): void {
  try {
    closeSync(descriptor);
    setImmediate(callback, null);
  } catch (error) {
    setImmediate(callback, error);
  }
}

/** Signal 0 asks whether a process exists, as the reader of a pid file does. */
function kill({ world, faults }: Simulation, pid: number, given: unknown = 'SIGTERM'): boolean {
  const target = world.processes[pid - firstPid];
  if (!target?.isAlive) throw systemError('kill', 'ESRCH');
  if (given === 0) return true;
  const [name, number] =
    Object.entries(constants.signals).find((one) => one.includes(given as string)) ?? [];
  if (name === undefined || /STOP|TSTP|TT/.test(name)) throw world.refuse(`The signal ${given}`);
  const origin = { ...world.origin(), call: 0, column: undefined, process: target };
  const enter = world.bind(origin);
  const release = target.hold();
  world.step(world.origin(), () =>
    enter(() => {
      release();
      world.note(origin, () => `gets ${name}`);
      faults.onSignal(target);
      const isHandled = name !== 'SIGKILL' && emit(target, name, name, number);
      if (!isHandled && !/CHLD|CONT|PIPE|URG|USR1|WINCH/.test(name)) faults.stop(target);
    }),
  );
  return true;
}

/** Returns the functions that undo it. */
export function divertProcess(
  control: Control,
  run: () => Simulation | undefined,
): readonly (() => void)[] {
  const current = (): Simulation | undefined => control.owner && run();
  const ownProperty = (key: string): (() => void) => {
    const real: Record<string, unknown> = { [key]: Reflect.get(process, key) };
    const owner = (): Record<string, unknown> => {
      const { properties = real } = current()?.world.process ?? {};
      return key in properties ? properties : real;
    };
    const restore = aroundValue(process, key, () => {});
    Object.defineProperty(process, key, {
      get: () => owner()[key],
      set(value) {
        if (key === 'env') addKnownSecrets({ ...value });
        owner()[key] = value;
      },
    });
    return restore;
  };
  return [
    ...divertSettings(() => current()?.world),
    ...['env', 'argv', 'send'].map(ownProperty),
    ...[...emitterMethods, 'emit'].map((key) =>
      around(process, key, (original, self, args) => {
        const own = current()?.world.process;
        const event = String(args[0]);
        // Node emits uncaught errors and warnings in the context of the code that caused them.
        const isOwn =
          key === 'emit' ? !/^(un|warning|rejection|worker|multiple)/.test(event) : true;
        if (!own || !isOwn || !(own.isProgram || processEvents.test(event))) return original();
        const result = (Reflect.get(own.events, key) as AnyFunction).apply(own.events, args);
        return result === own.events ? self : result;
      }),
    ),
    aroundValue(process, 'pid', () => {
      const { world } = current() ?? {};
      const at = world?.processes.indexOf(world.process) ?? -1;
      return at < 0 ? undefined : firstPid + at;
    }),
    around(process, 'kill', (original, _, [pid, signal]) => {
      const simulation = current();
      if (!simulation) return original();
      if (Number(pid) >= firstPid) return kill(simulation, Number(pid), signal);
      // A host may read a real pid file, but no real process runs on it.
      if (simulation.world.process !== simulation.world.test && signal !== 0)
        throw systemError('kill', 'ESRCH');
      return original();
    }),
    around(process, 'exit', (original, _, [code]) =>
      current()
        ? exit(
            current()!,
            code ?? current()!.world.process.properties.exitCode ?? process.exitCode ?? 0,
          )
        : original(),
    ),
    ...['abort', 'reallyExit'].map((key) =>
      around(process, key, (original, _, [given = 0]) => {
        const simulation = current();
        if (!simulation) return original();
        const [code, shown] = key === 'abort' ? [abortCode, ''] : [given, given];
        return exit(simulation, code, { how: `called process.${key}(${shown})`, isAbrupt: true });
      }),
    ),
  ];
}
