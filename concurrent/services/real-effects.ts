/**
 * Stops what a host would do outside the simulation, before it takes effect: a child process, and
 * `node:sqlite` on a file that may have somebody's data. Both write the real disk without
 * `node:fs`.
 */
import { tmpdir } from 'node:os';
import { dirname, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Control } from '../control/control.ts';
import { type AnyFunction, around, methodsOf, replace } from '../control/globals.ts';
import { nodeModule, realProcess } from '../control/real-process.ts';
import { sqliteAdvice } from './databases/sqlite.ts';
import type { World } from './world.ts';

/** Returns the world, if the running code belongs to a host. */
export type InHost = () => World | undefined;

/** The part of `node:sqlite` that is used here. Node 20 has no such module. */
interface Sqlite {
  readonly DatabaseSync: AnyFunction;
  readonly StatementSync: AnyFunction;
}

/** Returns the functions that undo it. */
export function stopChildProcesses(control: Control, inHost: InHost): readonly (() => void)[] {
  const stop = (owner: object, key: string): (() => void) =>
    around(owner, key, (original) => {
      const world = inHost();
      if (world === undefined || control.isLoaderRunning()) return original();
      throw world.refuse(
        'A child process',
        'It was not started, because it could change real files. Start it before the check, or give the host a stand-in.',
      );
    });
  // The test runner may mock the module.
  const { ChildProcess } = realProcess.getBuiltinModule('node:child_process');
  return [
    stop(ChildProcess.prototype, 'spawn'),
    stop(Reflect.get(realProcess, 'binding')('spawn_sync'), 'spawn'),
    ...('execve' in realProcess ? [stop(realProcess, 'execve')] : []),
  ];
}

/** Without Node's warning that the module is experimental, since the test may not use it. */
function loadSqlite(): Sqlite | undefined {
  const restore = replace(realProcess, 'emitWarning', () => {});
  try {
    return realProcess.getBuiltinModule('node:sqlite') as Sqlite | undefined;
  } finally {
    restore();
  }
}

// The test runner may mock the module.
const disk = realProcess.getBuiltinModule('node:fs');

/** The temporary files that were missing or empty when they were first seen. */
const scratchFiles = new Set<string>();

export function isScratch(file: string): boolean {
  const { existsSync, realpathSync, statSync } = disk;
  const path = resolve(file);
  const folder = dirname(path);
  if (!existsSync(folder)) return false;
  const isTemporary = (realpathSync(folder) + sep).startsWith(realpathSync(tmpdir()) + sep);
  if (isTemporary && !statSync(path, { throwIfNoEntry: false })?.size) scratchFiles.add(path);
  return scratchFiles.has(path);
}

export const isMemory = (file: string): boolean =>
  /^(|:memory:|file::memory:.*|file:.*[?&]mode=memory.*)$/.test(file);
/** Statements that open a further file. */
export const opensFile =
  /(^|;)(\s|--.*\n|\/\*([^*]|\*(?!\/))*\*\/)*(attach\b(?!\s*(database)?\s*'(:memory:)?')|vacuum\b[^;]*\binto\b)/i;

/** `file` is undefined if it is not known. */
export function refuseSqlite(world: World, driver: string, file: string | undefined): Error {
  if (file === undefined)
    return world.refuse(
      `${driver} with a further file, or with a handle that Lockstep did not see being opened,`,
      "It was stopped, because it could change a real file. Import 'lockstep/concurrent/setup' first, and let the host itself open ':memory:' and no further file.",
    );
  return world.refuse(
    `${driver} on the real file ${file}`,
    `It was stopped. Let the host open ':memory:', a new file in the temporary folder, or the file as read-only. No race inside SQLite is found. ${sqliteAdvice}`,
  );
}

/**
 * Must be called before the test's `create` opens a file, or that file is not known to have been
 * empty.
 */
export function guardSqlite(control: Control, inHost: InHost): readonly (() => void)[] {
  const sqlite = loadSqlite();
  if (sqlite === undefined) return [];
  const { DatabaseSync, StatementSync } = sqlite;
  const { prepare } = DatabaseSync.prototype;
  /** The file of each connection and statement. It is '' if they cannot change one. */
  const files = new WeakMap<object, string>();
  const fileOf = (database: object): string =>
    files.get(database) ??
    control.outside(() => prepare.call(database, 'pragma database_list').get().file);
  const admit = (file: string | undefined): void => {
    const world = inHost();
    const isOwn = file === '' || (file !== undefined && control.outside(() => isScratch(file)));
    if (world !== undefined && !isOwn) throw refuseSqlite(world, 'node:sqlite', file);
  };
  const guarded = new Proxy(DatabaseSync, {
    construct(real, args, target) {
      const [given, options] = args;
      const name = 'href' in Object(given) ? fileURLToPath(given) : String(given);
      const file = isMemory(name) || options?.readOnly === true ? '' : name;
      if (control.owner !== undefined) admit(file);
      const database = Reflect.construct(real, args, target);
      files.set(database, file);
      return database;
    },
  });
  const exported = Object.entries(sqlite).flatMap(([key, value]) => {
    if (value === DatabaseSync) return [replace(sqlite, key, guarded)];
    if (key !== 'backup') return [];
    return around(sqlite, key, (original) => {
      admit(undefined);
      return original();
    });
  });
  nodeModule.syncBuiltinESMExports();
  return [
    nodeModule.syncBuiltinESMExports,
    ...exported,
    ...methodsOf(DatabaseSync.prototype)
      .filter((key) => !/^(open|close)$/.test(key))
      .map((key) =>
        around(DatabaseSync.prototype, key, (original, database: object, [sql]) => {
          if (control.owner === undefined) return original();
          const file = fileOf(database);
          if (inHost() !== undefined || !files.has(database))
            admit(typeof sql === 'string' && opensFile.test(sql) ? undefined : file);
          files.set(database, file);
          const result = original();
          if (key === 'prepare') files.set(result as object, file);
          return result;
        }),
      ),
    ...['run', 'get', 'all', 'iterate'].map((key) =>
      around(StatementSync.prototype, key, (original, statement: object) => {
        if (inHost() !== undefined) admit(files.get(statement));
        return original();
      }),
    ),
  ];
}
