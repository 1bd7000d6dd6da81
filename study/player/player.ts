/**
 * Runs a protocol's precompiled code against its specification, in the browser or in Node. Each
 * tagged function records a mark when it returns a step, so that the page can name the function
 * that ran.
 */

import type { CallsIn } from '../../harness/conformance/explain/running-actions.ts';
import { bind, sharedCache } from '../../harness/conformance/mapping/session.ts';
import { defineModel } from '../../harness/conformance/model/define-model.ts';
import type { Model } from '../../harness/conformance/model/model.ts';
import {
  noConfig,
  noSpecificationFiles,
} from '../../harness/conformance/model/no-specification.ts';
import { stepName } from '../../harness/conformance/mutants/automatic/step-limit.ts';
import { createModuleGraph } from '../../harness/conformance/mutants/module-graph.ts';
import { orThrown } from '../../harness/conformance/run/step-checker.ts';
import { inVariation } from '../../harness/conformance/run/variation.ts';
import { type Applied, applyDetailed } from '../../harness/simulation/apply.ts';
import { compileSpec, type LoadedSpec } from '../../harness/tla/engine.ts';
import { refuseStale } from '../../harness/tla/pluscal/stale.ts';
import { memoryResolver } from '../../harness/tla/resolver.ts';
import type { Spec } from '../../harness/tla/spec.ts';
import { loadSpecification, type SpecificationFiles } from '../../harness/tla/specification.ts';
import type { CodeChange, ProtocolData, Script, TaggedFunction } from './data.ts';
import { type Bound, type Counterpart, type Observed, observe, observeBeside } from './observe.ts';
import { patched } from './patches.ts';
import { withRestartSteps } from './restart-steps.ts';

/** A run that has been played. */
export interface Play extends Bound, Observed {
  readonly data: ProtocolData;
  readonly script: Script;
  readonly change?: CodeChange;
  /** With a change: the same events in the unchanged code. */
  readonly counterpart?: Counterpart & Bound;
  /** The tagged functions that return a step during this one, in order. */
  functionsOf(step: Applied): readonly TaggedFunction[];
}

export interface Player {
  readonly data: ProtocolData;
  model(change?: CodeChange): Promise<Model>;
  /** For the explanation of a refused step. It has only the calls that return a step. */
  readonly callsIn: CallsIn;
  /** The player of another model among the same modules. */
  withModel(file: string): Player;
  /** Throws DiagnosticError. */
  spec(config: string): LoadedSpec;
  /**
   * The same, for the model checker. If a PlusCal algorithm differs from its translation, this has
   * the algorithm, whereas `spec` throws.
   */
  checkedSpec(config: string): LoadedSpec;
  play(script: Script, change?: CodeChange): Promise<Play>;
}

/**
 * Modules of the harness that the model shares with the page, by path or by the name of a package.
 */
export type SharedModules = (specifier: string) => Promise<object>;

/** `loadGrammar` must have settled. */
export function createPlayer(data: ProtocolData, shared: SharedModules): Player {
  const modules = new Map(data.modules);
  const graph = createModuleGraph(
    { read: (file) => modules.get(file), import: shared },
    async (file, text) => withMarks(file, text, data.functions),
  );
  const specs = new Map<string, LoadedSpec>();
  const checkedSpec = (config: string): LoadedSpec => {
    let known = specs.get(config);
    if (known === undefined) {
      const files = specificationFiles(data, config);
      known = compileSpec({ specification: loadSpecification(files), files });
      specs.set(config, known);
    }
    return known;
  };
  const spec = (config: string): LoadedSpec => {
    const loaded = checkedSpec(config);
    refuseStale(loaded.specification);
    return loaded;
  };
  let marks: number[] | undefined;
  const models = new Map<CodeChange | undefined, Promise<Model>>();
  const model = (change?: CodeChange): Promise<Model> => {
    const step = (mark?: number) => void marks?.push(mark ?? -1);
    const known =
      models.get(change) ??
      graph
        .load(data.model, patched(modules, change?.patches ?? []), { step })
        .then((exports) => defineModel(exports.model as Model));
    models.set(change, known);
    return known;
  };
  const functionsOf = ({ before, event }: Applied): readonly TaggedFunction[] => {
    const recorded: number[] = [];
    marks = recorded;
    orThrown(() => void applyDetailed(before, event));
    marks = undefined;
    return recorded.flatMap((mark) => data.functions[mark] ?? []);
  };
  const callsIn: CallsIn = (step) =>
    functionsOf(step).map(({ name, file }) => ({
      name,
      tags: data.functions.filter((f) => f.name === name && f.file === file).map(({ tag }) => tag),
      returned: 'step',
    }));
  return {
    data,
    model,
    callsIn,
    withModel: (file) => createPlayer({ ...data, model: file }, shared),
    spec,
    checkedSpec,
    async play(script, change) {
      const correct = { ...boundFor(await model(), script, spec), callsIn };
      const common = { data, script, functionsOf };
      if (change === undefined)
        return withRestartSteps({ ...common, ...correct, ...observe(correct, script) });
      const faulty = { ...boundFor(await model(change), script, spec), callsIn };
      const { counterpart, ...observed } = observeBeside(faulty, correct, script);
      return withRestartSteps({
        ...common,
        ...faulty,
        ...observed,
        change,
        counterpart: { ...counterpart, ...correct },
      });
    },
  };
}

/** Binds a model in the scope and the setting of a script. */
export function boundFor(fixed: Model, script: Script, specOf: (config: string) => Spec): Bound {
  const model = inVariation(fixed, script);
  const scope = model.replay;
  const spec = specOf(scope.config);
  return { model, session: bind(spec, model.mapping, scope, sharedCache(spec)) };
}

function specificationFiles(data: ProtocolData, config: string): SpecificationFiles {
  if (config === noConfig) return noSpecificationFiles();
  const texts = Object.fromEntries(data.texts.filter(([path]) => /\.(tla|cfg)$/.test(path)));
  const { root = '', path = '' } = data.configs.find(({ name }) => name === config) ?? {};
  return {
    resolver: memoryResolver(texts),
    specPath: root,
    config: { text: texts[path] ?? '', file: path },
    ofConfig: (other) => specificationFiles(data, other),
  };
}

/**
 * Function declarations are hoisted, so they can be wrapped first. The exports that follow get the
 * wrapped functions.
 */
function withMarks(path: string, code: string, functions: readonly TaggedFunction[]): string {
  const wraps = [...functions.entries()]
    .filter(([, { file }]) => file === path)
    .filter(([, { name }]) => new RegExp(`^ ?function ${name}\\(`, 'm').test(code))
    .map(([mark, { name }]) => `${name} = __marked(${name}, ${mark});`);
  if (wraps.length === 0) return code;
  const marked = `const __marked = (f, mark) => (...given) => { const answer = f(...given); if (answer !== undefined) ${stepName}(mark); return answer; };`;
  return code.replace(/^("use strict";)?/, (strict) => strict + marked + wraps.join(''));
}
