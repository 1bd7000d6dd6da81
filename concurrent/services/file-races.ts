/**
 * Real processes run in parallel, but nothing can stop a host between two synchronous calls. So a
 * disk that hosts share is watched for adjacent steps that could have overlapped. If the second
 * conflicts with two system calls of the first, and no lock file protects them, it could have
 * fallen between those. That order cannot be run, so the check cannot end in `ok`.
 */
import fs from 'node:fs';
import { basename, dirname, sep } from 'node:path';
import { sourceLine, stackFrames, withoutOwn } from '../control/source-line.ts';
import { unknown } from '../finding.ts';
import type { Disk, Watcher } from './disk.ts';
import { excerpt, type Process, type World } from './world.ts';

interface Access {
  readonly path: string;
  /**
   * Whether the path exists, which file it names, the bytes of that file, or the names in a folder.
   */
  readonly aspect: 'existence' | 'identity' | 'content' | 'entries';
  readonly isWrite: boolean;
  /** Two such accesses do not conflict, as when both append whole lines. */
  readonly commutes?: boolean;
  /** It also applies to everything below the path. */
  readonly isDeep?: boolean;
}

/** A path that a process has created exclusively, until it is removed. */
interface Lock {
  readonly path: string;
  readonly holder: Process;
}

interface SystemCall {
  readonly name: string;
  readonly accesses: readonly Access[];
  readonly locks: readonly Lock[];
  readonly stack: string;
}

/** The system calls of one process in one step. */
interface Section {
  readonly process: Process;
  readonly step: number;
  readonly millis: number;
  readonly calls: SystemCall[];
}

interface Settings {
  /**
   * The stacks of the reads that some run of the check has followed with a write, in the same step.
   */
  readonly deciding: Set<string>;
  /** Whether a host may be so slow that a later timer fires meanwhile. */
  readonly allowsDelays: boolean;
}

const { O_APPEND, O_CREAT, O_EXCL, O_TRUNC } = fs.constants;
const newline = 10;

const read = (path: string, ...aspects: readonly Access['aspect'][]): Access[] =>
  aspects.map((aspect) => ({ path, aspect, isWrite: false }));
const write = (path: string, aspect: Access['aspect'], commutes = false): Access[] => [
  { path, aspect, isWrite: true, commutes },
];
const createOrRemove = (path: string, commutes = false): Access[] => [
  ...write(path, 'existence', commutes),
  ...write(dirname(path), 'entries', true),
];
const deep = (access: Access): Access => ({ ...access, isDeep: true });
const covers = ({ path, isDeep }: Pick<Access, 'path' | 'isDeep'>, other: Access): boolean =>
  path === other.path || (isDeep === true && other.path.startsWith(path + sep));
const isSame = (one: Access, other: Access): boolean =>
  one.aspect === other.aspect && (covers(one, other) || covers(other, one));

function opening(path: string, flags: number, existed: boolean): readonly Access[] {
  const commutes = (flags & (O_CREAT | O_EXCL)) === O_CREAT;
  if (!existed) return createOrRemove(path, commutes);
  return [
    { path, aspect: 'existence', isWrite: false, commutes },
    ...read(path, 'identity'),
    ...(flags & O_TRUNC ? write(path, 'content') : []),
  ];
}

export class FileRaces implements Watcher {
  readonly #world: World;
  readonly #disk: Disk;
  readonly #settings: Settings;
  readonly #locks = new Map<string, Lock>();
  #previous: Section | undefined;
  #current: Section | undefined;
  /**
   * The first call of the previous section with which the current one conflicts, without a common
   * lock and with one.
   */
  #conflicts: { unlocked?: SystemCall; locked?: SystemCall } = {};

  constructor(world: World, disk: Disk, settings: Settings) {
    this.#world = world;
    this.#disk = disk;
    this.#settings = settings;
  }

