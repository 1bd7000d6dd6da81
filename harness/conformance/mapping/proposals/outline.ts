/**
 * Proposes the outline of a new model for a specification that has no code yet: its nodes and their
 * fields, its network, and its hidden variables. A specification does not declare which node keeps
 * a variable, so that is guessed from sampled steps. For example:
 *
 * | variable                          | proposal                                      |
 * | --------------------------------- | --------------------------------------------- |
 * | `vote`, a function of `r1`, `r2`  | the nodes `r1` and `r2`, with a field `vote`  |
 * | `decision`, a single value        | a field of the only node that changes it      |
 * | `msgs`, a set of messages         | the network                                   |
 * | `log`, on which no guard depends  | a hidden variable                             |
 *
 * Whatever the samples do not decide becomes a *doubt*, which is a sentence for the user. In this
 * file, a variable is given by its index in `spec.variables`.
 */
import type { Spec, State } from '../../../tla/spec.ts';
import { Tag, type Value } from '../../../tla/values/value.ts';
import { entriesOf, nameOfValue } from '../following/alignment.ts';
import { describeVariables, linkText, networkText } from '../following/proposal.ts';
import { sampleStates } from '../following/samples.ts';
import { envelopeOf, fieldsOf, messagesIn } from '../network-shape.ts';
import { doubtAbout, type Survey, surveyVariables } from './variable-kinds.ts';
import { Actors, nodeName, nodesOf } from './variable-uses.ts';

/** Some nodes that have the same fields. */
export interface Role {
  readonly nodes: readonly string[];
  /** For each field, its initial value at the first node, as TypeScript source text. */
  readonly fields: ReadonlyMap<string, string>;
}

export interface ModelOutline {
  readonly roles: readonly Role[];
  readonly hidden: readonly string[];
  /** The source text of the option `network`. */
  readonly network: string | undefined;
  /** The source text of the `options` that make links ordered, if the network has queues. */
  readonly link: string | undefined;
  /** Whether two messages were seen on one link of a network that does not order them. */
  readonly canReorder: boolean;
  /** What the specification does not decide, in sentences for the user. */
  readonly doubts: readonly string[];
}

/** What is proposed for one variable: the nodes that keep it, a doubt about it, both or neither. */
interface Placement {
  readonly role?: Role;
  readonly doubt?: string | undefined;
}

/** The node that gets the variables whose node the specification does not name. */
const placeholderNode = 'main';

/** Undefined if the initial states cannot be listed. */
export function outlineModel(spec: Spec): ModelOutline | undefined {
  const states = sampleStates(spec);
  if (states.length === 0) return undefined;
  const survey = surveyVariables(spec);
  const networkVariables = describeVariables(spec, survey.network, states);
  const placer = new Placer(spec, survey);
  const placements = spec.variables.map((_, variable) => placer.place(variable));
  const roles = placements.flatMap(({ role }) => role ?? []);
  const network =
    networkVariables.length === 0 ? undefined : networkText(networkVariables, new Map());
  return {
    roles: roles.length > 0 ? roles : [{ nodes: [placeholderNode], fields: new Map() }],
    hidden: spec.variables.filter((_, variable) => survey.kinds[variable] === 'history'),
    network,
    link: linkText(networkVariables, false),
    canReorder: states.some((state) => hasUnorderedPair(spec, survey, state)),
    doubts: [
      ...placements.flatMap(({ doubt }) => doubt ?? []),
      ...doubtsAboutPlaceholders(roles, network),
    ],
  };
}

function doubtsAboutPlaceholders(roles: readonly Role[], network: string | undefined): string[] {
  const doubts: string[] = [];
  const ownerless = roles
    .filter(({ nodes }) => nodes[0] === placeholderNode)
    .flatMap(({ fields }) => [...fields.keys()]);
  if (ownerless.length > 0)
    doubts.push(
      `The specification does not show which node keeps ${ownerless.join(', ')}. The node ${placeholderNode} is a placeholder.`,
    );
  // The text is either the name of one variable, or an object that refers to the code's messages.
  if (network?.startsWith('{'))
    doubts.push('The types and fields in `network` are placeholders for those of your messages.');
  return doubts;
}

