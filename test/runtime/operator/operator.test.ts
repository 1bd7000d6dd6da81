/**
 * Whatever an operator does to the folders of a Raft cluster, no confirmed write is lost in
 * silence, and no untouched node stops. `CASES` and `SEED` choose further cases. `OLDER` names a
 * checkout of version 0.2.0, which is otherwise imitated.
 */
import { mkdtempSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { raft } from '../../../impl/raft/raft.ts';
import { openNode } from '../../../impl/runtime/node.ts';
import { cases } from '../../effort.ts';
import { openAsOlderVersion } from '../older-version.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { allNodes, client, type Move, rounds, servers } from './moves.ts';
import { Operator, type Versions } from './operator.ts';
import { until } from './site.ts';

const { CASES = cases(3, 1), SEED = 1, OLDER } = process.env;
const cluster = { servers, clients: [client], attemptsMax: 1e9 };

async function versions(): Promise<Versions> {
  const protocol = raft(cluster);
  const present: Versions['present'] = (options) => openNode({ ...options, protocol });
  if (OLDER === undefined)
    return { present, older: (options) => openAsOlderVersion({ ...options, protocol }) };
  const [runtime, protocols] = await Promise.all(
    ['runtime/node.ts', 'raft/raft.ts'].map(
      (path) => import(pathToFileURL(resolve(OLDER, 'impl', path)).href),
    ),
  );
  const older = protocols.raft(cluster);
  return { present, older: (options) => runtime.openNode({ ...options, protocol: older }) };
}

const counts = { rounds: 0, confirmed: 0, read: 0, lostAndReported: 0 };

/** Appends a letter to the value, and returns it if that is confirmed. */
async function write(operator: Operator, letter: string): Promise<readonly string[]> {
  await operator.start();
  const outcome = await operator.real.call({ type: 'append', key: 'x', value: letter });
  await operator.settle();
  return outcome?.type === 'ok' ? [letter] : [];
}

/** The value after a restart of all nodes. Undefined if the cluster gives none. */
async function read(operator: Operator): Promise<string | undefined> {
  operator.real.stop();
  await operator.start();
  const outcome = await operator.real.call({ type: 'get', key: 'x' });
  await operator.settle();
  return outcome?.type === 'ok' ? `${outcome.output ?? ''}` : undefined;
}

async function play(operator: Operator, moves: readonly (readonly Move[])[]): Promise<void> {
  const { real, touched } = operator;
  let confirmed = await write(operator, 'a');
  operator.upgrade();
  confirmed = [...confirmed, ...(await write(operator, 'b'))];
  for (const [index, round] of moves.entries()) {
    const reported = real.reports.length;
    for (const move of round) await operator.take(move);
    const written = await write(operator, `${index}`);
    // With every folder changed, no evidence may be left.
    confirmed = [...(touched.size === allNodes.length ? [] : confirmed), ...written];
    const value = await read(operator);
    const lost = confirmed.filter((letter) => value?.includes(letter) === false);
    if (servers.filter((node) => touched.has(node)).length < 2)
      expect(lost, 'lost although a quorum is untouched').toEqual([]);
    if (lost.length > 0) await until(() => real.reports.length > reported, 10_000);
    if (real.reports.length === reported) expect(lost, 'lost in silence').toEqual([]);
    const stops = real.reports.filter(({ node, isStop }) => isStop && !touched.has(node));
    expect(stops, 'an untouched node has stopped').toEqual([]);
    confirmed = confirmed.filter((letter) => !lost.includes(letter));
    counts.rounds += 1;
    counts.confirmed += written.length;
    counts.read += Number(value !== undefined);
    counts.lostAndReported += lost.length;
  }
}

const examples: readonly (readonly (readonly Move[])[])[] = [
  [[{ type: 'restore', backup: 0, nodes: [client], by: 'copying' }]],
  [[{ type: 'delete while running', nodes: allNodes, file: null }]],
  [
    [
      { type: 'copy', isStopped: true },
      { type: 'start the copy', backup: 0, nodes: allNodes, isConnected: false },
    ],
    [{ type: 'restore', backup: 0, nodes: ['s3'], by: 'copying' }],
  ],
];

test('no confirmed write is lost in silence, and no untouched node stops', {
  timeout: 0,
}, async () => {
  const home = temporaryFolder();
  const both = await versions();
  const property = fc.asyncProperty(rounds, async (moves) => {
    const operator = new Operator(mkdtempSync(join(home, 'case-')), both);
    await play(operator, moves).finally(() => operator.close());
  });
  await fc.assert(property, {
    seed: Number(SEED),
    numRuns: examples.length + Number(CASES),
    examples: examples.map((moves) => [moves]),
  });
  if (process.env.CASES !== undefined) console.log(counts);
  expect(counts.read, 'reads that were compared with the writes').toBeGreaterThan(0);
});
