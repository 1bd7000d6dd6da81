/**
 * Benchmarks the engine on bench/tla and the protocols' large configurations. With a jar, TLC and
 * the engine alternate, with one worker and with all cores, and ratios are taken per pair because
 * machine speed drifts. Times are for whole processes. Counts that differ from TLC's are an error.
 */
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { WorkerStatistics } from '../../../harness/tla/parallel/threads.ts';
import { count } from '../../command/output.ts';
import { locateModel } from '../../models/located-model.ts';
import { protocolNames, root, rootModule } from '../../repository.ts';
import { runTlc, type TlcOptions } from '../../tlc/run.ts';
import { median, timedNode } from './timed.ts';

/** Medians over the runs with one number of workers. */
export interface TlaTimes {
  readonly seconds: number;
  readonly peakBytes: number | undefined;
  readonly tlcSeconds: number | undefined;
  /** TLC's time divided by the engine's. */
  readonly ratio: number | undefined;
}

export interface TlaRow extends Counts {
  readonly model: string;
  readonly one: TlaTimes;
  readonly all: TlaTimes;
  /** The time with one worker divided by the time with all cores. */
  readonly speedup: number;
  /** The time that more workers cannot shorten, as a share of the time with one worker. */
  readonly serialShare: number;
  /**
   * The speedup that Amdahl's law predicts for 8 cores, if the parallel work stays the same in sum.
   */
  readonly predicted: number;
  /** Set if the counts differ between runs or from TLC's, or the engine did not finish. */
  readonly wrong: string | undefined;
}

export interface TlaModel {
  readonly name: string;
  readonly config: string;
}

/**
 * bench/tla/*.cfg, bench/large/Terms.cfg, and the protocols' large configurations that
 * `check --thorough` expects to pass.
 */
export async function tlaModels(): Promise<readonly TlaModel[]> {
  const own = readdirSync(join(root, 'bench', 'tla')).filter((file) => file.endsWith('.cfg'));
  const configs = own.sort().map((file) => join(root, 'bench', 'tla', file));
  configs.push(join(root, 'bench', 'large', 'Terms.cfg'));
  for (const protocol of protocolNames())
    for (const { file, expect } of (await locateModel(protocol)).configs)
      if (file.endsWith('Large.cfg') && 'distinct' in expect)
        configs.push(join(root, 'specs', protocol, 'configs', file));
  return configs.map((config) => ({ name: basename(config, '.cfg'), config }));
}

interface Counts {
  readonly distinct: number;
  readonly generated: number;
  readonly depth: number;
}

interface Run extends Counts, TlaTimes {
  readonly parallel: WorkerStatistics | undefined;
  readonly wrong: string | undefined;
}

type Tlc = Pick<TlcOptions, 'java' | 'jar'>;

/** `tlc`: the paths of Java and the jar, for each number of workers with which TLC is to run. */
export async function measureTla(
  { name, config }: TlaModel,
  runs: number,
  tlc: Readonly<Record<'one' | 'all', Tlc | undefined>>,
): Promise<TlaRow> {
  const pairs: { readonly one: Run; readonly all: Run }[] = [];
  for (let run = 0; run < runs; run++)
    pairs.push({
      one: await measure(config, '1', tlc.one),
      all: await measure(config, 'auto', tlc.all),
    });
  const { distinct, generated, depth } = (pairs[0] as (typeof pairs)[number]).one;
  const serialOf = ({ seconds, parallel }: Run): number =>
    seconds - (parallel?.parallelSeconds ?? 0);
  const sharedOf = ({ parallel }: Run): number =>
    parallel === undefined ? 0 : parallel.workers * parallel.parallelSeconds;
  return {
    model: name,
    distinct,
    generated,
    depth,
    one: timesOf(pairs.map(({ one }) => one)),
    all: timesOf(pairs.map(({ all }) => all)),
    speedup: median(pairs.map(({ one, all }) => one.seconds / all.seconds)),
    serialShare: median(pairs.map(({ one, all }) => Math.min(1, serialOf(all) / one.seconds))),
    predicted: median(
      pairs.map(({ one, all }) => one.seconds / (serialOf(all) + sharedOf(all) / 8)),
    ),
    wrong: pairs
      .flatMap(({ one, all }) => [one.wrong, all.wrong, difference(one, all, 'with all cores')])
      .find((text) => text !== undefined),
  };
}

async function measure(config: string, workers: string, tlc: Tlc | undefined): Promise<Run> {
  const spec = rootModule(config);
  const args = ['check', spec, '--config', config, '--workers', workers, '--json'];
  const { seconds, peakBytes, exitCode, output } = await timedNode(
    ['bin/lockstep.js', ...args],
    root,
  );
  const found = (output === '' ? {} : JSON.parse(output)) as Partial<Run>;
  const { distinct = 0, generated = 0, depth = 0, parallel } = found;
  const counts = { distinct, generated, depth };
  const reference = tlc && (await runTlc({ ...tlc, spec, config, flags: ['-workers', workers] }));
  // With several workers, TLC's depth depends on their timing.
  const expected = reference && { ...reference, ...(workers === '1' ? {} : { depth }) };
  return {
    ...counts,
    seconds,
    peakBytes,
    parallel,
    tlcSeconds: reference?.seconds,
    ratio: reference && reference.seconds / seconds,
    wrong:
      exitCode === 0 ? expected && difference(counts, expected, 'in TLC') : `exit code ${exitCode}`,
  };
}

function timesOf(runs: readonly Run[]): TlaTimes {
  const medianOf = (key: keyof TlaTimes): number | undefined => {
    const numbers = runs.flatMap((run) => run[key] ?? []);
    return numbers.length === 0 ? undefined : median(numbers);
  };
  return {
    seconds: medianOf('seconds') as number,
    peakBytes: medianOf('peakBytes'),
    tlcSeconds: medianOf('tlcSeconds'),
    ratio: medianOf('ratio'),
  };
}

function difference(ours: Counts, theirs: Counts, where: string): string | undefined {
  const different = (['distinct', 'generated', 'depth'] as const).filter(
    (key) => ours[key] !== theirs[key],
  );
  if (different.length === 0) return undefined;
  return different.map((key) => `${key} ${count(theirs[key])} ${where}`).join(', ');
}
