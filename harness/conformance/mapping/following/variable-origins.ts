/**
 * Decides where each variable of a specification comes from. Init shows how the specification calls
 * its nodes, and whether it keeps a record for each. A variable that matches nothing is a problem:
 * only the model can hide it, except for the `pc` and `stack` of PlusCal.
 */
import type { NodeId } from '../../../../impl/protocol.ts';
import type { World } from '../../../simulation/world.ts';
import type { Spec, State } from '../../../tla/spec.ts';
import { show } from '../../../tla/values/print.ts';
import type { Value } from '../../../tla/values/value.ts';
import type { ByName, Origin } from '../../model/mapping.ts';
import { meantBy } from '../../model/validation/rule.ts';
import type { UnmatchedVariable } from '../down-nodes.ts';
import { ownersOfFields, unmatched } from '../named-variables.ts';
import { fieldsOf } from '../network-shape.ts';
import { entriesOf, nameOfValue } from './alignment.ts';

/** A mistake of the model, with the entry of `hidden` that would avoid it. */
export interface Problem {
  readonly text: string;
  readonly hides?: string;
  /** Set if the problem is a variable that no node has as a field. */
  readonly withoutField?: UnmatchedVariable;
  /**
   * A field of the specification's message that a translation should add, with the source text of
   * its value, such as `m.term`. With `hides`, it is the alternative to hiding.
   */
  readonly renames?: Readonly<Record<'variable' | 'type' | 'field' | 'value', string>>;
}

export interface Origins {
  readonly origins: readonly Origin[];
  /** The plain value of each node that the specification does not call by its name. */
  readonly nodes: ReadonlyMap<NodeId, unknown>;
  readonly problems: readonly Problem[];
  /** The fields that no variable matches, with their nodes. */
  readonly unused: readonly string[];
  /** The fields of nodes for which their variable has no value, such as `seat of b3`. */
  readonly uncompared: readonly string[];
}

/** The fields that `hidden` lists as `owner.field`. */
export function hiddenFieldsOf({ hidden = [] }: ByName, owner: string): readonly string[] {
  return hidden.flatMap((name) =>
    name.startsWith(`${owner}.`) ? name.slice(owner.length + 1) : [],
  );
}

/** The nodes that `hidden` lists. A name that is a variable too stands for the variable. */
export function hiddenNodesOf(
  spec: Spec,
  { hidden = [] }: ByName,
  nodes: readonly NodeId[],
): readonly NodeId[] {
  return nodes.filter((node) => hidden.includes(node) && !spec.variables.includes(node));
}

/** The variables that the model names as the network. */
export function networkVariables(spec: Spec, byName: ByName): readonly string[] {
  const { network, hidden = [], variables = {} } = byName;
  if (network !== undefined) return typeof network === 'string' ? [network] : Object.keys(network);
  const isFree = !hidden.includes('messages') && variables.messages === undefined;
  return isFree && spec.variables.includes('messages') ? ['messages'] : [];
}

export function findOrigins(spec: Spec, byName: ByName, world: World, initial: State): Origins {
  return new OriginFinder(spec, byName, world, initial).find();
}

class OriginFinder {
  readonly #spec: Spec;
  readonly #byName: ByName;
  readonly #initial: State;
  readonly #nodeNames: readonly NodeId[];
  readonly #hiddenNodes: readonly NodeId[];
  /** For each field of the code, the nodes whose state starts with that field. */
  readonly #fieldOwners: Map<string, readonly NodeId[]>;
  /** The plain value of each node that the specification does not call by its name. */
  readonly #nodeValues: Map<NodeId, unknown>;
  readonly #problems: Problem[] = [];

  constructor(spec: Spec, byName: ByName, world: World, initial: State) {
    this.#spec = spec;
    this.#byName = byName;
    this.#initial = initial;
    this.#nodeNames = world.protocol.nodes;
    this.#hiddenNodes = hiddenNodesOf(spec, byName, this.#nodeNames);
    this.#fieldOwners = new Map(ownersOfFields(world));
    this.#nodeValues = new Map(Object.entries(byName.nodes ?? {}));
  }

