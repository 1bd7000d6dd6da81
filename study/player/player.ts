/**
 * Runs a protocol's precompiled code against its specification, in the browser or in Node. Each
 * tagged function records a mark when it returns a step, so that the page can name the function
 * that ran.
 */
import { bind, type Session } from '../../harness/conformance/mapping/session.ts';
import type { Model, Scope } from '../../harness/conformance/model.ts';
import { createModuleGraph } from '../../harness/conformance/mutants/module-graph.ts';
import { checksOf, type Run, startRun } from '../../harness/conformance/replay/run.ts';
import { inVariation } from '../../harness/conformance/replay/variation.ts';
import type { Variation } from '../../harness/conformance/settings.ts';
import type { Event } from '../../harness/simulation/event.ts';
import { loadSpec } from '../../harness/tla/engine.ts';
import { memoryResolver } from '../../harness/tla/resolver.ts';
import type { Spec, State } from '../../harness/tla/spec.ts';
import type { SpecificationFiles } from '../../harness/tla/specification.ts';
import type { Bug, ProtocolData, ScopeName } from './data.ts';

/** A run, with details for each step. */
export interface Play {
  readonly session: Session;
  readonly run: Run;
  /** For each step, the indices of the tagged functions that returned a step, in order. */
  readonly marks: readonly (readonly number[])[];
  /**
   * The specification's state before the first step and after each step. Undefined if the mapping
   * gives none.
   */
  readonly states: readonly (State | undefined)[];
  readonly bug?: Bug;
}

export interface PlayOptions {
  readonly bug?: Bug | undefined;
  readonly scope?: ScopeName;
  readonly settles?: boolean | undefined;
  /** Default: that of the bug's run. */
  readonly variation?: Variation | undefined;
}

export interface Player {
  readonly data: ProtocolData;
  play(events: readonly Event[], options?: PlayOptions): Promise<Play>;
}

/** Modules of the harness that the model shares with the page, by path or by the name of a package. */
export type SharedModules = (specifier: string) => Promise<object>;

/** `loadGrammar` must have settled. */
export function createPlayer(data: ProtocolData, shared: SharedModules): Player {
  const modules = new Map(data.modules);
  const graph = createModuleGraph(
    { read: (file) => modules.get(file), import: shared },
    async (_file, text) => text,
  );
  const specs = new Map<string, Spec>();
  const specOf = (config: string): Spec => {
    const known = specs.get(config) ?? loadSpec(specificationFiles(data, config));
    specs.set(config, known);
    return known;
  };
  let marks: number[] = [];
  const load = async (bug: Bug | undefined): Promise<Model> => {
    const step = (mark?: number) => mark !== undefined && marks.push(mark);
    const exports = await graph.load(data.model, patchedModules(modules, bug), { step });
    return exports.model as Model;
  };
  let original: Promise<Model> | undefined;
  return {
    data,
    async play(events, { bug, scope = 'replay', settles = false, variation = bug?.code } = {}) {
      original ??= load(undefined);
      const fixed = bug?.code === undefined ? await original : await load(bug);
      const model = inVariation(fixed, variation);
      const bounds: Scope = model[scope];
      const session = bind(specOf(bounds.config), model.mapping, bounds);
      const open = startRun(session, checksOf(model));
      const marked: number[][] = [];
      for (const event of events) {
        if (open.found !== undefined) break;
        marks = [];
        if (open.take(event, 'scripted')) marked.push(marks);
      }
      const run = open.finish(settles);
      const worlds = [run.initial, ...run.steps.map(({ after }) => after)];
      const states = worlds.map((world) => stateOrNothing(session, world));
      return { session, run, marks: marked, states, ...(bug === undefined ? {} : { bug }) };
    },
  };
}

export function specificationFiles(
  data: Pick<ProtocolData, 'texts' | 'roots'>,
  config: string,
): SpecificationFiles {
  const texts = Object.fromEntries(data.texts);
  const specPath = new Map(data.roots).get(config) ?? '';
  const file = `${specPath.slice(0, specPath.lastIndexOf('/') + 1)}${config}`;
  return {
    resolver: memoryResolver(texts),
    specPath,
    config: { text: texts[file] ?? '', file },
    ofConfig: (other) => specificationFiles(data, other),
  };
}

function patchedModules(
  modules: ReadonlyMap<string, string>,
  bug: Bug | undefined,
): ReadonlyMap<string, string> {
  const patches = bug?.code?.patches ?? [];
  return new Map(
    patches.map(({ file, from, to, text }) => {
      const whole = modules.get(file) ?? '';
      return [file, whole.slice(0, from) + text + whole.slice(to)];
    }),
  );
}

/** Buggy code may reach a state that the mapping cannot abstract. */
function stateOrNothing(session: Session, world: Run['world']): State | undefined {
  if (session.infers) return undefined;
  try {
    return session.stateOf(world);
  } catch {
    return undefined;
  }
}
