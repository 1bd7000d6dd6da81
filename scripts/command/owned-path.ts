/**
 * The only place where a command removes or replaces a path (test/tidy.test.ts enforces that). It
 * does so only on evidence that the path is its own (evidence.ts), and refuses otherwise.
 */
import { randomUUID } from 'node:crypto';
import {
  accessSync,
  chmodSync,
  chownSync,
  closeSync,
  constants,
  existsSync,
  fsyncSync,
  openSync,
  readdirSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { shortPath } from '../repository.ts';
import { CommandError } from './command-error.ts';
import { type Evidence, fileWith, isEmpty, nothing } from './evidence.ts';
import { exitCodes } from './exit-codes.ts';

/** Text may come in pieces, because an output can exceed the maximum length of a string. */
type Content = string | Uint8Array | Iterable<string>;

interface WriteOptions {
  /** Readers, and a restart after a crash of the process, see the old content or all of the new. */
  readonly isAtomic?: boolean;
  /** Atomic, and on the disk when the call returns, so that it survives a power failure. */
  readonly isDurable?: boolean;
  /** The permissions of an atomic write. By default those of the old file. */
  readonly mode?: number;
}

/** Creates or replaces a file. Throws CommandError. */
export function writeOwned(
  path: string,
  content: Content,
  evidence: Evidence,
  options: WriteOptions = {},
): void {
  change(path, evidence, { content, ...options });
}

/** Changes a source file of the user's, unless it no longer has the content `before`. */
export function editFile(path: string, before: string | Uint8Array, after: Content): void {
  writeOwned(path, after, fileWith('as this command read it', before), { isAtomic: true });
}

/** Removes a file, or a folder with its content, if it exists. Throws CommandError. */
export function removeOwned(path: string, evidence: Evidence): void {
  change(path, evidence, undefined);
}

/**
 * Removes the entries of a folder whose names the command uses, or none of them, and the folder if
 * nothing else is in it. `entry` gives the evidence for such a name. Throws CommandError.
 */
export function removeOwnedIn(folder: string, entry: (name: string) => Evidence | undefined): void {
  const names = existsSync(folder) ? orRefused(folder, 'clear', () => readdirSync(folder)) : [];
  const own = names.flatMap((name) => {
    const evidence = entry(name);
    return evidence === undefined ? [] : [{ path: join(folder, name), evidence }];
  });
  for (const { path, evidence } of own) refuseForeign(path, evidence, 'remove');
  for (const { path, evidence } of own) removeOwned(path, evidence);
  if (own.length === names.length) removeOwned(folder, nothing);
}

/**
 * Throws the CommandError that `writeOwned` would throw for lack of evidence. Call it before a long
 * computation, or before the first of several writes.
 */
export function refuseForeign(path: string, evidence: Evidence, verb = 'replace'): void {
  if (orRefused(path, verb, () => isStream(path) || isEmpty(path) || evidence.holds(path))) return;
  throw new CommandError(
    exitCodes.system,
    `cannot ${verb} ${shortPath(resolve(path))}: it is not ${evidence.what}`,
    'It was left as it is. Check the arguments, or move it away.',
  );
}

type Replacement = WriteOptions & { readonly content: Content };

function change(path: string, evidence: Evidence, to: Replacement | undefined): void {
  refuseForeign(path, evidence, to === undefined ? 'remove' : 'replace');
  orRefused(path, to === undefined ? 'remove' : 'write', () => {
    if (to === undefined) {
      if (!isStream(path)) rmSync(path, { recursive: true, force: true, maxRetries: 5 });
    } else if ((to.isAtomic || to.isDurable) && !isStream(path)) writeAtomically(path, to);
    else writeInPlace(path, to.content);
  });
}

/** The descriptor that a path such as /dev/stdout names. Opening it would truncate a log file. */
function descriptorOf(path: string): number | undefined {
  const named = ['/dev/stdout', '/dev/stderr'].indexOf(path) + 1;
  const numbered = /^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(path)?.[1];
  return numbered === undefined ? named || undefined : Number(numbered);
}

/** A pipe or a terminal has no content to lose. */
function isStream(path: string): boolean {
  if (descriptorOf(path) !== undefined) return true;
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats !== undefined && (stats.isFIFO() || stats.isCharacterDevice());
}

function writeInPlace(path: string, content: Content): void {
  const descriptor = descriptorOf(path);
  if (descriptor !== undefined) writeContent(descriptor, content);
  else withFile(openSync(path, 'w'), (file) => writeContent(file, content));
}

function writeAtomically(path: string, { content, isDurable, mode }: Replacement): void {
  const old = statSync(path, { throwIfNoEntry: false });
  // A rename would replace a link instead of its target, and ignore that a file is read-only.
  const target = old === undefined ? path : realpathSync(path);
  if (old !== undefined) accessSync(target, constants.W_OK);
  const draft = `${target}.${randomUUID().slice(0, 8)}.part`;
  const permissions = mode ?? old?.mode;
  const opened = openSync(draft, 'wx', permissions);
  try {
    withFile(opened, (file) => {
      writeContent(file, content);
      if (isDurable) fsyncSync(file);
    });
    if (permissions !== undefined) chmodSync(draft, permissions);
    if (old !== undefined && process.getuid?.() === 0) chownSync(draft, old.uid, old.gid);
    renameSync(draft, target);
  } finally {
    if (existsSync(draft)) rmSync(draft);
  }
  // Windows cannot open a folder.
  if (isDurable && process.platform !== 'win32')
    withFile(openSync(dirname(target), 'r'), fsyncSync);
}

function withFile(file: number, use: (file: number) => void): void {
  try {
    use(file);
  } finally {
    closeSync(file);
  }
}

function writeContent(file: number, content: Content): void {
  if (typeof content === 'string' || content instanceof Uint8Array) {
    writeAll(file, content);
    return;
  }
  let waiting = '';
  for (const piece of content) {
    waiting += piece;
    if (waiting.length < 1 << 20) continue;
    writeAll(file, waiting);
    waiting = '';
  }
  writeAll(file, waiting);
}

function writeAll(file: number, content: string | Uint8Array): void {
  const bytes = typeof content === 'string' ? Buffer.from(content) : content;
  for (let done = 0; done < bytes.length; ) {
    try {
      done += writeSync(file, bytes, done);
    } catch (error) {
      // An inherited pipe may be non-blocking, and full.
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
    }
  }
}

/** Converts errors of the system only, because computing the pieces of a content may throw too. */
function orRefused<T>(path: string, verb: string, call: () => T): T {
  try {
    return call();
  } catch (error) {
    if (!(error instanceof Error && 'syscall' in error)) throw error;
    throw new CommandError(exitCodes.system, `cannot ${verb} ${shortPath(path)}: ${error.message}`);
  }
}
