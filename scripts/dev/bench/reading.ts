/**
 * Benchmarks the whole command `lockstep judge` on a small and a large Jepsen history in EDN,
 * including reading the file.
 */

import { statSync } from 'node:fs';
import { join } from 'node:path';
import { temporary, temporaryFolder } from '../../command/evidence.ts';
import { count, print, table } from '../../command/output.ts';
import { removeOwned, writeOwned } from '../../command/owned-path.ts';
import { root } from '../../repository.ts';
import { buildPorcupine } from './porcupine-command.ts';
import { median, type Timed, timed, timedNode } from './timed.ts';

const lengths = [1_000, 1_000_000];
const keys = 50;
const processes = 10;

/**
 * Each batch has one concurrent operation per process, on different keys. Values repeat, so the
 * check is a search.
 */
function* events(length: number): Generator<string> {
  const values: (number | 'nil')[] = Array(keys).fill('nil');
  let index = 0;
  for (let first = 0; first < length; first += processes)
    for (const type of ['invoke', 'ok'])
      for (let process = 0; process < processes; process++, index++) {
        const number = first + process;
        const key = number % keys;
        const f = number % 3 === 0 ? 'write' : 'read';
        if (f === 'write') values[key] = number % 7;
        const value = f === 'read' && type === 'invoke' ? 'nil' : values[key];
        yield `{:index ${index}, :time ${1000 * index}, :type :${type}, :process ${process}, :f :${f}, :value [${key} ${value}]}\n`;
      }
}

/** Makes the measured process print its processor time in microseconds when it exits. */
const reportUsage =
  'data:text/javascript,process.on("exit",()=>{const u=process.cpuUsage();console.log(u.user+u.system)})';

/** `porcupine`: a checkout of Porcupine, to measure beside `judge`. */
export async function benchReading(runs: number, porcupine?: string): Promise<void> {
  const folder = temporaryFolder('bench');
  try {
    const judge = (file: string): Promise<Timed> =>
      timedNode(
        ['--import', reportUsage, 'bin/lockstep.js', 'judge', file, '--object', 'register'],
        root,
      );
    const commands = new Map([['judge', judge]]);
    const program = porcupine && buildPorcupine(porcupine, folder);
    if (program) commands.set('Porcupine', (file) => timed(program, [file], root));
    const rows: string[][] = [];
    for (const length of lengths) {
      const file = join(folder, `${length}.edn`);
      writeOwned(file, events(length), temporary);
      // The first command in a checkout builds the bundle.
      if (rows.length === 0) await judge(file);
      for (const [name, run] of commands) {
        const results: Timed[] = [];
        while (results.length < runs) results.push(await run(file));
        rows.push([
          name,
          count(length),
          (statSync(file).size / 1e6).toFixed(1),
          ...figuresOf(results),
        ]);
        if (results.some(({ exitCode }) => exitCode !== 0)) process.exitCode = 4;
      }
    }
    const titles = ['operations', 'file MB', 'seconds', 'processor s', 'peak MB'];
    print(
      table([{ title: '' }, ...titles.map((title) => ({ title, align: 'right' as const }))], rows),
    );
  } finally {
    removeOwned(folder, temporary);
  }
}

function figuresOf(results: readonly Timed[]): string[] {
  const middle = (of: (result: Timed) => number): number => median(results.map(of));
  return [
    middle(({ seconds }) => seconds).toFixed(2),
    middle(({ output }) => Number(output.trim().split('\n').at(-1)) / 1e6).toFixed(2),
    middle(({ peakBytes = Number.NaN }) => peakBytes / 1e6).toFixed(0),
  ];
}
