/** A host writes no real file through an addon. Stand-ins record the calls that reach them. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { simulate } from './support.ts';

let folder = '';
let reached: unknown[] = [];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-addons-'));
  reached = [];
  return () => rmSync(folder, { recursive: true });
});

/** Loads exports as an addon's. The file does not exist, but Lockstep sees them first. */
function load<T>(name: string, exports: T): T {
  const module = { exports };
  expect(() => process.dlopen(module, `/node_modules/${name}/absent.node`)).toThrow();
  return module.exports;
}

const inHost = (main: string | (() => unknown)): Promise<string> =>
  simulate((env) => env.host('api', main));

/** The classes of better-sqlite3's addon. */
function loadSqlite() {
  class Statement {
    run(..._: unknown[]): void {
      reached.push('run');
    }
  }
  class Database {
    constructor(file: string, ..._: unknown[]) {
      reached.push(file);
    }
    prepare(_: string): Statement {
      return new Statement();
    }
    backup(file: string): void {
      reached.push(file);
    }
  }
  return load('better-sqlite3', { Database, Statement, setErrorConstructor() {} });
}

test('a host cannot open or change a real file through an addon of SQLite', async () => {
  const { Database } = loadSqlite();
  const path = join(folder, 'app.db');
  writeFileSync(path, 'data');
  const real = new Database(path);
  const memory = new Database(':memory:');
  const statement = real.prepare('delete from job');
  reached = [];
  for (const main of [
    () => new Database(path),
    () => new Database('/srv/new.db'),
    () => real.prepare('delete from job').run(),
    () => statement.run(),
    () => memory.prepare(`/* copy */ attach '${path}' as app`).run(),
    () => memory.backup(path),
  ])
    expect(await inHost(main)).toMatch(/^\[unknown] better-sqlite3 .*It was stopped.*:memory:/);
  expect(reached).toEqual([]);
});

test("the file of libsql's connection is known from the handle in `this`", async () => {
  const { databaseOpen, databaseExecSync } = load('@libsql/linux-x64-gnu', {
    databaseOpen: (_: string) => ({}),
    databaseExecSync: (sql: string) => reached.push(sql),
  });
  const real = databaseOpen('/srv/app.db');
  const memory = databaseOpen(':memory:');
  expect(await inHost(() => databaseExecSync.call(real, 'drop'))).toMatch(/real file \S*app\.db/);
  expect(reached).toEqual([]);
  expect(await inHost(() => databaseExecSync.call(memory, 'drop'))).toBe('[ok]');
});

test('a host may use SQLite in memory, read-only, or in a new temporary file', async () => {
  const addon = loadSqlite();
  const path = join(folder, 'new.db');
  const seeded = new addon.Database(path);
  writeFileSync(path, 'the schema');
  const result = await inHost(() => {
    addon.setErrorConstructor();
    new addon.Database(':memory:').prepare('insert').run('attach a photo');
    new addon.Database('app.db', 'app.db', false, true).prepare('select').run();
    new addon.Database(path).prepare('insert').run();
    seeded.prepare('insert').run();
  });
  expect(result).toBe('[ok]');
  expect(seeded.constructor).toBe(addon.Database);
});

test('a host may call only an addon that is known to compute, and create may call any', async () => {
  const level = load('classic-level', { put: () => reached.push('put') });
  const argon2 = load('@node-rs/argon2-linux-x64-gnu', { hash: () => '#' });
  expect(await inHost(() => level.put())).toMatch(/^\[unknown] The native addon classic-level/);
  expect(reached).toEqual([]);
  const result = await simulate(async (env) => {
    await env.host('api', () => argon2.hash());
    level.put();
  });
  expect(result).toBe('[ok]');
});

test('a package may set up its addon while a host imports it', async () => {
  const lmdb = join(folder, 'node_modules', 'lmdb');
  mkdirSync(lmdb, { recursive: true });
  const addon = join(lmdb, 'lmdb.node');
  const server = join(folder, 'server.cjs');
  const { cache } = createRequire(import.meta.url);
  const exports = load('@lmdb/lmdb-linux-x64', { setUp() {}, open: () => reached.push('open') });
  cache[addon] = { exports, loaded: true } as NodeJS.Module;
  onTestFinished(() => void Reflect.deleteProperty(cache, addon));
  writeFileSync(addon, '');
  writeFileSync(join(lmdb, 'index.js'), `(module.exports = require('./lmdb.node')).setUp()`);
  writeFileSync(server, `require('lmdb')`);
  expect(await inHost(server)).toBe('[ok]');
  writeFileSync(server, `require('lmdb').open()`);
  expect(await inHost(server)).toMatch(/^\[unknown] The native addon @lmdb/);
  expect(reached).toEqual([]);
});
