/**
 * Finds the fields, message types and timers that nothing looks at, and the options that never
 * vary, in a sample of runs.
 */
import type { Spec } from '../../tla/spec.ts';
import { furtherSessions } from '../mapping/further-mappings.ts';
import type { Model } from '../model/model.ts';
import { allHistories } from '../replay/histories.ts';
import type { UncheckedResult, Unobserved } from '../result/unchecked-result.ts';
import { scenarioRuns } from '../run/play-scenario.ts';
import { defaultSeed } from '../run/rounds.ts';
import { unchecked } from '../run/run.ts';
import { type Stage, stageOf } from '../run/stage.ts';
import { fixedFields, initialWorlds } from './fixed-options.ts';
import { mapsField, mapsMessage, mapsTimer } from './mapping-use.ts';
import {
  addReads,
  type Reads,
  type Subject,
  stepPropertyUses,
  timedPropertyUses,
} from './property-use.ts';
import { type Occurrence, type Role, Sample, type SampledRun, spread } from './sample.ts';

/** The sampled histories of the fixed scope. Those with a setting follow in proportion. */
const historiesMax = 24;
/** The steps that are altered for one field, message type or timer. */
const trialsMax = 60;

type Found = Pick<UncheckedResult, 'runs' | 'roles' | 'messages' | 'timers' | 'fixedNodes'>;

/** `spec` has the configuration of `model.replay`. Throws MappingError. */
export function unobservedIn(model: Model, spec: Spec, seed = defaultSeed): Found {
  const sample = new Sample(sampledRuns(model, spec, seed));
  const reads: Reads = new Map();
  for (const run of sample.runs) addReads(reads, run);
  const worlds = initialWorlds(model, seed);
  const [count, ...otherCounts] = new Set(worlds.map(({ nodes }) => nodes.size));
  return {
    runs: sample.runs.length,
    roles: [...sample.roles].map(([key, role]) => ({
      nodes: role.nodes,
      fields: unobservedFields(role, reads.get(key)),
      fixed: fixedFields(key, role, worlds),
    })),
    messages: unobserved(sample.messages, mapsMessage, (message) => ({ message })),
    timers: unobserved(sample.timers, mapsTimer, (timer) => ({ timer })),
    ...(count === undefined || otherCounts.length > 0 ? {} : { fixedNodes: count }),
  };
}

function sampledRuns(model: Model, spec: Spec, seed: number): readonly SampledRun[] {
  const { session, checks } = stageOf(model, spec);
  const histories = Math.min(historiesMax, model.replay.histories);
  const random = [...allHistories(model, session, { seed, histories })];
  return [
    ...random.map((staged) => ({ ...staged.run, model: withBoundMappings(staged) })),
    ...[...scenarioRuns(session, unchecked(checks), model)].map((run) => ({
      ...run,
      model: withBoundMappings({ session, checks }),
    })),
  ];
}

/** A mapping by name has its abstraction only in a session. */
function withBoundMappings({ session, checks: { model } }: Stage): Model {
  const mappings = furtherSessions(session, model).map(({ mapping, scope }) => ({
    mapping,
    config: scope.config,
  }));
  return { ...model, mapping: session.mapping, mappings };
}

/** A field stands for all fields inside it, if nothing looks at any of them. */
function unobservedFields({ changes }: Role, reads: ReturnType<Reads['get']>): Unobserved {
  const paths = [...changes.keys()].sort();
  const isInside = (path: string, outer: string) => path.startsWith(`${outer}.`);
  const isRead = (path: string) =>
    reads !== undefined &&
    (reads.named.has(path) || [...reads.whole].some((outer) => isInside(path, outer)));
  const seen = paths.filter(
    (path) => isRead(path) || spread(changes.get(path) ?? [], trialsMax).some(mapsField),
  );
  const unseen = paths.filter(
    (path) => !seen.some((each) => each === path || isInside(each, path)),
  );
  const names = unseen.filter((path) => !unseen.some((outer) => isInside(path, outer)));
  const leaves = seen.filter((path) => !paths.some((inner) => isInside(inner, path)));
  return { names, of: names.length + leaves.length };
}

function unobserved(
  items: ReadonlyMap<string, readonly Occurrence[]>,
  isMapped: (name: string, occurrence: Occurrence) => boolean,
  subjectOf: (name: string) => Subject,
): Unobserved {
  const names = [...items].flatMap(([name, all]) => {
    const subject = subjectOf(name);
    const isUsed =
      spread(all, 4 * trialsMax).some(
        (each) => isMapped(name, each) || stepPropertyUses(subject, each),
      ) || [...new Set(all.map(({ run }) => run))].some((run) => timedPropertyUses(subject, run));
    return isUsed ? [] : [name];
  });
  return { names: names.sort(), of: items.size };
}
