/** Finds a working Java: `--java`, JAVA_HOME, or the PATH. */
import { spawnSync } from 'node:child_process';
import { basename, join, resolve } from 'node:path';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';

const versionMilliseconds = 20_000;

export interface JavaOptions {
  /** `--java`. */
  readonly java?: string | undefined;
  readonly env?: NodeJS.ProcessEnv;
}

/** The command that starts Java from any folder. Throws CommandError if it cannot be started. */
export function findJava({ java, env = process.env }: JavaOptions = {}): string {
  const candidates = java === undefined ? fromEnvironment(env) : [java];
  for (const candidate of candidates)
    if (runs(candidate, env))
      return basename(candidate) === candidate ? candidate : resolve(candidate);
  throw new CommandError(
    exitCodes.unavailable,
    `Java was not found: ${candidates.join(' and ')} cannot be run, so TLC was not run`,
    'Install a Java runtime (11 or later), or name one with --java or JAVA_HOME.',
  );
}

const startFailure =
  /^(?:Error: (?:Could not (?:find or load main class|create the Java)|LinkageError|A JNI error|Unable to initialize main class)|Error occurred during initialization of |Exception in thread "main" ).*(?:\n.+)?/m;

/**
 * Throws CommandError if this output of a failed run shows that Java never reached the program in
 * the jar.
 */
export function refuseFailedStart(output: string, jar: string): void {
  const [cause] = startFailure.exec(output) ?? [];
  if (cause === undefined) return;
  const hint = output.includes('unmappable characters')
    ? 'Without a locale, Java cannot read a path that is not ASCII. Set LC_ALL=C.UTF-8.'
    : cause;
  throw new CommandError(exitCodes.unavailable, `Java could not start ${jar}`, hint);
}

function fromEnvironment(env: NodeJS.ProcessEnv): readonly string[] {
  const home = env.JAVA_HOME;
  return home === undefined || home === '' ? ['java'] : [join(home, 'bin', 'java'), 'java'];
}

/** Whether this Java can run a source file, as a JDK can and a JRE cannot. */
export function hasCompiler(java: string): boolean {
  return runs(java, process.env, ['--add-modules', 'jdk.compiler']);
}

function runs(java: string, env: NodeJS.ProcessEnv, flags: readonly string[] = []): boolean {
  const { status } = spawnSync(java, [...flags, '-version'], {
    env,
    stdio: 'ignore',
    timeout: versionMilliseconds,
  });
  return status === 0;
}
