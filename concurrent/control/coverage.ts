/**
 * The branches of the project that no run of a check took, from V8's block coverage. V8 counts only
 * in functions that it compiles while coverage is on, and forgets that when the profiler or the
 * debugger stops. So both stay on for the life of the process.
 */
import type { Profiler, Session } from 'node:inspector';
import { isAbsolute, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { nodeModule, realProcess } from './real-process.ts';
import { hostSuffix, isOwnFile, movedLines } from './source-line.ts';

/** Jest loads this module again for each test file, and all copies share one session. */
const sessionKey = Symbol.for('lockstep.concurrent.coverage');

const testFile = /\.(test|spec)\.\w+$/;

/** On its own thread, a session answers at once. */
function ask<T>(session: Session, method: string, parameters: object = {}): T {
  let answer: unknown;
  session.post(method, parameters, (error, result) => {
    answer = error ?? result;
  });
  if (answer instanceof Error) throw answer;
  return answer as T;
}

/** Reading the counts resets them, which would spoil those of another tool. */
function isWanted(): boolean {
  const { LOCKSTEP_COVERAGE, NODE_V8_COVERAGE } = realProcess.env;
  const { coverage } = Object(Reflect.get(globalThis, '__vitest_worker__')).config ?? {};
  const isTaken = NODE_V8_COVERAGE || coverage?.enabled || realProcess.argv.includes('--coverage');
  return LOCKSTEP_COVERAGE !== '0' && !isTaken && realProcess.features.inspector;
}

function openSession(): Session {
  const session = new (realProcess.getBuiltinModule('node:inspector').Session)();
  session.connect();
  ask(session, 'Profiler.enable');
  ask(session, 'Profiler.startPreciseCoverage', { callCount: true, detailed: true });
  Object.defineProperty(realProcess, sessionKey, { value: session });
  return session;
}

const takeCounts = (session: Session): readonly Profiler.ScriptCoverage[] =>
  ask<Profiler.TakePreciseCoverageReturnType>(session, 'Profiler.takePreciseCoverage').result;

/**
 * Starts counting. The returned function gives the branches as `file:line`, without those of the
 * `checks`, which are functions of the test. Undefined if coverage is not available.
 */
export function watchBranches(): ((checks: readonly unknown[]) => readonly string[]) | undefined {
  if (!isWanted()) return undefined;
  let session: Session | undefined = Reflect.get(realProcess, sessionKey);
  try {
    if (session === undefined) session = openSession();
    else takeCounts(session);
  } catch {
    // Node's permission model forbids the inspector.
    return undefined;
  }
  return (checks) => untakenBranches(session, checks.map(String));
}

function pathOf(url: string): string | undefined {
  const bare = url.replace(/\?.*/, '');
  const path = bare.startsWith('file:') ? fileURLToPath(bare) : bare;
  return isAbsolute(path) && !/[\\/]node_modules[\\/]/.test(path) && !isOwnFile(bare)
    ? path
    : undefined;
}

function untakenBranches(session: Session, checks: readonly string[]): readonly string[] {
  const scripts = takeCounts(session).flatMap((script) => {
    const path = pathOf(script.url);
    return path === undefined ? [] : [{ ...script, path }];
  });
  const hasCode = scripts.some(({ path }) => !testFile.test(path));
  const places = new Set<string>();
  for (const { scriptId, url, path, functions } of scripts) {
    if (hasCode && testFile.test(path)) continue;
    // A file may have been compiled several times.
    const copies = scripts.filter((other) => other.url === url);
    const untaken = functions
      .flatMap(({ ranges }) =>
        ranges.filter(({ count }) => count === 0).map((range) => [ranges[0]!, range] as const),
      )
      .filter(([, { startOffset }]) => copies.every((copy) => !isTaken(copy, startOffset)));
    if (untaken.length === 0) continue;
    const source = sourceOf(session, scriptId);
    const textOf = (range: Profiler.CoverageRange): string =>
      source.slice(range.startOffset, range.endOffset);
    const lineOf = lineFinder(source, url.endsWith(hostSuffix) ? path : undefined);
    const lines = untaken.flatMap(([whole, range]) => {
      // What follows a `return` may be only a brace, or a comment.
      const code = /^(?:[\s;})]|\/\/.*|\/\*[\s\S]*?\*\/)*/.exec(textOf(range))![0].length;
      const isEmpty = range.startOffset + code === range.endOffset;
      if (isEmpty || checks.some((check) => check.includes(textOf(whole)))) return [];
      return lineOf(range.startOffset + code) ?? [];
    });
    for (const line of lines.sort((a, b) => a - b)) places.add(`${relative('.', path)}:${line}`);
  }
  return [...places];
}

/** The innermost range decides, and it is the last one. */
function isTaken({ functions }: Profiler.ScriptCoverage, offset: number): boolean {
  const holds = ({ startOffset, endOffset }: Profiler.CoverageRange): boolean =>
    startOffset <= offset && offset < endOffset;
  const { ranges = [] } = functions.findLast(({ ranges: [whole] }) => holds(whole!)) ?? {};
  return (ranges.findLast(holds)?.count ?? 0) > 0;
}

/** The text that V8 has compiled, which a test runner may have transformed. */
function sourceOf(session: Session, scriptId: string): string {
  ask(session, 'Debugger.enable');
  ask(session, 'Debugger.setSkipAllPauses', { skip: true });
  return ask<{ scriptSource: string }>(session, 'Debugger.getScriptSource', { scriptId })
    .scriptSource;
}

/** From an offset in the compiled text to a line of the file. `hostPath` is set if a host has loaded it. */
function lineFinder(
  source: string,
  hostPath: string | undefined,
): (offset: number) => number | undefined {
  const [, encoded] =
    /\/\/# sourceMappingURL=data:[^,]*base64,(\S+)\s*\}*\s*$/.exec(
      source.slice(source.lastIndexOf('//# sourceMappingURL=')),
    ) ?? [];
  const map =
    encoded &&
    !hostPath &&
    new nodeModule.SourceMap(JSON.parse(Buffer.from(encoded, 'base64').toString()));
  const starts = [0, ...Array.from(source.matchAll(/\n/g), ({ index }) => index + 1)];
  return (offset) => {
    const line = starts.findLastIndex((start) => start <= offset);
    if (!map) return movedLines.get(hostPath ?? '')?.(line + 1) ?? line + 1;
    const entry = map.findEntry(line, offset - starts[line]!);
    return 'originalLine' in entry ? entry.originalLine + 1 : undefined;
  };
}
