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
import { ownersOfFields, unmatched } from '../named-variables.ts';
import { fieldsOf } from '../network-shape.ts';
import { entriesOf, nameOfValue } from './alignment.ts';

/** A mistake of the model, with the entry of `hidden` that would avoid it. */
export interface Problem {
  readonly text: string;
  readonly hides?: string;
  /** The field of the code's message that a translation should give the specification's name. */
  readonly renames?: Readonly<Record<'variable' | 'type' | 'field' | 'source', string>>;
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
  readonly #names: readonly NodeId[];
  readonly #owners: ReadonlyMap<string, readonly NodeId[]>;
  readonly #nodes: Map<NodeId, unknown>;
  readonly #problems: Problem[] = [];

  constructor(spec: Spec, byName: ByName, world: World, initial: State) {
    this.#spec = spec;
    this.#byName = byName;
    this.#initial = initial;
    this.#names = world.protocol.nodes;
    this.#owners = ownersOfFields(world);
    this.#nodes = new Map(Object.entries(byName.nodes ?? {}));
  }

  find(): Origins {
    const { variables } = this.#spec;
    this.#checkNames();
    this.#numberNodes();
    const origins = variables.map((name, i) => this.#originOf(name, this.#initial[i] as Value));
    const used = origins.flatMap(({ variable, fields = [] }) => [variable, ...fields]);
    const unused = [...this.#owners]
      .filter(([field]) => !used.includes(field))
      .map(([field, nodes]) => `${field} (${nodes.join(', ')})`);
    const uncompared = origins.flatMap((origin) => this.#uncompared(origin));
    return { origins, nodes: this.#nodes, problems: this.#problems, unused, uncompared };
  }

  /** The code may have more nodes than the configuration, or another role with the same field. */
  #uncompared({ variable, kind, nodes, fields = [variable] }: Origin): readonly string[] {
    if (kind !== 'fields' && kind !== 'records') return [];
    const hasAll = (node: NodeId): boolean =>
      fields.length > 0 && fields.every((field) => this.#owners.get(field)?.includes(node));
    const others = this.#names.filter((node) => hasAll(node) && !nodes.includes(node));
    return others.length === 0 ? [] : [`${variable} of ${others.join(' and ')}`];
  }

  #checkNames(): void {
    const { variables } = this.#spec;
    const { variables: given = {}, hidden = [], nodes = {} } = this.#byName;
    const network = networkVariables(this.#spec, this.#byName);
    const refuse = (option: string, names: readonly string[], known: readonly string[]): void => {
      for (const name of names.filter((each) => !known.includes(each)))
        this.#problems.push({
          text: `\`${option}\` has ${name}, which is not one of ${known.join(', ')}`,
        });
    };
    refuse('variables', Object.keys(given), variables);
    refuse('network', network, variables);
    refuse('nodes', Object.keys(nodes), this.#names);
    const listed = [...Object.keys(given), ...network, ...new Set(hidden)];
    for (const name of listed.filter((each, index) => listed.indexOf(each) < index))
      this.#problems.push({
        text: `${name} is in more than one of \`variables\`, \`network\` and \`hidden\``,
      });
  }

  /** A node has the number at the end of its name. If those do not fit, its position decides. */
  #numberNodes(): void {
    const keys = this.#initial.flatMap((value) => entriesOf(value).map(([key]) => key));
    const isOpen = (node: NodeId): boolean =>
      !this.#nodes.has(node) && !keys.some((key) => nameOfValue(key) === node);
    for (const node of this.#names.filter((name) => /^\d+$/.test(name) && isOpen(name)))
      this.#nodes.set(node, Number(node));
    for (const [index, value] of this.#initial.entries()) {
      const domain = entriesOf(value).map(([key]) => key);
      const owners = this.#ownersOf(this.#spec.variables[index] as string, value);
      const isNumbered = domain.length > 0 && domain.every((key) => typeof key === 'number');
      if (!isNumbered || owners.length < 2 || !owners.every(isOpen)) continue;
      const suffixes = owners.map((node) => Number(/\d+$/.exec(node)?.[0]));
      const fits = domain.every((key) => suffixes.filter((suffix) => suffix === key).length === 1);
      if (!fits && owners.length !== domain.length) continue;
      for (const [at, node] of owners.entries()) {
        const number = fits ? suffixes[at] : domain[at];
        if (!Number.isNaN(number)) this.#nodes.set(node, number);
      }
    }
  }

  /** The nodes that have the variable as a field, or else a field of its records. */
  #ownersOf(variable: string, value: Value): readonly NodeId[] {
    const [[, record] = []] = entriesOf(value);
    const fields = [...((record !== undefined && fieldsOf(record)?.keys()) || [])];
    const ofFields = fields.map((field) => this.#owners.get(field) ?? []);
    return this.#owners.get(variable) ?? ofFields.sort((a, b) => b.length - a.length)[0] ?? [];
  }

  #nodeAt(key: Value, among: readonly NodeId[]): NodeId | undefined {
    return among.find((node) => this.#spec.toValue(this.#nodes.get(node) ?? node) === key);
  }

  #originOf(variable: string, value: Value): Origin {
    const { variables = {}, hidden = [] } = this.#byName;
    const plain = (kind: Origin['kind']): Origin => ({ variable, kind, nodes: [] });
    if (Object.hasOwn(variables, variable)) return plain('model');
    if (hidden.includes(variable)) return plain('hidden');
    if (networkVariables(this.#spec, this.#byName).includes(variable)) return plain('network');
    const owners = this.#owners.get(variable);
    if (owners !== undefined) return this.#ofField(variable, value, owners);
    const isControl = ['pc', 'stack'].includes(variable) && this.#spec.variables.includes('pc');
    if (isControl) return plain('hidden');
    const origin = this.#ofRecords(variable, value);
    if (origin !== undefined) return origin;
    const unused = [...this.#owners.keys()].filter((name) => !this.#spec.variables.includes(name));
    this.#problems.push({ text: unmatched(this.#spec, variable, unused), hides: variable });
    return plain('hidden');
  }

  #ofField(variable: string, value: Value, owners: readonly NodeId[]): Origin {
    const keys = entriesOf(value).map(([key]) => key);
    const nodes = keys.map((key) => this.#nodeAt(key, owners));
    if (keys.length > 0 && nodes.every((node) => node !== undefined))
      return { variable, kind: 'fields', nodes };
    if (owners.length > 1) {
      const others = keys.filter((_, index) => nodes[index] === undefined).map(show);
      const initially =
        keys.length === 0
          ? `Init gives it the one value ${show(value)}; compute it in \`variables\``
          : `Init also gives it a value for ${others.join(', ')}; rename the nodes, or pair them up as in \`nodes: { '${owners.find((node) => !nodes.includes(node)) ?? 'name'}': ${JSON.stringify(nameOfValue(keys[nodes.indexOf(undefined)]) ?? Number(others[0]))} }\``;
      this.#problems.push({
        text: `${variable} is a field of ${owners.join(', ')}, but ${initially}`,
      });
    }
    return { variable, kind: 'field', nodes: owners };
  }

  /**
   * `node[n].term` is the field `term` of node `n`, and `leader.term` that of the one such node.
   */
  #ofRecords(variable: string, value: Value): Origin | undefined {
    const entries = entriesOf(value);
    const owners = this.#ownersOf(variable, value);
    const nodes = entries.map(([key, image]) => fieldsOf(image) && this.#nodeAt(key, owners));
    if (entries.length > 0 && nodes.every((node) => node !== undefined))
      return this.#withFields({ variable, kind: 'records', nodes }, entries[0]?.[1] as Value);
    const names = [...(fieldsOf(value)?.keys() ?? [])];
    const [owner, other] = new Set(names.flatMap((name) => this.#owners.get(name) ?? []));
    if (owner === undefined || other !== undefined) return undefined;
    return this.#withFields({ variable, kind: 'record', nodes: [owner] }, value);
  }

  #withFields(origin: Origin, record: Value): Origin {
    const { variable, nodes } = origin;
    const hidden = hiddenFieldsOf(this.#byName, variable);
    const fields = [...(fieldsOf(record)?.keys() ?? [])].filter((name) => !hidden.includes(name));
    for (const field of fields) {
      const lacking = nodes.filter((node) => !this.#owners.get(field)?.includes(node));
      if (lacking.length === 0) continue;
      const near = meantBy(
        field,
        [...this.#owners.keys()].filter((name) => !fields.includes(name)),
      );
      const hint = near === undefined ? '' : `; did you mean ${near}?`;
      const text = `the records of ${variable} have the field ${field}, which ${lacking.join(', ')} ${lacking.length > 1 ? 'lack' : 'lacks'}${hint}`;
      this.#problems.push(near === undefined ? { text, hides: `${variable}.${field}` } : { text });
    }
    return { ...origin, fields };
  }
}