/** Whether the state has two messages on the same link, in a network without queues. */
function hasUnorderedPair(spec: Spec, { network }: Survey, state: State): boolean {
  if ([...network.values()].some(({ container }) => container === 'queue')) return false;
  const nameOf = (node: Value | undefined): string => (node === undefined ? '' : nodeName(node));
  const links = [...network]
    .flatMap(([name, shape]) => messagesIn(shape, state[spec.variables.indexOf(name)] as Value))
    .map(envelopeOf)
    .map(({ source, dest }) => [nameOf(source), nameOf(dest)])
    .filter(([source, dest]) => source !== '' || dest !== '');
  return new Set(links.map(String)).size < links.length;
}

/** Finds the nodes that keep each variable. */
class Placer {
  readonly #spec: Spec;
  readonly #survey: Survey;
  readonly #states: readonly State[];
  readonly #actors: Actors;
  /** The name for the node that each group of variables stands for. See `Actors` for groups. */
  readonly #nodesByGroup: ReadonlyMap<number | undefined, string>;

  constructor(spec: Spec, survey: Survey) {
    this.#spec = spec;
    this.#survey = survey;
    this.#states = sampleStates(spec);
    const keptByNodes = survey.kinds.flatMap((kind, variable) =>
      kind === 'state' || kind === 'output' ? variable : [],
    );
    this.#actors = new Actors(spec, survey.uses, keptByNodes);
    this.#nodesByGroup = this.#nameGroups();
  }

