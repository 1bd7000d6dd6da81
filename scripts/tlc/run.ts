/**
 * Runs the official TLC on one specification and configuration. It uses one worker, so that the
 * first violation is deterministic. Each run has a temporary folder for TLC's states and SANY's
 * modules. TLC's states are kept if it does not finish.
 */

import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { basename, delimiter, dirname, join } from 'node:path';
import type { OnProgress } from '../../harness/conformance/api.ts';
import { moduleFolders } from '../../harness/files.ts';
import { temporary, temporaryFolder } from '../command/evidence.ts';
import { removeOwned } from '../command/owned-path.ts';
import { library } from '../repository.ts';
import { refuseFailedStart } from './java.ts';
import { hasCheckpoint, hasEnded, namesIn, statesFolder } from './kept-states.ts';
import { installLauncher, launcherClass } from './launcher.ts';
import { codes, messageReader, type TlcMessage } from './messages.ts';
import { countsIn, outcomeOf, queueIn, type TlcResult } from './outcome.ts';

export interface TlcOptions {
  readonly java: string;
  readonly jar: string;
  /** Absolute paths. */
  readonly spec: string;
  readonly config: string;
  /**
   * JVM flags for a check of a few seconds. They halve the CPU time, most of which is JVM startup.
   */
  readonly small?: boolean;
  /** Folders with modules, besides the specification's own. */
  readonly libraries?: readonly string[];
  /** Jars with modules. */
  readonly jars?: readonly string[];
  /** Words for TLC's command line, such as `-deadlock`. */
  readonly flags?: readonly string[];
  /** Words for Java's command line, such as `-Xmx8g`. */
  readonly javaFlags?: readonly string[];
  /**
   * Called with the folder of TLC's states if it did not finish. Without this, they are removed.
   */
  readonly onKept?: (folder: string) => void;
  readonly onProgress?: OnProgress;
  /** Ends TLC, and with it the run. */
  readonly signal?: AbortSignal;
}

/**
 * The arguments of `java`, for a run that keeps its files in `folder`. `hasLauncher` is the result
 * of `installLauncher`.
 */
export function tlcArguments(
  options: TlcOptions,
  folder: string,
  hasLauncher = false,
): readonly string[] {
  const main = 'tlc2.TLC';
  return [
    ...jvmArguments(options, folder),
    '-cp',
    ...(hasLauncher
      ? [classPath(options) + delimiter + folder, `-Dlockstep.main=${main}`, launcherClass]
      : [classPath(options), main]),
    '-tool',
    '-workers',
    '1',
    '-metadir',
    join(folder, 'states'),
    // TLC would draw the polynomial of its fingerprints, and a checkpoint does not record it.
    '-fp',
    '0',
    ...(options.flags ?? []),
    '-config',
    options.config,
    basename(options.spec),
  ];
}

/** TLC, and the jars with modules. */
export function classPath({ jar, jars = [] }: Pick<TlcOptions, 'jar' | 'jars'>): string {
  return [jar, ...jars].join(delimiter);
}

/** The JVM flags for any program in the jar. */
export function jvmArguments(
  options: Pick<TlcOptions, 'spec' | 'small' | 'libraries' | 'javaFlags'>,
  folder: string,
): readonly string[] {
  return [
    // TLC warns of any other collector.
    '-XX:+UseParallelGC',
    ...(options.small === true ? ['-XX:TieredStopAtLevel=1'] : []),
    // TLC unpacks its standard modules here; two runs at once would read each other's half-written
    // ones.
    `-Djava.io.tmpdir=${folder}`,
    // Numbers and dates in TLC's messages depend on the locale.
    '-Duser.language=en',
    '-Duser.country=US',
    ...librariesOf(options),
    ...(options.javaFlags ?? []),
  ];
}

function librariesOf({
  spec,
  libraries = [],
}: Pick<TlcOptions, 'spec' | 'libraries'>): readonly string[] {
  // TLC itself searches the folder of the specification.
  const [, ...named] = [dirname(spec), ...libraries].flatMap(moduleFolders);
  const folders = [...named, ...(existsSync(library) ? [library] : [])];
  return folders.length === 0 ? [] : [`-DTLA-Library=${folders.join(delimiter)}`];
}

export async function runTlc(options: TlcOptions): Promise<TlcResult> {
  const folder = temporaryFolder('tlc');
  const start = performance.now();
  const messages: TlcMessage[] = [];
  const lines: string[] = [];
  const reader = messageReader({
    onMessage(message) {
      messages.push(message);
      if (message.code === codes.progress) options.onProgress?.(progressOf(message));
    },
    onLine: (line) => lines.push(line),
  });
  const given = (flag: string): string | undefined =>
    options.flags?.findLast((_, i, words) => words[i - 1] === flag);
  const metadir = given('-metadir') ?? join(folder, 'states');
  const earlier = namesIn(metadir);
  let keepsFolder = false;
  try {
    const exitCode = await runJava(options, folder, reader.push);
    const isAborted = options.signal?.aborted === true;
    if (options.onKept !== undefined && (isAborted || !hasEnded(exitCode, messages))) {
      const states = given('-recover') ?? statesFolder(metadir, earlier);
      if (states !== undefined && (isAborted || hasCheckpoint(states))) {
        keepsFolder = states.startsWith(folder);
        options.onKept(states);
      }
    }
    options.signal?.throwIfAborted();
    reader.end();
    const hasStarted = messages.some(({ code }) => code === codes.sanyStart);
    if (!hasStarted) refuseFailedStart(lines.join('\n'), options.jar);
    return outcomeOf({
      config: basename(options.config),
      module: basename(options.spec, '.tla'),
      messages,
      lines,
      exitCode,
      seconds: (performance.now() - start) / 1000,
    });
  } finally {
    if (!keepsFolder) removeOwned(folder, temporary);
  }
}

function runJava(
  options: TlcOptions,
  folder: string,
  onOutput: (text: string) => void,
): Promise<number | null> {
  return new Promise((resolve, reject) => {
    const words = tlcArguments(options, folder, installLauncher(options.java, folder));
    const child = spawn(options.java, words, {
      cwd: dirname(options.spec),
      stdio: ['ignore', 'pipe', 'pipe'],
      ...(options.signal === undefined ? {} : { signal: options.signal }),
    });
    child.stdout.setEncoding('utf8').on('data', onOutput);
    // On stderr, SANY repeats its standard output, and the JVM reports why it cannot start.
    let errorOutput = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      errorOutput += text;
    });
    // After an abort, TLC's files are complete only when it has exited.
    child.on('error', (error) => {
      if (options.signal?.aborted !== true) reject(error);
    });
    child.on('close', (exitCode) => {
      if (errorOutput !== '') onOutput(`\n${errorOutput}\n`);
      resolve(exitCode);
    });
  });
}

export function progressOf({ text }: TlcMessage): Parameters<OnProgress>[0] {
  const { distinct, generated } = countsIn(text);
  const queue = queueIn(text).toLocaleString('en-US');
  return { done: generated, unit: 'states', detail: `${distinct} distinct, ${queue} queued` };
}
