/**
 * Guesses what each variable of a specification is for, from sampled steps (variable-uses.ts). The
 * guess only serves to propose a model.
 *
 * A *container* is a variable that holds a set, a bag or a queue, or one of those for each channel.
 * A container is a network if its content *crosses* between nodes: one step puts a message in, and
 * a step of another node needs it there. A container on which no guard depends only records the
 * past, and is a history. The name of a variable counts only where the steps do not decide.
 */
import { influentialNames } from '../../../tla/influence.ts';
import type { Spec, State } from '../../../tla/spec.ts';
import type { Value } from '../../../tla/values/value.ts';
import { entriesOf } from '../following/alignment.ts';
import { sampleStates } from '../following/samples.ts';
import {
  hasAddressField,
  isComposite,
  isNetworkName,
  messagesIn,
  type NetworkShape,
  networkShapeOf,
  type PlacedMessage,
} from '../network-shape.ts';
import { Actors, nodeName, type Use, usesOf } from './variable-uses.ts';

/**
 * - `network`: a container that `network` can name.
 * - `slots`: flags or one-place channels that stand for messages, which `variables` must compute.
 * - `shared`: may be a network, but the evidence does not decide.
 * - `history`: a collection without an index, on which no guard depends.
 * - `output`: a history that only receiving steps write, so the code may well have it.
 * - `state`: any other variable, which some node probably keeps.
 */
export type VariableKind = 'network' | 'slots' | 'shared' | 'history' | 'output' | 'state';

export interface Survey {
  /** In the order of the variables. */
  readonly kinds: readonly VariableKind[];
  readonly network: ReadonlyMap<string, NetworkShape>;
  /** The variables on which a guard depends. */
  readonly guarding: ReadonlySet<string>;
  /** The sampled steps. */
  readonly uses: readonly Use[];
}

interface Container {
  readonly index: number;
  readonly name: string;
  readonly shape: NetworkShape;
  /** Each value that a sampled step has added, with that step. */
  readonly puts: readonly (PlacedMessage & { readonly use: Use })[];
  /** The steps that need something in the container. */
  readonly readers: readonly Use[];
}

export function surveyVariables(spec: Spec): Survey {
  const uses = usesOf(spec);
  const guarding = influentialNames(spec, []);
  const containers = spec.variables.flatMap((_, index) => containerOf(spec, uses, index) ?? []);
  const containerAt = (index: number): Container | undefined =>
    containers.find((container) => container.index === index);
  const slots = spec.variables.filter(
    (name, index) => !containerAt(index) && hasSlots(name, index, uses),
  );
  // The other variables certainly belong to nodes, so they show which node takes a step.
  const plainState = spec.variables.flatMap((name, index) =>
    containerAt(index) || slots.includes(name) ? [] : index,
  );
  const { network, doubtful } = findNetwork(containers, new Actors(spec, uses, plainState));

  const receives = (use: Use): boolean => network.some(({ index }) => use.needs.includes(index));
  const receivingActions = new Set(uses.filter(receives).map(({ action }) => action));
  const kinds = spec.variables.map((name, index): VariableKind => {
    const container = containerAt(index);
    if (container === undefined) return slots.includes(name) ? 'slots' : 'state';
    if (network.includes(container)) return 'network';
    if (doubtful.includes(container)) return 'shared';
    const { puts } = container;
    const onlyRecordsPast = !guarding.has(name) && isUnindexed(container) && puts.length > 0;
    if (!onlyRecordsPast) return 'state';
    return puts.every(({ use }) => receivingActions.has(use.action)) ? 'output' : 'history';
  });
  const shapes = new Map(network.map(({ name, shape }) => [name, shape]));
  return { kinds, guarding, uses, network: shapes };
}

