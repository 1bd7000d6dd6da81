/**
 * Benchmarks a search that does not fit in memory, beside TLC with the same memory as its heap.
 * Both use all cores. The model is bench/large/Odometer.tla, with 1,953,125 states for each value
 * of its last wheel. Counts that are not those of the model are an error.
 */
import { join } from 'node:path';
import { temporary, temporaryFolder } from '../../command/evidence.ts';
import { count, print } from '../../command/output.ts';
import { removeOwned, writeOwned } from '../../command/owned-path.ts';
import { root } from '../../repository.ts';
import { runTlc, type TlcOptions } from '../../tlc/run.ts';
import { timedNode } from './timed.ts';

const statesPerValue = 5 ** 9;

/** By the name that selects each. */
export const diskCases = [
  { name: 'disk-small', last: 5, megabytes: 400 },
  { name: 'disk-large', last: 51, megabytes: 3000 },
] as const;

/** Returns false if a count is wrong. */
export async function benchDisk(
  { name, last, megabytes }: (typeof diskCases)[number],
  tlc: Pick<TlcOptions, 'java' | 'jar'> | undefined,
): Promise<boolean> {
  const folder = temporaryFolder('bench');
  try {
    const spec = join(root, 'bench', 'large', 'Odometer.tla');
    const config = join(folder, 'Odometer.cfg');
    const text = `CONSTANT Last = ${last} SPECIFICATION Spec INVARIANT InRange CHECK_DEADLOCK FALSE`;
    writeOwned(config, text, temporary);
    const flags = ['-workers', 'auto'];
    const own = ['--config', config, '--memory', String(megabytes), '-metadir', folder, '--json'];
    const ours = await timedNode(['bin/lockstep.js', 'check', spec, ...flags, ...own], root);
    const { verdict, distinct } = JSON.parse(ours.output);
    const peak =
      ours.peakBytes === undefined ? '' : `, ${count(ours.peakBytes / 2 ** 20)} MB at most`;
    print(`${name}: ${verdict}, ${count(distinct)} states in ${ours.seconds.toFixed(1)} s${peak}`);
    const theirs =
      tlc && (await runTlc({ ...tlc, spec, config, flags, javaFlags: [`-Xmx${megabytes}m`] }));
    if (theirs !== undefined)
      print(
        `${name}, TLC: ${theirs.verdict}, ${count(theirs.distinct)} states in ${theirs.seconds.toFixed(1)} s, ratio ${(theirs.seconds / ours.seconds).toFixed(1)}`,
      );
    const expected = statesPerValue * (last + 1);
    return [distinct, theirs?.distinct ?? expected].every((each) => each === expected);
  } finally {
    removeOwned(folder, temporary);
  }
}
