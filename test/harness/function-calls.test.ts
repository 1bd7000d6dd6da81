/** The record of the functions that a step has called is exact, or else empty. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { runningActions } from '../../harness/conformance/explain/running-actions.ts';
import type { Model } from '../../harness/conformance/model/model.ts';
import { callRecorder } from '../../harness/function-calls.ts';
import { replayModel } from '../../harness/parts.ts';
import { applyDetailed } from '../../harness/simulation/apply.ts';
import { createWorld } from '../../harness/simulation/start.ts';
import { loadOwnModule } from '../../scripts/models/own-module.ts';

afterEach(() => vi.unstubAllGlobals());

const modelText = `import { defineModel, mapByName } from 'lockstep/model';
import { handle } from './code.ts';
const program = {
  start: () => ({ state: { n: 0 }, effects: [] }),
  receive: () => undefined,
  input: (state) => handle(state),
};
const protocol = { name: 'one', nodes: ['a'], clients: [], program: () => program };
const workload = ({ time }) => (time < 3 ? [{ type: 'input', node: 'a', input: 1 }] : []);
export const model = defineModel({
  name: 'one',
  replay: { config: 'M.cfg', protocol, workload, faults: [] },
  mapping: mapByName(),
});`;

/** A project whose only node passes its input to `handle` of code.ts, and its first step. */
async function projectWith(code: string, others: Record<string, string> = {}) {
  const root = mkdtempSync(join(tmpdir(), 'lockstep-calls-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const helper = 'const next = (state) => ({ state: { n: state.n + 1 }, effects: [] });\n';
  const files = { 'model.ts': modelText, 'code.ts': helper + code, ...others };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(root, name), text);
  const model = (await loadOwnModule(join(root, 'model.ts'))).model as Model;
  const world = createWorld(model.replay.protocol, { strict: true });
  const step = applyDetailed(world, { type: 'input', node: 'a', input: 1 })!;
  return { project: { root, specs: root, model: 'model.ts' }, model, step };
}

async function steppingIn(code: string, others?: Record<string, string>) {
  const { project, step } = await projectWith(code, others);
  return runningActions(callRecorder(project)(step), ['A', 'B', 'C'], 'M').stepping;
}

test('every function that returns a step is recorded, and none that declines', async () => {
  const code = `
    /** @spec M!A */
    function first(state) { return next(state); }
    /** @spec M!B */
    function declines({ ...state }) { if (state.n > 0) return undefined; return next(state); }
    /** @spec M!C */
    function readsNothing() { return { state: { n: 7 }, effects: [] }; }
    export const handle = (state) => declines(first(state).state) ?? readsNothing();`;
  expect(await steppingIn(code)).toEqual([['A'], ['C']]);
});

const tag = '\n/** @spec M!A */\n';

test.each([
  ['an exported function', `${tag}export function handle(state: object) { return next(state); }`],
  ['an arrow function', `${tag}export const handle = (state) => ({ ...next(state) });`],
  ['the result of a call', `const making = () => next;${tag}export const handle = making();`],
  [
    'a function that is used before its declaration',
    `export const handle = late;${tag}function late() { return next(arguments[0]); }`,
  ],
  [
    'a private method',
    `class Node { by = next;${tag}private step(state) { return this.by(state); } }
     export const handle = (state) => new Node().step(state);`,
  ],
  ['a property', `export const { handle } = {${tag}handle: (state) => next(state) };`],
  ['an untagged function of that name', 'const a = (s) => next(s); export const handle = a;'],
])('%s is recorded', async (_, code) => {
  expect(await steppingIn(code)).toEqual([['A']]);
});

test.each([
  ['returns only the new state', 'function a(state) { return { n: state.n + 1 }; }', ['A']],
  ['returns nothing, like the other', 'function a(state) { void state; }', ['B', 'A']],
])('a function that %s has acted', async (_, a, seen) => {
  const handle = 'export const handle = (state) => ({ state: b() ?? a(state) ?? state });';
  const { project, step } = await projectWith(`function b() {}${tag}${a}${handle}`);
  expect(runningActions(callRecorder(project)(step), ['A', 'B'], 'M').seen).toEqual(seen);
});

test('a function with several tags stands for any of them, and its name for none', async () => {
  const code = `/** @spec M!A @spec M!B */
    function c(state) { return next(state); }
    export const handle = c;`;
  expect(await steppingIn(code)).toEqual([['A', 'B']]);
});

test('the code may use packages, JSON, import.meta and import cycles', async () => {
  const code = `import { basename } from 'node:path';
    import data from './data.json';
    import { other } from './other.js';
    export const own = () => basename(import.meta.filename);${tag}
    export const handle = () => next({ n: other().length + data.n });`;
  const other = `import { own } from './code'; export const other = () => own();`;
  expect(await steppingIn(code, { 'other.ts': other, 'data.json': '{"n": 1}' })).toEqual([['A']]);
});

test.each([
  ['returns another step', `${tag}export const handle = () => next({ n: 5 });`],
  ['cannot be loaded', 'throw new Error("twice");'],
])('nothing is recorded if the code in the files now %s', async (_, edited) => {
  const { project, step } = await projectWith(`${tag}export const handle = next;`);
  const helper = 'const next = (state) => ({ state, effects: [] });';
  writeFileSync(join(project.root, 'code.ts'), helper + edited);
  expect(callRecorder(project)(step)).toEqual([]);
});

test.each([
  ['ok', 'TRUE', 1],
  ['violation', 'n < 1', 2],
])('with the verdict %s, under the guard %s, loads: %i', async (verdict, guard, count) => {
  const onLoad = vi.fn();
  vi.stubGlobal('onLoad', onLoad);
  const { project, model } = await projectWith(`onLoad();${tag}export const handle = next;`, {
    'M.tla': `---- MODULE M ----\nEXTENDS Naturals\nVARIABLE n\nInit == n = 0
A == ${guard} /\\ n' = n + 1\nNext == A\n====`,
    'M.cfg': 'INIT Init NEXT Next',
  });
  expect((await replayModel(model, project, { histories: 5 })).verdict).toBe(verdict);
  expect(onLoad).toHaveBeenCalledTimes(count);
});