/** Undefined if the variable with this index is no container. */
function containerOf(spec: Spec, uses: readonly Use[], index: number): Container | undefined {
  const values = [...new Set(sampleStates(spec).map((state) => state[index] as Value))];
  const shape = networkShapeOf(values);
  if (shape === undefined || isTable(shape, values)) return undefined;
  const contentOf = (state: State): PlacedMessage[] => messagesIn(shape, state[index] as Value);
  const puts = uses
    .filter(({ writes }) => writes.includes(index))
    .flatMap((use) =>
      added(contentOf(use.from), contentOf(use.state)).map((placed) => ({ ...placed, use })),
    );
  const readers = uses.filter(({ needs }) => needs.includes(index));
  return { index, name: spec.variables[index] as string, shape, puts, readers };
}

/**
 * Whether the variable is a table that merely looks like a container. A number for each node looks
 * like a bag, and a function of `1..N` looks like a queue. But a table never changes its size, and
 * its keys are simple values.
 */
function isTable({ container, depth }: NetworkShape, values: readonly Value[]): boolean {
  if (container === 'set') return false;
  let parts = values;
  for (let level = 0; level < depth; level++)
    parts = [...new Set(parts.flatMap((part) => entriesOf(part).map(([, image]) => image)))];
  const [first = [], ...others] = parts.map(entriesOf);
  const hasFixedSize = first.length > 0 && others.every(({ length }) => length === first.length);
  return hasFixedSize && !first.some(([key]) => isComposite(key));
}

/** The copies of messages that `after` has beyond those of `before`. */
function added(before: readonly PlacedMessage[], after: readonly PlacedMessage[]): PlacedMessage[] {
  const unmatched = [...before];
  return after.filter(({ channel, message }) => {
    const at = unmatched.findIndex(
      (old) => old.message === message && old.channel.every((key, i) => key === channel[i]),
    );
    if (at >= 0) unmatched.splice(at, 1);
    return at < 0;
  });
}

/**
 * Whether some step needs the variable and resets a part of it to its initial value, as a receipt
 * empties a slot. A flag of a node is used in the same way, so the name must suggest a channel too.
 */
function hasSlots(name: string, index: number, uses: readonly Use[]): boolean {
  const cellsOf = (state: State): readonly Value[] => cellsIn(state[index] as Value);
  const empties = ({ initial, from, state, needs }: Use): boolean => {
    const empty = cellsOf(initial);
    const before = cellsOf(from);
    const isEmptied = (cell: Value, at: number): boolean =>
      cell === empty[at] && cell !== before[at];
    return needs.includes(index) && cellsOf(state).some(isEmptied);
  };
  return looksLikeChannel(name) && uses.some(empties);
}

/** The images of a function. Any other value is a single cell. */
function cellsIn(value: Value): readonly Value[] {
  const entries = entriesOf(value);
  return entries.length === 0 ? [value] : entries.map(([, image]) => image);
}

/** Besides the usual names of networks, it accepts `a_to_b`, `clientToServer` and `AtoB`. */
function looksLikeChannel(name: string): boolean {
  return isNetworkName(name) || /\w_to_\w|[a-z]To[A-Z]|^[A-Z]to[A-Z]/.test(name);
}

/**
 * The network consists of the containers that pass the first of these tests that any passes:
 *
 * 1. Its content crosses between nodes, or may do so, and it looks like a network.
 * 2. It is the only container with both the name and the addressed messages of a network.
 * 3. It is the only container of records whose content may cross.
 *
 * A container that is not chosen is doubtful if its content crosses, or is records that may cross.
 */
function findNetwork(
  containers: readonly Container[],
  actors: Actors,
): Readonly<Record<'network' | 'doubtful', readonly Container[]>> {
  const used = containers.filter(({ puts, readers }) => puts.length > 0 && readers.length > 0);
  const crossing = used.filter((container) => flowOf(container, actors) === 'crosses');
  const maybeCrossing = used.filter(
    (container) => flowOf(container, actors) === 'unknown' && !isBuffer(container, used),
  );
  const likely = [...crossing.filter(isMoreThanShared), ...maybeCrossing.filter(looksLikeNetwork)];
  const namedAndAddressed = containers.filter(
    (container) => isUnindexed(container) && hasChannelName(container) && isAddressed(container),
  );
  const possible = maybeCrossing.filter(
    (container) => isUnindexed(container) && hasRecords(container),
  );
  const soleCandidate = [namedAndAddressed, possible].find(({ length }) => length === 1) ?? [];
  const chosen = likely.length > 0 ? likely : soleCandidate;
  return {
    network: containers.filter((container) => chosen.includes(container)),
    doubtful: [...crossing, ...possible].filter((container) => !chosen.includes(container)),
  };
}

