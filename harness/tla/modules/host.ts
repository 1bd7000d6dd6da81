/**
 * The services that built-in operators get from the current run: printing, TLCGet and TLCSet, files
 * and randomness. The engine sets a host before it evaluates. The default host discards output, has
 * no statistics and uses a fixed seed.
 */
import { seededRandom } from '../../lib/random.ts';
import type { Value } from '../values/value.ts';

/** How a file is opened for writing. */
export interface WriteMode {
  /** `always` fails if the file exists, `never` if it does not. */
  readonly create: 'always' | 'ifMissing' | 'never';
  /** `overwrite` starts at the beginning and keeps what lies beyond the new text. */
  readonly existing: 'truncate' | 'append' | 'overwrite';
  readonly makesFolders?: boolean;
}

/** A number, a name that begins with `s:`, or one of TLC's own names such as `level`. */
export type Register = number | string;

/** Whether the specification may store a value under this number or name. */
export function isUserRegister(register: Register): boolean {
  return typeof register === 'number' || register.startsWith('s:');
}

export interface Host {
  /** A line of PrintT or Print. */
  print(text: string): void;
  /**
   * TLCGet; undefined if the register has no value. `isNext`: the formula reads the next state, as
   * it does under a prime.
   */
  get(register: Register, isNext?: boolean): Value | undefined;
  /** TLCExt's `Trace`. Undefined unless a simulation is in a state. */
  trace?(isNext: boolean): Value | undefined;
  /** TLCExt's `CounterExample`. Only a postcondition has it. */
  counterexample?(): Value;
  /** TLCSet: a user's register, or `exit` or `pause`. */
  set(register: Register, value: Value): void;
  /** From 0 (included) to 1 (excluded); from the run's seed. */
  random(): number;
  /** The text of a file that the specification names; undefined if there is none. */
  readFile?(path: string): string | undefined;
  /** The same file without decoding or changed line endings. */
  readBytes?(path: string): Uint8Array | undefined;
  /** Absent unless writing is allowed. */
  writeFile?(path: string, text: string, mode: WriteMode): void;
  /** Adds a line to the remarks of the result. */
  remark?(text: string): void;
  /** Environment variables that the specification may see. */
  environment?(): Readonly<Record<string, string>>;
}

/** A host that stores registers and discards output. */
export function silentHost(seed = 0): Host {
  const registers = new Map<number | string, Value>();
  return {
    print: () => undefined,
    get: (register) => registers.get(register),
    set: (register, value) => void registers.set(register, value),
    random: seededRandom(seed),
  };
}

/**
 * The host in use. It is module state for the same reason as the intern table: generated code calls
 * built-in operators with their TLA+ arguments only.
 */
let current: Host = silentHost();

export function setHost(host: Host): void {
  current = host;
}

export function host(): Host {
  return current;
}

/** Runs `action` with parts of the host replaced. */
export function withHost<Result>(parts: Partial<Host>, action: () => Result): Result {
  const outer = current;
  current = { ...outer, ...parts };
  try {
    return action();
  } finally {
    current = outer;
  }
}

/**
 * For evaluating a formula a second time, as explanations do: files that it wrote are not written
 * again.
 */
export function withoutWrites<Result>(action: () => Result): Result {
  return withHost(current.writeFile === undefined ? {} : { writeFile: () => undefined }, action);
}

/** For taking steps again: they print nothing, and write neither registers nor files. */
export function repeating<Result>(action: () => Result): Result {
  return withoutWrites(() => withHost({ print: () => undefined, set: () => undefined }, action));
}

/** Runs `action` as if the search were in a state on this level. */
export function atLevel<Result>(level: number, action: () => Result): Result {
  const { get } = current;
  return withHost(
    { get: (name, isNext) => (name === 'level' ? level : get(name, isNext)) },
    action,
  );
}
