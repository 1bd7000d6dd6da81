/**
 * Replays a run in a new process, whose modules no earlier run has changed. A test is a closure, so
 * it cannot be sent to that process. Instead, the child process runs the test's file up to the same
 * check. The checks before that one make no runs there, and return the results that they had in the
 * parent process. The two processes exchange a request and an answer through a temporary folder.
 */
import { join } from 'node:path';
import { realProcess } from './control/real-process.ts';
import { istanbulFunction } from './control/variables.ts';
import type { Test } from './options.ts';
import type { Report, Result } from './result.ts';
import { currentTest, type RunningTest } from './runners.ts';

// The test runner may have mocked `node:fs`, so the module is taken from Node itself.
const files = realProcess.getBuiltinModule('node:fs');

/** This environment variable is set only in the child process, and names the temporary folder. */
const folderVariable = 'LOCKSTEP_FRESH_PROCESS';
const childMillisMax = 30_000;

/** What the first run of a process showed. */
export type FreshRun =
  | { readonly outcome: 'passes' }
  | { readonly outcome: 'fails'; readonly report: Report }
  | { readonly outcome: 'undecided'; readonly reason: string };

/** A check that the parent process has begun. */
interface CheckRecord {
  /** The name of the test that made the check. */
  readonly name: string | undefined;
  /** Absent if the check threw. */
  result?: Result;
}

/** What the parent process asks of the child process. */
interface Request {
  readonly file: string;
  readonly name: string | undefined;
  /** The source of `create`, by which the child knows that it has reached the same check. */
  readonly create: string | undefined;
  /** The test runner's configuration, which must be the same in the child. */
  readonly setting: string | undefined;
  readonly token: string;
  /** The checks of the file that precede the failing one. The child removes each that it meets. */
  readonly earlier: CheckRecord[];
}

interface Actions {
  check(): Promise<Result>;
  replay(token: string): Promise<FreshRun>;
}

/** The checks of the current test file, up to the one that is running. */
let currentFile: { readonly file: string | undefined; readonly checks: CheckRecord[] } | undefined;
/** The request of the parent process. It is undefined in any process but a child. */
let parentRequest: Request | undefined;

export const isFirstCheck = (): boolean => currentFile?.checks.length === 1;

/** Makes the `check` in an ordinary process, and at most the `replay` in a child process. */
export async function checkOrReplay(test: Test, { check, replay }: Actions): Promise<Result> {
  const { file, name, isScript, setting } = currentTest() ?? {};
  const folder = realProcess.env[folderVariable];
  if (!folder) return checkAndRecord(check, file, name);
  parentRequest ??= readJson<Request>(join(folder, 'request.json'));
  const request = parentRequest;
  if (request.file !== file) return checkAndRecord(check, file, name);

  const earlierCheck = takeEarlierCheck(request, name);
  if (earlierCheck?.result !== undefined) return earlierCheck.result;

  const answerFile = join(folder, 'answer.json');
  if (earlierCheck === undefined && name === request.name && !files.existsSync(answerFile)) {
    const { create = String(test.create) } = request;
    const isSameCheck = String(test.create) === create && setting === request.setting;
    const answer = isSameCheck ? await replay(request.token).catch(() => notReached) : notReached;
    files.writeFileSync(answerFile, JSON.stringify(answer));
    if (isScript) realProcess.exit();
  }
  // The error ends the test, so that the child runs nothing after the check.
  throw new Error('This process only confirms a failure on fresh modules.');
}

/** Keeps the result of the check, because a later check of the file may need a child process. */
async function checkAndRecord(
  check: Actions['check'],
  file: string | undefined,
  name: string | undefined,
): Promise<Result> {
  if (currentFile === undefined || currentFile.file !== file) currentFile = { file, checks: [] };
  const record: CheckRecord = { name };
  currentFile.checks.push(record);
  record.result = await check();
  return record.result;
}

function takeEarlierCheck({ earlier }: Request, name: string | undefined): CheckRecord | undefined {
  const index = earlier.findIndex((record) => record.name === name);
  return index < 0 ? undefined : earlier.splice(index, 1)[0];
}

function readJson<T>(path: string): T {
  return JSON.parse(files.readFileSync(path, 'utf8'));
}

export const undecided = (reason: string): FreshRun => ({ outcome: 'undecided', reason });
const notReached = undecided('a new process did not reach this check with the same configuration');

/** This function is synchronous, so that no timeout of the test runner can replace the report. */
export function replayInFreshProcess(test: Test, token: string): FreshRun {
  const running = currentTest();
  if (running?.args === undefined || realProcess.env[folderVariable])
    return undecided('only a script, or a test of node:test, Vitest or Jest, can be run again');
  const { file, name, setting } = running;
  const earlier = currentFile?.checks.slice(0, -1) ?? [];
  // The child measures no coverage, so a function that Istanbul has rewritten has another text.
  const create = istanbulFunction.test(String(test.create)) ? undefined : String(test.create);
  try {
    return runChild(running, { file, name, setting, create, token, earlier });
  } catch (error) {
    return undecided(`no new process could be started (${(error as Error).message})`);
  }
}

function runChild({ args }: RunningTest, request: Request): FreshRun {
  const temporary = realProcess.getBuiltinModule('node:os').tmpdir();
  const folder = files.mkdtempSync(join(temporary, 'lockstep-fresh-'));
  try {
    files.writeFileSync(join(folder, 'request.json'), JSON.stringify(request));
    const options = {
      // The child's runs must not count in the user's coverage.
      env: { ...realProcess.env, NODE_V8_COVERAGE: '', [folderVariable]: folder },
      stdio: 'ignore',
      timeout: childMillisMax,
      killSignal: 'SIGKILL',
      detached: realProcess.platform !== 'win32',
    } as const;
    const { spawnSync } = realProcess.getBuiltinModule('node:child_process');
    const { pid } = spawnSync(realProcess.execPath, args, options);
    if (pid > 0 && options.detached) endProcessGroup(pid);
    const answerFile = join(folder, 'answer.json');
    return files.existsSync(answerFile) ? readJson<FreshRun>(answerFile) : notReached;
  } finally {
    files.rmSync(folder, { recursive: true, force: true });
  }
}

/** Ends the workers and servers that the child process has left running. */
function endProcessGroup(pid: number): void {
  try {
    realProcess.kill(-pid, 'SIGKILL');
  } catch {
    // The group is empty, because the child has left nothing running.
  }
}