  find(): Origins {
    const { variables } = this.#spec;
    this.#checkOptions();
    this.#numberNodes();
    for (const [field, owners] of this.#fieldOwners) {
      const compared = this.#compared(owners);
      if (compared.length > 0) this.#fieldOwners.set(field, compared);
      else this.#fieldOwners.delete(field);
    }
    const origins = variables.map((name, i) => this.#originOf(name, this.#initial[i] as Value));
    const used = origins.flatMap(({ variable, fields = [] }) => [variable, ...fields]);
    const unused = [...this.#fieldOwners]
      .filter(([field]) => !used.includes(field))
      .map(([field, nodes]) => `${field} (${nodes.join(', ')})`);
    const uncompared = origins.flatMap((origin) => this.#uncompared(origin));
    return { origins, nodes: this.#nodeValues, problems: this.#problems, unused, uncompared };
  }

  /**
   * Names the nodes that have the variable's fields, but for which the variable has no value. The
   * code may have more nodes than the configuration, or another role with the same field.
   */
  #uncompared({ variable, kind, nodes, fields = [variable] }: Origin): readonly string[] {
    if (kind !== 'fields' && kind !== 'records') return [];
    const hasAllFields = (node: NodeId): boolean =>
      fields.length > 0 && fields.every((field) => this.#fieldOwners.get(field)?.includes(node));
    const omitted = this.#nodeNames.filter((node) => hasAllFields(node) && !nodes.includes(node));
    return omitted.length === 0 ? [] : [`${variable} of ${omitted.join(' and ')}`];
  }

  /** Reports the names in the options that do not exist, or that are in several options. */
  #checkOptions(): void {
    const { variables } = this.#spec;
    const { variables: given = {}, hidden = [], nodes = {} } = this.#byName;
    const network = networkVariables(this.#spec, this.#byName);
    const reportUnknown = (
      option: string,
      names: readonly string[],
      known: readonly string[],
    ): void => {
      for (const name of names.filter((candidate) => !known.includes(candidate)))
        this.#problems.push({
          text: `\`${option}\` has ${name}, which is not one of ${known.join(', ')}`,
        });
    };
    reportUnknown('variables', Object.keys(given), variables);
    reportUnknown('network', network, variables);
    reportUnknown('nodes', Object.keys(nodes), this.#nodeNames);
    const listed = [...Object.keys(given), ...network, ...new Set(hidden)];
    const repeated = listed.filter((name, index) => listed.indexOf(name) < index);
    for (const name of repeated)
      this.#problems.push({
        text: `${name} is in more than one of \`variables\`, \`network\` and \`hidden\``,
      });
  }

  /** Gives numbers to the nodes that neither the model nor Init identifies in another way. */
  #numberNodes(): void {
    const allKeys = this.#initial.flatMap((value) => keysOf(value));
    const isUnidentified = (node: NodeId): boolean =>
      !this.#nodeValues.has(node) && !allKeys.some((key) => nameOfValue(key) === node);
    for (const node of this.#nodeNames.filter((name) => /^\d+$/.test(name) && isUnidentified(name)))
      this.#nodeValues.set(node, Number(node));
    for (const [index, value] of this.#initial.entries()) {
      const domain = keysOf(value);
      const owners = this.#ownersOf(this.#spec.variables[index] as string, value);
      const isNumbered = domain.length > 0 && domain.every((key) => typeof key === 'number');
      if (isNumbered && owners.length >= 2 && owners.every(isUnidentified))
        this.#pairWithNumbers(owners, domain);
    }
  }

  /**
   * Each node gets the number at the end of its name, if every number of the domain ends exactly
   * one name. Otherwise the nodes get the numbers in their order, if there are equally many.
   */
  #pairWithNumbers(nodes: readonly NodeId[], domain: readonly Value[]): void {
    const suffixes = nodes.map((node) => Number(/\d+$/.exec(node)?.[0]));
    const suffixesFit = domain.every(
      (key) => suffixes.filter((suffix) => suffix === key).length === 1,
    );
    if (!suffixesFit && nodes.length !== domain.length) return;
    for (const [at, node] of nodes.entries()) {
      const number = suffixesFit ? suffixes[at] : domain[at];
      if (!Number.isNaN(number)) this.#nodeValues.set(node, number);
    }
  }

  /**
   * The nodes that have the variable as a field. Failing that, the variable may hold a record for
   * each node, and the result is the nodes that have the most widespread field of those records.
   */
  #ownersOf(variable: string, value: Value): readonly NodeId[] {
    const [[, firstImage] = []] = entriesOf(value);
    const fields = firstImage === undefined ? [] : fieldNamesOf(firstImage);
    const ownerLists = fields.map((field) => this.#fieldOwners.get(field) ?? []);
    return (
      this.#fieldOwners.get(variable) ?? ownerLists.sort((a, b) => b.length - a.length)[0] ?? []
    );
  }

  #compared(nodes: readonly NodeId[]): readonly NodeId[] {
    return nodes.filter((node) => !this.#hiddenNodes.includes(node));
  }

