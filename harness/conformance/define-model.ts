/**
 * A model as its author writes it. Four fields have two names: the current one, and the one of the first release. `Model`
 * keeps the latter, so code that reads or overrides them on a defined model goes on working.
 */

import type {
  Model,
  ModelConfig,
  RefineScope,
  RunScope,
  Scope,
  Settings,
  SettingsDefinition,
} from './model.ts';
import { noConfig, noMapping } from './no-specification.ts';
import { settingKey } from './settings.ts';
import { withChecksOf } from './setup.ts';

/** `T`, in which the field `Old` may be given as `New` instead. */
type Renamed<T, Old extends keyof T, New extends string> = Omit<T, Old> &
  (Pick<T, Old> | { readonly [Key in keyof Pick<T, Old> as New]: T[Key] });

/** A `Scope` as written in a model: its calls and inputs are given as `workload`. */
export type ScopeDefinition = Renamed<Scope, 'outside', 'workload'>;

/** A scope for exhaustive refinement as written in a model. `waived` lists the specification's edges that the code never takes. */
export type RefineScopeDefinition = Renamed<RefineScope, 'outside', 'workload'> & {
  readonly waived?: NonNullable<RefineScope['unrealised']>;
};

/** The settings for a real cluster as written in a model. `status` returns a short status line for a node's state. */
export interface RunScopeDefinition extends RunScope {
  readonly workload?: NonNullable<RunScope['outside']>;
  readonly status?: NonNullable<RunScope['doing']>;
}

/** The argument of `defineModel`: a `Model` with the fields `workload`, `waived`, `status` and `effectiveFaults`. */
export interface ModelDefinition
  extends Omit<Model, 'replay' | 'refine' | 'refineAlso' | 'run' | 'evidence' | 'configs'> {
  /** A configuration that is only named, or has no `expect`, must hold with the counts in `recorded`. */
  readonly configs: readonly (string | Optional<ModelConfig, 'expect'>)[];
  /** Random replay: generous bounds and a realistic network. */
  readonly replay: Renamed<Model['replay'], 'outside', 'workload'>;
  /** Exhaustive refinement: small bounds, and the network of the specification. */
  readonly refine: RefineScopeDefinition;
  /** Further scopes for refinement. */
  readonly refineAlso?: readonly RefineScopeDefinition[];
  /** How the protocol runs as a real cluster. */
  readonly run?: RunScopeDefinition;
  /** Minimums below which a run is `vacuous`. `effectiveFaults`: in how many histories each fault must change something. */
  readonly evidence: Renamed<Model['evidence'], 'bitten', 'effectiveFaults'>;
}

type Optional<T, Fields extends keyof T> = Omit<T, Fields> & Partial<Pick<T, Fields>>;
type SpecificationFields =
  | 'configs'
  | 'mapping'
  | 'mappings'
  | 'fairness'
  | 'refine'
  | 'refineAlso';

/** The argument of `defineModel` for code without a specification. It needs only a name and a scope for replay. */
export interface CodeModelDefinition
  extends Optional<Omit<ModelDefinition, SpecificationFields | 'replay'>, 'evidence' | 'mutants'> {
  /** Defaults: an unreliable network, 3 crashes, and 200 histories of up to 100 events. */
  readonly replay: Optional<
    Omit<Model['replay'], 'config' | 'constants' | 'outside'>,
    'options' | 'crashesMax' | 'histories' | 'eventsMax'
  > & { readonly workload: Scope['outside'] };
}

/** The field of `Model` for each current name. */
export const storedNames: ReadonlyMap<string, string> = new Map([
  ['workload', 'outside'],
  ['waived', 'unrealised'],
  ['status', 'doing'],
  ['effectiveFaults', 'bitten'],
]);

const sections = ['replay', 'refine', 'refineAlso', 'run', 'evidence'] as const;

