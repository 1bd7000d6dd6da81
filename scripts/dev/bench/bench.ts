/**
 * `npm run bench [-- name... --runs 3 --no-tlc --write --porcupine <checkout>]`: measures time and
 * memory. There is one suite per subject, and a name selects the suites and models whose names
 * contain it. `--write` updates the table in bench/README.md. Only benchmarks measure time; tests
 * never do.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { positive } from '../../command/option-values.ts';
import { count, print, table } from '../../command/output.ts';
import { scriptCommand } from '../../command/script-command.ts';
import { protocolNames, root } from '../../repository.ts';
import { findJar } from '../../tlc/jar.ts';
import { findJava } from '../../tlc/java.ts';
import { benchConcurrent } from './concurrent.ts';
import { type ConsistencyRow, consistencyCases, measureConsistency } from './consistency.ts';
import { benchDisk, diskCases } from './disk.ts';
import { benchEdits } from './edits.ts';
import { benchFuzz } from './fuzz/fuzz.ts';
import { growthRatioMax, growthStores, measureGrowth, smallKeys } from './growth.ts';
import { benchGuards } from './guards/guards.ts';
import { exerciseLargeStore } from './large-store.ts';
import { benchLsp } from './lsp.ts';
import { benchNeverRan } from './never-ran.ts';
import { type Hunt, huntBugs } from './planted-bugs.ts';
import { measurePorcupine, type PorcupineRow } from './porcupine.ts';
import { measureQuickCheck } from './quick-mutants.ts';
import { benchReading } from './reading.ts';
import { measureReports } from './reports/reports.ts';
import { benchScale } from './scale/scale.ts';
import { benchServiceFlaws } from './service-flaws.ts';
import { measureSoaks } from './soak.ts';
import { measureSteps } from './steps.ts';
import { measureStores } from './store.ts';
import { benchStudy } from './study.ts';
import { median } from './timed.ts';
import { measureTla, type TlaModel, type TlaRow, type TlaTimes, tlaModels } from './tla.ts';

interface Options {
  readonly runs: number;
  readonly tlc: boolean;
  readonly sequentialTlc: boolean;
  readonly write?: true;
  readonly jar?: string;
  readonly porcupine?: string;
  readonly bugs?: number;
  readonly megabytes: number;
  readonly tick: number;
  readonly keys: number;
  readonly events?: number;
  readonly seed: number;
  readonly seconds?: number;
  readonly guided: boolean;
  readonly rerun?: string;
}

const asked = scriptCommand('bench', 'measure time and memory')
  .argument('[name...]', 'only suites and models whose names contain one of these (default: all)')
  .option('--runs <n>', 'runs per model; the median is reported', positive, 3)
  .option('--no-tlc', 'do not run TLC')
  .option('--no-sequential-tlc', 'run TLC with all cores only, which saves half of the time')
  .option('--jar <file>', 'tla2tools.jar')
  .option('--write', 'put the table into bench/README.md')
  .option(
    '--porcupine <checkout>',
    'compare with Porcupine on its own histories, and on a large one',
  )
  .option('--megabytes <n>', 'durability: the size of the store', positive, 100)
  .option('--tick <ms>', 'durability: an election timeout is 20 ticks or more', positive, 50)
  .option('--keys <n>', 'growth: the size of the large store', positive, 100_000)
  .option('--bugs <n>', 'histories: mutants per protocol (default: all)', positive)
  .option('--events <n>', 'histories (default: 4000), fuzz: events per bug and seed', positive)
  .option(
    '--seed <n>',
    'histories, fuzz, observe: the first of the seeds, one for each run; guards: the seed',
    positive,
    1,
  )
  .option(
    '--seconds <n>',
    'fuzz: time per bug and seed (default: 30, or none with --events); observe: 15, or 60 without-spec',
    positive,
  )
  .option(
    '--no-guided',
    'fuzz: use only the random histories of replay; observe: the default strategy',
  )
  .option(
    '--rerun <which>',
    'guards: keep the last results, except for `survivors`, `unlisted` or the mutants in this action or function',
  )
  .parse();
const names = asked.args;
const options = asked.opts<Options>();
const seeds = Array.from({ length: options.runs }, (_, run) => options.seed + run);

const timeTitles = ['s', 'MB', 'TLC s', 'ratio'];
const columns = [
  { title: 'model' },
  ...[
    'distinct',
    'generated',
    ...timeTitles.map((title) => `one: ${title}`),
    ...timeTitles.map((title) => `all: ${title}`),
    'speedup',
    'serial',
  ].map((title) => ({ title, align: 'right' as const })),
  { title: '' },
];

function cells(row: TlaRow): string[] {
  const times = ({ seconds, peakBytes, tlcSeconds, ratio }: TlaTimes): string[] => [
    seconds.toFixed(2),
    peakBytes === undefined ? '-' : (peakBytes / 2 ** 20).toFixed(0),
    tlcSeconds?.toFixed(2) ?? '-',
    ratio?.toFixed(1) ?? '-',
  ];
  return [
    row.model,
    count(row.distinct),
    count(row.generated),
    ...times(row.one),
    ...times(row.all),
    row.speedup.toFixed(2),
    `${Math.round(100 * row.serialShare)} %`,
    row.wrong ?? '',
  ];
}

/** A search must take this long with one worker to count in the summary of speedups. */
const longSeconds = 5;

