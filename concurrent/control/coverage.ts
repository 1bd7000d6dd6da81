/**
 * The branches of the project that no run of a check took, from V8's block coverage. V8 counts only
 * in functions that it compiles while coverage is on, and forgets that when the profiler or the
 * debugger stops. So coverage stays on for the life of the process.
 */
import type { Profiler } from 'node:inspector';
import { relative, resolve } from 'node:path';
import {
  type Inspector,
  isCoverageDeclined,
  isInPackage,
  openInspector,
  pathOf,
} from './inspector.ts';
import { nodeModule } from './real-process.ts';
import { hostSuffix, movedLines } from './source-line.ts';

/** A test, or a helper or fake beside tests. The path is relative to the working directory. */
const testFile = /\.(test|spec)\.\w+$|(^|[\\/])(tests?|__tests__|__mocks__)[\\/]/;

/** Istanbul has rewritten the code, and added branches of its own, if one of these exists. */
const istanbulCounters = ['__coverage__', '__VITEST_COVERAGE__'];

/** Vitest adds such a function for each export. */
const exportGetter = /^(get\(\)|\(\) =>) ?\{ try \{ return [\w$.]+ \} catch \{\} ?\}$/;

/**
 * The branches as `file:line`. A passing test never takes its own branches for failures. So test
 * files are left out, as are the `runningFile` and the `checks`, which are functions of the test.
 */
type Branches = (checks: readonly unknown[], runningFile: string | undefined) => readonly string[];

/**
 * Starts counting, or returns undefined if coverage is not available. `warmUp` runs once before
 * that, so that the functions which it calls are compiled without counters, and stay fast.
 */
export async function watchBranches(warmUp: () => Promise<unknown>): Promise<Branches | undefined> {
  if (isCoverageDeclined() || istanbulCounters.some((name) => name in globalThis)) return undefined;
  const inspector = openInspector();
  if (inspector === undefined || inspector.isShared) return undefined;
  if (inspector.isCounting) inspector.takeCounts();
  else {
    await warmUp();
    inspector.ask('Profiler.enable');
    inspector.ask('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
    inspector.isCounting = true;
  }
  return (checks, runningFile) => untakenBranches(inspector, checks.map(String), runningFile);
}

function untakenBranches(
  inspector: Inspector,
  checks: readonly string[],
  runningFile: string | undefined,
): readonly string[] {
  const scripts = inspector.takeCounts().flatMap((script) => {
    const path = pathOf(script.url);
    if (path === undefined || isInPackage(path)) return [];
    const isTest =
      resolve(path) === resolve(runningFile ?? '') || testFile.test(relative('.', path));
    return isTest ? [] : [{ ...script, path }];
  });
  const places = new Set<string>();
  for (const { scriptId, url, path, functions } of scripts) {
    // A file may have been compiled several times.
    const copies = scripts.filter((other) => other.url === url);
    const untaken = functions
      // The static members of a class were initialised when its module was loaded.
      .filter(({ functionName }) => functionName !== '<static_initializer>')
      .flatMap(({ ranges }) =>
        ranges.filter(({ count }) => count === 0).map((range) => [ranges[0]!, range] as const),
      )
      .filter(([, { startOffset }]) => copies.every((copy) => !isTaken(copy, startOffset)));
    if (untaken.length === 0) continue;
    const source = inspector.sourceOf(scriptId);
    const textOf = (range: Profiler.CoverageRange): string =>
      source.slice(range.startOffset, range.endOffset);
    const lineOf = lineFinder(source, url.endsWith(hostSuffix) ? path : undefined);
    const lines = untaken.flatMap(([whole, range]) => {
      // What follows a `return` may be only a brace, or a comment. A `default:` may be empty.
      const code = /^(?:[\s;})]|default:|\/\/.*|\/\*[\s\S]*?\*\/)*/.exec(textOf(range))![0].length;
      const isEmpty = range.startOffset + code === range.endOffset;
      if (isEmpty || exportGetter.test(textOf(whole))) return [];
      if (checks.some((check) => check.includes(textOf(whole)))) return [];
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

/**
 * From an offset in the compiled text to a line of the file. `hostPath` is set if a host has loaded
 * it.
 */
function lineFinder(
  source: string,
  hostPath: string | undefined,
): (offset: number) => number | undefined {
  // Vitest puts further comments after the source map.
  const [, encoded] =
    /^\/\/# sourceMappingURL=data:[^,]*base64,([\w+/=]+)/.exec(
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
