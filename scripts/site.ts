/**
 * `lockstep study` (also `site`): writes the study site as static files, one page per protocol.
 * study/ has the content.
 */
import { execFileSync, spawn } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { deflateRawSync } from 'node:zlib';
import type { Failure } from '../harness/conformance/result.ts';
import { textOf } from '../harness/files.ts';
import { type Site, writeSite } from '../study/site.ts';
import { SiteError } from '../study/site-error.ts';
import { CommandError } from './command/command-error.ts';
import { exitCodes } from './command/exit-codes.ts';
import { command, count, print, printJson } from './command/output.ts';
import { type ProgressLine, progressUnless } from './command/progress.ts';
import { allModels, type LocatedModel, locateModel } from './models/located-model.ts';
import { blamed } from './models/model-error.ts';
import { readText, root, shortPath, writeText } from './repository.ts';

export interface SiteOptions {
  readonly out?: string;
  readonly open?: boolean;
  readonly json?: boolean;
}

/** Includes all protocols if `names` is empty. Returns the exit code. */
export async function site(names: readonly string[], options: SiteOptions): Promise<number> {
  const wanted = names.length > 0 ? [...new Set(names)] : allModels();
  if (wanted.length === 0) {
    const message = 'there is no model.ts in this folder or its subfolders';
    throw new CommandError(exitCodes.noInput, message, 'lockstep new <name> writes an example.');
  }
  const folder = resolve(options.out ?? join('out', 'study'));
  const protocols = await writeAll(wanted, folder, progressUnless(options.json, 'site'));
  const exitCode = exitCodes.ok;
  if (options.json === true) {
    printJson({ verdict: 'ok', exitCode, folder, protocols });
    return exitCode;
  }
  for (const { page, bytes } of protocols) {
    print(`${shortPath(join(folder, page))}  ${count(bytes / 1000)} kB`);
  }
  const index = join(folder, 'index.html');
  print(shortPath(index));
  if (options.open === true) open(pathToFileURL(index).href);
  return exitCode;
}

/**
 * A run to step through. `kind` says whether the system settles after it. A `Failure` fits this
 * type.
 */
export type ShownRun = Pick<Failure, 'events' | 'setting' | 'down'> &
  Partial<Pick<Failure, 'kind'>>;

/** Opens the protocol's page at the end of this run, or at its scenarios if there is no run. */
export async function openRun(name: string, run?: ShownRun): Promise<void> {
  const folder = resolve('out', 'study');
  const [written] = await writeAll([name], folder, progressUnless(false, 'site'));
  const page = pathToFileURL(join(folder, written?.page ?? 'index.html')).href;
  open(`${page}${run === undefined ? '' : endOf(run)}`);
}

/** The URL fragment that shows the end of this run. */
function endOf({ events, kind, setting, down }: ShownRun): string {
  const json = JSON.stringify({ setting, down });
  const variation = json === '{}' ? '' : `&variation=${encodeURIComponent(json)}`;
  const packed = deflateRawSync(JSON.stringify(events)).toString('base64url');
  return `#path=${packed}${variation}&${kind === 'settled' ? 'end=settled' : `step=${events.length}`}`;
}

/**
 * Writes a page that shows the last step of this run, and returns its URL relative to `folder`.
 * Mutants are omitted, because they take longer than everything else.
 */
export async function writeRun(name: string, run: ShownRun, folder: string): Promise<string> {
  const model = { ...(await locateModel(name)), mutants: [] };
  const [written] = await writeModels([model], folder, progressUnless(true, 'site'));
  return `${written?.page}${endOf(run)}`;
}

async function writeAll(
  names: readonly string[],
  folder: string,
  line: ProgressLine,
): Promise<Site['protocols']> {
  return writeModels(await Promise.all(names.map(locateModel)), folder, line);
}

async function writeModels(
  models: readonly LocatedModel[],
  folder: string,
  line: ProgressLine,
): Promise<Site['protocols']> {
  const { protocols } = await writeSite(models, {
    shared: sharedFiles(),
    write: (file, text) => writeInto(folder, file, text),
    read: (file) => textOf(join(folder, file)),
    commandFor: ({ word }) => command('npx', 'lockstep', 'verify', word),
    replayFor: ({ word }) => command('npx', 'lockstep', 'replay', word, '--token'),
    collect: (model, collecting) => blamed(model, () => refused(collecting)),
    onProtocol: (detail, done) =>
      line.update({ done, total: models.length, unit: 'protocols', detail }),
  });
  line.clear();
  return protocols;
}

async function refused<T>(collecting: () => Promise<T>): Promise<T> {
  try {
    return await collecting();
  } catch (error) {
    if (!(error instanceof SiteError)) throw error;
    const hint = 'A model on the study site may import only `lockstep` and its own files.';
    throw new CommandError(exitCodes.usage, error.message, hint);
  }
}

function writeInto(folder: string, file: string, text: string): void {
  try {
    mkdirSync(folder, { recursive: true });
  } catch (error) {
    const why = (error as Error).message;
    throw new CommandError(exitCodes.system, `cannot write into ${shortPath(folder)}: ${why}`);
  }
  writeText(join(folder, file), text);
}

/**
 * The script and stylesheet of all pages. The package contains them, and a checkout builds them
 * from its sources.
 */
function sharedFiles(): ReadonlyMap<string, string> {
  const maker = join(root, 'bin', 'study.js');
  if (existsSync(maker)) {
    const made = execFileSync(process.execPath, [maker], { encoding: 'utf8', maxBuffer: 2 ** 26 });
    return new Map(Object.entries(JSON.parse(made) as Record<string, string>));
  }
  const names = ['study.js', 'study.css'];
  return new Map(names.map((name) => [name, readText(join(root, 'dist', name))]));
}

/** Opens the URL in the default browser, or prints it if that fails. */
function open(address: string): void {
  const openers: Readonly<Partial<Record<NodeJS.Platform, readonly string[]>>> = {
    darwin: ['open'],
    win32: ['cmd', '/c', 'start', ''],
  };
  const [program = 'xdg-open', ...words] = openers[process.platform] ?? ['xdg-open'];
  const child = spawn(program, [...words, address], { detached: true, stdio: 'ignore' });
  child.on('error', () => print(`Open ${address} in a browser.`));
  child.unref();
}
