/**
 * Replays a run on fresh modules. A test is a closure, which only its own file and runner can make
 * again, so a new process runs that file up to the check. The checks before it make no runs there,
 * and return the results that they had here.
 */
import { join } from 'node:path';
import { realProcess } from './control/real-process.ts';
import type { Test } from './options.ts';
import type { Report, Result } from './result.ts';
import { currentTest, type RunningTest } from './runners.ts';

// Node's own, whatever the test runner mocks.
const files = realProcess.getBuiltinModule('node:fs');

const folderVariable = 'LOCKSTEP_FRESH_PROCESS';
const millisMax = 30_000;

/** What the first run of a process showed. */
export type FreshRun =
  | { readonly outcome: 'passes' }
  | { readonly outcome: 'fails'; readonly report: Report }
  | { readonly outcome: 'undecided'; readonly reason: string };

interface Earlier {
  /** The test that made the check. */
  readonly name: string | undefined;
  /** Absent if the check threw. */
  result?: Result;
}

interface Request {
  readonly file: string;
  readonly name: string | undefined;
  /** The source of `create`, by which the process knows that it has reached the same check. */
  readonly create: string;
  readonly setting: string | undefined;
  readonly token: string;
  readonly earlier: Earlier[];
}

/** The checks of the current file, up to the one that is running. */
let sequence: { readonly file: string | undefined; readonly checks: Earlier[] } | undefined;
/** In a fresh process: what it was asked, less the checks that it has passed. */
let asked: Request | undefined;

export const isFirstCheck = (): boolean => sequence?.checks.length === 1;

/** Makes the `check`. In a fresh process it skips it, or makes the `replay` and ends the test. */
export async function inSequence(
  test: Test,
  { check, replay }: { check(): Promise<Result>; replay(token: string): Promise<FreshRun> },
): Promise<Result> {
  const { file, name, isScript, setting } = currentTest() ?? {};
  const folder = realProcess.env[folderVariable];
  if (folder) asked ??= JSON.parse(files.readFileSync(join(folder, 'request.json'), 'utf8'));
  if (!folder || asked === undefined || asked.file !== file) {
    if (sequence === undefined || sequence.file !== file) sequence = { file, checks: [] };
    const entry: Earlier = { name };
    sequence.checks.push(entry);
    entry.result = await check();
    return entry.result;
  }
  const at = asked.earlier.findIndex((entry) => entry.name === name);
  const [{ result } = {}] = at < 0 ? [] : asked.earlier.splice(at, 1);
  if (result !== undefined) return result;
  const answer = join(folder, 'answer.json');
  if (at < 0 && name === asked.name && !files.existsSync(answer)) {
    const isSame = String(test.create) === asked.create && setting === asked.setting;
    const run = isSame ? await replay(asked.token).catch(() => notReached) : notReached;
    files.writeFileSync(answer, JSON.stringify(run));
    if (isScript) realProcess.exit();
  }
  throw new Error('This process only confirms a failure on fresh modules.');
}

export const undecided = (reason: string): FreshRun => ({ outcome: 'undecided', reason });
const notReached = undecided('a new process did not reach this check with the same configuration');

/** It blocks, so that no timeout of the test runner replaces the report. */
export function replayInFreshProcess(test: Test, token: string): FreshRun {
  const running = currentTest();
  if (running?.args === undefined || realProcess.env[folderVariable])
    return undecided('only a script, or a test of node:test, Vitest or Jest, can be run again');
  const { file, name, setting } = running;
  const earlier = sequence?.checks.slice(0, -1) ?? [];
  try {
    return ask(running, { file, name, setting, create: String(test.create), token, earlier });
  } catch (error) {
    return undecided(`no new process could be started (${(error as Error).message})`);
  }
}

function ask({ args }: RunningTest, request: Request): FreshRun {
  const temporary = realProcess.getBuiltinModule('node:os').tmpdir();
  const folder = files.mkdtempSync(join(temporary, 'lockstep-fresh-'));
  try {
    files.writeFileSync(join(folder, 'request.json'), JSON.stringify(request));
    const options = {
      env: { ...realProcess.env, [folderVariable]: folder },
      stdio: 'ignore',
      timeout: millisMax,
      killSignal: 'SIGKILL',
      detached: realProcess.platform !== 'win32',
    } as const;
    const { spawnSync } = realProcess.getBuiltinModule('node:child_process');
    const { pid } = spawnSync(realProcess.execPath, args, options);
    if (pid > 0 && options.detached) endGroup(pid);
    const answer = join(folder, 'answer.json');
    return files.existsSync(answer) ? JSON.parse(files.readFileSync(answer, 'utf8')) : notReached;
  } finally {
    files.rmSync(folder, { recursive: true, force: true });
  }
}

/** Ends the workers and servers that the process has left. */
function endGroup(pid: number): void {
  try {
    realProcess.kill(-pid, 'SIGKILL');
  } catch {
    // It has left none.
  }
}
