/**
 * Stops a host's calls of native addons, which write the real disk without `node:fs`. An addon may
 * be called if it is known to only compute, or if it is SQLite on a file without anybody's data.
 */
import type { Control } from '../control/control.ts';
import { loadedModules } from '../control/globals.ts';
import {
  isHarmless,
  type OnCall,
  packageNameOf,
  watchAddons,
  watchCalls,
} from '../control/native-calls.ts';
import { nodeRequire, realProcess } from '../control/real-process.ts';
import { isInSqlite } from './databases/sqlite.ts';
import { type InHost, isMemory, isScratch, opensFile, refuseSqlite } from './real-effects.ts';

/** The running check. All copies of this module share it, and only the first watches addons. */
interface Guard {
  check?: { readonly control: Control; readonly inHost: InHost } | undefined;
}

const guardKey = Symbol.for('lockstep.concurrent.addons');
const guard: Guard = Reflect.get(realProcess, guardKey) ?? {};

/** The file of each connection and statement of SQLite. It is '' if a host may use them. */
const files = new WeakMap<object, string>();

/** The file that a new connection could harm, or ''. better-sqlite3 passes `readonly` fourth. */
function fileToOpen([given, , , isReadOnly]: readonly unknown[]): string {
  const file = String(given);
  if (isMemory(file) || isReadOnly === true || /^file:.*[?&]mode=ro(&|$)/.test(file)) return '';
  const isOwn = (): boolean => !/^\w\w+:/.test(file) && isScratch(file);
  return (guard.check?.control.outside(isOwn) ?? isOwn()) ? '' : file;
}

/** A connection that is older than the watch can tell only whether it is in memory. */
function fileOf(handle: unknown): string | undefined {
  const { database = handle } = Object(handle);
  return files.get(handle as object) ?? (Object(database).memory === true ? '' : undefined);
}

/** Follows a file from the connection that opens it to the statements of that connection. */
function sqliteGuard(driver: string): OnCall {
  return ({ name, self, args }) => {
    // These functions only configure the driver.
    if (/^(setErrorConstructor|initialize)$/.test(name)) return undefined;
    const takesSql = /exec|prepare|^Statement$/i.test(name);
    const hasFurtherFile =
      /^backup$/i.test(name) ||
      (takesSql && args.some((sql) => typeof sql === 'string' && opensFile.test(sql)));
    const isOpening = /^(Database|databaseOpen\w*)$/.test(name);
    const ownFile = isOpening ? fileToOpen(args) : fileOf(self ?? args[0]);
    const file = hasFurtherFile ? undefined : ownFile;
    const world = guard.check?.inHost();
    if (world !== undefined && file !== '') throw refuseSqlite(world, driver, file);
    return (result) => {
      if (file !== undefined && Object(result) === result) files.set(result as object, file);
    };
  };
}

function addonGuard(addon: string): OnCall {
  return () => {
    const world = guard.check?.inHost();
    if (world === undefined) return;
    // A package sets up its addon when it is imported, as `lmdb` does with `@lmdb/lmdb-linux-x64`.
    if (world.loading !== undefined && addon.includes(packageNameOf(world.loading))) return;
    throw world.refuse(
      `The native addon ${addon}`,
      'Its call was stopped, because native code could change real files. Give the host a stand-in for it.',
    );
  };
}

function watchAddon(file: string, module: { exports: unknown }): void {
  if (isHarmless(file)) return;
  const guardOf = isInSqlite(file) ? sqliteGuard : addonGuard;
  module.exports = watchCalls(module.exports, guardOf(packageNameOf(file)));
}

/** libsql saves the functions of its addon, so if it was loaded first, its classes are watched. */
function watchLoadedLibsql(): void {
  for (const exports of loadedModules(/node_modules[\\/]libsql[\\/]index\.js$/)) {
    const database = Reflect.construct(exports as () => void, [':memory:']);
    const handles = [database, database.prepare('select 1')];
    database.close();
    for (const handle of handles) watchCalls(Object.getPrototypeOf(handle), sqliteGuard('libsql'));
  }
}

/** Lasts for the life of the process, because a package saves the functions of its addon. */
export function interceptAddons(): void {
  if (guardKey in realProcess) return;
  Object.defineProperty(realProcess, guardKey, { value: guard });
  watchAddons(realProcess, watchAddon);
  watchLoadedLibsql();
  for (const [file, module] of Object.entries(nodeRequire.cache))
    if (file.endsWith('.node')) watchAddon(file, module!);
}

/** Returns the function that undoes it. */
export function guardAddons(control: Control, inHost: InHost): () => void {
  guard.check = { control, inHost };
  return () => {
    guard.check = undefined;
  };
}
