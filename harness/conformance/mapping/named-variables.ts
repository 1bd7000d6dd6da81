/**
 * The abstraction of a mapping by name. A variable is the nodes' field of that name, and `messages`
 * is the set of all messages sent. A node that is down counts with the state in which it would
 * restart, so a crash is the step that loses whatever `start` does not recover. A run may leave a
 * part of that change to the restart (separate-restarts.ts).
 */
import type { NodeId } from '../../../impl/protocol.ts';
import { filesOf } from '../../simulation/disk.ts';
import { assumptionOf } from '../../simulation/link.ts';
import { frozenArray } from '../../simulation/long-lists.ts';
import { send } from '../../simulation/network.ts';
import { ask } from '../../simulation/step.ts';
import type { NodeWorld, World } from '../../simulation/world.ts';
import { EvaluationError, orError } from '../../tla/diagnostic.ts';
import type { Spec } from '../../tla/spec.ts';
import { argumentAt, imagesOf, isFunction, ModelValue } from '../../tla/values/value.ts';
import { columns, indent } from '../lib/text.ts';
import type { Mapping, Origin } from '../model/mapping.ts';
import { meantBy } from '../model/validation/rule.ts';
import { abstractionOf, MappingError } from './dictionary.ts';
import { downNodesHint, flagOwners, namesDownNodes, type UnmatchedVariable } from './down-nodes.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The mapping with the module that declares the variables. */
export function withModule(spec: Spec, mapping: Mapping): Mapping {
  if (mapping.byName === undefined) return mapping;
  const file = spec.spanOfVariable(spec.variables[0] ?? '')?.file;
  return { ...mapping, module: file?.replace(/^.*[/\\]|\.tla$/g, '') ?? spec.module };
}

/** The variables cannot be mapped by name. */
export class UnmatchedError extends MappingError {
  /** The variables that no node has as a field. `hint` may be empty. */
  readonly variables: readonly { readonly name: string; readonly hint: string }[];

  constructor(message: string, variables: readonly UnmatchedVariable[]) {
    super(message);
    this.variables = variables.map((each) => ({ name: each.variable, hint: downNodesHint(each) }));
  }
}

/** The mapping with its abstraction. Throws MappingError with all variables that match nothing. */
export function withNamedVariables(spec: Spec, mapping: Mapping, initial: World): Mapping {
  if (mapping.byName === undefined) return mapping;
  const withOrigins = (origins: readonly Origin[]): Mapping => ({
    ...mapping,
    origins,
    abstraction: abstractionBy(spec, mapping, origins),
  });
  const origins = originsIn(spec, mapping, initial);
  const hasFieldOfSingleNode = origins.some(({ kind }) => kind === 'field');
  if (!hasFieldOfSingleNode) return withOrigins(origins);
  const initialValues = abstractionOf(withOrigins(origins), initial);
  return withOrigins(withShapesOfInit(spec, origins, initialValues));
}

/** Finds out where each variable comes from: the model's `variables`, the network, or a field. */
function originsIn(
  spec: Spec,
  { module, byName = {} }: Mapping,
  initial: World,
): readonly Origin[] {
  const given = Object.keys(byName.variables ?? {});
  const owners = ownersOfFields(initial);
  const unused = [...owners.keys()].filter((field) => !spec.variables.includes(field));
  const problems = given
    .filter((name) => !spec.variables.includes(name))
    .map((name) => `\`variables\` has ${name}, which is not one of ${spec.variables.join(', ')}`);
  const withoutField: UnmatchedVariable[] = [];
  const origins = spec.variables.map((variable): Origin => {
    const nodes = owners.get(variable) ?? [];
    if (given.includes(variable)) return { variable, kind: 'model', nodes: [] };
    if (variable === 'messages' && nodes.length > 0)
      problems.push(`messages could be the messages sent, or the field of ${nodes.join(', ')}`);
    if (variable === 'messages') return { variable, kind: 'messages', nodes: [] };
    if (nodes.length > 0) return { variable, kind: nodes.length === 1 ? 'field' : 'fields', nodes };
    const missing = { spec, byName, variable, nodes: initial.protocol.nodes, unused };
    if (namesDownNodes(missing))
      return { variable, kind: 'downNodes', nodes: flagOwners(missing, owners) };
    problems.push(unmatched(missing));
    withoutField.push(missing);
    return { variable, kind: 'fields', nodes };
  });
  if (problems.length === 0) return origins;
  const candidates = unused.map((field) => `${field} (${owners.get(field)?.join(', ')})`);
  throw new UnmatchedError(
    [
      `the variables of ${module} cannot be mapped by name: ${problems.join('; ')}.`,
      `Fields without a variable: ${candidates.join(', ') || 'none'}.`,
      'Rename one side, or give the model `mapping: mapByName({ variables: { name: (world) => value } })`.',
    ].join('\n'),
    withoutField,
  );
}