/** A set of plain values that several nodes use is as often a shared variable as a network. */
function isMoreThanShared(container: Container): boolean {
  return (
    hasChannelName(container) || hasRecords(container) || container.shape.container === 'queue'
  );
}

/** A container of plain values with `queue` in its name is more often a waiting line. */
function looksLikeNetwork(container: Container): boolean {
  if (isAddressed(container)) return true;
  return hasChannelName(container) && (hasRecords(container) || !/queue/i.test(container.name));
}

function isAddressed({ puts }: Container): boolean {
  return puts.some(hasAddressField);
}

function hasChannelName({ name }: Container): boolean {
  return looksLikeChannel(name);
}

function hasRecords({ puts }: Container): boolean {
  return puts.some(({ message }) => isComposite(message));
}

function isUnindexed({ shape }: Container): boolean {
  return shape.depth === 0;
}

/** Whether the content of a container passes from one node to another, as far as the steps show. */
type Flow = 'crosses' | 'stays' | 'unknown';

function flowOf(container: Container, actors: Actors): Flow {
  return isUnindexed(container) ? flowByReaders(container, actors) : flowByIndex(container, actors);
}

/** The content crosses if a node writes at the index of another node, as into its inbox. */
function flowByIndex({ puts }: Container, actors: Actors): Flow {
  let hasUnknownWriter = false;
  for (const { use, channel } of puts) {
    const writer = actors.nodeOf(use);
    if (writer === undefined) hasUnknownWriter = true;
    else if (writer !== nodeName(channel[0] as Value)) return 'crosses';
  }
  // With two indexes, a node's own index may be that of the sender, as in `chan[self][dest]`.
  const hasOneIndex = puts[0]?.channel.length === 1;
  return hasOneIndex && !hasUnknownWriter ? 'stays' : 'unknown';
}

/** The content crosses if one node writes it and another needs it. */
function flowByReaders({ puts, readers }: Container, actors: Actors): Flow {
  const writers = puts.map(({ use }) => actors.actorOf(use));
  const readingActors = readers.map((use) => actors.actorOf(use));
  const hasOtherReader = (writer: unknown): boolean =>
    writer !== undefined &&
    readingActors.some((reader) => reader !== undefined && reader !== writer);
  if (writers.some(hasOtherReader)) return 'crosses';
  // The content stays at one node only if that node has a name. A group of variables proves
  // nothing, because one counter that every step updates would make all nodes look like one group.
  const areAllKnown = ![...writers, ...readingActors].includes(undefined);
  const isNamedNode = typeof writers[0] === 'string';
  return areAllKnown && isNamedNode && !puts.some(hasAddressField) ? 'stays' : 'unknown';
}

/** A node's buffer holds messages too, but only after they have been in another container. */
function isBuffer(container: Container, all: readonly Container[]): boolean {
  const holds = ({ shape, index }: Container, state: State, message: Value): boolean =>
    messagesIn(shape, state[index] as Value).some((placed) => placed.message === message);
  return container.puts.every(({ use, message }) =>
    all.some((other) => other !== container && holds(other, use.from, message)),
  );
}

/** What the user must decide about a variable of this kind, if anything. */
export function doubtAbout(name: string, kind: VariableKind | undefined): string | undefined {
  if (kind === 'slots')
    return `${name} stands for messages, but is no set, bag or queue. Compute it from \`network.inFlight\` in \`variables\`.`;
  if (kind === 'shared')
    return `Steps pass values through ${name}, which may be a network or a shared variable. Name it in \`network\`, or compute it in \`variables\`.`;
  if (kind === 'output')
    return `${name} records what is received, so it may be the output of the code. Compute it in \`variables\`, and hide it only if the code lacks it.`;
  return undefined;
}
