/** Proposes the nodes, the network and the hidden variables of a new model for a specification. */
import { influentialNames } from '../../../tla/influence.ts';
import type { Spec } from '../../../tla/spec.ts';
import { show } from '../../../tla/values/print.ts';
import { Tag, type Value } from '../../../tla/values/value.ts';
import { fieldsOf, proposeNetwork } from '../network-shape.ts';
import { entriesOf, nameOfValue } from './alignment.ts';
import { describeVariables, linkText, networkText } from './proposal.ts';
import { sampleStates } from './samples.ts';

/** Some nodes with the same fields, and the source text of each field's value at the first node. */
export interface Role {
  readonly nodes: readonly string[];
  readonly fields: Map<string, string>;
}

export interface ModelOutline {
  readonly roles: readonly Role[];
  readonly hidden: readonly string[];
  /** The source text of `network`, and of the `options` that its queues need. */
  readonly network: string | undefined;
  readonly link: string | undefined;
}

/** Undefined if the initial states cannot be listed. */
export function outlineModel(spec: Spec): ModelOutline | undefined {
  const states = sampleStates(spec);
  const [initial] = states;
  if (initial === undefined) return undefined;
  const network = describeVariables(spec, proposeNetwork(spec.variables, states), states);
  const names = network.map(({ name }) => name);
  const influential = influentialNames(spec, names);
  const roles = new Map<string, Role>();
  const hidden: string[] = [];
  for (const [index, name] of spec.variables.entries()) {
    if (names.includes(name) || name === 'pc' || name === 'stack') continue;
    const value = initial[index] as Value;
    const isCollection = typeof value === 'object' && 'items' in value && value.items.length === 0;
    if (isCollection && !influential.has(name)) hidden.push(name);
    else addFields(roles, name, value);
  }
  return {
    roles: [...roles.values()],
    hidden,
    network: network.length === 0 ? undefined : networkText(network, new Map()),
    link: linkText(network, false),
  };
}

/** A variable that is no function of nodes belongs to one node, which is called `main`. */
function addFields(roles: Map<string, Role>, variable: string, value: Value): void {
  const entries = entriesOf(value);
  const isPerNode =
    entries.length > 0 && entries.every(([key]) => typeof key === 'number' || nameOfValue(key));
  const nodes = isPerNode ? entries.map(([key]) => nameOfValue(key) ?? show(key)) : ['main'];
  const own = isPerNode ? (entries[0]?.[1] as Value) : value;
  const role = roles.get(nodes.join()) ?? { nodes, fields: new Map() };
  roles.set(nodes.join(), role);
  for (const [field, part] of (isPerNode && fieldsOf(own)) || [[variable, own] as const])
    role.fields.set(field, sourceOf(part));
}

function sourceOf(value: Value): string {
  if (typeof value !== 'object') return String(value);
  const name = nameOfValue(value);
  if (name !== undefined) return JSON.stringify(name);
  if (value.tag === Tag.set) return `new Set([${value.items.map(sourceOf).join(', ')}])`;
  if (value.tag === Tag.tuple) return `[${value.items.map(sourceOf).join(', ')}]`;
  const pairs = entriesOf(value).map((pair) => pair.map(sourceOf));
  if (value.tag === Tag.record) return `{ ${pairs.map((pair) => pair.join(': ')).join(', ')} }`;
  return `new Map([${pairs.map((pair) => `[${pair.join(', ')}]`).join(', ')}])`;
}