function printSummary(rows: readonly TlaRow[]): void {
  const long = rows.filter(({ one }) => one.seconds > longSeconds);
  for (const [title, numbers] of Object.entries({
    'ratio, one worker': rows.flatMap(({ one }) => one.ratio ?? []),
    'ratio, all cores': rows.flatMap(({ all }) => all.ratio ?? []),
    speedup: rows.map(({ speedup }) => speedup),
    [`speedup above ${longSeconds} s`]: long.map(({ speedup }) => speedup),
    [`serial share above ${longSeconds} s`]: long.map(({ serialShare }) => serialShare),
    [`predicted speedup on 8 cores above ${longSeconds} s`]: long.map(({ predicted }) => predicted),
  })) {
    if (numbers.length === 0) continue;
    const [middle, least] = [median(numbers), Math.min(...numbers)].map((each) => each.toFixed(2));
    print(`${title}: median ${middle}, smallest ${least}, of ${numbers.length} models`);
  }
}

async function tlc(): Promise<{ java: string; jar: string } | undefined> {
  if (!options.tlc) return undefined;
  const { path } = await findJar({ jar: options.jar });
  return { java: findJava(), jar: path };
}

/** `npm run bench -- bench/tla specs/raft/` measures the models in these folders. */
async function benchTla(selected: (name: string) => boolean): Promise<void> {
  const folders = names.filter((name) => name.includes('/')).map((name) => join(root, name));
  const all = await tlaModels();
  const models = all.filter(
    ({ name, config }) => selected(name) || folders.some((folder) => config.startsWith(folder)),
  );
  if (models.length === 0) return;
  const found = await tlc();
  const reference = { one: options.sequentialTlc ? found : undefined, all: found };
  const rows: TlaRow[] = [];
  for (const model of models) {
    const row = await measureTla(model, options.runs, reference);
    rows.push(row);
    print(cells(row).join('  '));
  }
  print(`\n${table(columns, rows.map(cells))}`);
  printSummary(rows);
  if (options.write) writeTable(rows, all);
  if (rows.some(({ wrong }) => wrong !== undefined)) process.exitCode = 4;
}

/** Keeps the rows of models that were not measured in this run. */
function writeTable(rows: readonly TlaRow[], models: readonly TlaModel[]): void {
  const file = join(root, 'bench', 'README.md');
  const parts = /^(.*<!-- bench: [^\n]* -->\n)(.*)(<!-- \/bench -->.*)$/s.exec(
    readFileSync(file, 'utf8'),
  );
  if (parts === null) throw new Error(`${file} has no bench table`);
  const [, before = '', old = '', after = ''] = parts;
  const lines = new Map(
    [...old.matchAll(/^\| (\w+) \|.*$/gm)].map(([line, name = '']) => [name, line]),
  );
  const line = (items: readonly string[]): string => `| ${items.join(' | ')} |`;
  const titles = columns.slice(0, -1);
  for (const row of rows) lines.set(row.model, line(cells(row).slice(0, titles.length)));
  const table = [
    line(titles.map(({ title }) => title)),
    line(titles.map((column) => ('align' in column ? '---:' : '---'))),
    ...models.flatMap(({ name }) => lines.get(name) ?? []),
  ];
  writeFileSync(file, `${before}\n${table.join('\n')}\n\n${after}`);
}

