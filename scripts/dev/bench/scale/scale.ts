/**
 * `npm run bench -- scale`: the processor time and the peak memory of commands on an input, and on
 * one that is ten times as large. Needs /proc, which only Linux has.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createConnection } from 'mysql2/promise';
import { temporary, temporaryFolder } from '../../../command/evidence.ts';
import { count, plural, print } from '../../../command/output.ts';
import { removeOwned } from '../../../command/owned-path.ts';
import { root } from '../../../repository.ts';
import { LspClient } from '../../lsp-client.ts';
import {
  type Database,
  findServer,
  isInstalled,
  mysqlServers,
  startMongo,
  startPostgres,
} from '../databases.ts';
import { processorSeconds, timedNode } from '../timed.ts';

const lockstep = join(root, 'bin', 'lockstep.js');
const service = fileURLToPath(new URL('service.js', import.meta.url));

type Case = (folder: string, factor: number) => Promise<void>;

export async function benchScale(selected: (name: string) => boolean): Promise<void> {
  const cases = { validate: growingSet, replay: longEventList, lsp: unknownNames };
  for (const [name, one] of Object.entries(cases))
    if (selected(`scale-${name}`)) await atBothSizes(one);
  const servers = [
    { name: 'PostgreSQL', isPresent: isInstalled('initdb'), start: startPostgres },
    ...mysqlServers,
    { name: 'MongoDB', isPresent: findServer('mongod') !== undefined, start: startMongo },
  ];
  for (const { name, isPresent, start } of servers) {
    if (!selected(`scale-race-${name}`)) continue;
    if (isPresent) await raceOn(name, await start());
    else print(`${name} is not installed`);
  }
}

async function atBothSizes(one: Case): Promise<void> {
  for (const factor of [1, 10]) {
    const folder = temporaryFolder('bench');
    await one(folder, factor).finally(() => removeOwned(folder, temporary));
  }
}

/** The seconds include the children of the command, and the memory does not. */
async function measure(title: string, words: readonly string[], folder: string): Promise<void> {
  const before = processorSeconds('self').ofEndedChildren;
  const { exitCode, output, peakBytes = 0 } = await timedNode([lockstep, ...words], folder);
  if (exitCode !== 0) throw new Error(`${title}: exit code ${exitCode}\n${output}`);
  print(`${title}: ${secondsSince(before)}, ${count(Math.round(peakBytes / 2 ** 20))} MB`);
}

function secondsSince(before: number): string {
  return `${(processorSeconds('self').ofEndedChildren - before).toFixed(1)} s`;
}

async function raceOn(server: string, database: Database): Promise<void> {
  const url = await testDatabaseIn(database);
  const race = async (folder: string, rows: number, bytes: number, routes: number) => {
    await timedNode([service, url, 'fill', String(rows), String(bytes)], folder);
    const title = `race on ${server}, ${plural(routes, 'route')}, ${count(rows)} rows of ${count(bytes)} bytes`;
    const test = [process.execPath, service, url, 'test', String(routes)];
    await measure(title, ['race', '--', ...test], folder);
  };
  try {
    await atBothSizes((folder, factor) => race(folder, 6 * factor, 1_000_000, 1));
    await atBothSizes((folder, factor) => race(folder, 2000 * factor, 64, 10));
  } finally {
    await database.close();
  }
}

/** Lockstep races only in a database that is marked as a test's, or whose name says so. */
async function testDatabaseIn({ url }: Database): Promise<string> {
  if (url.startsWith('postgres:')) return url;
  if (url.startsWith('mysql:')) {
    const connection = await createConnection(url);
    await connection.query('create database bench_test').finally(() => connection.end());
  }
  return url.replace(/\w+$/, 'bench_test');
}

async function growingSet(folder: string, factor: number): Promise<void> {
  const module = String.raw`---- MODULE Orders ----
EXTENDS Naturals
VARIABLES placed, packed, shipped
Init == placed = 0 /\ packed = 0 /\ shipped = {}
Place == placed' = placed + 1 /\ UNCHANGED <<packed, shipped>>
Pack == packed < placed /\ packed' = packed + 1 /\ UNCHANGED <<placed, shipped>>
Ship == packed \notin shipped /\ shipped' = shipped \cup {packed} /\ UNCHANGED <<placed, packed>>
Next == Place \/ Pack \/ Ship
====`;
  const actions = ['Place', 'Pack', 'Ship'];
  const lines = Array.from({ length: 10_000 * factor }, (_, at) =>
    JSON.stringify({ time: 1.8e12 + 5 * at, node: 'shop', msg: actions[at % 3] }),
  );
  writeFileSync(join(folder, 'Orders.tla'), module);
  writeFileSync(join(folder, 'Orders.cfg'), 'INIT Init NEXT Next');
  writeFileSync(join(folder, 'orders.log'), lines.join('\n'));
  const events = actions.flatMap((action) => ['--event', `${action}=${action}`]);
  const title = `validate, ${count(lines.length)} lines`;
  await measure(title, ['validate', 'Orders.tla', 'orders.log', ...events], folder);
}

async function longEventList(folder: string, factor: number): Promise<void> {
  await timedNode([lockstep, 'new', 'counter'], folder);
  const raiseBound = (file: string, bound: string): void => {
    const path = join(folder, 'counter', file);
    writeFileSync(path, readFileSync(path, 'utf8').replace(bound, `${bound}00000`));
  };
  raiseBound('Counter.cfg', 'Max = 3');
  raiseBound('model.ts', 'world, 3');
  const events = Array.from({ length: 300 * factor }, (_, at) => [
    { type: 'call', node: 'client', operation: { type: 'addAndGet', amount: 1 } },
    { type: 'deliver', message: { type: 'Add', source: 'client', dest: 'server', id: at + 1 } },
    { type: 'deliver', message: { type: 'Total', source: 'server', dest: 'client', id: at + 1 } },
  ]).flat();
  writeFileSync(join(folder, 'events.json'), JSON.stringify(events));
  const title = `replay --file, ${count(events.length)} events`;
  await measure(title, ['replay', 'counter', '--file', 'events.json'], folder);
}

async function unknownNames(folder: string, factor: number): Promise<void> {
  const lines = Array.from({ length: 300 * factor }, (_, at) => `Known${at} == Unknown${at}`);
  const text = ['---- MODULE Names ----', ...lines, '===='].join('\n');
  const before = processorSeconds('self').ofEndedChildren;
  const client = new LspClient();
  await client.initialize(folder);
  await client.edit(join(folder, 'Names.tla'), text);
  await client.stop();
  print(`the language server, ${count(lines.length)} unknown names: ${secondsSince(before)}`);
}
