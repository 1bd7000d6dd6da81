/** Proposes the nodes, the network and the hidden variables of a new model for a specification. */
import type { Spec, State } from '../../../tla/spec.ts';
import { Tag, type Value } from '../../../tla/values/value.ts';
import { entriesOf, nameOfValue } from '../following/alignment.ts';
import { describeVariables, linkText, networkText } from '../following/proposal.ts';
import { sampleStates } from '../following/samples.ts';
import { envelopeOf, fieldsOf, messagesIn } from '../network-shape.ts';
import { doubtAbout, type Survey, surveyVariables } from './variable-kinds.ts';
import { Actors, nodeName, nodesOf } from './variable-uses.ts';

/** Some nodes with the same fields, and the source text of each field's value at the first node. */
export interface Role {
  readonly nodes: readonly string[];
  readonly fields: ReadonlyMap<string, string>;
}

export interface ModelOutline {
  readonly roles: readonly Role[];
  readonly hidden: readonly string[];
  /** The source text of `network`, and of the `options` that its queues need. */
  readonly network: string | undefined;
  readonly link: string | undefined;
  /** Whether two messages were seen on one link of a network that does not order them. */
  readonly canReorder: boolean;
  /** What the specification does not decide, in sentences for the user. */
  readonly doubts: readonly string[];
}

/** The node that gets the variables whose node the specification does not name. */
const unnamed = 'main';

/** Undefined if the initial states cannot be listed. */
export function outlineModel(spec: Spec): ModelOutline | undefined {
  const states = sampleStates(spec);
  if (states.length === 0) return undefined;
  const survey = surveyVariables(spec);
  const network = describeVariables(spec, survey.network, states);
  const placer = new Placer(spec, survey);
  const placed = spec.variables.map((_, index) => placer.place(index));
  const roles = placed.flatMap(({ role }) => role ?? []);
  const guessed = roles.flatMap(({ nodes, fields }) =>
    nodes[0] === unnamed ? [...fields.keys()] : [],
  );
  const doubts = placed.flatMap(({ doubt }) => doubt ?? []);
  if (guessed.length > 0)
    doubts.push(
      `The specification does not show which node keeps ${guessed.join(', ')}. The node ${unnamed} is a placeholder.`,
    );
  const text = network.length === 0 ? undefined : networkText(network, new Map());
  if (text?.startsWith('{'))
    doubts.push('The types and fields in `network` are placeholders for those of your messages.');
  return {
    roles: roles.length > 0 ? roles : [{ nodes: [unnamed], fields: new Map() }],
    hidden: spec.variables.filter((_, index) => survey.kinds[index] === 'history'),
    network: text,
    link: linkText(network, false),
    canReorder: states.some((state) => sharesLink(spec, survey, state)),
    doubts,
  };
}

function sharesLink(spec: Spec, { network }: Survey, state: State): boolean {
  if ([...network.values()].some(({ container }) => container === 'queue')) return false;
  const links = [...network]
    .flatMap(([name, shape]) => messagesIn(shape, state[spec.variables.indexOf(name)] as Value))
    .map(envelopeOf)
    .map(({ source, dest }) =>
      [source, dest].map((end) => (end === undefined ? '' : nodeName(end))),
    )
    .filter((ends) => ends.some((end) => end !== ''));
  return new Set(links.map(String)).size < links.length;
}

/** Finds the nodes that keep each variable. */
class Placer {
  readonly #spec: Spec;
  readonly #survey: Survey;
  readonly #actors: Actors;
  readonly #groupNames: ReadonlyMap<unknown, string>;

  constructor(spec: Spec, survey: Survey) {
    this.#spec = spec;
    this.#survey = survey;
    const local = survey.kinds.flatMap((kind, i) => (['state', 'output'].includes(kind) ? i : []));
    this.#actors = new Actors(spec, survey.uses, local);
    this.#groupNames = this.#namesOfGroups();
  }