/**
 * Defines a model. A model file exports the result as `model`.
 *
 * @param given The scopes and the checks. A model without `configs`, `mapping`, `refine` and `replay.config` has no
 *   specification.
 * @returns The model, in which `workload`, `waived`, `status` and `effectiveFaults` are stored under their older names
 *   `outside`, `unrealised`, `doing` and `bitten`. If both names of a field are given, the current one wins.
 * @example
 * // A variant of a model with another workload.
 * const variant = defineModel({ ...model, replay: { ...model.replay, workload: readsOnly } });
 */
export function defineModel(given: ModelDefinition | CodeModelDefinition): Model {
  const definition = isOfCode(given) ? withoutSpecification(given) : given;
  const renamed = sections.filter((section) => hasCurrentNames(definition?.[section]));
  const stored = renamed.map((section) => [section, withStoredNames(definition[section])]);
  const model = withRecorded(
    renamed.length === 0 ? definition : { ...definition, ...Object.fromEntries(stored) },
  );
  const protocol = model?.replay?.protocol;
  return protocol instanceof Object ? withChecksOf(model, protocol) : model;
}

function withRecorded(definition: ModelDefinition): Model {
  const { recorded, configs, mutants } = definition ?? {};
  if (!recorded || !Array.isArray(configs) || !Array.isArray(mutants)) return definition as Model;
  return {
    ...(definition as Model),
    configs: configs.map((entry) => {
      const config = typeof entry === 'string' ? { file: entry } : entry;
      const [distinct, generated, depth] = recorded.states?.[config?.file] ?? [];
      return { expect: { verdict: 'ok', distinct, generated, depth }, ...config };
    }),
    mutants: mutants.map((mutant) => {
      const shownBy = recorded.mutants?.[mutant?.name];
      return shownBy === undefined ? mutant : { shownBy, ...mutant };
    }),
  };
}

function isOfCode(given: ModelDefinition | CodeModelDefinition): given is CodeModelDefinition {
  const { configs, mapping, mappings, refine, refineAlso, replay } = Object(given);
  const parts = [configs, mapping, mappings, refine, refineAlso, replay?.config];
  return parts.every((part) => part === undefined);
}

function withoutSpecification(definition: CodeModelDefinition): ModelDefinition {
  const defaults = { options: {}, crashesMax: 3, histories: 200, eventsMax: 100 };
  const replay = { ...defaults, ...definition?.replay, config: noConfig };
  const operations = (definition?.object ?? definition?.condition) === undefined ? 0 : 1;
  return {
    evidence: { operations, effectiveFaults: {} },
    mutants: [],
    ...definition,
    configs: [],
    mapping: noMapping,
    replay,
    refine: { ...replay, worldsMax: 0 },
  };
}

/** The command line reports a malformed section later, with its path, so nothing here may throw for one. */
function hasCurrentNames(section: unknown): boolean {
  if (Array.isArray(section)) return section.some(hasCurrentNames);
  return Object.keys(section ?? {}).some((field) => storedNames.has(field));
}

function withStoredNames(section: unknown): unknown {
  if (Array.isArray(section)) return section.map(withStoredNames);
  if (!hasCurrentNames(section)) return section;
  const fields: Record<string, unknown> = { ...(section as object) };
  for (const [current, stored] of storedNames) {
    if (fields[current] !== undefined) fields[stored] = fields[current];
    delete fields[current];
  }
  return fields;
}

/**
 * Defines the settings of a model, as `replay.settings`.
 *
 * @returns The definition with a method `of`, which gives mappings, workloads and conditions the setting of a world.
 * @example
 * const settings = defineSettings({
 *   draw: (fc) => fc.record({ servers: fc.integer({ min: 3, max: 5 }) }),
 *   scope: ({ servers }) => ({
 *     protocol: store(nodeNames('s', servers)),
 *     constants: { Server: new Set(nodeNames('s', servers)) },
 *   }),
 * });
 */
export function defineSettings<Setting>(
  definition: SettingsDefinition<Setting>,
): Settings<Setting> {
  return { ...definition, of: ({ options }) => (options as Record<symbol, Setting>)[settingKey] };
}
