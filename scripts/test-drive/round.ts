/**
 * One round of `test-drive`: a cluster starts on empty disks and runs under load, first with faults
 * and then without, so that clients read the final state. One-shot protocols such as atomic commit
 * run many rounds, and a store runs one.
 */

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { toHistory, type Verdict, worst } from '../../harness/conformance/api.ts';
import { formatNdjson } from '../../harness/consistency/api.ts';
import type { World } from '../../harness/simulation/api.ts';
import { type Cluster, folderOf, type TimedOperation } from '../cluster/cluster.ts';
import { startMonitor } from '../cluster/monitor.ts';
import { recordsIn } from '../cluster/records.ts';
import { removeOwned, writeOwned } from '../command/owned-path.ts';
import { driveDisks, driveHistory } from './drive-folder.ts';
import { judgeRound, underFaults } from './judge-round.ts';
import { type JudgedSteps, judgeSteps } from './judge-steps.ts';
import { loadOn, pause } from './load.ts';
import type { Nemesis } from './nemesis.ts';

export interface Round {
  readonly verdict: Verdict;
  readonly words?: string;
  readonly history: readonly TimedOperation[];
  readonly faults: Nemesis['faults'];
  readonly steps?: JudgedSteps;
  /** The file with the client history and the faults. */
  readonly file: string;
}

/** The workload is exhausted if it offers no operation for this long. */
const idleMillis = 200;
/**
 * The same before the first success, because a workload may be waiting for the system to become
 * ready.
 */
const startupIdleMillis = 1_500;

/**
 * `until` returns when the faults end and when the load ends. It is called once all nodes are
 * running.
 */
export async function driveRound(
  cluster: Cluster,
  nemesis: Nemesis,
  { folder, until }: { readonly folder: string; readonly until: () => readonly [number, number] },
): Promise<Round> {
  mkdirSync(folder, { recursive: true });
  await cluster.open(folder);
  // Wait until every node has taken its first step, as in the simulator's initial state.
  await cluster.seen();
  const [faultsUntil, end] = until();
  const monitor = startMonitor(cluster);
  const load = loadOn(cluster);
  const isExhausted = (): boolean => {
    const hasSucceeded = cluster.history.some(({ outcome }) => outcome?.type === 'ok');
    return load.idleMillis() >= (hasSucceeded ? idleMillis : startupIdleMillis);
  };
  const lasts = async (deadline: number): Promise<void> => {
    while (!cluster.isOver && performance.now() < deadline && !isExhausted()) await pause(20);
  };
  let faultsEnd: number;
  try {
    const injecting = nemesis.inject(cluster);
    const failure = Promise.race([load.failure, monitor.failure]);
    await Promise.race([lasts(faultsUntil), failure]);
    nemesis.end(cluster);
    faultsEnd = performance.now();
    await injecting;
    await Promise.race([lasts(end), failure]);
    await load.end();
  } finally {
    monitor.stop();
  }
  if (cluster.isOver) throw new Error('interrupted before a verdict');
  return judged(cluster, nemesis, { folder, faultsEnd });
}

async function judged(
  cluster: Cluster,
  nemesis: Nemesis,
  { folder, faultsEnd }: { readonly folder: string; readonly faultsEnd: number },
): Promise<Round> {
  await cluster.seen();
  const world = cluster.world();
  const { history, model } = cluster;
  await cluster.close();
  const file = join(folder, 'history.ndjson');
  const faults = nemesis.faults.map(({ label, from, to }) => ({
    label,
    from: 2 * from,
    to: to === null ? null : 2 * to,
  }));
  writeOwned(file, formatNdjson(toHistory(history), faults), driveHistory);
  const [ended] = nemesis.ended;
  const found =
    ended === undefined
      ? underFaults(
          judgeRound(model, withRecords(world, folder), cluster.keepsJournal),
          history,
          faultsEnd,
        )
      : { verdict: endVerdict(ended), words: nemesis.ended.join('\n') };
  const seen = { ...found, history, faults: nemesis.faults, file };
  const steps = cluster.keepsJournal ? await judgeSteps(model, folder) : undefined;
  // The disks are useful only for debugging a failure.
  const isOk = found.verdict === 'ok' && (steps?.verdict ?? 'ok') === 'ok';
  if (isOk) removeOwned(join(folder, 'nodes'), driveDisks);
  if (steps === undefined) return seen;
  const { words = found.words } = steps;
  const verdict = worst([found.verdict, steps.verdict]);
  return { ...seen, steps, verdict, ...(words === undefined ? {} : { words }) };
}

/**
 * The disks were not corrupted, so a node that stops has hit a bug, unless this machine's disk is
 * full or faulty.
 */
function endVerdict(why: string): Verdict {
  return /no space|ENOSPC|EDQUOT|io error|EIO/.test(why) ? 'unknown' : 'violation';
}

function withRecords(world: World, folder: string): World {
  const nodes = [...world.nodes].map(([name, node]) => {
    return [name, { ...node, records: recordsIn(folderOf(folder, name)) }] as const;
  });
  return { ...world, nodes: new Map(nodes) };
}
