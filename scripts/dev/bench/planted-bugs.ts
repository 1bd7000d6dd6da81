/**
 * Measures how many events random histories need to detect a mutant, without hints, scenarios or
 * refinement. It counts events rather than seconds, so machine load does not matter.
 */

import { replayEvents } from '../../../harness/conformance/checks/replay.ts';
import { MappingError } from '../../../harness/conformance/mapping/dictionary.ts';
import { bind } from '../../../harness/conformance/mapping/session.ts';
import type { Model } from '../../../harness/conformance/model/model.ts';
import { createModuleGraph } from '../../../harness/conformance/mutants/module-graph.ts';
import { applyPatches, loadCompiler } from '../../../harness/conformance/mutants/patch.ts';
import { allHistories } from '../../../harness/conformance/replay/histories.ts';
import { eventListOf } from '../../../harness/conformance/run/run.ts';
import { inVariation } from '../../../harness/conformance/run/variation.ts';
import { moduleHost } from '../../../harness/files.ts';
import { loadFor } from '../../../harness/project-paths.ts';
import { ProgramError } from '../../../harness/simulation/program-error.ts';
import type { Spec } from '../../../harness/tla/spec.ts';
import { locateModel } from '../../models/located-model.ts';

/** The number of events until detection; undefined if the budget ran out. */
export type Hunt = number | undefined;

interface HuntOptions {
  /** The number of mutants per protocol, taken evenly from its list. Default: all. */
  readonly bugs: number | undefined;
  /** Each mutant is tested once with each seed. */
  readonly seeds: readonly number[];
  /** The event budget per mutant and seed. */
  readonly eventsMax: number;
}

export async function* huntBugs(
  protocol: string,
  { bugs, seeds, eventsMax }: HuntOptions,
): AsyncGenerator<{ readonly bug: string; readonly events: readonly Hunt[] }> {
  const { project, ...honest } = await locateModel(protocol);
  const spec = await loadFor(project, honest.replay.config);
  const host = moduleHost(project.root ?? '.', project.load);
  const graph = createModuleGraph(host);
  const compiler = await loadCompiler();
  const all = honest.mutants.flatMap(({ name, code }) => (code ? [{ name, code }] : []));
  const every = Math.max(1, all.length / (bugs ?? all.length));
  for (const { name, code } of all.filter((_, index) => index % every < 1)) {
    const patched = applyPatches(code, host.read, compiler);
    const { model } = await graph.load(project.model as string, patched);
    const hunt = (seed: number) => eventsUntil({ honest, spec, seed, eventsMax }, model as Model);
    yield { bug: name, events: seeds.map(hunt) };
  }
}

interface Ground {
  readonly honest: Model;
  readonly spec: Spec;
  readonly seed: number;
  readonly eventsMax: number;
}

function eventsUntil({ honest, spec, seed, eventsMax }: Ground, mutated: Model): Hunt {
  let events = 0;
  try {
    const session = bind(spec, mutated.mapping, mutated.replay);
    for (let first = seed * 1_000_000; ; first++) {
      // One `replay` after another.
      const before = events;
      for (const { run, checks } of allHistories(mutated, session, {
        seed: first,
        histories: honest.replay.histories,
        judged: true,
      })) {
        events += run.steps.length;
        if (events > eventsMax) return undefined;
        // A failure that the unmutated code also has does not detect the mutant.
        const isSign =
          run.found &&
          !replayEvents(
            inVariation(honest, checks.model.replay.variation),
            spec,
            eventListOf(run),
            { buildsReport: false },
          );
        if (isSign) return events;
      }
      // Not a single event is possible.
      if (events === before) return undefined;
    }
  } catch (error) {
    // As in check-mutant.ts: some bugs do not even let the nodes start, or leave a state that the
    // mapping cannot read.
    if (error instanceof ProgramError || error instanceof MappingError) return events;
    throw error;
  }
}
