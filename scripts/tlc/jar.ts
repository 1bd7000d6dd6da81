/**
 * Finds tla2tools.jar: `--jar`, the environment variable TLA2TOOLS_JAR, the cache folder, or the
 * official release 1.7.4, downloaded once. Its SHA-256 is checked on every use, whatever its
 * origin, because TLC is the reference and its version must be known.
 */

import { createHash } from 'node:crypto';
import { mkdir, readFile } from 'node:fs/promises';
import http from 'node:http';
import { homedir } from 'node:os';
import { dirname, resolve } from 'node:path';
import { CommandError } from '../command/command-error.ts';
import { fileWith } from '../command/evidence.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { writeOwned } from '../command/owned-path.ts';

export const release = '1.7.4';
/** The value that nixpkgs pins for this file. */
export const releaseHash = '936a262061c914694dfd669a543be24573c45d5aa0ff20a8b96b23d01e050e88';
export const releaseUrl = `https://github.com/tlaplus/tlaplus/releases/download/v${release}/tla2tools.jar`;

const downloadMilliseconds = 60_000;

export interface Jar {
  /** Absolute, because Java runs in another folder. */
  readonly path: string;
  readonly hash: string;
  /** Present when this is not the release that results are compared with. */
  readonly warning?: string;
}

export interface JarOptions {
  /** `--jar`. */
  readonly jar?: string | undefined;
  readonly env?: NodeJS.ProcessEnv;
  /** If absent, only the cache is used. */
  readonly download?: ((url: string) => Promise<Uint8Array>) | undefined;
}

/** Throws CommandError if there is no jar, or if the cached one has the wrong hash. */
export async function findJar(options: JarOptions = {}): Promise<Jar> {
  const env = options.env ?? process.env;
  if (options.jar !== undefined) return namedJar(options.jar, '--jar');
  const named = env.TLA2TOOLS_JAR;
  if (named !== undefined && named !== '') return namedJar(named, 'TLA2TOOLS_JAR');
  const path = cachedJar(env);
  const cached = await readIfThere(path);
  if (cached === undefined) return downloadJar(path, options.download);
  const hash = sha256(cached);
  if (hash === releaseHash) return { path, hash };
  throw new CommandError(
    exitCodes.unavailable,
    `${path} is not tla2tools ${release}: its SHA-256 is ${hash}, not ${releaseHash}`,
    'Delete it to have it downloaded again, or name a jar of your own with --jar.',
  );
}

/** Where the downloaded jar is kept. */
export function cachedJar(env: NodeJS.ProcessEnv = process.env): string {
  const cache = env.XDG_CACHE_HOME;
  const folder = cache === undefined || cache === '' ? resolve(homedir(), '.cache') : cache;
  return resolve(folder, 'lockstep', `tla2tools-${release}.jar`);
}

/**
 * Downloads with a timeout, through the proxy that the environment names if this Node can do that.
 * Rejects with the cause of a failure.
 */
export async function downloadFile(url: string): Promise<Uint8Array> {
  const { setGlobalProxyFromEnv } = http as { setGlobalProxyFromEnv?: () => () => void };
  const restore = setGlobalProxyFromEnv?.();
  try {
    const response = await fetch(url, { signal: AbortSignal.timeout(downloadMilliseconds) });
    if (!response.ok) throw new Error(`HTTP ${response.status} ${response.statusText}`);
    return new Uint8Array(await response.arrayBuffer());
  } catch (error) {
    const variable = proxyVariables.find((name) => process.env[name]);
    if (variable === undefined || restore !== undefined) throw error;
    throw new Error(
      `${messageWithCause(error as Error)}. This Node does not use the proxy in ${variable} by itself: set NODE_USE_ENV_PROXY=1 (Node 22.21 or later), or download with curl`,
    );
  } finally {
    restore?.();
  }
}

const proxyVariables = ['HTTPS_PROXY', 'https_proxy', 'HTTP_PROXY', 'http_proxy'];

async function namedJar(path: string, by: string): Promise<Jar> {
  const bytes = await readIfThere(path);
  if (bytes === undefined) {
    throw new CommandError(exitCodes.noInput, `there is no file ${path} (named by ${by})`);
  }
  const hash = sha256(bytes);
  if (hash === releaseHash) return { path: resolve(path), hash };
  const warning = `${path} is not tla2tools ${release} (SHA-256 ${hash}); its counts may differ`;
  return { path: resolve(path), hash, warning };
}

async function downloadJar(path: string, download: JarOptions['download']): Promise<Jar> {
  const byHand = `By hand: download ${releaseUrl} to ${path}, or name a jar with --jar.`;
  if (download === undefined) {
    throw new CommandError(exitCodes.unavailable, `there is no ${path}`, byHand);
  }
  let bytes: Uint8Array;
  try {
    bytes = await download(releaseUrl);
  } catch (error) {
    const why = error instanceof Error ? messageWithCause(error) : String(error);
    throw new CommandError(
      exitCodes.unavailable,
      `tla2tools.jar cannot be downloaded: ${why}`,
      byHand,
    );
  }
  const hash = sha256(bytes);
  if (hash !== releaseHash) {
    throw new CommandError(
      exitCodes.unavailable,
      `the downloaded file is not tla2tools ${release}: its SHA-256 is ${hash}, not ${releaseHash}`,
      byHand,
    );
  }
  await save(path, bytes);
  return { path, hash };
}

// The write is atomic, so that concurrent or interrupted commands leave no partial jar.
async function save(path: string, bytes: Uint8Array): Promise<void> {
  try {
    await mkdir(dirname(path), { recursive: true });
    writeOwned(path, bytes, fileWith('the same jar', bytes), { isAtomic: true });
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    throw new CommandError(exitCodes.unavailable, `tla2tools.jar cannot be saved: ${why}`);
  }
}

function messageWithCause(error: Error): string {
  const { cause } = error;
  return cause instanceof Error ? `${error.message} (${cause.message})` : error.message;
}

async function readIfThere(path: string): Promise<Uint8Array | undefined> {
  try {
    return await readFile(path);
  } catch {
    return undefined;
  }
}

function sha256(bytes: Uint8Array): string {
  return createHash('sha256').update(bytes).digest('hex');
}