const right = (title: string) => ({ title, align: 'right' as const });

async function benchConsistency(selected: (name: string) => boolean): Promise<void> {
  const rows: ConsistencyRow[] = [];
  for (const one of consistencyCases.filter(({ name }) => selected(name))) {
    const row = measureConsistency(one, options.runs);
    rows.push(row);
    print(consistencyCells(row).join('  '));
  }
  const titles = ['operations', 'first s', 'median s', 'processor s', 'per second'].map(right);
  if (rows.length > 0)
    print(
      `\n${table([{ title: 'history' }, ...titles, { title: '' }], rows.map(consistencyCells))}`,
    );
  if (rows.some(({ verdict }) => verdict !== 'ok')) process.exitCode = 4;
  if (options.porcupine !== undefined && selected('porcupine'))
    await comparePorcupine(options.porcupine);
}

function consistencyCells(row: ConsistencyRow): string[] {
  const times = [row.first, row.seconds, row.processor].map((seconds) => seconds.toFixed(2));
  const rate = count(Math.round(row.operations / row.seconds));
  return [row.name, count(row.operations), ...times, rate, row.verdict];
}

async function comparePorcupine(checkout: string): Promise<void> {
  const rows = await measurePorcupine(checkout, options.runs);
  const cellsOf = ({ file, ours, theirs, wrong }: PorcupineRow) => [
    file,
    ...[ours, theirs].map((seconds) => (seconds * 1000).toFixed(3)),
    (theirs / ours).toFixed(2),
    wrong ?? '',
  ];
  const titles = ['here ms', 'Porcupine ms', 'ratio'].map(right);
  print(table([{ title: 'file' }, ...titles, { title: '' }], rows.map(cellsOf)));
  const ratios = rows.map(({ ours, theirs }) => theirs / ours);
  const slower = ratios.filter((ratio) => ratio < 1).length;
  print(`Median ratio ${median(ratios).toFixed(2)}; slower on ${slower} of ${rows.length} files.`);
  if (rows.some(({ wrong }) => wrong !== undefined)) process.exitCode = 4;
}

async function benchStores(selected: (name: string) => boolean): Promise<void> {
  if (!selected('store')) return;
  const titles = ['operations/s', 'p50 ms', 'p99 ms'].map(right);
  const rows = (await measureStores()).map(({ name, perSecond, p50, p99 }) => [
    name,
    count(Math.round(perSecond)),
    ...[p50, p99].map((millis) => millis.toFixed(1)),
  ]);
  print(table([{ title: 'three servers' }, ...titles], rows));
}

async function benchLargeStore(selected: (name: string) => boolean): Promise<void> {
  if (!selected('durability')) return;
  const phases = await exerciseLargeStore(options.megabytes, options.tick);
  const rows = phases.map(({ name, seconds }) => [name, seconds.toFixed(1)]);
  print(table([{ title: `Raft, ${options.megabytes} MB` }, right('seconds')], rows));
}

/** `npm run bench -- growth raft crdts` measures these stores alone. */
async function benchGrowth(selected: (name: string) => boolean): Promise<void> {
  if (!selected('growth')) return;
  const named = growthStores.filter((name) => names.includes(name));
  const rows: string[][] = [];
  for (const name of named.length > 0 ? named : growthStores) {
    const { small, large } = await measureGrowth(name, options.keys);
    const ratio = large.millis / small.millis;
    const millis = [small, large].map((cost) => cost.millis.toFixed(3));
    const bytes = [small, large].map((cost) => count(Math.round(cost.writtenBytes)));
    const row = [name, ...millis, ratio.toFixed(1), ...bytes];
    rows.push(row);
    print(row.join('  '));
    if (ratio > growthRatioMax) process.exitCode = 4;
  }
  const at = (unit: string) => [smallKeys, options.keys].map((keys) => `${unit} at ${count(keys)}`);
  const titles = [...at('ms'), 'ratio', ...at('bytes')].map(right);
  print(`\n${table([{ title: 'one write' }, ...titles], rows)}`);
}