  place(variable: number): Placement {
    const name = this.#spec.variables[variable] as string;
    const kind = this.#survey.kinds[variable];
    const nodes = nodesOf(this.#spec, variable);
    const nodeOfGroup = this.#nodesByGroup.get(this.#actors.groupOf(variable));
    const isPlusCalControl = ['pc', 'stack'].includes(name) && this.#spec.variables.includes('pc');
    const isKeptByNode = kind === 'state' || (kind === 'output' && nodeOfGroup !== undefined);
    if (isKeptByNode && !isPlusCalControl)
      return nodes.length > 0
        ? this.#placeFunctionOfNodes(variable, nodes)
        : this.#placeSingleValue(variable, nodeOfGroup ?? placeholderNode);
    const doubt = doubtAbout(name, kind);
    // The variable becomes no field, but its keys may still show which nodes exist.
    const showsNodes = nodes.length > 0 && kind !== 'shared';
    return showsNodes ? { role: { nodes, fields: new Map() }, doubt } : { doubt };
  }

  /**
   * Usually each of the nodes keeps its own entry. The exception is a table that one other node
   * writes, such as a coordinator's table of its participants. That node keeps the whole table.
   */
  #placeFunctionOfNodes(variable: number, nodes: readonly string[]): Placement {
    const writers = this.#writersOf(variable);
    const soleWriter = writers.length === 1 ? writers[0] : undefined;
    if (soleWriter === undefined || nodes.includes(soleWriter))
      return { role: { nodes, fields: this.#fieldsFor(variable) } };
    const name = this.#spec.variables[variable] as string;
    const fields = new Map([[name, mapSource(this.#initialValue(variable))]]);
    return { role: { nodes: [soleWriter], fields } };
  }

  /** A single value belongs to the only node that changes it, or else to `defaultNode`. */
  #placeSingleValue(variable: number, defaultNode: string): Placement {
    const name = this.#spec.variables[variable] as string;
    const writers = this.#writersOf(variable);
    const advice = 'Give it to a node, compute it in `variables`, or hide it if the code lacks it.';
    if (writers.filter((node) => node !== undefined).length > 1)
      return { doubt: `${name} changes with the state of several nodes. ${advice}` };
    const initialValue = this.#initialValue(variable);
    if (writers.length === 0 && this.#states.some((state) => state[variable] !== initialValue))
      return { doubt: `Init chooses ${name}, and no sampled step changes it. ${advice}` };
    const soleWriter = writers.length === 1 ? writers[0] : undefined;
    return { role: { nodes: [soleWriter ?? defaultNode], fields: this.#fieldsFor(variable) } };
  }

  /** The nodes whose steps change the variable. `undefined` stands for steps of no evident node. */
  #writersOf(variable: number): readonly (string | undefined)[] {
    const writingSteps = this.#survey.uses.filter(({ writes }) => writes.includes(variable));
    return [...new Set(writingSteps.map((use) => this.#actors.nodeOf(use)))];
  }

  #initialValue(variable: number): Value {
    return this.#states[0]?.[variable] as Value;
  }

  /** A variable becomes one field of its own name. A record becomes its fields, if it can. */
  #fieldsFor(variable: number): Role['fields'] {
    const name = this.#spec.variables[variable] as string;
    const [value] = this.#valuesAtFirstNode(variable) as [Value];
    const recordFields = this.#canSplit(variable) ? fieldsOf(value) : undefined;
    const fields = recordFields ?? new Map([[name, value]]);
    return new Map([...fields].map(([field, part]) => [field, sourceOf(part)]));
  }

  /**
   * A record can be split if it always has the same fields, and no other variable uses their names.
   */
  #canSplit(variable: number): boolean {
    const values = this.#valuesAtFirstNode(variable);
    const names = fieldNamesOf(values[0] as Value);
    const takenNames = this.#spec.variables.flatMap((name, other) =>
      other === variable
        ? []
        : [name, ...fieldNamesOf(this.#valuesAtFirstNode(other, 1)[0] as Value)],
    );
    if (names.some((name) => takenNames.includes(name))) return false;
    return values.every((value) => String(fieldNamesOf(value)) === String(names));
  }

  /**
   * The variable's value in the first `count` sampled states, beginning with an initial state. Of a
   * function of nodes, only the first node's entry is taken. FALSE stands for a missing entry.
   */
  #valuesAtFirstNode(variable: number, count = this.#states.length): readonly Value[] {
    const values = this.#states.slice(0, count).map((state) => state[variable] as Value);
    const isFunctionOfNodes = nodesOf(this.#spec, variable).length > 0;
    return isFunctionOfNodes ? values.map((value) => entriesOf(value)[0]?.[1] ?? false) : values;
  }

  /**
   * Finds nodes that the specification does not name. A group of variables whose steps use the
   * network is probably a node, and is named after their common prefix: `clientSeq` and
   * `clientDone` give `client`. A single prefix tells no nodes apart, so the names count only if at
   * least two differ.
   */
  #nameGroups(): ReadonlyMap<number, string> {
    const { kinds, uses } = this.#survey;
    const isNetwork = (variable: number): boolean => kinds[variable] === 'network';
    const communicatingGroups = uses
      .filter(({ writes, needs }) => writes.some(isNetwork) || needs.some(isNetwork))
      .map((use) => this.#actors.actorOf(use))
      .filter((actor) => typeof actor === 'number');
    const names = new Map<number, string>();
    for (const group of new Set(communicatingGroups)) {
      const members = this.#spec.variables.filter(
        (_, variable) => this.#actors.groupOf(variable) === group,
      );
      const [prefix, otherPrefix] = new Set(members.flatMap((name) => prefixOf(name) ?? []));
      if (prefix !== undefined && otherPrefix === undefined) names.set(group, prefix);
    }
    return new Set(names.values()).size > 1 ? names : new Map();
  }
}

/** The first word of a name with several words: `client` in `clientSeq`, and `S` in `S_seq`. */
function prefixOf(name: string): string | undefined {
  return /^([A-Z]?[a-z]+|[A-Z])(?=[_A-Z])/.exec(name)?.[0];
}

/** Empty for a value that is no record. */
function fieldNamesOf(value: Value): readonly string[] {
  return [...(fieldsOf(value)?.keys() ?? [])];
}

/** The value as TypeScript source text. */
function sourceOf(value: Value): string {
  if (typeof value !== 'object') return String(value);
  const name = nameOfValue(value);
  if (name !== undefined) return JSON.stringify(name);
  if (value.tag === Tag.set) return `new Set([${value.items.map(sourceOf).join(', ')}])`;
  if (value.tag === Tag.tuple) return `[${value.items.map(sourceOf).join(', ')}]`;
  if (value.tag !== Tag.record) return mapSource(value);
  const pairs = entriesOf(value).map((pair) => pair.map(sourceOf).join(': '));
  return `{ ${pairs.join(', ')} }`;
}

/** A function as the source text of a Map. */
function mapSource(value: Value): string {
  const pairs = entriesOf(value).map((pair) => `[${pair.map(sourceOf).join(', ')}]`);
  return `new Map([${pairs.join(', ')}])`;
}
