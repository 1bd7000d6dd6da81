/**
 * `npm run bench -- steps [protocol...]`: the events that `replay` checks in a second of processor
 * time, beside a released version and beside the simulator alone. Both versions run at the same
 * time, so other load slows them alike.
 */

import { type ChildProcess, fork } from 'node:child_process';
import fc from 'fast-check';
import { workerFlags } from '../../../bin/v8-flags.js';
import { dataDifferences } from '../../../harness/conformance/lib/data-difference.ts';
import { chosenSteps } from '../../../harness/conformance/replay/choices.ts';
import { plans } from '../../../harness/conformance/replay/plan.ts';
import { applyAll } from '../../../harness/simulation/apply.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { count, print } from '../../command/output.ts';
import { locateModel } from '../../models/located-model.ts';
import { root } from '../../repository.ts';
import { withEarlierVersion } from './earlier-version.ts';
import type { Measured } from './steps-process.ts';
import { median } from './timed.ts';

const baseline = '67767b6';

export function measureSteps(protocols: readonly string[]): Promise<void> {
  return withEarlierVersion(baseline, async (folder) => {
    const execArgv = [...workerFlags, '--import', './test/read-typescript.js'];
    const sides = [folder, root].map((cwd) =>
      fork(new URL('steps-process.ts', import.meta.url), { cwd, execArgv }),
    );
    try {
      await compare(protocols, sides);
    } finally {
      for (const side of sides) side.kill();
    }
  });
}

async function compare(protocols: readonly string[], sides: readonly ChildProcess[]) {
  const rows: number[][] = [];
  const line = (name: string, [ratio = 0, ...rates]: readonly number[]): string =>
    [name, ratio.toFixed(2), ...rates.map((rate) => count(Math.round(rate)))].join('  ');
  print(`protocol  ratio  events/s  at ${baseline}  simulator alone  verdict  changed fields`);
  for (const protocol of protocols) {
    const both = await Promise.all(sides.map((side) => measure(side, protocol)));
    const [old, now] = both as [Measured, Measured];
    const row = [rateOf(now) / rateOf(old), rateOf(now), rateOf(old), await simulated(protocol)];
    rows.push(row);
    print(`${line(protocol, row)}  ${now.result.verdict}  ${changedFields(old, now).join(' ')}`);
  }
  const medians = rows[0]?.map((_, column) => median(rows.map((row) => row[column] ?? 0)));
  print(line('median', medians ?? []));
}

function rateOf({ result, seconds }: Measured): number {
  return result.events / seconds;
}

function measure(side: ChildProcess, protocol: string): Promise<Measured> {
  return new Promise((resolve, reject) => {
    side.removeAllListeners('exit');
    side.once('exit', () => reject(new Error(`the replay of ${protocol} ended without a result`)));
    side.once('message', resolve).send(protocol);
  });
}

/** A ratio means little if the versions did different work. Added fields do not count. */
function changedFields(old: Measured, now: Measured): readonly string[] {
  const paths = [...dataDifferences(old.result, now.result, '')]
    .filter(({ path, values: [was] }) => was !== undefined && !path.endsWith('seconds'))
    .map(({ path }) => path.match(/\w+/g)?.slice(0, 2).join('.') ?? path);
  return [...new Set(paths)];
}

/**
 * The limit: the rate at which known events of the fixed scope are applied, without any choice or
 * check.
 */
async function simulated(protocol: string): Promise<number> {
  const { replay } = await locateModel(protocol);
  const world = createWorld(replay.protocol, replay.options);
  const lists = fc
    .sample(plans(replay, replay.eventsMax), { seed: 1, numRuns: 4 })
    .map((plan) => [...chosenSteps(replay, plan, world)].map(({ event }) => event));
  const before = process.cpuUsage();
  let events = 0;
  for (let round = 0; round < 10; round++)
    for (const list of lists) events += applyAll(world, list).world.time;
  const { user, system } = process.cpuUsage(before);
  return (events * 1e6) / (user + system);
}
