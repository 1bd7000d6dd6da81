/**
 * Proposes the argument of `mapByName` for a specification. A proposal is only printed, or written
 * into a new model. It takes effect when the user has accepted it.
 */
import type { Envelope } from '../../../../impl/protocol.ts';
import { EvaluationError, orError } from '../../../tla/diagnostic.ts';
import { openRelation } from '../../../tla/open-relation.ts';
import type { Spec, State } from '../../../tla/spec.ts';
import { Tag, type Value } from '../../../tla/values/value.ts';
import { fieldsOf, messagesIn, type NetworkShape } from '../network-shape.ts';
import { entriesOf } from './alignment.ts';
import { sampleStates } from './samples.ts';

const envelopeFields = ['type', 'source', 'dest'];

/** A network variable with some of its messages. */
export interface ProposedVariable {
  readonly name: string;
  readonly shape: NetworkShape;
  readonly examples: readonly Value[];
  /** The number of indexes of a channel. */
  readonly indexes: number;
}

export function describeVariables(
  spec: Spec,
  shapes: ReadonlyMap<string, NetworkShape>,
  states: readonly State[],
): readonly ProposedVariable[] {
  return [...shapes].map(([name, shape]) => {
    const index = spec.variables.indexOf(name);
    const values = new Set(states.map((state) => state[index] as Value));
    const placed = [...values].flatMap((value) => messagesIn(shape, value));
    const examples = [...new Set(placed.map(({ message }) => message))];
    return { name, shape, examples, indexes: placed[0]?.channel.length ?? shape.depth };
  });
}

/** Whether the sampled messages have a type, a source and a dest, and no step removes one. */
export function hasDefaultNetwork(spec: Spec, index: number): boolean {
  const set = { container: 'set', depth: 0 } as const;
  const listOf = (state: State): readonly Value[] =>
    messagesIn(set, state[index] as Value).map(({ message }) => message);
  const states = sampleStates(spec);
  const hasEnvelope = (message: Value): boolean =>
    envelopeFields.every((field) => fieldsOf(message)?.has(field));
  const keepsAll = (state: State): boolean => {
    const steps = orError(() => openRelation(spec).stepper()(state, [], 200));
    if (steps instanceof EvaluationError) return true;
    return steps.every((step) => listOf(state).every((m) => listOf(step.state).includes(m)));
  };
  return states.flatMap(listOf).every(hasEnvelope) && states.slice(0, 20).every(keepsAll);
}

/**
 * The value of `network` as source text. `messages` has examples of the code's types, if there is
 * code. Undefined if it is not evident which types belong in which variable.
 */
export function networkText(
  variables: readonly ProposedVariable[],
  messages: ReadonlyMap<string, readonly Envelope[]>,
): string | undefined {
  const [first] = variables;
  const isSingle = variables.length === 1;
  if (first !== undefined && isSingle && !first.examples.some(isTuple)) return `'${first.name}'`;
  const fields = variables.map((variable) => {
    const { name, examples } = variable;
    const type = messages.size === 0 ? name : typeIn(variable, messages);
    if (type === undefined) return undefined;
    const tuple = examples.find(isTuple);
    if (tuple === undefined) return `${keyText(name)}: '${type}'`;
    const [example] = messages.get(type) ?? [];
    const parts = example ? payloadOf(example) : entriesOf(tuple).map((_, at) => `part${at + 1}`);
    if (parts.length !== entriesOf(tuple).length) return undefined;
    const text = `[${parts.map((field) => `m.${field}`).join(', ')}]`;
    const body = isSingle ? text : `(m.type === '${type}' ? ${text} : undefined)`;
    return `${keyText(name)}: (m) => ${body}`;
  });
  return fields.includes(undefined) ? undefined : `{ ${fields.join(', ')} }`;
}

export function keyText(name: string): string {
  return /^[a-z_]\w*$/i.test(name) ? name : `'${name}'`;
}

/** The type that the variable's name contains, or else the only one with as many fields. */
function typeIn(
  { name, examples: [value] }: ProposedVariable,
  messages: ReadonlyMap<string, readonly Envelope[]>,
): string | undefined {
  // A tuple has a field for each item, and a plain value has one. No type fits a record by size.
  const size = value === undefined || fieldsOf(value) ? -1 : entriesOf(value).length || 1;
  const fitting = [...messages].filter(([, [first]]) => first && payloadOf(first).length === size);
  const sole = fitting.length === 1 ? fitting[0]?.[0] : undefined;
  return nearestType(name, [...messages.keys()]) ?? sole;
}

function payloadOf(message: Envelope): readonly string[] {
  return Object.keys(message).filter((field) => !envelopeFields.includes(field));
}

function isTuple(value: Value): boolean {
  return typeof value === 'object' && value.tag === Tag.tuple && fieldsOf(value) === undefined;
}

/** The longest type that the variable's name contains, as `M_lock_resp` contains `lock_resp`. */
function nearestType(variable: string, types: readonly string[]): string | undefined {
  const letters = (word: string): string => word.toLowerCase().replace(/[^a-z0-9]/g, '');
  return types
    .filter((type) => letters(variable).includes(letters(type)))
    .sort((a, b) => b.length - a.length)[0];
}

/** The `options` of a scope whose links behave like these queues. Undefined without a queue. */
export function linkText(
  variables: readonly Pick<ProposedVariable, 'shape' | 'indexes'>[],
  isLossy: boolean,
): string | undefined {
  const queues = variables.filter(({ shape }) => shape.container === 'queue');
  if (queues.length === 0) return undefined;
  const inbox = queues.some(({ indexes }) => indexes < 2) ? ', sharedInbox: true' : '';
  return `options: { link: () => ({ order: 'fifo', lossy: ${isLossy}, duplicating: false${inbox} }) }`;
}