/** All protocols if none is named. */
function namedProtocols(): readonly string[] {
  const named = protocolNames().filter((name) => names.includes(name));
  return named.length > 0 ? named : protocolNames();
}

/** `npm run bench -- histories raft saga` tests only the mutants of these protocols. */
async function benchHistories(selected: (name: string) => boolean): Promise<void> {
  if (!selected('histories')) return;
  const { bugs, events: eventsMax = 4000 } = options;
  const hunts: Hunt[] = [];
  for (const protocol of namedProtocols()) {
    for await (const { bug, events } of huntBugs(protocol, { bugs, seeds, eventsMax })) {
      hunts.push(...events);
      print(`${protocol}  ${events.map((count) => count ?? '-').join(' ')}  ${bug}`);
    }
  }
  const budgets = [8, 4, 2, 1].map((part) => Math.ceil(eventsMax / part));
  const titles = ['event budget', `detected, of ${count(hunts.length)}`, 'per 1,000 events'];
  print(
    `\n${table(
      titles.map(right),
      budgets.map((budget) => huntCells(hunts, budget)),
    )}`,
  );
}

/** The results if each search had stopped at this budget. */
function huntCells(hunts: readonly Hunt[], budget: number): string[] {
  const noticed = hunts.filter((events) => events !== undefined && events <= budget).length;
  const spent = hunts.reduce<number>((sum, events) => sum + Math.min(events ?? budget, budget), 0);
  return [count(budget), count(noticed), ((1000 * noticed) / spent).toFixed(2)];
}

/** Measures the protocols and model files that are named, or else all bundled protocols. */
async function benchSoak(selected: (name: string) => boolean): Promise<void> {
  if (!selected('soak')) return;
  const named = names.filter((name) => protocolNames().includes(name) || name.endsWith('.ts'));
  await measureSoaks(named.length > 0 ? named : protocolNames(), options.runs);
}

/** Each suite receives a predicate for the requested names. */
const suites: Readonly<Record<string, (selected: (name: string) => boolean) => Promise<void>>> = {
  tla: benchTla,
  disk: async (selected) => {
    for (const one of diskCases.filter(({ name }) => selected(name)))
      if (!(await benchDisk(one, await tlc()))) process.exitCode = 4;
  },
  consistency: benchConsistency,
  reading: async (selected) => {
    if (selected('reading')) await benchReading(options.runs, options.porcupine);
  },
  store: benchStores,
  durability: benchLargeStore,
  growth: benchGrowth,
  histories: benchHistories,
  fuzz: async (selected) => {
    const { events = Infinity, seconds = options.events ? Infinity : 30 } = options;
    const asked = { seeds, seconds, events, isGuided: options.guided };
    if (selected('fuzz')) await benchFuzz(names, asked);
  },
  concurrent: async (selected) => {
    if (selected('concurrent')) await benchConcurrent(options.runs);
  },
  'never-ran': async (selected) => {
    if (selected('never-ran')) benchNeverRan(options.runs);
  },
  observe: async (selected) => {
    if (selected('observe')) await benchServiceFlaws(names, seeds, options);
  },
  soak: benchSoak,
  steps: async (selected) => {
    if (selected('steps')) await measureSteps(namedProtocols());
  },
  edits: (selected) => benchEdits(selected, options.runs),
  scale: benchScale,
  study: async (selected) => {
    if (selected('study')) await benchStudy(options.runs);
  },
  lsp: async (selected) => {
    if (selected('lsp')) await benchLsp(names);
  },
  reports: async (selected) => {
    if (selected('reports')) await measureReports(namedProtocols());
  },
  quick: async (selected) => {
    if (selected('quick')) await measureQuickCheck(namedProtocols());
  },
};

// This suite takes minutes for each protocol, so it runs only by name, and alone.
if (names.includes('guards')) {
  const seed = asked.getOptionValueSource('seed') === 'cli' ? options.seed : undefined;
  const protocols = names.filter((name) => name !== 'guards');
  if (!(await benchGuards(protocols, { seed, rerun: options.rerun }))) process.exitCode = 4;
} else {
  for (const [suite, run] of Object.entries(suites)) {
    const isWhole = names.length === 0 || names.includes(suite);
    await run((name) => isWhole || names.some((part) => name.includes(part)));
  }
}