  /** The node for which this key of a function stands. A hidden node need not have the field. */
  #nodeAt(key: Value, among: readonly NodeId[]): NodeId | undefined {
    return [...among, ...this.#hiddenNodes].find(
      (node) => this.#spec.toValue(this.#nodeValues.get(node) ?? node) === key,
    );
  }

  #originOf(variable: string, value: Value): Origin {
    const { variables = {}, hidden = [] } = this.#byName;
    const withoutNodes = (kind: Origin['kind']): Origin => ({ variable, kind, nodes: [] });
    if (Object.hasOwn(variables, variable)) return withoutNodes('model');
    if (hidden.includes(variable)) return withoutNodes('hidden');
    if (networkVariables(this.#spec, this.#byName).includes(variable))
      return withoutNodes('network');
    const owners = this.#fieldOwners.get(variable);
    if (owners !== undefined) return this.#originInField(variable, value, owners);
    const isPlusCalControl =
      ['pc', 'stack'].includes(variable) && this.#spec.variables.includes('pc');
    if (isPlusCalControl) return withoutNodes('hidden');
    const origin = this.#originInRecords(variable, value);
    if (origin !== undefined) return origin;
    const unused = [...this.#fieldOwners.keys()].filter(
      (name) => !this.#spec.variables.includes(name),
    );
    const withoutField = {
      spec: this.#spec,
      byName: this.#byName,
      variable,
      nodes: this.#nodeNames,
      unused,
    };
    this.#problems.push({ text: unmatched(withoutField), hides: variable, withoutField });
    return withoutNodes('hidden');
  }

  /**
   * A variable with the name of a field is a function from nodes to that field, if all its keys are
   * nodes that have the field. Otherwise it is the field itself, which only one node may have.
   */
  #originInField(variable: string, value: Value, owners: readonly NodeId[]): Origin {
    const keys = keysOf(value);
    const nodes = keys.map((key) => this.#nodeAt(key, owners));
    if (keys.length > 0 && nodes.every((node) => node !== undefined))
      return { variable, kind: 'fields', nodes: this.#compared(nodes) };
    if (owners.length > 1) {
      const conflict =
        keys.length === 0
          ? `Init gives it the one value ${show(value)}; compute it in \`variables\``
          : describeUnpairedKeys(keys, nodes, owners);
      this.#problems.push({
        text: `${variable} is a field of ${owners.join(', ')}, but ${conflict}`,
      });
    }
    return { variable, kind: 'field', nodes: owners };
  }

  /**
   * A variable may hold records that are made of fields. `node[n].term` is the field `term` of node
   * `n`. `leader.term` is the field `term` of the only node that has any field of that record.
   */
  #originInRecords(variable: string, value: Value): Origin | undefined {
    const entries = entriesOf(value);
    const owners = this.#ownersOf(variable, value);
    const nodes = entries.map(([key, image]) => fieldsOf(image) && this.#nodeAt(key, owners));
    if (entries.length > 0 && nodes.every((node) => node !== undefined))
      return this.#withFields(
        { variable, kind: 'records', nodes: this.#compared(nodes) },
        entries[0]?.[1] as Value,
      );
    const names = fieldNamesOf(value);
    const [owner, secondOwner] = new Set(
      names.flatMap((name) => this.#fieldOwners.get(name) ?? []),
    );
    if (owner === undefined || secondOwner !== undefined) return undefined;
    return this.#withFields({ variable, kind: 'record', nodes: [owner] }, value);
  }

  /** Adds the record's compared fields to the origin, and reports each field that a node lacks. */
  #withFields(origin: Origin, record: Value): Origin {
    const { variable, nodes } = origin;
    const hidden = hiddenFieldsOf(this.#byName, variable);
    const fields = fieldNamesOf(record).filter((name) => !hidden.includes(name));
    for (const field of fields) {
      const lacking = nodes.filter((node) => !this.#fieldOwners.get(field)?.includes(node));
      if (lacking.length === 0) continue;
      const near = meantBy(
        field,
        [...this.#fieldOwners.keys()].filter((name) => !fields.includes(name)),
      );
      const hint = near === undefined ? '' : `; did you mean ${near}?`;
      const text = `the records of ${variable} have the field ${field}, which ${lacking.join(', ')} ${lacking.length > 1 ? 'lack' : 'lacks'}${hint}`;
      this.#problems.push(near === undefined ? { text, hides: `${variable}.${field}` } : { text });
    }
    return { ...origin, fields };
  }
}

function keysOf(value: Value): readonly Value[] {
  return entriesOf(value).map(([key]) => key);
}

/** Empty for a value that is no record. */
function fieldNamesOf(value: Value): readonly string[] {
  return [...(fieldsOf(value)?.keys() ?? [])];
}

/**
 * Lists the keys that stand for no node, and shows how to pair the first of them with a node that
 * has no key. `nodes` has the node of each key, and `owners` are all nodes that have the field.
 */
function describeUnpairedKeys(
  keys: readonly Value[],
  nodes: readonly (NodeId | undefined)[],
  owners: readonly NodeId[],
): string {
  const unpaired = keys.filter((_, index) => nodes[index] === undefined).map(show);
  const exampleNode = owners.find((node) => !nodes.includes(node)) ?? 'name';
  const exampleKey = nameOfValue(keys[nodes.indexOf(undefined)]) ?? Number(unpaired[0]);
  const example = `nodes: { '${exampleNode}': ${JSON.stringify(exampleKey)} }`;
  return `Init also gives it a value for ${unpaired.join(', ')}; rename the nodes, or pair them up as in \`${example}\``;
}