  watch(name: string, args: readonly unknown[], perform: () => unknown): unknown {
    const disk = this.#disk;
    const given = args[Number(/^(rename|copyFile|cp|link|symlink)$/.test(name))];
    const path = typeof given === 'number' ? disk.pathOf(given) : String(given);
    if (path === undefined || /^(close|f(data)?sync|mkdtemp)$/.test(name)) return perform();
    if (name === 'mkdir' && Object(args[1]).recursive) {
      this.#add(name, [{ path, aspect: 'existence', isWrite: false, commutes: true }]);
      return perform();
    }
    const existed = disk.has(path);
    let result: unknown;
    try {
      result = perform();
    } catch (error) {
      this.#add(
        name,
        [path, String(args[0])].flatMap((one) => read(one, 'existence')),
      );
      throw error;
    }
    const flags = disk.flagsOf(name === 'open' ? result : given);
    if (name === 'open' ? flags & O_EXCL : /^(mkdir|link|symlink)$/.test(name))
      this.#locks.set(path, { path, holder: this.#world.process });
    const accesses =
      name === 'open'
        ? opening(path, flags, existed)
        : this.#accesses(name, args, { path, existed });
    const isOfTree = /^(rm|rename|cp)$/.test(name);
    this.#add(
      name,
      accesses.map((one) => (isOfTree && one.aspect !== 'entries' ? deep(one) : one)),
    );
    // A copy empties its target, and then fills it.
    if (/^(copyFile|cp)$/.test(name)) this.#add('write', write(path, 'content').map(deep));
    if (/^(unlink|rm|rmdir|rename)$/.test(name)) this.#locks.delete(String(args[0]));
    return result;
  }

  #accesses(
    name: string,
    [first, data]: readonly unknown[],
    { path, existed }: { path: string; existed: boolean },
  ): readonly Access[] {
    const change = existed === this.#disk.has(path) ? [] : createOrRemove(path);
    if (name === 'rename')
      return [...createOrRemove(String(first)), ...change, ...write(path, 'identity')];
    if (/^(copyFile|cp)$/.test(name))
      return [
        ...read(String(first), 'existence', 'identity', 'content'),
        ...change,
        ...write(path, 'content'),
      ];
    if (change.length > 0) return change;
    if (/^(read|open)dir$/.test(name))
      return [
        ...read(path, 'existence'),
        { path, aspect: 'entries', isWrite: false, isDeep: Object(data).recursive },
      ];
    if (/^(l?stat|readlink)$/.test(name)) return read(path, 'existence', 'identity', 'content');
    if (/^(read|fstat)/.test(name)) return read(path, 'content');
    if (!/write|truncate|utimes/.test(name)) return read(path, 'existence');
    const isLine = ['\n', newline].includes(Object(data).at?.(-1));
    return write(path, 'content', isLine && (this.#disk.flagsOf(first) & O_APPEND) !== 0);
  }

  #add(name: string, accesses: readonly Access[]): void {
    const { process, parts } = this.#world;
    if (!parts.scheduler.isChoosing || parts.recording.doubt !== undefined) return;
    const frames = withoutOwn(parts.control.outside(stackFrames));
    const call = {
      name,
      accesses,
      locks: [...this.#locks.values()].filter(({ holder }) => holder === process),
      stack: frames.filter((frame) => !/^\s*at async |[( ]node:/.test(frame)).join('\n'),
    };
    const { calls } = this.#section();
    for (const written of accesses.filter(({ isWrite }) => isWrite))
      for (const { accesses: earlier, stack } of calls)
        if (
          stack !== '' &&
          stack !== call.stack &&
          earlier.some((one) => !one.isWrite && !one.commutes && isSame(one, written))
        )
          this.#settings.deciding.add(stack);
    calls.push(call);
    this.#compare(call);
  }

  /**
   * The section of the running code. The previous one is kept only if this step did not have to
   * wait for it.
   */
  #section(): Section {
    const { process, parts } = this.#world;
    const { step, elapsed, waitingSince } = parts.control.time;
    const last = this.#current;
    if (last?.process === process && last.step === step) return last;
    const isConcurrent =
      last?.step === step - 1 &&
      last.process !== process &&
      waitingSince < last.step &&
      (this.#settings.allowsDelays || elapsed - last.millis <= 1);
    this.#previous = isConcurrent ? last : undefined;
    this.#conflicts = {};
    this.#current = { process, step, millis: elapsed, calls: [] };
    return this.#current;
  }

  #compare(call: SystemCall): void {
    const { calls = [], process } = this.#previous ?? {};
    // Earlier in the other step, a deciding read would have seen the old state, and might have led
    // to a write.
    const mayWrite = (access: Access): boolean =>
      access.isWrite ||
      (this.#settings.deciding.has(call.stack) &&
        calls.some(({ accesses }) => accesses.some((one) => one.isWrite && isSame(one, access))));
    for (const other of calls) {
      const common = other.locks.filter(({ path }) => call.locks.some((own) => own.path === path));
      const shared = other.accesses.find(
        (one) =>
          !common.some(({ path }) => covers({ path, isDeep: true }, one)) &&
          call.accesses.some(
            (own) =>
              isSame(one, own) && !(one.commutes && own.commutes) && (one.isWrite || mayWrite(own)),
          ),
      );
      if (shared === undefined) continue;
      const kind = common.length > 0 ? 'locked' : 'unlocked';
      this.#conflicts[kind] ??= other;
      const conflict = this.#conflicts[kind];
      // A lock protects two calls only if it was not released between them.
      if (conflict === other || common.some((lock) => conflict.locks.includes(lock))) continue;
      const [first, second] = calls
        .filter((one) => one === other || one === conflict)
        .map(describe);
      this.#world.parts.recording.doubt ??= unknown(
        'not simulated',
        'indivisible-step',
        `The host ${this.#world.process.machine.name} could use ${excerpt(basename(shared.path))} between two synchronous calls of ${process!.machine.name}, ${first} and ${second}. ` +
          `Lockstep cannot run that order. ${/^(copyFile|cp)$/.test(conflict.name) ? 'Copy to a new name and rename it' : 'Use node:fs/promises there'}, or hold a lock around both.`,
      );
    }
  }
}

function describe({ name, stack }: SystemCall): string {
  const where = sourceLine(stack.split('\n'));
  return where === undefined ? name : `${name} at ${where}`;
}
