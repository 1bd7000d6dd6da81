/**
 * Records which functions a step has called, and what they returned. The code that the checks run
 * has no probes, so that a passing run pays nothing. When a report first asks, the model is loaded
 * again from its source files, with a probe in each function. The step's handler then runs once
 * more in that copy. The record counts only if the copy returns exactly the same step.
 */
import type { Protocol } from '../impl/protocol.ts';
import { toCommonJs } from './common-js.ts';
import type { CallsIn, FunctionCall } from './conformance/explain/running-actions.ts';
import { defineModel } from './conformance/model/define-model.ts';
import type { Model } from './conformance/model/model.ts';
import { type CallProbe, withCallProbes } from './conformance/mutants/call-probes.ts';
import { importedFile } from './conformance/mutants/imported-file.ts';
import { functionOf } from './conformance/mutants/module-graph.ts';
import { inVariation } from './conformance/run/variation.ts';
import { dependency, importMetaOf, packageFor, textOf } from './files.ts';
import * as modelApi from './model-api.ts';
import type { ProjectPaths } from './project-paths.ts';
import { type Applied, trial } from './simulation/apply.ts';
import { sameData } from './simulation/same.ts';
import type { WorldOptions } from './simulation/world.ts';

/** `patched` has the texts that replace source files, by their paths from the project's root. */
export function callRecorder(
  { model: file, root = '.' }: ProjectPaths,
  patched: ReadonlyMap<string, string> = new Map(),
): CallsIn {
  if (file === undefined) return () => [];
  let calls: FunctionCall[] | undefined;
  const probe: CallProbe = (about, value) => {
    if (typeof value !== 'function') return value;
    return new Proxy(value, {
      apply(target, self, args) {
        const result = Reflect.apply(target, self, args);
        calls?.push({ ...about, returned: kindOf(result) });
        return result;
      },
    });
  };
  const load = (): Model => defineModel(probedModules(root, patched, probe)(file).model as Model);
  let copy: { readonly model: Model | undefined } | undefined;
  const callsWith = (scope: Scope, step: Applied): readonly FunctionCall[] | undefined => {
    const expected = answerOf(step, step.before);
    const recorded: FunctionCall[] = [];
    calls = recorded;
    try {
      return sameData(answerOf(step, scope), expected) ? recorded : undefined;
    } finally {
      calls = undefined;
    }
  };
  return (step, variation) => {
    copy ??= { model: unlessThrown(load) };
    const { model } = copy;
    if (model === undefined) return [];
    // A step does not say which scope it belongs to.
    const replay = unlessThrown(() => inVariation(model, variation).replay) ?? model.replay;
    for (const scope of [replay, model.refine, ...(model.refineAlso ?? [])]) {
      const recorded = unlessThrown(() => callsWith(scope, step));
      if (recorded !== undefined) return recorded;
    }
    return [];
  };
}

interface Scope {
  readonly protocol: Protocol;
  readonly options: WorldOptions;
}

/** What the step's handler returns with the programs of this scope. */
function answerOf({ before, event }: Applied, { protocol, options }: Scope): unknown {
  const { restarted } = options;
  // A strict world would run the handler twice, and a remembered answer would skip it.
  const once = { ...before.options, strict: false, remembers: false };
  return trial(
    { ...before, protocol, options: { ...once, ...(restarted && { restarted }) } },
    event,
  );
}

function kindOf(result: unknown): FunctionCall['returned'] {
  if (result === undefined || result === null) return 'nothing';
  return Object.hasOwn(Object(result), 'state') ? 'step' : 'other value';
}

/**
 * The user's modules may refuse to load twice, and another scope may lack the step's node. A report
 * can do without the record, so neither is an error.
 */
function unlessThrown<T>(compute: () => T): T | undefined {
  try {
    return compute();
  } catch {
    return undefined;
  }
}

type Exports = Readonly<Record<string, unknown>>;

/**
 * Returns the function that evaluates a file and its imports. A report cannot wait for a promise,
 * so this cannot be the module graph of the mutants.
 */
function probedModules(
  root: string,
  patched: ReadonlyMap<string, string>,
  probe: CallProbe,
): (file: string) => Exports {
  const { parse } = dependency<typeof import('acorn')>('acorn');
  const pathOf = (file: string): string => `${root}/${file}`;
  const read = (file: string): string | undefined => patched.get(file) ?? textOf(pathOf(file));
  const modules = new Map<string, { exports: Exports }>();
  const evaluate = (file: string): Exports => {
    const known = modules.get(file);
    if (known !== undefined) return known.exports;
    const text = read(file) ?? read(`${file}.js`) ?? read(`${file}/index.js`);
    if (text === undefined) throw new Error(`there is no module ${file}`);
    if (file.endsWith('.json')) return JSON.parse(text);
    const module = { exports: {}, meta: importMetaOf(pathOf(file)) };
    modules.set(file, module);
    const require = (specifier: string): object => {
      if (specifier === 'lockstep' || specifier === 'lockstep/model') return modelApi;
      if (!specifier.startsWith('.')) return packageFor(pathOf(file), specifier);
      return evaluate(importedFile(file, specifier, (each) => read(each) !== undefined));
    };
    const code = `(${toCommonJs(text, file)})(require, exports, module.meta);`;
    const probed = withCallProbes(code, parse(code, { ecmaVersion: 'latest', locations: true }));
    functionOf(file, probed)(module.exports, module, require, probe);
    return module.exports;
  };
  return evaluate;
}