/** For each field, the nodes whose state has that field. */
export function ownersOfFields({ nodes }: World): ReadonlyMap<string, readonly NodeId[]> {
  const owners = new Map<string, readonly NodeId[]>();
  for (const [node, { state }] of nodes) {
    if (typeof state !== 'object' || state === null || Array.isArray(state)) continue;
    for (const field of Object.keys(state)) owners.set(field, [...(owners.get(field) ?? []), node]);
  }
  return owners;
}

/** The problem with a variable that matches no field. */
export function unmatched(missing: UnmatchedVariable): string {
  const { spec, variable, unused } = missing;
  const span = spec.spanOfVariable(variable);
  const where = span === undefined ? '' : ` (${span.file}:${span.line}:${span.column})`;
  const near = meantBy(variable, unused);
  const hint = downNodesHint(missing) || (near === undefined ? '' : `did you mean ${near}?`);
  return `no node starts with a field ${variable}${where}${hint && `; ${hint}`}`;
}

/**
 * If only one node has a field, the variable may be that field, or a function of that one node:
 * `count = 0` or `count = [n \in {server} |-> 0]`. The first is assumed. If the code's
 * `initialValues` then violate Init, each variable that Init makes such a function gets the second
 * form.
 */
function withShapesOfInit(
  spec: Spec,
  origins: readonly Origin[],
  initialValues: Fields,
): readonly Origin[] {
  let codeState: ReturnType<Spec['toState']>;
  try {
    codeState = spec.toState(initialValues);
  } catch (error) {
    // The first use of the abstraction reports a value that TLA+ lacks.
    if (error instanceof TypeError) return origins;
    throw error;
  }
  if (orError(() => spec.isInitial(codeState)) === true) return origins;
  const initials = orError(() => spec.initialStates());
  if (initials instanceof EvaluationError) return origins;
  return origins.map((origin, index) => {
    if (origin.kind !== 'field') return origin;
    const node = spec.toValue(origin.nodes[0]);
    const isFunctionOfNode = initials.every(({ [index]: value }) => {
      if (value === undefined || value === codeState[index] || !isFunction(value)) return false;
      return imagesOf(value).length === 1 && argumentAt(value, 0) === node;
    });
    return isFunctionOfNode ? { ...origin, kind: 'fields' } : origin;
  });
}

function abstractionBy(
  spec: Spec,
  { byName }: Mapping,
  origins: readonly Origin[],
): Mapping['abstraction'] {
  const convert = converterFor(spec);
  const hasDownNodes = origins.some(({ kind }) => kind === 'downNodes');
  const [initial] = hasDownNodes ? spec.initialStates(undefined, 1) : [];
  const read = ({ variable, kind, nodes }: Origin, world: World): unknown => {
    const field = (node: NodeId): unknown =>
      convert((world.nodes.get(node)?.state as Fields | undefined)?.[variable]);
    switch (kind) {
      case 'model':
        return convert(byName?.variables?.[variable]?.(world));
      case 'downNodes':
        return initial?.[spec.variables.indexOf(variable)];
      case 'messages':
        refuseFifoLinks(world);
        return new Set(world.network.everSent.map(convert));
      case 'field':
        return field(nodes[0] as NodeId);
      default:
        return new Map(nodes.map((node) => [node, field(node)]));
    }
  };
  return (given) => {
    const world = withUnsentMessages(withRecoveredStates(given, byName));
    return Object.fromEntries(origins.map((origin) => [origin.variable, read(origin, world)]));
  };
}

/** A FIFO link forgets what it has delivered, so the set would silently lack its messages. */
function refuseFifoLinks(world: World): void {
  if (world.options.link === undefined) return;
  const queued = world.network.inFlight.find(
    (message) => assumptionOf(world, message).order === 'fifo',
  );
  if (queued === undefined) return;
  throw new TypeError(
    `messages holds only what is sent on unordered links, but ${queued.type} travels on a FIFO link; state messages in \`variables\``,
  );
}

/** What a crash has cut off counts as sent, although it can never be delivered. */
function withUnsentMessages(world: World): World {
  const unsent = [...world.nodes.values()].flatMap((node) => node.unsent ?? []);
  if (unsent.length === 0) return world;
  let { network } = world;
  for (const message of unsent) network = send(world, network, message) ?? network;
  return { ...world, network };
}