  /** The role that keeps the variable, and what the user must decide about the variable. */
  place(index: number): { readonly role?: Role; readonly doubt?: string | undefined } {
    const name = this.#spec.variables[index] as string;
    const kind = this.#survey.kinds[index];
    const nodes = nodesOf(this.#spec, index);
    const owner = this.#groupNames.get(this.#actors.groupOf(index));
    const isPlusCalControl = ['pc', 'stack'].includes(name) && this.#spec.variables.includes('pc');
    if (!isPlusCalControl && (kind === 'state' || (kind === 'output' && owner !== undefined)))
      return this.#placeState(index, nodes, owner);
    const doubt = doubtAbout(name, kind);
    // The variable becomes no field, but its keys may still show which nodes exist.
    const hasNodes = nodes.length > 0 && kind !== 'shared';
    return hasNodes ? { role: { nodes, fields: new Map() }, doubt } : { doubt };
  }

  #placeState(
    index: number,
    nodes: readonly string[],
    owner = unnamed,
  ): ReturnType<Placer['place']> {
    const name = this.#spec.variables[index] as string;
    const value = sampleStates(this.#spec)[0]?.[index] as Value;
    const writes = this.#survey.uses.filter((use) => use.writes.includes(index));
    const writers = [...new Set(writes.map((use) => this.#actors.nodeOf(use)))];
    const [soleWriter] = writers.length === 1 ? writers : [];
    if (nodes.length > 0) {
      // A leader's table of its followers is indexed by nodes, but only the leader writes it.
      if (soleWriter === undefined || nodes.includes(soleWriter))
        return { role: this.#roleOf(nodes, index) };
      const table = new Map([[name, mapSource(value)]]);
      return { role: { nodes: [soleWriter], fields: table } };
    }
    const choice = 'Give it to a node, compute it in `variables`, or hide it if the code lacks it.';
    if (writers.filter((node) => node !== undefined).length > 1)
      return { doubt: `${name} changes with the state of several nodes. ${choice}` };
    if (writes.length === 0 && sampleStates(this.#spec).some((state) => state[index] !== value))
      return { doubt: `Init chooses ${name}, and no sampled step changes it. ${choice}` };
    return { role: this.#roleOf([soleWriter ?? owner], index) };
  }

  /** A record is split into fields, unless its fields vary or their names are taken. */
  #roleOf(nodes: readonly string[], index: number): Role {
    const { variables } = this.#spec;
    const states = sampleStates(this.#spec);
    const initial = states[0] as State;
    const isPerNode = variables.map((_, at) => nodesOf(this.#spec, at).length > 0);
    const valueAtFirstNode = (state: State, at: number): Value =>
      (isPerNode[at] ? entriesOf(state[at] as Value)[0]?.[1] : state[at]) ?? false;
    const fieldNamesOf = (state: State, at: number): readonly string[] => [
      ...(fieldsOf(valueAtFirstNode(state, at))?.keys() ?? []),
    ];
    const names = fieldNamesOf(initial, index);
    const taken = variables.flatMap((name, at) =>
      at === index ? [] : [name, ...fieldNamesOf(initial, at)],
    );
    const isSplit =
      !names.some((name) => taken.includes(name)) &&
      states.every((state) => String(fieldNamesOf(state, index)) === String(names));
    const value = valueAtFirstNode(initial, index);
    const parts = [
      ...((isSplit && fieldsOf(value)) || [[variables[index] as string, value] as const]),
    ];
    return { nodes, fields: new Map(parts.map(([field, part]) => [field, sourceOf(part)])) };
  }

  /**
   * Names the groups of variables that use the network. A group is named after the prefix that its
   * variables share, such as `client` in `clientSeq`. The names count only if at least two differ.
   */
  #namesOfGroups(): ReadonlyMap<unknown, string> {
    const { kinds, uses } = this.#survey;
    const communicating = uses
      .filter(({ writes, needs }) => [...writes, ...needs].some((i) => kinds[i] === 'network'))
      .map((use) => this.#actors.actorOf(use));
    const named = [...new Set(communicating)].flatMap((group) => {
      if (typeof group !== 'number') return [];
      const prefixes = this.#spec.variables
        .filter((_, index) => this.#actors.groupOf(index) === group)
        .flatMap((name) => /^([A-Z]?[a-z]+|[A-Z])(?=[_A-Z])/.exec(name)?.[0] ?? []);
      return new Set(prefixes).size === 1 ? [[group, prefixes[0] as string] as const] : [];
    });
    return new Map(new Set(named.map(([, name]) => name)).size > 1 ? named : []);
  }
}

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

function mapSource(value: Value): string {
  const pairs = entriesOf(value).map((pair) => `[${pair.map(sourceOf).join(', ')}]`);
  return `new Map([${pairs.join(', ')}])`;
}
