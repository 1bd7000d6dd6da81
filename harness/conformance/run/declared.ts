/**
 * Lists what a model declares: its requirements, faults and variations. The ledger (ledger.ts)
 * opens an account for each of these items, and counts how often the runs exercise it. That is how
 * a check notices, for example, an invariant that never applied to any node.
 */
import { type Fault, usualFaults } from '../../simulation/fault.ts';
import { moduleLabel } from '../model/by-name.ts';
import type { Model } from '../model/model.ts';
import { hasSpecification } from '../model/no-specification.ts';
import { stressClaims } from '../model/stress-scope.ts';
import type { AccountKind } from '../result/accounts.ts';
import { hasStrictMessageChecks } from './message-checks.ts';

/**
 * The parts of a model that are read here. A model that is only soaked lacks most of the others.
 */
export type Declaring = Partial<Omit<Model, 'replay'>> & {
  readonly replay: Partial<Model['replay']> & Pick<Model['replay'], 'protocol' | 'faults'>;
};

const namesOf = (items: readonly { readonly name: string }[] = []): readonly string[] =>
  items.map(({ name }) => name);
/** An item of which a model has at most one, such as its `object`, has the empty name. */
const unnamedIf = (isDeclared: unknown): readonly string[] => (isDeclared ? [''] : []);

/** For a kind whose items cannot be read from the model. Their accounts are opened later. */
const foundLater = (): readonly string[] => [];

/** For each kind of account, the names of the model's items of that kind. */
export const declared: Record<AccountKind, (model: Declaring) => readonly string[]> = {
  configs: ({ configs = [], ...model }) =>
    configs.length === 0 ? onlyReplayed(model) : configs.map(({ file }) => file),
  refine: ({ refine, refineAlso = [] }) =>
    refine && hasSpecification(refine) ? [refine, ...refineAlso].map(({ config }) => config) : [],
  // Formulas are known once the configuration is loaded. See `Ledger.declareFormulas`.
  formulas: foundLater,
  specification: moduleNames,
  // A checked run reports what it has not compared.
  uncompared: foundLater,
  // An action gets its account when a rule names it. See `Ledger.addActions`.
  actions: foundLater,
  object: ({ object }) => unnamedIf(object),
  condition: ({ condition }) => namesOf(condition && [condition]),
  invariants: ({ invariants }) => distinctNames(invariants),
  stepProperties: ({ stepProperties }) => distinctNames(stepProperties),
  timed: ({ timed }) => namesOf(timed),
  // A checked run opens an account for each timer that a step property bounds.
  timerBounds: foundLater,
  // The audit of the model opens the next seven kinds. See unchecked/audit.ts.
  requirements: foundLater,
  outputs: foundLater,
  updates: foundLater,
  results: foundLater,
  answers: foundLater,
  fields: foundLater,
  modules: foundLater,
  // Without a condition of the model, a settled run must have answered all clients.
  settled: ({ replay }) => unnamedIf(replay.settled ?? replay.protocol.clients.length),
  sometimes: ({ sometimes = {} }) => Object.keys(sometimes).filter((name) => sometimes[name]),
  scenarios: ({ scenarios }) => namesOf(scenarios),
  fairness: ({ fairness }) => unnamedIf(fairness),
  messageChecks: (model) => (hasStrictMessageChecks(model) ? ['duplicates', 'retries'] : []),
  compaction: ({ compaction, replay: { protocol } }) =>
    unnamedIf(compaction ?? protocol.nodes.some((node) => protocol.program(node).compacted)),
  'soak.checks': ({ soak }) => namesOf(soak?.checks),
  'soak.bounds': ({ soak }) =>
    Object.entries(soak?.bounds ?? {}).flatMap(([name, bound]) =>
      bound === undefined || 'waived' in Object(bound) ? [] : [name],
    ),
  'soak.stress': ({ soak }) =>
    stressClaims.flatMap(([claim]) => (soak?.stress?.[claim] ? [claim] : [])),
  faults: ({ replay }) => replay.faults,
  settings: ({ replay }) => unnamedIf(replay.settings),
  survives: ({ replay }) => (replay.survives ?? []).map((nodes) => survivorName(replay, nodes)),
  clock: ({ replay }) => unnamedIf(replay.clock?.share),
};

/**
 * The configuration of replay, if the model has a specification but no scope for refine. Its
 * account then stays at zero, which shows in the report that this configuration is only replayed.
 */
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

/**
 * The name of the account for a set of `survives`. Settings may change the nodes, so with settings
 * all sets share one account.
 */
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

/** Whether the random runs of replay are vacuous if they never exercise this item. */
export function isRequiredOfRuns(model: Declaring, kind: AccountKind, name: string): boolean {
  const { faults, clock } = model.replay;
  switch (kind) {
    // Other checks are responsible for these kinds.
    case 'configs':
    case 'refine':
    case 'scenarios':
    case 'soak.checks':
    case 'soak.bounds':
    case 'soak.stress':
      return false;
    case 'timed':
      // If replay has no clock, timed properties are left to the soak.
      return clock !== undefined || model.soak === undefined;
    case 'messageChecks':
      // Duplicates are checked only in a network that can duplicate.
      return name === 'retries' || faults.includes('duplication');
    case 'fairness':
      return model.evidence?.fairness !== false;
    case 'compaction':
      // A program that can compact gets an account too, but the model has not asked for it.
      return model.compaction !== undefined;
    case 'faults':
      // A default fault may be impossible in this protocol. See `Ledger.#requirePossibleFaults`.
      return !defaultFaults(faults).includes(name as Fault);
    default:
      return true;
  }
}

/** The faults that a scope has taken over as `usualFaults`, without choosing each. */
export function defaultFaults(faults: readonly Fault[]): readonly Fault[] {
  return usualFaults.every((fault) => faults.includes(fault)) ? usualFaults : [];
}
