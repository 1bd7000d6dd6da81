/**
 * `npm run bench -- edits`: the processor time of `verify --watch` after an edit of the code,
 * beside that of `verify` in the last version without that option. Needs Linux.
 */
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporary, temporaryFolder } from '../../command/evidence.ts';
import { print, table } from '../../command/output.ts';
import { removeOwned } from '../../command/owned-path.ts';
import { root } from '../../repository.ts';
import { withEarlierVersion } from './earlier-version.ts';
import { median, processorSeconds, timedNode } from './timed.ts';
import { WatchedVerify } from './watched-verify.ts';

const baseline = '8f2a0864';

/** The words for `lockstep new`, and the file that is edited. */
const models: readonly (readonly [words: readonly string[], file: string])[] = [
  [['counter', '--full'], 'counter/counter.ts'],
  ...['config-distribution', 'lease-cache', 'outbox-inbox', 'two-phase-commit'].map(
    (name) => [[name, '--copy'], `impl/${name}/${name}.ts`] as const,
  ),
];

export async function benchEdits(selected: (name: string) => boolean, runs: number): Promise<void> {
  const chosen = models.filter(([words]) => selected(`edits-${words[0]}`));
  if (chosen.length === 0) return;
  const rows: string[][] = [];
  const shares: number[] = [];
  await withEarlierVersion(baseline, async (version) => {
    // The first run of a version also fills its cache of compiled code.
    await secondsOfVerify(version, ['counter']);
    for (const [words, file] of chosen) {
      const earlier = await secondsOfVerify(version, words);
      const { seconds, megabytes } = await usageOf(words, file, runs);
      const [cold = 0, ...warm] = seconds;
      const share = median(warm) / earlier;
      const times = [[earlier], [cold], warm].map((all) => all.map((s) => s.toFixed(1)).join(', '));
      const memory = megabytes.map(Math.round).join(', ');
      const row = [words.join(' '), ...times, share.toFixed(2), memory];
      shares.push(share);
      rows.push(row);
      print(row.join('  '));
    }
  });
  const titles = ['model', `${baseline}: s`, 'first: s', 'after each edit: s', 'share', 'MB'];
  const columns = titles.map((title) => ({ title }));
  print(`\n${table(columns, rows)}`);
  print(`An edit takes ${median(shares).toFixed(2)} of the time at ${baseline}, in the median.`);
}

/** The processor time of a plain `verify` of the version's own copy of the model. */
async function secondsOfVerify(version: string, words: readonly string[]): Promise<number> {
  const folder = temporaryFolder('bench');
  const lockstep = join(version, 'bin', 'lockstep.js');
  try {
    await timedNode([lockstep, 'new', ...words], folder);
    const before = processorSeconds('self').ofEndedChildren;
    const { exitCode, output } = await timedNode([lockstep, 'verify', '--jobs', '1'], folder);
    if (exitCode !== 0) throw new Error(`${words[0]} fails at ${baseline}:\n${output}`);
    return processorSeconds('self').ofEndedChildren - before;
  } finally {
    removeOwned(folder, temporary);
  }
}

/** The seconds and the resident memory of the first verification, and of one after each edit. */
async function usageOf(
  words: readonly string[],
  file: string,
  edits: number,
): Promise<{ readonly seconds: number[]; readonly megabytes: number[] }> {
  const folder = temporaryFolder('bench');
  await timedNode([join(root, 'bin', 'lockstep.js'), 'new', ...words], folder);
  const watched = new WatchedVerify(['--jobs', '1'], folder);
  try {
    const totals = [0];
    const megabytes: number[] = [];
    for (let edit = 0; edit <= edits; edit++) {
      if (edit > 0) appendFileSync(join(folder, file), `export const edit${edit} = ${edit};\n`);
      const { verdict, error } = await watched.next();
      if (verdict !== 'ok') throw new Error(`${words[0]} is ${verdict}: ${error ?? ''}`);
      const usage = watched.usage();
      totals.push(usage.seconds);
      megabytes.push(usage.megabytes);
    }
    const seconds = totals.slice(1).map((total, index) => total - (totals[index] as number));
    return { seconds, megabytes };
  } finally {
    await watched.stop();
    removeOwned(folder, temporary);
  }
}
