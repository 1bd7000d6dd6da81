/** Benchmarks the whole command `lockstep judge` on a large Jepsen history in EDN, including reading the file. */

import { statSync } from 'node:fs';
import { join } from 'node:path';
import { temporary, temporaryFolder } from '../../command/evidence.ts';
import { count, print, table } from '../../command/output.ts';
import { removeOwned, writeOwned } from '../../command/owned-path.ts';
import { root } from '../../repository.ts';
import { median, type Timed, timedNode } from './timed.ts';

const operations = 1_000_000;
const keys = 50;
const processes = 10;

/** Each batch has one concurrent operation per process, on different keys. Values repeat, so the check is a search. */
function* events(): Generator<string> {
  const values: (number | 'nil')[] = Array(keys).fill('nil');
  let index = 0;
  for (let first = 0; first < operations; first += processes)
    for (const type of ['invoke', 'ok'])
      for (let process = 0; process < processes; process++, index++) {
        const number = first + process;
        const [key, f] = [number % keys, number % 3 === 0 ? 'write' : 'read'];
        if (f === 'write') values[key] = number % 7;
        const value = f === 'read' && type === 'invoke' ? 'nil' : values[key];
        yield `{:index ${index}, :time ${1000 * index}, :type :${type}, :process ${process}, :f :${f}, :value [${key} ${value}]}\n`;
      }
}

/** Makes the measured process print its processor time in microseconds when it exits. */
const reportUsage =
  'data:text/javascript,process.on("exit",()=>{const u=process.cpuUsage();console.log(u.user+u.system)})';

export async function benchReading(runs: number): Promise<void> {
  const folder = temporaryFolder('bench');
  try {
    const file = join(folder, 'history.edn');
    writeOwned(file, events(), temporary);
    // The first command in a checkout builds the bundle.
    await timedNode(['bin/lockstep.js', '--version'], root);
    const results: Timed[] = [];
    const args = [
      '--import',
      reportUsage,
      'bin/lockstep.js',
      'judge',
      file,
      '--object',
      'register',
    ];
    for (let run = 0; run < runs; run++) results.push(await timedNode(args, root));
    const middle = (of: (result: Timed) => number): number => median(results.map(of));
    const row = [
      count(operations),
      (statSync(file).size / 1e6).toFixed(0),
      middle(({ seconds }) => seconds).toFixed(1),
      middle(({ output }) => Number(output.trim().split('\n').at(-1)) / 1e6).toFixed(1),
      middle(({ peakBytes = Number.NaN }) => peakBytes / 1e6).toFixed(0),
    ];
    const titles = ['operations', 'file MB', 'seconds', 'processor s', 'peak MB'];
    print(
      table(
        titles.map((title) => ({ title, align: 'right' })),
        [row],
      ),
    );
    if (results.some(({ exitCode }) => exitCode !== 0)) process.exitCode = 4;
  } finally {
    removeOwned(folder, temporary);
  }
}
