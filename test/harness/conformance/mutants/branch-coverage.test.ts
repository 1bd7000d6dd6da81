import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import {
  branchesTaken,
  markBranches,
} from '../../../../harness/conformance/mutants/branch-coverage.ts';
import type { ModuleHost } from '../../../../harness/conformance/mutants/module-graph.ts';
import { loadCompiler } from '../../../../harness/conformance/mutants/patch.ts';
import { tallySpec } from '../tally-spec.ts';

const compiler = await loadCompiler();
const file = 'test/harness/conformance/tally.ts';

/** Runs the instrumented function `f` of the text, and returns the branches taken. */
function taken(text: string, ...args: readonly unknown[]): readonly string[] {
  const branches: { text: string; line: number }[] = [];
  const marking = markBranches('a.ts', branches as never, compiler);
  const settings = { compilerOptions: { module: compiler.ModuleKind.CommonJS } };
  const transformers = { before: [marking] };
  const code = compiler.transpileModule(text, { ...settings, transformers }).outputText;
  const seen: string[] = [];
  const step = (mark: number) => {
    const branch = branches[mark];
    if (branch !== undefined) seen.push(`${branch.line} ${branch.text}`);
  };
  const exports: Record<string, (...given: readonly unknown[]) => unknown> = {};
  new Function('exports', '__lockstepStep', code)(exports, step);
  exports.f?.(...args);
  return seen;
}

describe('branches', () => {
  const text = `export function f(a: number, b?: number) {
  if (a > 1) return b ?? a;
  const c = a === 1 ? 'one' : 'none';
  switch (c) {
    case 'one': return a > 0 && b;
    default: return c;
  }
}
`;
  it('are arms, cases, right sides and functions, at the lines where they were written', () => {
    expect(taken(text, 2)).toEqual(['1 function f', '2 then of if (a > 1)', '2 ?? a']);
    expect(taken(text, 2, 3)).toEqual(['1 function f', '2 then of if (a > 1)']);
    expect(taken(text, 1)).toEqual([
      '1 function f',
      '2 else of if (a > 1)',
      '3 a === 1 ? yes',
      "5 case 'one'",
      '5 && b',
    ]);
    expect(taken(text, 0)).toContain('6 default');
  });

  it('that only throw are not counted', () => {
    const refusing = 'export function f(a: number) {\n  if (a > 1) throw new Error();\n}\n';
    expect(taken(refusing, 0)).toEqual(['1 function f']);
  });
});

describe('the branches that histories take', () => {
  const onDisk = (path: string) => (existsSync(path) ? readFileSync(path, 'utf8') : undefined);
  const hostOf = (read: (path: string) => string | undefined): ModuleHost => ({
    read,
    import: (path) => import(existsSync(path) ? pathToFileURL(resolve(path)).href : path),
  });
  const options = {
    modelFile: 'test/harness/conformance/tally-mutants.ts',
    files: [file],
    replaySpec: tallySpec('replay'),
  };

  it('are nearly all, reproducibly, and hardly any without histories', async () => {
    const host = hostOf(onDisk);
    const many = await branchesTaken({ ...options, host, histories: 30 });
    const none = await branchesTaken({ ...options, host, histories: 0 });
    expect(await branchesTaken({ ...options, host, histories: 30 })).toEqual(many);
    expect(many).toMatchObject({ histories: 30, branches: none.branches });
    expect(many.taken).toBeGreaterThan(0.8 * many.branches);
    expect(none.taken).toBeLessThan(many.taken);
  });

  it('do not include one that ran only during the choice of an event', async () => {
    // Lookahead calls the handlers of both clients, but a history of one event has at most one
    // call.
    const planted = (path: string) =>
      onDisk(path)
        ?.replace('eventsMax: 40', 'eventsMax: 1')
        .replace('client.id + 1;', "client.id + (client.self === 'c1' ? 1 : 1);");
    const found = await branchesTaken({ ...options, host: hostOf(planted), histories: 1 });
    expect(found.missed.filter(({ text }) => text.startsWith('client.self'))).toHaveLength(1);
  });

  it('do not include an unreachable one', async () => {
    const find = 'if (client.busy) return undefined;';
    const planted = (path: string) =>
      onDisk(path)?.replace(find, `${find}\n  if (client.id > 1_000) return undefined;`);
    const found = await branchesTaken({ ...options, host: hostOf(planted), histories: 30 });
    expect(found.missed.map(({ text }) => text)).toContain('then of if (client.id > 1_000)');
  });
});