/**
 * The world in which each node that is down has the state with which it would restart. Throws
 * ProgramError if a program cannot start from its records.
 */
export function withRecoveredStates(world: World, byName: Mapping['byName']): World {
  const nodes = new Map<NodeId, NodeWorld>();
  for (const [node, nodeWorld] of world.nodes) {
    if (nodeWorld.up) continue;
    // The time of the crash keeps the state the same for as long as the node is down.
    const clock = world.clock && { ...world.clock, now: nodeWorld.clock?.since ?? 0 };
    const started = ask({ ...world, clock }, node, (program, now) =>
      program.start(node, frozenArray(nodeWorld.records), filesOf(nodeWorld.disk), now),
    );
    const effects = (byName?.includesRestartMessages && started?.effects) || [];
    const sent = effects.flatMap((effect) => (effect.kind === 'send' ? effect.message : []));
    nodes.set(node, {
      ...nodeWorld,
      state: started?.state,
      unsent: [...(nodeWorld.unsent ?? []), ...sent],
    });
  }
  return nodes.size === 0 ? world : { ...world, nodes: new Map([...world.nodes, ...nodes]) };
}

/** How a specification with its own conventions writes `null`, and the names of some nodes. */
interface Renaming {
  readonly nothing?: string;
  readonly nodes?: ReadonlyMap<NodeId, unknown>;
}

/**
 * Prepares data for `Spec.toValue`. `null` and `undefined` become `None`. An object whose keys are
 * all model values becomes a function, because a message is JSON and cannot hold a Map.
 */
export function converterFor(
  spec: Spec,
  { nothing, nodes }: Renaming = {},
): (plain: unknown) => unknown {
  const cache = new WeakMap<object, unknown>();
  const isModelValue = (name: string): boolean => spec.toValue(name) instanceof ModelValue;
  // If the specification numbers its nodes, a key such as '2' is taken for a number too.
  const isNumber = (key: string): boolean =>
    Boolean(nodes?.size) && /^\d+$/.test(key) && !nodes?.has(key);
  const isIndex = (key: string): boolean => nodes?.has(key) || isNumber(key) || isModelValue(key);
  const convertObject = (plain: object): unknown => {
    if (Array.isArray(plain)) return Array.from(plain, convert);
    if (plain instanceof Set) return new Set([...plain].map(convert));
    if (plain instanceof Map)
      return new Map([...plain].map(([key, part]) => [convert(key), convert(part)]));
    if (![Object.prototype, null].includes(Object.getPrototypeOf(plain))) return plain;
    const entries = Object.entries(plain).map(([key, part]) => [key, convert(part)] as const);
    const hasOnlyIndexes = entries.length > 0 && entries.every(([key]) => isIndex(key));
    if (!hasOnlyIndexes) return Object.fromEntries(entries);
    return new Map(
      entries.map(([key, part]) => [isNumber(key) ? Number(key) : convert(key), part]),
    );
  };
  const convert = (plain: unknown): unknown => {
    if (plain === null || plain === undefined) return nothing ?? 'None';
    if (typeof plain === 'string') return nodes?.get(plain) ?? plain;
    if (typeof plain !== 'object') return plain;
    // Only what the simulator has frozen cannot have changed since it was converted.
    if (!Object.isFrozen(plain)) return convertObject(plain);
    if (!cache.has(plain)) cache.set(plain, convertObject(plain));
    return cache.get(plain);
  };
  return convert;
}

/** Where each variable comes from, by its name: `the field of rm1, rm2`. */
export function originTexts({ origins }: Mapping): Readonly<Record<string, string>> | undefined {
  const textOf = ({ kind, nodes }: Origin): string =>
    ({
      model: '`variables` of the model',
      downNodes: 'inferred from the crashes and restarts',
      messages: 'all messages sent',
      network: 'the messages of the code',
      hidden: 'hidden, so it is inferred and not compared',
      record: `a record of the fields of ${nodes.join(', ')}`,
      records: `a function from ${nodes.join(', ')} to a record of their fields`,
      field: `the field of ${nodes.join(', ')}`,
      fields: `a function from ${nodes.join(', ')} to the field`,
    })[kind];
  return origins && Object.fromEntries(origins.map((origin) => [origin.variable, textOf(origin)]));
}

/**
 * The result of `originTexts` as lines of a report. Empty for a mapping that the model has written
 * out.
 */
export function originLines(
  texts: Readonly<Record<string, string>> | undefined,
): readonly string[] {
  if (texts === undefined) return [];
  return [
    'Mapped by name. A step that changes none of these variables is not compared:',
    ...indent(columns(Object.entries(texts))),
  ];
}
