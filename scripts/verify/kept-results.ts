/**
 * Results of parts that were `ok`, kept with a hash of all that they depend on, and given again as long as that is the same:
 *
 * - the program: every file that the part and the protocol's model import, as it was when this program was bundled;
 * - the protocol's texts: specs/<name>, specs/lib, impl/<name>;
 * - Node, its flags, the options, the installed packages.
 *
 * What failed is never kept. Neither is what depends on more than that: a specification that asks for a file or for the
 * environment (part-process.ts), a text that changed while the part ran, a protocol outside of this repository.
 */
import { createHash } from 'node:crypto';
import { mkdirSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { verdictOfChecks } from '../../harness/conformance/expectation.ts';
import { filesBelow, textOf } from '../../harness/files.ts';
import type { PartResult } from '../../harness/verify.ts';
import { root } from '../repository.ts';
import { nodeFlags } from './node-flags.ts';
import type { PartJob } from './part-pool.ts';

interface KeptResult {
  readonly key: string;
  /** When it came out: ISO 8601. */
  readonly at: string;
  readonly result: PartResult;
}

/** What a program was made of: files by their paths under `root`. */
export interface ProgramSources {
  readonly root: string;
  readonly files: Readonly<
    Record<string, { readonly hash: string; readonly imports: readonly string[] }>
  >;
}

/** Where the bundle lies; there is none where the sources are read one by one. */
declare const __dirname: string;

/** Written by bin/bundle.js. Without it nothing is kept. */
const ownSources = ((): ProgramSources => {
  const file = typeof __dirname === 'string' ? join(__dirname, 'sources.json') : '';
  return { root, files: JSON.parse(textOf(file) ?? '{}') };
})();

/** Looks up results that were kept and would be the same today. The disk is read once for all of them. */
export function keptResults(sources = ownSources): (job: PartJob) => KeptResult | undefined {
  const hashes = new Map<string, string>();
  return (job) => {
    const text = textOf(fileOf(job, sources));
    const key = text === undefined ? undefined : keyOf(job, sources, hashes);
    if (text === undefined || key === undefined) return undefined;
    try {
      const kept = JSON.parse(text) as KeptResult;
      return kept.key === key ? kept : undefined;
    } catch {
      // It was cut off, or somebody else wrote there: the part runs again.
      return undefined;
    }
  };
}

/**
 * To be called before each job of a process begins. Keeps its result, if it may be kept. What was read at the end of one job
 * serves as the beginning of the next: a text that changed in between differs at the end.
 */
export function resultKeeper(sources = ownSources): (job: PartJob) => (result: PartResult) => void {
  let hashes = new Map<string, string>();
  return (job) => {
    const key = keyOf(job, sources, hashes);
    return (result) => {
      hashes = new Map();
      if (key === undefined || keyOf(job, sources, hashes) !== key) return;
      const verdict = 'verdict' in result ? result.verdict : verdictOfChecks(result);
      if (verdict === 'ok') keep(job, { key, at: new Date().toISOString(), result }, sources);
    };
  };
}

function keep(job: PartJob, kept: KeptResult, sources: ProgramSources): void {
  const file = fileOf(job, sources);
  try {
    mkdirSync(folderOf(sources), { recursive: true });
    writeFileSync(`${file}.${process.pid}`, JSON.stringify(kept));
    renameSync(`${file}.${process.pid}`, file);
  } catch {
    // A folder that cannot be written to keeps nothing.
  }
}

const folderOf = (sources: ProgramSources): string =>
  join(sources.root, 'node_modules', '.cache', 'lockstep-results');

function fileOf({ protocol, part }: PartJob, sources: ProgramSources): string {
  return join(folderOf(sources), `${protocol}.${part}.json`);
}

/** Undefined where it is not known what the job depends on, or where a source is no longer the one that was bundled. */
function keyOf(
  { protocol, part, options }: PartJob,
  sources: ProgramSources,
  hashes: Map<string, string>,
): string | undefined {
  const program = programOf(protocol, sources);
  // A thorough run takes another seed each time.
  if (program === undefined || options.thorough === true) return undefined;
  const hash = createHash('sha256');
  const { twice, sample, seed, coverage } = options;
  const asked = [part, twice, sample, seed, coverage];
  hash.update(JSON.stringify([process.version, process.arch, nodeFlags, asked]));
  for (const path of [...program, ...textsOf(protocol, sources.root)]) {
    const now = hashOf(join(sources.root, path), hashes);
    if (now !== (sources.files[path]?.hash ?? now)) return undefined;
    hash.update(`${path} ${now}\n`);
  }
  return hash.digest('hex');
}

/** Our files that the parts of this protocol import; undefined if its model is not among those that were bundled. */
function programOf(protocol: string, { files }: ProgramSources): readonly string[] | undefined {
  const model = `models/${protocol}/model.ts`;
  if (files[model] === undefined) return undefined;
  const found = new Set(['scripts/verify/part-process.ts', model]);
  for (const path of found) for (const next of files[path]?.imports ?? []) found.add(next);
  // Packages are told by what npm has installed.
  return [...found].filter((path) => files[path] !== undefined).sort();
}

/** What the parts read besides, and what says which packages there are. */
export function textsOf(protocol: string, home: string): readonly string[] {
  const below = (folder: string, ending: string): readonly string[] =>
    filesBelow(join(home, folder), ending).map((path) => path.slice(home.length + 1));
  return [
    ...[`specs/${protocol}`, 'specs/lib'].flatMap((folder) => [
      ...below(folder, '.tla'),
      ...below(folder, '.cfg'),
    ]),
    ...below(`impl/${protocol}`, '.ts'),
    ...['package.json', 'tsconfig.json', 'node_modules/.package-lock.json'],
  ];
}

function hashOf(path: string, hashes: Map<string, string>): string {
  let hash = hashes.get(path);
  if (hash === undefined) {
    hash = hashOnDisk(path);
    hashes.set(path, hash);
  }
  return hash;
}

const stamped = new Map<string, { readonly stamp: string; readonly hash: string }>();

/** Times of files are coarse. One that changed less than this ago may change again and keep its time. */
const restMilliseconds = 3_000;

/** A process asks after each job for hundreds of files. It reads only those whose size or times have changed. */
function hashOnDisk(path: string): string {
  const stats = statSync(path, { throwIfNoEntry: false });
  const stamp = `${stats?.ino} ${stats?.size} ${stats?.mtimeMs} ${stats?.ctimeMs}`;
  const known = stamped.get(path);
  if (known?.stamp === stamp) return known.hash;
  const isAtRest = stats !== undefined && Date.now() - stats.ctimeMs > restMilliseconds;
  const hash = createHash('sha256')
    .update(textOf(path) ?? '')
    .digest('hex');
  if (isAtRest) stamped.set(path, { stamp, hash });
  return hash;
}
