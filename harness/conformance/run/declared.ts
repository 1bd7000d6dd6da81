/** What a model declares: the names of its requirements, faults and variations, by kind. */
import { type Fault, usualFaults } from '../../simulation/fault.ts';
import { moduleLabel } from '../model/by-name.ts';
import type { Model } from '../model/model.ts';
import { hasSpecification } from '../model/no-specification.ts';
import { stressClaims } from '../model/stress-scope.ts';
import type { AccountKind } from '../result/accounts.ts';

/** `soakModel` accepts a model with only the fields that it needs. */
export type Declaring = Partial<Omit<Model, 'replay'>> & {
  readonly replay: Partial<Model['replay']> & Pick<Model['replay'], 'protocol' | 'faults'>;
};

const namesOf = (items: readonly { readonly name: string }[] = []): readonly string[] =>
  items.map(({ name }) => name);
const oneIf = (given: unknown): readonly string[] => (given ? [''] : []);

export const declared: Record<AccountKind, (model: Declaring) => readonly string[]> = {
  configs: ({ configs = [], ...model }) =>
    configs.length === 0 ? onlyReplayed(model) : configs.map(({ file }) => file),
  refine: ({ refine, refineAlso = [], replay }) =>
    refine && hasSpecification(refine)
      ? [refine, ...refineAlso].map(({ config }) => config)
      : onlyReplayed({ refine, replay }),
  // Only a loaded configuration has them. See `Ledger.declareFormulas`.
  formulas: () => [],
  specification: moduleNames,
  // Only a checked run has them.
  uncompared: () => [],
  // An action gets its account when a rule names it. See `Ledger.addActions`.
  actions: () => [],
  object: ({ object }) => oneIf(object),
  condition: ({ condition }) => namesOf(condition && [condition]),
  invariants: ({ invariants }) => distinctNames(invariants),
  stepProperties: ({ stepProperties }) => distinctNames(stepProperties),
  timed: ({ timed }) => namesOf(timed),
  // Only checked runs count these.
  timerBounds: () => [],
  // An audit opens these.
  requirements: () => [],
  outputs: () => [],
  updates: () => [],
  results: () => [],
  answers: () => [],
  fields: () => [],
  modules: () => [],
  settled: ({ replay }) => oneIf(replay.settled ?? replay.protocol.clients.length),
  sometimes: ({ sometimes = {} }) => Object.keys(sometimes).filter((name) => sometimes[name]),
  scenarios: ({ scenarios }) => namesOf(scenarios),
  fairness: ({ fairness }) => oneIf(fairness),
  messageChecks: ({ messageChecks }) => (messageChecks ? ['duplicates', 'retries'] : []),
  compaction: ({ compaction, replay: { protocol } }) =>
    oneIf(compaction ?? protocol.nodes.some((node) => protocol.program(node).compacted)),
  'soak.checks': ({ soak }) => namesOf(soak?.checks),
  'soak.bounds': ({ soak }) =>
    Object.entries(soak?.bounds ?? {}).flatMap(([name, bound]) =>
      bound === undefined || 'waived' in Object(bound) ? [] : [name],
    ),
  'soak.stress': ({ soak }) =>
    stressClaims.flatMap(([claim]) => (soak?.stress?.[claim] ? [claim] : [])),
  faults: ({ replay }) => replay.faults,
  settings: ({ replay }) => oneIf(replay.settings),
  survives: ({ replay }) => (replay.survives ?? []).map((nodes) => survivorName(replay, nodes)),
  clock: ({ replay }) => oneIf(replay.clock?.share),
};

/** The configuration of a model that has a specification and no scope for refine. */
function onlyReplayed({
  refine,
  replay: { config },
}: Pick<Declaring, 'replay'> & {
  readonly refine?: Model['refine'] | undefined;
}): readonly string[] {
  if (config === undefined || refine === undefined) return [];
  return hasSpecification({ config }) && !hasSpecification(refine) ? [config] : [];
}

/**
 * Properties that share a name are numbered, so that the count of one cannot hide the zero of
 * another.
 */
function distinctNames(properties: readonly { readonly name: string }[] = []): readonly string[] {
  return properties.map((property) => {
    const alike = properties.filter(({ name }) => name === property.name);
    return alike.length === 1 ? property.name : `${property.name} (${alike.indexOf(property) + 1})`;
  });
}

/** Each set of `survives` has its own account, unless settings vary the nodes. */
export function survivorName({ settings }: Declaring['replay'], nodes: readonly string[]): string {
  return settings === undefined ? nodes.join(' and ') : '';
}

/** The main module comes first. One that is mapped twice is distinguished by its configuration. */
function moduleNames({ mapping, mappings = [], replay }: Declaring): readonly string[] {
  if (mapping === undefined || !hasSpecification({ config: replay.config ?? '' })) return [];
  const names = [mapping.module];
  for (const { mapping: further, config } of mappings) {
    const name = moduleLabel(further, config);
    names.push(names.includes(name) ? `${name} (${config}, mapping ${names.length + 1})` : name);
  }
  return names;
}

/**
 * Whether the random runs of the replay scope must reach this item. The others belong to another
 * check, or may not apply.
 */
export function isRequiredOfRuns(model: Declaring, kind: AccountKind, name: string): boolean {
  const { faults, clock } = model.replay;
  switch (kind) {
    case 'configs':
    case 'refine':
    case 'scenarios':
    case 'soak.checks':
    case 'soak.bounds':
    case 'soak.stress':
      return false;
    case 'timed':
      return clock !== undefined || model.soak === undefined;
    case 'messageChecks':
      return name === 'retries' || faults.includes('duplication');
    case 'compaction':
      return model.compaction !== undefined;
    case 'faults':
      return !defaultFaults(faults).includes(name as Fault);
    default:
      return true;
  }
}

/** The faults that a scope has taken over as `usualFaults`, without choosing each. */
export function defaultFaults(faults: readonly Fault[]): readonly Fault[] {
  return usualFaults.every((fault) => faults.includes(fault)) ? usualFaults : [];
}
