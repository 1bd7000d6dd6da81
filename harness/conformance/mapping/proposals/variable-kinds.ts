/**
 * Tells the network and the histories of a specification from the state of its nodes. One step puts
 * a message into a network, and a step of another node needs it there. No guard depends on a
 * history. A name counts only where the steps do not show which nodes take them.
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
 */
export type VariableKind = 'network' | 'slots' | 'shared' | 'history' | 'output' | 'state';

export interface Survey {
  /** In the order of the variables. */
  readonly kinds: readonly VariableKind[];
  readonly network: ReadonlyMap<string, NetworkShape>;
  /** The variables on which a guard depends. */
  readonly guarding: ReadonlySet<string>;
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
  const kinds = spec.variables.map((name, index): VariableKind => {
    const isContainer = containers.some((container) => container.index === index);
    return !isContainer && hasSlots(name, index, uses) ? 'slots' : 'state';
  });
  const local = kinds.flatMap((kind, index) =>
    kind === 'state' && containers.every((container) => container.index !== index) ? index : [],
  );
  const { network, doubtful } = findNetwork(containers, new Actors(spec, uses, local));
  const receives = (use: Use): boolean => network.some(({ index }) => use.needs.includes(index));
  const receiving = new Set(uses.filter(receives).map(({ action }) => action));
  const kindOf = (container: Container): VariableKind => {
    const { name, shape, puts } = container;
    if (network.includes(container)) return 'network';
    if (doubtful.includes(container)) return 'shared';
    if (guarding.has(name) || shape.depth > 0 || puts.length === 0) return 'state';
    return puts.every(({ use }) => receiving.has(use.action)) ? 'output' : 'history';
  };
  for (const container of containers) kinds[container.index] = kindOf(container);
  return { kinds, guarding, uses, network: new Map(network.map((c) => [c.name, c.shape])) };
}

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

/** A number for each node looks like a bag, and a function of `1..N` looks like a queue. */
function isTable({ container, depth }: NetworkShape, values: readonly Value[]): boolean {
  if (container === 'set') return false;
  let parts = values;
  for (let level = 0; level < depth; level++)
    parts = [...new Set(parts.flatMap((part) => entriesOf(part).map(([, image]) => image)))];
  const [first = [], ...others] = parts.map(entriesOf);
  const isFixed = first.length > 0 && others.every(({ length }) => length === first.length);
  return isFixed && !first.some(([key]) => isComposite(key));
}

function added(before: readonly PlacedMessage[], after: readonly PlacedMessage[]): PlacedMessage[] {
  const left = [...before];
  return after.filter(({ channel, message }) => {
    const at = left.findIndex(
      (old) => old.message === message && old.channel.every((key, i) => key === channel[i]),
    );
    if (at >= 0) left.splice(at, 1);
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

function cellsIn(value: Value): readonly Value[] {
  const entries = entriesOf(value);
  return entries.length === 0 ? [value] : entries.map(([, image]) => image);
}

function looksLikeChannel(name: string): boolean {
  return isNetworkName(name) || /\w_to_\w|[a-z]To[A-Z]|^[A-Z]to[A-Z]/.test(name);
}

/**
 * The network consists of the likely containers. If none is likely, it is the only container that
 * has both the name and the messages of a network, or else the only possible container.
 */
function findNetwork(
  containers: readonly Container[],
  actors: Actors,
): Readonly<Record<'network' | 'doubtful', readonly Container[]>> {
  const used = containers.filter(({ puts, readers }) => puts.length > 0 && readers.length > 0);
  const crossing = used.filter((container) => crosses(container, actors) === true);
  const undecided = used.filter(
    (container) => crosses(container, actors) === undefined && !isBuffer(container, used),
  );
  const likely = [...crossing.filter(isMoreThanShared), ...undecided.filter(looksLikeNetwork)];
  const possible = undecided.filter((container) => isUnindexed(container) && hasRecords(container));
  const evident = containers.filter(
    (container) => isUnindexed(container) && hasChannelName(container) && isAddressed(container),
  );
  const sole = [evident, possible].find(({ length }) => length === 1) ?? [];
  const chosen = likely.length > 0 ? likely : sole;
  const network = containers.filter((container) => chosen.includes(container));
  const doubtful = [...crossing, ...possible].filter((container) => !network.includes(container));
  return { network, doubtful };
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

/** Whether the content passes from one node to another. Undefined if the steps do not show it. */
function crosses({ shape, puts, readers }: Container, actors: Actors): boolean | undefined {
  if (shape.depth > 0) {
    const areAtWritersIndex = puts.flatMap(({ use, channel }) => {
      const node = actors.nodeOf(use);
      return node === undefined ? [] : nodeName(channel[0] as Value) === node;
    });
    if (areAtWritersIndex.includes(false)) return true;
    // The sender may be the first of two indexes, and an inbox may be filled by an unnamed node.
    return areAtWritersIndex.length === puts.length && puts[0]?.channel.length === 1
      ? false
      : undefined;
  }
  const writers = puts.map(({ use }) => actors.actorOf(use));
  const readingActors = readers.map((use) => actors.actorOf(use));
  const hasOtherReader = (writer: unknown): boolean =>
    writer !== undefined &&
    readingActors.some((reader) => reader !== undefined && reader !== writer);
  if (writers.some(hasOtherReader)) return true;
  // The content stays at one node only if that node has a name. A group of variables proves
  // nothing, because one counter that every step updates would make all nodes look like one group.
  const isKnown = ![...writers, ...readingActors].includes(undefined);
  return isKnown && !puts.some(hasAddressField) && typeof writers[0] === 'string'
    ? false
    : undefined;
}

/** A node's buffer holds messages too, but only after they have been in the network. */
function isBuffer(container: Container, all: readonly Container[]): boolean {
  return container.puts.every(({ use, message }) =>
    all.some(
      (other) =>
        other !== container &&
        messagesIn(other.shape, use.from[other.index] as Value).some((m) => m.message === message),
    ),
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
